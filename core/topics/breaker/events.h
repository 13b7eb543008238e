// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::breaker {

// What happens at a breaker: the ids are a promise to scripts.
struct EventKinds {
    EventKind callPassed{
        "breaker.call_passed", {subject("call")}, Weight::small};
    EventKind probePassed{"breaker.probe_passed", {subject("call")}};
    EventKind refused{"breaker.call_refused", {subject("call")}};
    EventKind throttled{"breaker.throttled",
                        {subject("call"), "requests", "accepts", "percent"}};
    EventKind noThread{"breaker.no_thread", {subject("call"), "threads"}};
    EventKind succeeded{"breaker.call_succeeded",
                        {subject("call"), internal("breaker")},
                        Weight::small};
    EventKind failed{"breaker.call_failed",
                     {subject("call"), internal("breaker")}};
    EventKind badRequest{"breaker.bad_request",
                         {subject("call"), internal("breaker")}};
    EventKind errorIgnored{"breaker.error_ignored"};
    EventKind wasSlow{"breaker.call_slow",
                      {subject("call"), internal("breaker")}};
    EventKind turnedAway{"breaker.turned_away",
                         {subject("call"), internal("breaker")}};
    EventKind fellBack{"breaker.fell_back", {"age"}};
    EventKind gaveUp{"breaker.call_timed_out",
                     {subject("call"), internal("breaker")}};
    EventKind outcomeIgnored{"breaker.outcome_ignored"};
    EventKind belowMinimum{"breaker.below_minimum",
                           {subject("breaker"), "calls", "needed"}};
    EventKind opened{"breaker.opened",
                     {subject("breaker"), internal("guard")},
                     Weight::milestone,
                     Glyph::cross};
    EventKind halfOpened{"breaker.half_opened",
                         {subject("breaker")},
                         Weight::milestone,
                         Glyph::clock};
    EventKind closedAgain{"breaker.closed",
                          {subject("breaker")},
                          Weight::milestone,
                          Glyph::check};
    EventKind openedByHand{"breaker.forced_open",
                           {subject("breaker")},
                           Weight::milestone,
                           Glyph::cut};
    EventKind disabledByHand{"breaker.disabled",
                             {subject("breaker")},
                             Weight::milestone,
                             Glyph::warning};
    EventKind wasReset{
        "breaker.reset", {subject("breaker")}, Weight::milestone, Glyph::heal};
    EventKind wentDown{"breaker.dependency_down",
                       {subject("host")},
                       Weight::milestone,
                       Glyph::warning};
    EventKind cameUp{"breaker.dependency_up",
                     {subject("host")},
                     Weight::milestone,
                     Glyph::up};

    // Only with a flaw.
    EventKind openingNotRecorded{"breaker.opening_not_recorded",
                                 {subject("breaker"), "wait"}};

    // Only when a script overrides the rules.
    EventKind decided{"breaker.decided", {"verb", "state"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::breaker
