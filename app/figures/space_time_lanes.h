// SPDX-License-Identifier: GPL-3.0-or-later
// Lanes in a space-time diagram for clients and services, which are not servers. Their messages go
// from a server to itself, with a role at only one end.
#pragma once

#include <string>
#include <vector>

#include "figures/space_time_history.h"

namespace lockstep::figures {

// Moves those ends, and the steps that happen there, to lanes that are numbered after the servers.
// Returns the lanes' names.
std::vector<std::string> addLanes(const Moment& moment, SpaceTimeHistory& history);

}  // namespace lockstep::figures
