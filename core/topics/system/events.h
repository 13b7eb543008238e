// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::system {

// What happens between the parts: the ids are a promise to scripts. What
// happens at a part has the id that it has there.
struct EventKinds {
    EventKind sentOn{"system.sent_on",
                     {"attempt", subject("call"), "request"},
                     Weight::small};
    EventKind attemptRefused{"system.attempt_refused",
                             {"attempt", subject("call")}};
    EventKind callRefused{"system.call_refused"};
    EventKind noThread{"system.no_thread", {"attempt", subject("call")}};
    EventKind cancelled{"system.cancelled",
                        {subject("request"), internal("server")}};
    EventKind shed{"system.shed", {"attempt", subject("call")}};
    EventKind degraded{"system.degraded"};
    EventKind kept{"system.shards_in_touch", {"stored", "open"}, Weight::small};
    EventKind stored{"system.stored", {subject("consumer"), "order"}};
    EventKind notStored{"system.not_stored", {subject("consumer")}};
    EventKind incident{"system.incident", Weight::milestone, Glyph::warning};
    EventKind evening{
        "system.evening", {"hour"}, Weight::milestone, Glyph::clock};
    EventKind morning{"system.morning",
                      {"answered", "calls", "left"},
                      Weight::milestone,
                      Glyph::star};

    // Only with a flaw.
    EventKind extraProbe{"system.extra_probe"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::system
