// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::observe {

// What happens in the shop: the ids are a promise to scripts.
struct EventKinds {
    EventKind requested{"observe.requested", {subject("request")}};
    EventKind began{"observe.began", {subject("service")}, Weight::small};
    EventKind asked{
        "observe.asked", {subject("service"), "other"}, Weight::small};
    EventKind ended{"observe.ended", {subject("service")}, Weight::small};
    EventKind failed{
        "observe.failed", {subject("service")}, Weight::plain, Glyph::cross};
    EventKind gaveUp{"observe.gave_up",
                     {"service", "time", subject("request")},
                     Weight::plain,
                     Glyph::clock};
    EventKind answered{"observe.answered",
                       {"time", subject("request")},
                       Weight::milestone,
                       Glyph::check};
    EventKind refused{"observe.refused",
                      {"time", subject("request")},
                      Weight::milestone,
                      Glyph::cross};
    EventKind torn{"observe.torn",
                   {"service", subject("request")},
                   Weight::plain,
                   Glyph::cut};
    EventKind paged{"observe.paged", Weight::milestone, Glyph::warning};
    EventKind ticketed{"observe.ticketed", Weight::milestone, Glyph::pencil};
    EventKind calmed{"observe.calmed", Weight::milestone, Glyph::check};
    EventKind triedOut{"observe.tried_out",
                       {"found", "incidents", "number"},
                       Weight::milestone,
                       Glyph::star};

    // Only with a flaw.
    EventKind stillFiring{"observe.still_firing", {"alert"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::observe
