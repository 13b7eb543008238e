// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::chord {

struct EventKinds {
    EventKind started{"chord.lookup_started", Weight::milestone, Glyph::pencil};
    EventKind forwarded{"chord.forwarded"};
    EventKind resolved{"chord.resolved"};
    EventKind answered{"chord.answered"};
    EventKind done{"chord.lookup_done", Weight::milestone, Glyph::check};
    EventKind abandoned{"chord.lookup_failed", Weight::milestone, Glyph::cross};
    EventKind missedWrap{"chord.wraparound_missed"};
    EventKind joining{"chord.joining", Weight::milestone, Glyph::up};
    EventKind joined{"chord.joined", Weight::milestone, Glyph::star};
    EventKind asked{"chord.stabilizing", Weight::small};
    EventKind reported{"chord.neighbors_sent", Weight::small};
    EventKind newSuccessor{"chord.new_successor", Weight::milestone,
                           Glyph::star};
    EventKind notifying{"chord.notifying", Weight::small};
    EventKind newPredecessor{"chord.new_predecessor"};
    EventKind samePredecessor{"chord.predecessor_kept", Weight::small};
    EventKind keysSent{"chord.keys_sent"};
    EventKind keysKept{"chord.keys_kept"};
    EventKind keysReceived{"chord.keys_received"};
    EventKind fixing{"chord.fixing_finger", Weight::small};
    EventKind fingerHop{"chord.finger_hop", Weight::small};
    EventKind fingerFixed{"chord.finger_fixed"};
    EventKind fingerKept{"chord.finger_kept", Weight::small};
    EventKind pinged{"chord.pinged", Weight::small};
    EventKind ignored{"chord.ignored", Weight::small};
    EventKind timedOut{"chord.timed_out", Weight::milestone, Glyph::clock};
    EventKind failedOver{"chord.failed_over"};
    // Transcripts omit periodic stabilization, but show these steps.
    EventKind manualAsk{"chord.manual_stabilize"};
    EventKind manualReport{"chord.manual_neighbors"};
    EventKind manualNotify{"chord.manual_notify"};
    EventKind manualKeep{"chord.manual_predecessor_kept"};
    EventKind allStabilize{"chord.all_stabilizing", Weight::milestone,
                           Glyph::clock};
    EventKind allFix{"chord.all_fixing_fingers", Weight::milestone,
                     Glyph::clock};
    EventKind split{"chord.split", Weight::milestone, Glyph::warning};
    EventKind merged{"chord.merged", Weight::milestone, Glyph::heal};
};
inline constexpr EventKinds events;

}  // namespace lockstep::chord
