// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to the work: the ids are a promise to scripts.
namespace lockstep::queue {

struct EventKinds {
    EventKind published{
        "queue.published", {subject("message")}, Weight::plain, Glyph::pencil};
    EventKind refused{
        "queue.refused", {subject("message")}, Weight::milestone, Glyph::cross};
    EventKind blocked{
        "queue.blocked", {subject("message")}, Weight::milestone, Glyph::clock};
    EventKind turnedAway{"queue.turned_away",
                         {subject("message")},
                         Weight::milestone,
                         Glyph::cross};
    EventKind taken{"queue.taken", {"consumer", subject("message"), "time"}};
    EventKind done{"queue.done",
                   {"consumer", subject("message")},
                   Weight::milestone,
                   Glyph::check};
    EventKind doneAgain{"queue.done_again",
                        {"consumer", subject("message"), "count"},
                        Weight::milestone,
                        Glyph::warning};
    EventKind acknowledged{"queue.acknowledged",
                           {"consumer", subject("message")}};
    EventKind failed{"queue.failed",
                     {"consumer", subject("message")},
                     Weight::milestone,
                     Glyph::cross};
    EventKind shown{"queue.shown",
                    {subject("message"), "consumer"},
                    Weight::milestone,
                    Glyph::clock};
    EventKind dead{"queue.dead",
                   {subject("message"), "count"},
                   Weight::milestone,
                   Glyph::warning};
    EventKind redriven{
        "queue.redriven", {"count"}, Weight::milestone, Glyph::up};
    EventKind lost{
        "queue.lost", {subject("message")}, Weight::milestone, Glyph::warning};
    EventKind poisoned{"queue.poisoned", {subject("message")}};
    EventKind cured{"queue.cured", {subject("message")}};
    EventKind repartitioned{
        "queue.repartitioned", {"before", "after"}, Weight::milestone};
    EventKind outOfOrder{"queue.out_of_order",
                         {subject("message"), "newer"},
                         Weight::milestone,
                         Glyph::warning};

    EventKind called{"queue.called", {"server", subject("call")}};
    EventKind calledOn{
        "queue.called_on", {"server", subject("call")}, Weight::small};
    EventKind waits{"queue.call_waits", {subject("call"), "server"}};
    EventKind answered{"queue.answered",
                       {subject("call"), "time"},
                       Weight::milestone,
                       Glyph::check};
    EventKind callFailed{"queue.call_failed", Weight::milestone, Glyph::cross};
    EventKind timedOut{
        "queue.timed_out", {subject("call")}, Weight::milestone, Glyph::clock};
    EventKind inVain{"queue.in_vain", {subject("call")}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::queue
