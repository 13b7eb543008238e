// SPDX-License-Identifier: GPL-3.0-or-later
// Set up for consistent hashing: the ring, beside tables of its servers and keys.
#pragma once

#include "figures/editor.h"

namespace lockstep::figures::ring {

TopicEditor ringEditor();

// Collisions, names that wrap around, and keys that a flaw sends to the wrong server.
std::vector<StateProblem> ringProblems(const AnyWorld& world);

}  // namespace lockstep::figures::ring
