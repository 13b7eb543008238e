// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the Paxos picture share: the moment, and where things are.
#pragma once

#include <string>
#include <vector>

#include "figures/catalog.h"
#include "figures/packets.h"
#include "figures/paxos/attempts.h"
#include "paxos/world.h"

namespace lockstep::figures::paxos {

// An attempt on the ladder: open, with its rungs, or one line of words where room is short.
struct Block {
    const Attempt* attempt = nullptr;
    bool open = true;
    double top = 0;
    double height = 0;
    std::vector<Rung> rungs;  // those shown, from top to bottom
};

struct Scene : StepOf<protocol::World> {
    std::vector<Attempt> attempts = {};

    Rect heads = {};
    Rect ladder = {};                    // between heads and feet
    Rect feet = {};                      // the registers
    double labels = 0;                   // the width of the labels, up to the first proposer's line
    std::vector<double> proposers = {};  // the columns' middles
    std::vector<double> acceptors = {};
    std::vector<double> learners = {};
    double pitch = 0;  // from acceptor to acceptor
    double side = 0;   // from proposer to proposer, from learner to learner
    std::vector<Block> blocks = {};
    double rungHeight = 0;
    int hidden = 0;  // older attempts without a place

    // Where a message goes on the ladder; false if its attempt has no place.
    bool way(const Packet<protocol::Message>& packet, Point& from, Point& to) const;
};

// How high a rung is: with many acceptors its arrows fan out more.
double rungHeightFor(std::size_t acceptors);
// What is left of that height where lower rungs let a ballot stay open.
inline constexpr double lowestRung = 0.68;

inline constexpr double headRadius = 20;
inline constexpr double titleHeight = 20;
inline constexpr double closedHeight = 20;
inline constexpr double blockGap = 12;
inline constexpr double ladderPadding = 4;  // above the first block

// Ballots differ in ink, and are always written as well.
Ink inkOf(const protocol::World& world, const protocol::Ballot& ballot);

// The blocks that the room has, the latest open.
void placeBlocks(Scene& scene);

// From where to where a leg goes on its rung.
struct Way {
    Point from;
    Point to;
};
Way legWay(const Scene& scene, const Block& block, Rung rung, std::size_t acceptor);
Way learnWay(const Scene& scene, const Block& block, std::size_t acceptor, std::size_t learner);

// The parts of the picture.
void addHeads(Figure& figure, const Scene& scene);
void addLadder(Figure& figure, const Scene& scene);
void addRegisters(Figure& figure, const Scene& scene);
void addPackets(Figure& figure, const Scene& scene);
void addObserver(Figure& figure, const StepOf<protocol::World>& step, const Rect& area);
// `reserved` is the largest result of measure() on the page.
Panel slotsPanel(const Moment& moment, const std::vector<double>& reserved);
// How many slots there are, and how wide the widest is.
std::vector<double> measure(const AnyWorld& world);

// The looks that picture and legend share.
enum class Look { proposer, acceptor, learner };
void addHeadShape(Mark& mark, Look look, Ink ink, bool up, const std::string& name);
inline constexpr PacketSize packetSize{48, {15, 12}, 7, 1.8};
void addRegister(Mark& mark, const Rect& rect, const std::string& promised, Ink promisedInk,
                 const std::string& accepted, Ink acceptedInk, bool lit, double opacity);

Figure legend(Size room);

// What the picture says in words: labels, and sentences for those who do not see it.
using FlyingPacket = Packet<protocol::Message>;

std::string valueWords(const protocol::World& world, Symbol value);

// "slots 1 to 3", "slot 1", "nothing".
std::string executedWords(protocol::Slot executed);

// "Promise from A1 to P1: ballot 1.P1, accepted 1.P1=x."
MessageWords wordsOf(const protocol::World& world, const FlyingPacket& packet);

// Counts give away the size of a quorum, so they are hidden with these facts.
inline constexpr std::string_view promisesFact = "PROPOSER.promises";
inline constexpr std::string_view acceptsFact = "PROPOSER.accepts";

// "1 of 2"
std::string outOf(int count, int needed);

// "P1 is preparing ballot 2.P1, with 1 of 2 promises."
Phrase sentenceOf(const protocol::World& world, const protocol::Proposer& proposer);
std::string sentenceOf(const protocol::World& world, const protocol::Acceptor& acceptor);
std::string sentenceOf(const protocol::World& world, const protocol::Learner& learner);

// "x is chosen: A1 and A2 accepted ballot 1.P1", or how near the nearest is.
struct ObserverWords {
    std::string text;
    Phrase detail;              // continues the text, where there is space
    protocol::Slot chosen = 0;  // the number of slots with a chosen value
    bool broken = false;        // two values are chosen in one slot
};
ObserverWords observerWords(const protocol::World& world);

// ": 2 of 2 promised, abandoned", to follow the title of an attempt.
Phrase progressOf(const protocol::World& world, const Attempt& attempt);
// Only how far it has come: "accepted 1 of 2".
Phrase shortLineOf(const protocol::World& world, const Attempt& attempt);

// Whether nobody has promised anything yet.
bool isFresh(const protocol::World& world);

// The whole state, for the description of a file.
Phrase describe(const protocol::World& world);

}  // namespace lockstep::figures::paxos
