// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to jobs: the ids are a promise to scripts.
namespace lockstep::scale {

struct EventKinds {
    EventKind waits{"scale.waits", {subject("job"), "place"}};
    EventKind began{"scale.began", {"worker", subject("job")}, Weight::small};
    EventKind finished{"scale.finished", {"worker", subject("job"), "time"}};
    EventKind rejected{
        "scale.rejected", {subject("job")}, Weight::milestone, Glyph::cross};
    EventKind stalled{
        "scale.stalled", {"time"}, Weight::milestone, Glyph::warning};
    EventKind measuredAnew{"scale.measured_anew", Weight::milestone,
                           Glyph::clock};
    EventKind swept{
        "scale.swept", {"from", "to", "best"}, Weight::milestone, Glyph::check};
    EventKind given{
        "scale.given", {"count", "note"}, Weight::milestone, Glyph::pencil};
    EventKind serial{"scale.serial"};
    EventKind parallel{"scale.parallel"};
    EventKind exchange{"scale.exchange", {"round", "receiver"}};
    EventKind splitDone{
        "scale.split_done", {"time", "work"}, Weight::milestone, Glyph::check};

    // Only with a flaw.
    EventKind staysIdle{"scale.stays_idle", {"worker"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::scale
