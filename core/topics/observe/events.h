// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::observe {

// What happens in the shop: the ids are a promise to scripts.
struct EventKinds {
    EventKind requested{"observe.requested"};
    EventKind began{"observe.began", Weight::small};
    EventKind asked{"observe.asked", Weight::small};
    EventKind ended{"observe.ended", Weight::small};
    EventKind failed{"observe.failed", Weight::plain, Glyph::cross};
    EventKind gaveUp{"observe.gave_up", Weight::plain, Glyph::clock};
    EventKind answered{"observe.answered", Weight::milestone, Glyph::check};
    EventKind refused{"observe.refused", Weight::milestone, Glyph::cross};
    EventKind torn{"observe.torn", Weight::plain, Glyph::cut};
    EventKind paged{"observe.paged", Weight::milestone, Glyph::warning};
    EventKind ticketed{"observe.ticketed", Weight::milestone, Glyph::pencil};
    EventKind calmed{"observe.calmed", Weight::milestone, Glyph::check};
    EventKind triedOut{"observe.tried_out", Weight::milestone, Glyph::star};

    // Only with a flaw.
    EventKind stillFiring{"observe.still_firing"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::observe
