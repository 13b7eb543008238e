// SPDX-License-Identifier: GPL-3.0-or-later
// Where the live rendering puts the three tiers, from left to right.
#pragma once

#include <vector>

#include "figures/kit/graph.h"
#include "figures/kit/tier_graph.h"

namespace lockstep::figures {

// Above a node of the outer tiers are its quorum dots and count, and below it a pill and a note.
inline constexpr double spaceAboveNode = 30;
inline constexpr double spaceBelowNode = 32;
inline constexpr double roleHeadingHeight = 14;
inline constexpr double groupInset = 8;  // inside the box of a partition group
inline constexpr double registerPadding = 8;
inline constexpr double timerGap = 4;  // between an asking node and the ring around it

struct TierLayout {
    Rect area;
    double radius = 0;
    double nameHeight = 0;      // for labels that go above their nodes
    double sideWidth = 0;       // of the text that belongs to a node of the outer tiers
    double countGap = 0;        // from the top of a node to the middle of its count
    double rowPitch = 0;        // from one voter to the next
    Size card;                  // without the part that lies under the voter
    bool isWide = false;        // there is room for full wording
    bool isStacked = false;     // text goes above and below the nodes, not beside them
    bool hasTallCards = false;  // each value is below its caption, not beside it
    bool hasSmallDots = false;  // larger ones would touch the text of the node above
    bool hasHeadings = false;   // the roles are named above the columns, not in the nodes
    std::array<std::vector<Point>, 3> centers;
    std::vector<Rect> bands;  // one for each server, if roles share servers

    Rect cardOf(std::size_t voter) const;
    // From the asking node to the voter, and from the voter's card to the listening node.
    Flight leftEdge(std::size_t node, std::size_t voter) const;
    Flight rightEdge(std::size_t voter, std::size_t node) const;
};

Placement tierPlacement(const TierGraph& graph);
TierLayout layOutTiers(const TierGraph& graph, Rect area);

void addTierNodes(Figure& figure, const TierGraph& graph, const TierLayout& layout);

}  // namespace lockstep::figures
