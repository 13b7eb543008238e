// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to the work: the ids are a promise to scripts.
namespace lockstep::queue {

struct EventKinds {
    EventKind published{"queue.published", Weight::plain, Glyph::pencil};
    EventKind refused{"queue.refused", Weight::milestone, Glyph::cross};
    EventKind blocked{"queue.blocked", Weight::milestone, Glyph::clock};
    EventKind turnedAway{"queue.turned_away", Weight::milestone, Glyph::cross};
    EventKind taken{"queue.taken"};
    EventKind done{"queue.done", Weight::milestone, Glyph::check};
    EventKind doneAgain{"queue.done_again", Weight::milestone, Glyph::warning};
    EventKind acknowledged{"queue.acknowledged"};
    EventKind failed{"queue.failed", Weight::milestone, Glyph::cross};
    EventKind shown{"queue.shown", Weight::milestone, Glyph::clock};
    EventKind dead{"queue.dead", Weight::milestone, Glyph::warning};
    EventKind redriven{"queue.redriven", Weight::milestone, Glyph::up};
    EventKind lost{"queue.lost", Weight::milestone, Glyph::warning};
    EventKind poisoned{"queue.poisoned"};
    EventKind cured{"queue.cured"};
    EventKind repartitioned{"queue.repartitioned", Weight::milestone};
    EventKind outOfOrder{"queue.out_of_order", Weight::milestone,
                         Glyph::warning};

    EventKind called{"queue.called"};
    EventKind calledOn{"queue.called_on", Weight::small};
    EventKind waits{"queue.call_waits"};
    EventKind answered{"queue.answered", Weight::milestone, Glyph::check};
    EventKind callFailed{"queue.call_failed", Weight::milestone, Glyph::cross};
    EventKind timedOut{"queue.timed_out", Weight::milestone, Glyph::clock};
    EventKind inVain{"queue.in_vain"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::queue
