// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::snapshot {

struct EventKinds {
    EventKind sent{"snapshot.transfer_sent",
                   {subject("process"), "amount", "to", "balance"}};
    EventKind received{"snapshot.transfer_received",
                       {subject("process"), "amount", "from", "balance"}};
    EventKind recorded{"snapshot.state_recorded",
                       {subject("process"), "balance"},
                       Weight::milestone,
                       Glyph::pencil};
    EventKind markersSent{"snapshot.markers_sent", {subject("process")}};
    EventKind markersDelayed{"snapshot.markers_delayed", {subject("process")}};
    EventKind transferRecorded{"snapshot.transfer_recorded",
                               {subject("process"), "amount", "from"},
                               Weight::milestone,
                               Glyph::pencil};
    EventKind transferMissed{"snapshot.transfer_missed",
                             {subject("process"), "amount", "from"},
                             Weight::milestone,
                             Glyph::warning};
    EventKind channelRecorded{"snapshot.channel_recorded",
                              {subject("process"), "from"}};
    EventKind markerIgnored{"snapshot.marker_ignored",
                            {subject("process"), "from"}};
    EventKind overtaken{"snapshot.overtaken",
                        {"message", "from", "to"},
                        Weight::plain,
                        Glyph::warning};
    EventKind done{"snapshot.process_done", {subject("process")}};
    EventKind complete{"snapshot.complete",
                       {"balances", "transit", "total", "initial"},
                       Weight::milestone,
                       Glyph::check};
    EventKind idle{"snapshot.no_transfer", Weight::small};
};
inline constexpr EventKinds events;

}  // namespace lockstep::snapshot
