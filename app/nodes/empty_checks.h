// SPDX-License-Identifier: GPL-3.0-or-later
// Any name is a valid state fact, and it can have any value. An invariant with a typo would
// therefore hold in every run.
#pragma once

#include "nodes/schedule.h"

namespace lockstep::nodes {

// Requires a verdict of `passed`. Changes it to `unchecked` if an invariant reads a fact that no
// node logged at any step, or misspells a value that they did log.
void findEmptyChecks(const Timeline& timeline, Verdict& verdict);

// For a search, in which one run is enough to check an invariant. Keeps only the empty checks that
// the other run has too.
void keepCommonEmptyChecks(Verdict& verdict, const Verdict& other);

}  // namespace lockstep::nodes
