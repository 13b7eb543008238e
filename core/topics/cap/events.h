// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens between clients and copies: the ids are a promise to scripts.
namespace lockstep::cap {

struct EventKinds {
    EventKind asked{"cap.asked",
                    {subject("client"), "key"},
                    Weight::milestone,
                    Glyph::pencil};
    EventKind stamped{"cap.stamped", {subject("client"), "row"}};
    EventKind stored{"cap.stored", {subject("server"), "row"}};
    EventKind older{"cap.older", {subject("server"), "row"}};
    EventKind found{"cap.found", {subject("server")}};
    EventKind counted{"cap.counted", {subject("client"), "copies"}};
    EventKind late{"cap.late", {subject("client")}, Weight::small};
    EventKind writtenBack{"cap.written_back", {subject("client"), "row"}};
    EventKind repaired{"cap.repaired", {subject("client"), "row"}};
    EventKind answered{"cap.answered",
                       {subject("client"), "key"},
                       Weight::milestone,
                       Glyph::check};
    EventKind unavailable{"cap.unavailable",
                          {subject("client")},
                          Weight::milestone,
                          Glyph::cross};
    EventKind stale{"cap.stale_read",
                    {subject("client")},
                    Weight::milestone,
                    Glyph::warning};
    EventKind impossible{"cap.not_linearizable",
                         {subject("client")},
                         Weight::milestone,
                         Glyph::warning};
    EventKind synced{"cap.synced", {subject("server")}};
    EventKind merged{"cap.merged",
                     {subject("server"), "other"},
                     Weight::milestone,
                     Glyph::up};
    EventKind alike{"cap.alike", {subject("server"), "other"}, Weight::small};
    EventKind handedOver{"cap.handed_over",
                         {subject("server"), "other"},
                         Weight::milestone,
                         Glyph::up};
    EventKind moved{"cap.moved", {subject("server"), "client"}};
    EventKind reported{"cap.reported", {subject("client")}};
    EventKind undecided{"cap.undecided",
                        {subject("client")},
                        Weight::milestone,
                        Glyph::warning};
    EventKind initial{"cap.initial_value", {"key", "value"}};
    EventKind faultStarted{
        "cap.fault_started", {"fault"}, Weight::milestone, Glyph::cross};
    EventKind faultStopped{
        "cap.fault_stopped", {"fault"}, Weight::milestone, Glyph::up};
    EventKind nemesis{"cap.nemesis", {"fault"}};
    EventKind hintStored{"cap.hint_stored",
                         {subject("server"), "row", "other", "client"},
                         Weight::milestone,
                         Glyph::pencil};
    EventKind repairStored{"cap.repair_stored",
                           {subject("server"), "row"},
                           Weight::milestone,
                           Glyph::up};
    EventKind behindToken{"cap.behind_token",
                          {subject("client"), "server"},
                          Weight::milestone,
                          Glyph::warning};

    // Only with a flaw.
    EventKind writeBackSkipped{"cap.write_back_skipped",
                               {subject("client"), "row"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::cap
