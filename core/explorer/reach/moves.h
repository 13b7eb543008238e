// SPDX-License-Identifier: GPL-3.0-or-later
// The moves that the search can make in any topic.
#pragma once

#include <string>
#include <vector>

#include "explorer/reach/target.h"

namespace lockstep::reach {

// Moves refer to pending steps by position, so that a sequence still makes
// sense after an earlier move has changed.
struct Move {
    enum class Kind : std::uint8_t {
        act,
        actAndDeliver,  // the messages that the action sends
        actAndSettle,   // those messages, and all that follow from them
        takePending,
        dropPending,
        settle,
        step,
        wait,
    };

    Kind kind = Kind::act;
    Action action{};
    std::uint32_t amount = 0;  // a position, or milliseconds to wait

    // False if the move is impossible, or does no more than a simpler one.
    bool play(Attempt& attempt) const;
};

// Groups of similar moves, none of them empty. Arguments come from the target.
using MoveGroups = std::vector<std::vector<Move>>;
MoveGroups movesFor(const Target& target,
                    const std::vector<std::string>& excludedVerbs);

}  // namespace lockstep::reach
