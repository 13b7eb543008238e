// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::chord {

struct EventKinds {
    EventKind started{"chord.lookup_started",
                      {subject("node"), "key"},
                      Weight::milestone,
                      Glyph::pencil};
    EventKind forwarded{"chord.forwarded"};
    EventKind resolved{"chord.resolved",
                       {subject("node"), "next", "key", "from", "to"}};
    EventKind answered{"chord.answered", {subject("node"), "key"}};
    EventKind done{"chord.lookup_done",
                   {subject("node"), "key", "owner"},
                   Weight::milestone,
                   Glyph::check};
    EventKind abandoned{"chord.lookup_failed",
                        {subject("node"), "key"},
                        Weight::milestone,
                        Glyph::cross};
    EventKind missedWrap{"chord.wraparound_missed",
                         {subject("node"), "from", "key", "to"}};
    EventKind joining{"chord.joining",
                      {subject("node"), "contact", "id"},
                      Weight::milestone,
                      Glyph::up};
    EventKind joined{"chord.joined",
                     {subject("node"), "successor"},
                     Weight::milestone,
                     Glyph::star};
    EventKind asked{
        "chord.stabilizing", {subject("node"), "successor"}, Weight::small};
    EventKind reported{
        "chord.neighbors_sent", {subject("node"), "to"}, Weight::small};
    EventKind newSuccessor{"chord.new_successor",
                           {subject("node"), "successor", "old"},
                           Weight::milestone,
                           Glyph::star};
    EventKind notifying{
        "chord.notifying", {subject("node"), "successor"}, Weight::small};
    EventKind newPredecessor{"chord.new_predecessor",
                             {subject("node"), "predecessor"}};
    EventKind samePredecessor{"chord.predecessor_kept",
                              {subject("node"), "predecessor"},
                              Weight::small};
    EventKind keysSent{"chord.keys_sent",
                       {subject("node"), "keys", "to", "from", "id"}};
    EventKind keysKept{"chord.keys_kept", {subject("node"), "keys", "to"}};
    EventKind keysReceived{"chord.keys_received",
                           {subject("node"), "keys", "from"}};
    EventKind fixing{
        "chord.fixing_finger",
        {subject("node"), "finger", "start", "id", "offset", "size"},
        Weight::small};
    EventKind fingerHop{"chord.finger_hop", Weight::small};
    EventKind fingerFixed{"chord.finger_fixed",
                          {subject("node"), "finger", "target"}};
    EventKind fingerKept{"chord.finger_kept",
                         {subject("node"), "finger", "target"},
                         Weight::small};
    EventKind pinged{"chord.pinged", {subject("node"), "other"}, Weight::small};
    EventKind ignored{"chord.ignored", {subject("node")}, Weight::small};
    EventKind timedOut{"chord.timed_out",
                       {subject("node"), "other"},
                       Weight::milestone,
                       Glyph::clock};
    EventKind failedOver{"chord.failed_over",
                         {subject("node"), "failed", "next"}};
    // Transcripts omit periodic stabilization, but show these steps.
    EventKind manualAsk{"chord.manual_stabilize",
                        {subject("node"), "successor"}};
    EventKind manualReport{"chord.manual_neighbors", {subject("node"), "to"}};
    EventKind manualNotify{"chord.manual_notify",
                           {subject("node"), "successor"}};
    EventKind manualKeep{"chord.manual_predecessor_kept",
                         {subject("node"), "predecessor"}};
    EventKind allStabilize{"chord.all_stabilizing", Weight::milestone,
                           Glyph::clock};
    EventKind allFix{"chord.all_fixing_fingers", Weight::milestone,
                     Glyph::clock};
    EventKind split{
        "chord.split", {"count", "node"}, Weight::milestone, Glyph::warning};
    EventKind merged{"chord.merged", Weight::milestone, Glyph::heal};
};
inline constexpr EventKinds events;

}  // namespace lockstep::chord
