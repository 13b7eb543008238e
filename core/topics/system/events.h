// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::system {

// What happens between the parts: the ids are a promise to scripts. What
// happens at a part has the id that it has there.
struct EventKinds {
    EventKind sentOn{"system.sent_on", Weight::small};
    EventKind attemptRefused{"system.attempt_refused"};
    EventKind callRefused{"system.call_refused"};
    EventKind noThread{"system.no_thread"};
    EventKind cancelled{"system.cancelled"};
    EventKind shed{"system.shed"};
    EventKind degraded{"system.degraded"};
    EventKind kept{"system.shards_in_touch", Weight::small};
    EventKind stored{"system.stored"};
    EventKind notStored{"system.not_stored"};
    EventKind incident{"system.incident", Weight::milestone, Glyph::warning};
    EventKind evening{"system.evening", Weight::milestone, Glyph::clock};
    EventKind morning{"system.morning", Weight::milestone, Glyph::star};

    // Only with a flaw.
    EventKind extraProbe{"system.extra_probe"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::system
