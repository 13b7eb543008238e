// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to the copies: the ids are a promise to scripts.
namespace lockstep::eventual {

struct EventKinds {
    EventKind updated{"eventual.updated", Weight::milestone, Glyph::pencil};
    EventKind nothingToRemove{"eventual.nothing_to_remove"};
    EventKind lostAtOnce{"eventual.lost_at_once", Weight::milestone,
                         Glyph::warning};
    EventKind sent{"eventual.sent"};
    EventKind merged{"eventual.merged", Weight::milestone, Glyph::check};
    EventKind known{"eventual.known", Weight::small};
    EventKind passedOn{"eventual.passed_on", Weight::small};
    EventKind round{"eventual.round", Weight::plain, Glyph::up};
    EventKind converged{"eventual.converged", Weight::milestone, Glyph::star};
    EventKind clockSet{"eventual.clock_set", Weight::milestone, Glyph::clock};
};
inline constexpr EventKinds events;

}  // namespace lockstep::eventual
