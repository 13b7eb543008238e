// SPDX-License-Identifier: GPL-3.0-or-later
// An event's name and timestamps, as labels around its circle and as words.
#pragma once

#include "figures/clocks/keys.h"

namespace lockstep::figures::clocks {

// "Ann-1", followed by the story's name for it if there is one.
std::string eventLabel(const lockstep::clocks::World& world, lockstep::clocks::EventId id);
Phrase describeEvent(const lockstep::clocks::World& world, lockstep::clocks::EventId id,
                     const ShownClocks& clocks);
// A line for each clock, each beginning with a line break.
Phrase timestampsTip(const lockstep::clocks::World& world, const lockstep::clocks::Stamps& stamps);

// The space above an event, and the same below it.
struct LabelSpace {
    double width = 0;
    double nearest = 0;  // from the event's center
    double farthest = 0;
    bool prefersAbove = false;
};
// Labels go on the preferred side while it has room. One that fits on neither side is left out.
void addEventLabels(Mark& mark, const lockstep::clocks::World& world, lockstep::clocks::EventId id,
                    const ShownClocks& clocks, const LabelSpace& space);

// Says what each message in transit carries, if there is room beside its arrowhead.
void addTransitLabels(Figure& figure, const lockstep::clocks::World& world,
                      const ShownClocks& clocks, const Rect& area);

}  // namespace lockstep::figures::clocks
