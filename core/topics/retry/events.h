// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::retry {

// What happens when calls are retried: the ids are a promise to scripts.
struct EventKinds {
    EventKind called{"retry.called", Weight::small};
    EventKind tried{"retry.attempt"};
    EventKind succeeded{"retry.succeeded"};
    EventKind failed{"retry.failed"};
    EventKind timedOut{"retry.timed_out"};
    EventKind backsOff{"retry.backs_off"};
    EventKind replyLost{"retry.reply_lost"};
    EventKind doneAgain{"retry.done_again"};
    EventKind recognized{"retry.recognized"};
    EventKind conflict{"retry.conflict"};
    EventKind mismatch{"retry.mismatch"};
    EventKind crashed{"retry.crashed", Weight::milestone, Glyph::warning};
    EventKind pushedBack{"retry.pushed_back"};
    EventKind forbidden{"retry.forbidden"};
    EventKind gaveUp{"retry.gave_up", Weight::milestone, Glyph::cross};
    EventKind wasted{"retry.wasted"};
    EventKind dropped{"retry.dropped"};
    EventKind wentDown{"retry.dependency_down", Weight::milestone,
                       Glyph::warning};
    EventKind cameUp{"retry.dependency_up", Weight::milestone, Glyph::up};
    EventKind hung{"retry.dependency_hangs", Weight::milestone, Glyph::warning};
    EventKind keyMissing{"retry.key_missing"};

    // Only with a flaw.
    EventKind errorIgnored{"retry.error_ignored"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::retry
