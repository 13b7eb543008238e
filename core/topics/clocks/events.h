// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to the clocks: the ids are a promise to scripts.
namespace lockstep::clocks {

struct EventKinds {
    EventKind local{"clocks.event", Weight::milestone, Glyph::pencil};
    EventKind sent{"clocks.sent", Weight::milestone, Glyph::up};
    EventKind broadcast{"clocks.broadcast", Weight::milestone, Glyph::up};
    EventKind received{"clocks.received", Weight::milestone, Glyph::check};
    EventKind logged{"clocks.logged", Weight::plain};
    EventKind held{"clocks.held", Weight::milestone, Glyph::clock};
    EventKind repeated{"clocks.repeated", Weight::small};
    EventKind clockSet{"clocks.clock_set", Weight::milestone, Glyph::clock};
    EventKind cutConsistent{"clocks.cut_consistent", Weight::milestone,
                            Glyph::check};
    EventKind cutInconsistent{"clocks.cut_inconsistent", Weight::milestone,
                              Glyph::warning};

    // Only with a flaw.
    EventKind mergeSkipped{"clocks.merge_skipped"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::clocks
