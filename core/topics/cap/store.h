// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cap/world.h"

namespace lockstep::cap {

// What is left of two copies of one key: the newest, or with siblings all that
// nothing else replaces.
Versions merged(const World& world, const Versions& ours,
                const Versions& theirs);

// How a version comes to a copy.
enum class By : std::uint8_t {
    writing,  // its client looked at what there was, or saw it replaced
    merging,  // two copies that knew nothing of each other
};

// True if the copy changed.
bool store(World& world, Copy& copy, const Row& row, By by);

// Finished writes that no server has any more, though nobody replaced them.
std::uint32_t lostWrites(const World& world);

}  // namespace lockstep::cap
