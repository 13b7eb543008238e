// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::retry {

// What happens when calls are retried: the ids are a promise to scripts.
struct EventKinds {
    EventKind called{"retry.called", {subject("call")}, Weight::small};
    EventKind tried{"retry.attempt", {subject("call"), "attempt"}};
    EventKind succeeded{"retry.succeeded", {subject("call"), "attempt"}};
    EventKind failed{"retry.failed", {"attempt", subject("call")}};
    EventKind timedOut{"retry.timed_out", {"attempt", subject("call")}};
    EventKind backsOff{"retry.backs_off", {subject("call"), "delay", "next"}};
    EventKind replyLost{"retry.reply_lost", {"attempt", subject("call")}};
    EventKind doneAgain{"retry.done_again", {subject("call")}};
    EventKind recognized{"retry.recognized", {subject("call")}};
    EventKind conflict{"retry.conflict", {"attempt", subject("call")}};
    EventKind mismatch{"retry.mismatch", {subject("call")}};
    EventKind crashed{
        "retry.crashed", {subject("call")}, Weight::milestone, Glyph::warning};
    EventKind pushedBack{"retry.pushed_back",
                         {"attempt", subject("call"), "time"}};
    EventKind forbidden{"retry.forbidden", {"attempt", subject("call")}};
    EventKind gaveUp{
        "retry.gave_up", {subject("call")}, Weight::milestone, Glyph::cross};
    EventKind wasted{"retry.wasted", {"attempt", subject("call")}};
    EventKind dropped{"retry.dropped", {"attempt", subject("call")}};
    EventKind wentDown{"retry.dependency_down", Weight::milestone,
                       Glyph::warning};
    EventKind cameUp{"retry.dependency_up", Weight::milestone, Glyph::up};
    EventKind hung{"retry.dependency_hangs", Weight::milestone, Glyph::warning};
    EventKind keyMissing{"retry.key_missing", {subject("call")}};

    // Only with a flaw.
    EventKind errorIgnored{"retry.error_ignored", {subject("call")}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::retry
