// SPDX-License-Identifier: GPL-3.0-or-later
// An event's name and timestamps, as labels around its circle and as words.
#pragma once

#include "figures/clocks/keys.h"
#include "figures/kit/sequence.h"

namespace lockstep::figures::clocks {

// "Ann-1", followed by the story's name for it if there is one.
std::string eventLabel(const lockstep::clocks::World& world, lockstep::clocks::EventId id);
Phrase describeEvent(const lockstep::clocks::World& world, lockstep::clocks::EventId id,
                     const ShownClocks& clocks);
// A line for each clock, each beginning with a line break.
Phrase timestampsTip(const lockstep::clocks::World& world, const lockstep::clocks::Stamps& stamps);

// The timestamps and the name that go beside an event.
SequenceLines eventLabels(const lockstep::clocks::World& world, lockstep::clocks::EventId id,
                          const ShownClocks& clocks, double textSize);
// What a message in transit carries.
Phrase transitText(const lockstep::clocks::World& world, const lockstep::clocks::Stamps& stamps,
                   const ShownClocks& clocks);

}  // namespace lockstep::figures::clocks
