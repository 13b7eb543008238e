// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to the clocks: the ids are a promise to scripts.
namespace lockstep::clocks {

struct EventKinds {
    EventKind local{"clocks.event",
                    {"number", "process", "lamport"},
                    Weight::milestone,
                    Glyph::pencil};
    EventKind sent{"clocks.sent",
                   {subject("sender"), "receiver", "number", "lamport"},
                   Weight::milestone,
                   Glyph::up};
    EventKind broadcast{"clocks.broadcast",
                        {subject("sender"), "number", "lamport"},
                        Weight::milestone,
                        Glyph::up};
    EventKind received{
        "clocks.received",
        {subject("process"), "sender", "number", "lamport", "sent"},
        Weight::milestone,
        Glyph::check};
    EventKind logged{"clocks.logged", {subject("process")}, Weight::plain};
    EventKind held{"clocks.held",
                   {subject("process"), "sender"},
                   Weight::milestone,
                   Glyph::clock};
    EventKind repeated{
        "clocks.repeated", {subject("process"), "sender"}, Weight::small};
    EventKind clockSet{"clocks.clock_set",
                       {subject("process"), "shown"},
                       Weight::milestone,
                       Glyph::clock};
    EventKind cutConsistent{"clocks.cut_consistent", Weight::milestone,
                            Glyph::check};
    EventKind cutInconsistent{"clocks.cut_inconsistent",
                              {"count"},
                              Weight::milestone,
                              Glyph::warning};

    // Only with a flaw.
    EventKind mergeSkipped{"clocks.merge_skipped",
                           {subject("process"), "sender"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::clocks
