// SPDX-License-Identifier: GPL-3.0-or-later
// The circuit breaker's `given` lines.
#pragma once

#include <string>
#include <vector>

#include "breaker/world.h"
#include "kernel/topic.h"

namespace lockstep::breaker {

inline constexpr std::uint32_t maxGivenCalls = 100;  // for each host

std::vector<GivenSpec> givenSpecs();

// "succeed", "fail", "slow" or "slow-fail"
const char* outcomeText(const Outcome& outcome);
// The value of `window=`. Requires that no outcome is later than time 0.
std::string windowOption(const std::vector<Outcome>& outcomes);

}  // namespace lockstep::breaker
