// SPDX-License-Identifier: GPL-3.0-or-later
// Searches for a run of the store that produces a given state.
#pragma once

#include "cap/given.h"

namespace lockstep::cap {

// Null if the header has errors.
std::unique_ptr<AnyWorld> startWorld(const Scenario& scenario);

inline constexpr int maxReenactMoves = 20'000;

// The run has the same requests and responses in the same order, and ends with
// the given replica values, whose versions are in the given order. The search
// is random, so failing to find a run proves nothing. `start` has only the
// initial values. Requires a history without a CAS or a failed operation.
std::optional<std::vector<Action>> reenact(GivenState state,
                                           const AnyWorld& start);

}  // namespace lockstep::cap
