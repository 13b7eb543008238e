// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::broadcast {

struct EventKinds {
    EventKind sent{"broadcast.sent",
                   {subject("node"), "message"},
                   Weight::milestone,
                   Glyph::pencil};
    EventKind received{"broadcast.received",
                       {subject("node"), "message", "from"}};
    EventKind relayed{"broadcast.relayed",
                      {subject("node"), "message", "from"}};
    EventKind notRelayed{"broadcast.not_relayed",
                         {subject("node"), "message", "from"}};
    EventKind duplicate{"broadcast.duplicate",
                        {subject("node"), "from", "message"}};
    EventKind numbered{"broadcast.numbered",
                       {subject("node"), "message", "number"}};
    EventKind numberLearned{"broadcast.number_learned",
                            {subject("node"), "message", "number"}};
    EventKind acknowledged{"broadcast.acknowledged",
                           {subject("node"), "message", "time"}};
    EventKind ackReceived{"broadcast.ack_received",
                          {subject("node"), "from", "time", "clock"}};
    EventKind proposed{"broadcast.proposed",
                       {subject("node"), "message", "priority"}};
    EventKind proposalReceived{
        "broadcast.proposal_received",
        {subject("node"), "priority", "message", "count", "needed"}};
    EventKind agreed{"broadcast.agreed",
                     {subject("node"), "message", "priority", "proposals"},
                     Weight::milestone,
                     Glyph::star};
    EventKind finalized{"broadcast.finalized",
                        {subject("node"), "message", "priority"}};
    EventKind held{"broadcast.held", {subject("node"), "message"}};
    EventKind delivered{"broadcast.delivered",
                        {subject("node"), "message"},
                        Weight::milestone,
                        Glyph::check};
    EventKind tied{"broadcast.tied",
                   {subject("node"), "message", "other"},
                   Weight::plain,
                   Glyph::warning};
    EventKind overtaken{
        "broadcast.overtaken", {"from", "to"}, Weight::plain, Glyph::warning};
};
inline constexpr EventKinds events;

}  // namespace lockstep::broadcast
