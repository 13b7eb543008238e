// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::balance {

// What happens at a balancer: the ids are a promise to scripts.
struct EventKinds {
    EventKind picked{
        "balance.picked",
        {subject("request"), "server", internal("scores"), internal("client")}};
    EventKind burstSent{"balance.burst", {"more"}};
    EventKind queued{"balance.queued",
                     {subject("request"), "server", "before"},
                     Weight::small};
    EventKind begun{"balance.begun", Weight::small};
    EventKind finished{
        "balance.finished", {subject("request"), "server"}, Weight::small};
    EventKind failed{"balance.failed", {subject("request"), "server"}};
    EventKind failedToo{"balance.failed_with_server",
                        {subject("server"), "count"},
                        Weight::milestone,
                        Glyph::cross};
    EventKind gaveUp{"balance.timed_out",
                     {subject("request"), "server", "time"}};
    EventKind wentOn{
        "balance.next_server", {subject("request")}, Weight::small};
    EventKind lost{"balance.lost", {subject("request")}};
    EventKind dropped{"balance.dropped", {subject("request"), "server"}};
    EventKind rejected{"balance.rejected", {subject("request")}};
    EventKind balancerCrashed{"balance.crashed", Weight::milestone,
                              Glyph::cross};
    EventKind wasDisabled{"balance.disabled",
                          {subject("server"), "time", "fails"},
                          Weight::milestone,
                          Glyph::cross};
    EventKind foundDown{"balance.found_down",
                        {subject("server")},
                        Weight::milestone,
                        Glyph::cross};
    EventKind foundUp{"balance.found_up",
                      {subject("server")},
                      Weight::milestone,
                      Glyph::heal};
    EventKind wasEjected{"balance.ejected",
                         {subject("server"), "time", "failures"},
                         Weight::milestone,
                         Glyph::cross};
    EventKind notEjected{"balance.not_ejected", {subject("server"), "most"}};
    EventKind cameBack{"balance.came_back",
                       {subject("server")},
                       Weight::milestone,
                       Glyph::heal};
    EventKind takenOut{
        "balance.down", {subject("server")}, Weight::milestone, Glyph::cut};
    EventKind takenIn{
        "balance.up", {subject("server")}, Weight::milestone, Glyph::up};
    EventKind hung{
        "balance.hung", {subject("server")}, Weight::milestone, Glyph::warning};
    EventKind weighed{"balance.weight", {subject("server"), "weight"}};
    EventKind sped{"balance.speed", {subject("server"), "speed"}};
    EventKind added{
        "balance.added", {subject("server")}, Weight::milestone, Glyph::up};
    EventKind madeBackup{"balance.backup", {subject("server")}};
    EventKind madePrimary{"balance.primary", {subject("server")}};
    EventKind checked{"balance.checked", {"passed", "servers"}, Weight::small};
    EventKind refreshed{"balance.refreshed", Weight::small};

    // Only when a script overrides the rules.
    EventKind decided{"balance.decided"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::balance
