// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens to those who watch each other: the ids are a promise to scripts.
namespace lockstep::detector {

struct EventKinds {
    EventKind beat{"detector.beat", {subject("server")}, Weight::small};
    EventKind heard{
        "detector.heard", {subject("watcher"), "server"}, Weight::small};
    EventKind suspectedByTimeout{"detector.suspected_by_timeout",
                                 {subject("server"), "watcher", "silence"},
                                 Weight::milestone,
                                 Glyph::clock};
    EventKind suspectedByPhi{"detector.suspected_by_phi",
                             {subject("server"), "watcher", "silence"},
                             Weight::milestone,
                             Glyph::warning};
    EventKind trusted{"detector.trusted",
                      {subject("watcher"), "server", "silence"},
                      Weight::milestone,
                      Glyph::check};
    EventKind paused{"detector.paused",
                     {subject("server"), "time"},
                     Weight::milestone,
                     Glyph::clock};
    EventKind resumed{"detector.resumed",
                      {subject("server"), "count"},
                      Weight::milestone,
                      Glyph::up};
    EventKind waits{"detector.waits", {subject("server")}, Weight::small};

    EventKind pinged{
        "detector.pinged", {subject("server"), "target"}, Weight::small};
    EventKind answered{
        "detector.answered", {subject("server"), "asker"}, Weight::small};
    EventKind relayed{"detector.relayed", {subject("server")}, Weight::small};
    EventKind askedOthers{"detector.asked_others",
                          {subject("server"), "target", "count"},
                          Weight::plain,
                          Glyph::clock};
    EventKind suspected{"detector.suspected",
                        {subject("server"), "target", "time"},
                        Weight::milestone,
                        Glyph::warning};
    EventKind heardNews{"detector.heard_news", {subject("server")}};
    EventKind refuted{"detector.refuted",
                      {subject("server"), "state", "incarnation"},
                      Weight::milestone,
                      Glyph::up};
    EventKind declaredDead{"detector.declared_dead",
                           {subject("server"), "other"},
                           Weight::milestone,
                           Glyph::cross};

    EventKind proposed{"detector.proposed",
                       {subject("general"), "other"},
                       Weight::milestone,
                       Glyph::pencil};
    EventKind acknowledged{"detector.acknowledged",
                           {subject("general"), "number", "other"}};
    EventKind informed{"detector.informed",
                       {subject("general"), "number", "other"}};
    EventKind ignored{"detector.ignored"};
    EventKind decided{"detector.decided", Weight::milestone, Glyph::check};
    EventKind attackedAlone{"detector.attacked_alone",
                            {subject("general")},
                            Weight::milestone,
                            Glyph::cross};

    EventKind requested{"detector.lease_requested", {subject("client")}};
    EventKind granted{"detector.lease_granted",
                      {subject("client"), "token", "time"},
                      Weight::milestone,
                      Glyph::star};
    EventKind renewed{"detector.lease_renewed",
                      {subject("client"), "time", "token"}};
    EventKind denied{"detector.lease_denied",
                     {subject("client"), "holder"},
                     Weight::plain,
                     Glyph::cross};
    EventKind expired{"detector.lease_expired",
                      {subject("client")},
                      Weight::milestone,
                      Glyph::clock};
    EventKind answerReceived{"detector.response_received", {subject("client")}};
    EventKind checked{"detector.lease_checked", {subject("client")}};
    EventKind writeSent{"detector.write_sent", {subject("client"), "token"}};
    EventKind written{"detector.write_accepted",
                      {subject("client"), "token"},
                      Weight::milestone,
                      Glyph::pencil};
    EventKind fenced{"detector.write_rejected",
                     {subject("client"), "token", "highest"},
                     Weight::milestone,
                     Glyph::cross};
    EventKind overwritten{"detector.stale_write_accepted",
                          {subject("client"), "token", "highest"},
                          Weight::milestone,
                          Glyph::warning};

    // Only with a flaw.
    EventKind refutationSkipped{"detector.refutation_skipped",
                                {subject("server"), "state"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::detector
