// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to the copies: the ids are a promise to scripts.
namespace lockstep::eventual {

struct EventKinds {
    EventKind updated{"eventual.updated",
                      {subject("server")},
                      Weight::milestone,
                      Glyph::pencil};
    EventKind nothingToRemove{"eventual.nothing_to_remove",
                              {subject("server"), "word"}};
    EventKind lostAtOnce{"eventual.lost_at_once",
                         {subject("server"), "value", "old"},
                         Weight::milestone,
                         Glyph::warning};
    EventKind sent{"eventual.sent", {subject("sender"), "receiver"}};
    EventKind merged{"eventual.merged",
                     {subject("receiver"), "sender"},
                     Weight::milestone,
                     Glyph::check};
    EventKind known{"eventual.known", Weight::small};
    EventKind passedOn{"eventual.passed_on", Weight::small};
    EventKind round{"eventual.round",
                    {"round", "fanout", "count"},
                    Weight::plain,
                    Glyph::up};
    EventKind converged{"eventual.converged", Weight::milestone, Glyph::star};
    EventKind clockSet{"eventual.clock_set",
                       {subject("server"), "shown"},
                       Weight::milestone,
                       Glyph::clock};
};
inline constexpr EventKinds events;

}  // namespace lockstep::eventual
