// SPDX-License-Identifier: GPL-3.0-or-later
// Plans Paxos runs for the search in explorer/reach. An acceptor rejects lower
// ballots, so a plan can finish each ballot before it starts the next.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "explorer/reach/planner.h"
#include "paxos/world.h"

namespace lockstep::paxos::planning {

const reach::Planner& planner();

// What slots should hold at the end. Only acceptors' votes have a ballot.
struct SlotGoals {
    std::map<Slot, Vote> votes;
    bool isComplete = false;  // all other slots are empty

    // Nothing if the slot may hold anything.
    std::optional<Vote> at(Slot slot) const;
};

struct AcceptorGoal {
    std::optional<Ballot> promised;
    SlotGoals accepted;
};

struct ProposerGoal {
    std::optional<Ballot> ballot;
    std::optional<Phase> phase;
    Symbol value = Symbol::none;
    Round highest = 0;
    SlotGoals learned;
};

struct Goal {
    std::vector<AcceptorGoal> acceptors;
    std::vector<ProposerGoal> proposers;
    std::vector<SlotGoals> learners;
    SlotGoals chosen;  // includes what is learned
    // Everything that the target names. There are at least two values.
    std::vector<Ballot> ballots;
    std::vector<Symbol> values;
    Slot lastSlot = 1;
};

void playBallots(const Goal& goal, reach::Attempt& attempt,
                 reach::Decisions& decisions);

}  // namespace lockstep::paxos::planning
