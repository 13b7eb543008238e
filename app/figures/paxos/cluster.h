// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster panel: a node graph with proposers, acceptors and learners from left to right.
#pragma once

#include <vector>

#include "figures/kit/graph.h"
#include "figures/kit/tally.h"
#include "figures/paxos/scene.h"

namespace lockstep::figures::paxos {

// Above a proposer or learner are its quorum dots and count, and below it a pill and a note.
inline constexpr double spaceAboveNode = 30;
inline constexpr double spaceBelowNode = 32;
inline constexpr double roleHeadingHeight = 14;
inline constexpr double groupInset = 8;  // inside the box of a partition group
inline constexpr double cardPadding = 8;
inline constexpr double timerGap = 4;  // between a proposer and the ring around it

struct ClusterLayout {
    Rect area;
    double radius = 0;
    double nameHeight = 0;      // for labels that go above their nodes
    double sideWidth = 0;       // of the text that belongs to a proposer or learner
    double countGap = 0;        // from the top of a node to the middle of its count
    double rowPitch = 0;        // from one acceptor to the next
    Size card;                  // without the part that lies under the acceptor
    bool isWide = false;        // there is room for full wording
    bool isStacked = false;     // text goes above and below the nodes, not beside them
    bool hasTallCards = false;  // each value is below its caption, not beside it
    bool hasSmallDots = false;  // larger ones would touch the text of the node above
    bool hasHeadings = false;   // the roles are named above the columns, not in the nodes
    std::vector<Point> proposers;
    std::vector<Point> acceptors;
    std::vector<Point> learners;
    std::vector<Rect> bands;  // one for each server, if roles share servers

    Rect cardOf(std::size_t acceptor) const;
    // From the proposer to the acceptor, and from the acceptor's card to the learner.
    Flight proposerEdge(std::size_t proposer, std::size_t acceptor) const;
    Flight learnerEdge(std::size_t acceptor, std::size_t learner) const;
};

Placement clusterPlacement(const protocol::World& world, const Extent& extent);
ClusterLayout layOutCluster(const protocol::World& world, const Extent& extent, Rect area);

// The caption of a card's second row.
const char* acceptedCaption(const protocol::World& world, bool isWide);

struct ClusterScene : StepOf<protocol::World> {
    const std::vector<Attempt>& attempts;
    ClusterLayout layout;
};

// For a graph whose nodes are the proposers, acceptors and learners, in that order.
void styleGraphMessage(const protocol::World& world, const FlyingPacket& packet, bool isBrief,
                       GraphMessage& message);

// Their members are numbers of acceptors.
std::vector<Quorum> quorumsOf(const ClusterScene& scene);
void addClusterNodes(Figure& figure, const ClusterScene& scene);
void drawCluster(Figure& figure, const Moment& moment, ClusterScene scene);

}  // namespace lockstep::figures::paxos
