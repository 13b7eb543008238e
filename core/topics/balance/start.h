// SPDX-License-Identifier: GPL-3.0-or-later
// The load balancer's `given` lines.
#pragma once

#include <vector>

#include "balance/world.h"
#include "kernel/topic.h"

namespace lockstep::balance {

inline constexpr std::uint32_t maxGivenRequests = 1000;  // for each server
inline constexpr std::int64_t maxGivenScore = 1'000'000'000'000;

std::vector<GivenSpec> givenSpecs();
// Requires the servers, and World::traffic.
void applyGivens(World& world, std::vector<Fault>& faults);

// The value of `condition=`, and of the fact state.SERVER.
const char* conditionText(const World& world, ServerId id);

}  // namespace lockstep::balance
