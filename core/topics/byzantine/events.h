// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::byzantine {

struct EventKinds {
    EventKind turned{"byzantine.turned",
                     {subject("traitor")},
                     Weight::milestone,
                     Glyph::warning};
    EventKind planned{"byzantine.planned", {subject("traitor")}};
    EventKind lied{"byzantine.lied",
                   {subject("traitor"), "to"},
                   Weight::plain,
                   Glyph::warning};
    EventKind withheld{"byzantine.withheld",
                       {subject("traitor"), "kind", "to"}};
    EventKind ignored{"byzantine.ignored"};

    EventKind ordered{"byzantine.ordered",
                      {subject("commander"), "value"},
                      Weight::milestone,
                      Glyph::pencil};
    EventKind heard{"byzantine.heard", {subject("general"), "from"}};
    EventKind relayed{"byzantine.relayed", {subject("general"), "m"}};
    EventKind defaulted{"byzantine.defaulted",
                        {subject("general"), "from"},
                        Weight::plain,
                        Glyph::clock};
    EventKind obtained{"byzantine.obtained",
                       {subject("general"), "value", "source", "values"}};
    EventKind decided{"byzantine.decided",
                      {subject("general"), "value"},
                      Weight::milestone,
                      Glyph::check};

    EventKind requested{"byzantine.requested",
                        {"request", "primary"},
                        Weight::milestone,
                        Glyph::pencil};
    EventKind retried{
        "byzantine.retried", {"request"}, Weight::milestone, Glyph::clock};
    EventKind forwarded{"byzantine.request_forwarded",
                        {subject("replica"), "request", "primary"}};
    EventKind proposed{"byzantine.proposed",
                       {subject("primary"), "request", "number", "view"}};
    EventKind prePrepared{"byzantine.pre_prepared",
                          {subject("replica"), "request", "number"}};
    EventKind rejected{"byzantine.rejected",
                       {subject("replica"), "request", "number", "problem"},
                       Weight::plain,
                       Glyph::cross};
    EventKind counted{
        "byzantine.counted",
        {subject("replica"), "from", "kind", "request", "number", "count"}};
    EventKind prepared{"byzantine.prepared",
                       {subject("replica"), "request", "number", "needed"}};
    EventKind committed{"byzantine.committed",
                        {subject("replica"), "request", "number", "needed"}};
    EventKind executed{"byzantine.executed",
                       {subject("replica"), "request", "number"},
                       Weight::milestone,
                       Glyph::check};
    EventKind replied{"byzantine.reply_received",
                      {"result", "request", "from"}};
    EventKind accepted{"byzantine.accepted",
                       {"result", "request", "needed"},
                       Weight::milestone,
                       Glyph::check};
    EventKind suspected{"byzantine.view_change",
                        {subject("replica"), "view", "primary"},
                        Weight::milestone,
                        Glyph::clock};
    EventKind changeReceived{"byzantine.view_change_received",
                             {subject("replica"), "from", "view"}};
    EventKind announced{"byzantine.new_view",
                        {subject("primary"), "view", "proposals", "count"},
                        Weight::milestone,
                        Glyph::star};
    EventKind entered{"byzantine.view_entered",
                      {subject("replica"), "view", "primary"}};
    EventKind viewRejected{"byzantine.view_rejected",
                           {subject("replica"), "view", "primary", "proposals"},
                           Weight::plain,
                           Glyph::cross};
};
inline constexpr EventKinds events;

}  // namespace lockstep::byzantine
