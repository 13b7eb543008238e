// SPDX-License-Identifier: GPL-3.0-or-later
// What hands do in the diagram: a click on a line makes an event, a pull to another line sends a
// message, a line drawn across cuts the run.
#pragma once

#include "clocks/world.h"
#include "figures/catalog.h"

namespace lockstep::figures::clocks {

// The event that a mark stands for, if any.
std::optional<lockstep::clocks::EventId> eventOf(const lockstep::clocks::World& world,
                                                 const drawing::ItemId& mark);

std::string actionOf(const AnyWorld& world, const drawing::Figure& figure, const Gesture& gesture);

}  // namespace lockstep::figures::clocks
