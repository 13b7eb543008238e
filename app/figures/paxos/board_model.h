// SPDX-License-Identifier: GPL-3.0-or-later
// The votes of one slot, with a row for each acceptor and a column for each ballot. Cells follow
// VotedFor and CannotVoteAt in Lamport's Voting.tla, and columns follow ChosenAt.
#pragma once

#include <string>
#include <vector>

#include "paxos/world.h"

namespace lockstep::figures::paxos {

namespace protocol = lockstep::paxos;

struct BoardCell {
    enum class State : std::uint8_t { empty, vote, closed };
    State state = State::empty;
    Symbol value = Symbol::none;
};

struct BoardColumn {
    protocol::Ballot ballot;
    // It stands for every ballot up to its own, and has only the votes that acceptors still store.
    bool isMerged = false;
    std::vector<BoardCell> cells = {};  // by acceptor
    std::vector<Symbol> chosen = {};    // two only if a rule is broken
    Symbol value = Symbol::none;        // what its proposer asks for, once that is known
    int votes = 0;                      // for the value that has the most
    bool canWin = true;                 // enough cells hold votes or are still empty
};

struct Board {
    protocol::Slot slot = 1;
    std::vector<BoardColumn> columns;  // in order of ballot

    std::size_t columnOf(const protocol::Ballot& ballot) const;
    // The column of the proposer's latest ballot, or else of the one that it would start with.
    std::size_t columnOf(const protocol::Proposer& proposer) const;
};

// The most columns that a board has, including the merged one.
std::size_t maxBoardColumns(const protocol::World& world);
Board boardOf(const protocol::World& world, protocol::Slot slot);

// With two proposers, P1 owns 1, 3 and 5.
std::string plainBallot(const protocol::World& world, const protocol::Ballot& ballot);

}  // namespace lockstep::figures::paxos
