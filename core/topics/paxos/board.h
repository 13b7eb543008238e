// SPDX-License-Identifier: GPL-3.0-or-later
// The votes of one slot, with a row for each acceptor and a column for each
// ballot. Cells follow VotedFor and CannotVoteAt in Lamport's Voting.tla, and
// columns follow ChosenAt.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "paxos/world.h"

namespace lockstep::paxos {

struct BoardCell {
    enum class State : std::uint8_t { empty, vote, closed };
    State state = State::empty;
    Symbol value = Symbol::none;
};

struct BoardColumn {
    Ballot ballot;
    // It stands for every ballot up to its own, and has only the votes that
    // acceptors still store.
    bool isMerged = false;
    std::vector<BoardCell> cells = {};  // by acceptor
    std::vector<Symbol> chosen = {};    // two only if a rule is broken
    Symbol value = Symbol::none;        // what its proposer asks for, if known
    int votes = 0;                      // for the value that has the most
    bool canWin = true;                 // enough cells are votes or empty
};

struct Board {
    Slot slot = 1;
    std::vector<BoardColumn> columns;  // in order of ballot

    std::size_t columnOf(const Ballot& ballot) const;
    // The column of the proposer's latest ballot, or else of the one that it
    // would start with.
    std::size_t columnOf(const Proposer& proposer) const;
    // The row's last vote to the left of this ballot, which a promise reports.
    Vote lastVote(std::size_t row, const Ballot& ballot) const;
};

// The most columns that a board has, including the merged one.
std::size_t maxBoardColumns(const World& world);
Board boardOf(const World& world, Slot slot);

// With two proposers, P1 owns 1, 3 and 5. No numbering has the order of ballots
// that are compared by proposer first.
std::optional<std::uint64_t> ballotNumber(const World& world,
                                          const Ballot& ballot);
// That number, or else the ballot's label.
std::string plainBallot(const World& world, const Ballot& ballot);

}  // namespace lockstep::paxos
