// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to jobs: the ids are a promise to scripts.
namespace lockstep::scale {

struct EventKinds {
    EventKind waits{"scale.waits"};
    EventKind began{"scale.began", Weight::small};
    EventKind finished{"scale.finished"};
    EventKind rejected{"scale.rejected", Weight::milestone, Glyph::cross};
    EventKind stalled{"scale.stalled", Weight::milestone, Glyph::warning};
    EventKind measuredAnew{"scale.measured_anew", Weight::milestone,
                           Glyph::clock};
    EventKind swept{"scale.swept", Weight::milestone, Glyph::check};
    EventKind given{"scale.given", Weight::milestone, Glyph::pencil};
    EventKind serial{"scale.serial"};
    EventKind parallel{"scale.parallel"};
    EventKind exchange{"scale.exchange"};
    EventKind splitDone{"scale.split_done", Weight::milestone, Glyph::check};

    // Only with a flaw.
    EventKind staysIdle{"scale.stays_idle"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::scale
