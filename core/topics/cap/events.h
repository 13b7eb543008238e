// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens between clients and copies: the ids are a promise to scripts.
namespace lockstep::cap {

struct EventKinds {
    EventKind asked{"cap.asked", Weight::milestone, Glyph::pencil};
    EventKind stamped{"cap.stamped"};
    EventKind stored{"cap.stored"};
    EventKind older{"cap.older"};
    EventKind found{"cap.found"};
    EventKind counted{"cap.counted"};
    EventKind late{"cap.late", Weight::small};
    EventKind writtenBack{"cap.written_back"};
    EventKind repaired{"cap.repaired"};
    EventKind answered{"cap.answered", Weight::milestone, Glyph::check};
    EventKind unavailable{"cap.unavailable", Weight::milestone, Glyph::cross};
    EventKind stale{"cap.stale_read", Weight::milestone, Glyph::warning};
    EventKind impossible{"cap.not_linearizable", Weight::milestone,
                         Glyph::warning};
    EventKind synced{"cap.synced"};
    EventKind merged{"cap.merged", Weight::milestone, Glyph::up};
    EventKind alike{"cap.alike", Weight::small};
    EventKind handedOver{"cap.handed_over", Weight::milestone, Glyph::up};
    EventKind moved{"cap.moved"};
    EventKind reported{"cap.reported"};
    EventKind undecided{"cap.undecided", Weight::milestone, Glyph::warning};
    EventKind initial{"cap.initial_value"};
    EventKind faultStarted{"cap.fault_started", Weight::milestone,
                           Glyph::cross};
    EventKind faultStopped{"cap.fault_stopped", Weight::milestone, Glyph::up};
    EventKind nemesis{"cap.nemesis"};
    EventKind hintStored{"cap.hint_stored", Weight::milestone, Glyph::pencil};
    EventKind repairStored{"cap.repair_stored", Weight::milestone, Glyph::up};
    EventKind behindToken{"cap.behind_token", Weight::milestone,
                          Glyph::warning};

    // Only with a flaw.
    EventKind writeBackSkipped{"cap.write_back_skipped"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::cap
