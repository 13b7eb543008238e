// SPDX-License-Identifier: GPL-3.0-or-later
// Searches for a run of the store that produces a given state.
#pragma once

#include "explorer/reach/given_search.h"

namespace lockstep::cap {

// The run has the same requests and responses in the same order, and ends with
// the given replica values, whose versions are in the given order. The search
// is random, so failing to find a run proves nothing.
extern const reach::GivenSearch givenSearch;

}  // namespace lockstep::cap
