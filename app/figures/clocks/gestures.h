// SPDX-License-Identifier: GPL-3.0-or-later
// Gestures during a run: click a line to add an event, drag to another line to send a message, and
// draw across the lines to make a cut.
#pragma once

#include "clocks/world.h"
#include "figures/catalog.h"

namespace lockstep::figures::clocks {

// The event that a mark stands for, if any.
std::optional<lockstep::clocks::EventId> eventOf(const lockstep::clocks::World& world,
                                                 const drawing::ItemId& mark);

// The script line that draws a cut.
std::string snapshotLine(const Setup& setup, const lockstep::clocks::Counts& inside);

// Call it after the diagram has been drawn.
void addRunGestures(const drawing::Figure& figure, const AnyWorld& world, Controls& controls);

}  // namespace lockstep::figures::clocks
