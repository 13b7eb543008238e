// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "clocks/world.h"

namespace lockstep::clocks {

// Moves a process' logical clocks on for an event; `received` is null unless
// the event is a receipt.
void advance(World& world, ServerId process, What what, const Letter* received);

}  // namespace lockstep::clocks
