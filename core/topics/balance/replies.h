// SPDX-License-Identifier: GPL-3.0-or-later
// The most recent successful requests, which the latency plot shows.
#pragma once

#include <vector>

#include "balance/world.h"

namespace lockstep::balance {

// Call this just before the request in the slot finishes.
void recordReply(World& world, Slot slot);
// Call this after a setting has changed.
void noteAlgorithm(World& world);
// Oldest first.
std::vector<Reply> recentReplies(const World& world);

}  // namespace lockstep::balance
