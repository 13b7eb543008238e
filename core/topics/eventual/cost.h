// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "eventual/world.h"

namespace lockstep::eventual {

// What it takes until all of so many servers have seen an update.
struct Cost {
    std::uint64_t messages = 0;
    std::uint32_t rounds = 0;
};

// Plays it, with the links, fanout and seed of a world. Requires that it floods
// or gossips.
Cost costOf(const World& like, Spread spread, std::uint16_t servers);

}  // namespace lockstep::eventual
