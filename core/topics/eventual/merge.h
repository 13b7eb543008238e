// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "eventual/state.h"
#include "kernel/flaw.h"

namespace lockstep::eventual {

// What two copies say together. Whoever merges the same copies comes to the
// same result, in whatever order, and however often.
State merged(const State& mine, const State& theirs, const FlawSet& flaws);

// The later of two writes to a register.
const Write& laterOf(const Write& a, const Write& b);

}  // namespace lockstep::eventual
