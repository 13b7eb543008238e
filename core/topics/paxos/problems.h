// SPDX-License-Identifier: GPL-3.0-or-later
// Reasons why no run of Paxos reaches a state. They assume that there are no
// flaws, lost disks or messages sent by hand. A reachable state has no
// problems, but a state without problems may still be unreachable.
#pragma once

#include <vector>

#include "kernel/event.h"
#include "paxos/world.h"

namespace lockstep::paxos {

// The invariants, in the order of TopicInfo::invariants.
enum Claim {
    agreement,
    validity,
    promisesNeverFall,
    chosenStays,
    learnsChosen,
    executedStays,
};

// The servers whose acceptors have values that are left open. A problem holds
// whatever they are.
struct Unknowns {
    ServerSet promises = {};
    ServerSet votes = {};  // in the slots that are empty
};

struct Problem {
    enum class Kind : std::uint8_t {
        promiseBelowAccepted,
        twoValuesInBallot,
        valueNotAdopted,
        tooManyValues,
        tooFewPromises,
        learnedNotChosen,
        leaderLearnedNotChosen,
    };

    Kind kind;
    Claim invariant;
    Slot slot;
    std::uint16_t number;  // of the acceptor, learner or proposer, from 0
    std::uint16_t other;   // the acceptor that it conflicts with, if any
    Event explanation;
};

// At most one problem per slot.
std::vector<Problem> findProblems(const World& world,
                                  const Unknowns& unknowns = {});

// What the `given` lines of a starting state leave open.
Unknowns unknownsAtStart(const World& world);

// Whether a quorum can hold a value in ballots above those of all other values.
bool mayBeChosen(const World& world, Slot slot, Symbol value,
                 const Unknowns& unknowns);

// The highest ballot in which a value can have been chosen, or none. Acceptors
// keep only their latest proposal, so the quorum may no longer be visible.
Ballot possibleChoice(const World& world, Slot slot, Symbol value);

}  // namespace lockstep::paxos
