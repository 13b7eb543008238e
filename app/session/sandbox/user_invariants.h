// SPDX-License-Identifier: GPL-3.0-or-later
// Adds and removes the user's invariants. The run keeps its steps, and they are checked again.
#pragma once

#include <string>

#include "session/run/simulation.h"

namespace lockstep::session {

// False in Set up, and in a lesson, where removing an invariant could solve a goal.
bool canEditInvariants(const Simulation& simulation);

// A valid condition for this run, to show what one looks like.
std::string exampleCondition(const Timeline& timeline);

// These return an error message, which is empty on success. The name may be empty.
std::string checkNewInvariant(const Simulation& simulation, const std::string& name,
                              const std::string& condition);
std::string addInvariant(Simulation& simulation, const std::string& name,
                         const std::string& condition);
// `index` refers to Timeline::invariants().
std::string removeInvariant(Simulation& simulation, std::size_t index);

}  // namespace lockstep::session
