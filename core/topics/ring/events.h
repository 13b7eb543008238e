// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::ring {

// What happens on a ring: the ids are a promise to scripts.
struct EventKinds {
    EventKind serverAdded{"ring.server_added", {subject("server")}};
    EventKind serverRemoved{"ring.server_removed",
                            {subject("server"), "servers"}};
    EventKind weightChanged{"ring.weight_changed",
                            {subject("server"), "weight"}};
    EventKind rebalanced{"ring.rebalanced", Weight::milestone, Glyph::pencil};
    EventKind keysMoved{"ring.keys_moved", Weight::milestone, Glyph::star};
    EventKind keysStayed{"ring.keys_stayed"};
    EventKind keyHashed{"ring.key_hashed", {subject("key")}};
    EventKind searched{"ring.searched"};
    EventKind ownerFound{"ring.owner_found",
                         {subject("key"), "server"},
                         Weight::milestone,
                         Glyph::check};
    EventKind replicasFound{"ring.replicas_found", {"servers"}};
    EventKind replicaFound{"ring.replica_found", {subject("server")}};
    EventKind pointsPassed{"ring.points_passed"};
    EventKind noOwner{
        "ring.no_owner", {subject("key")}, Weight::milestone, Glyph::warning};
    EventKind lookupDropped{"ring.lookup_dropped", {subject("key")}};
    EventKind readPastTheEnd{"ring.read_past_the_end",
                             {subject("key")},
                             Weight::milestone,
                             Glyph::warning};
    EventKind pointsCollide{"ring.points_collide", {"places", "points"}};
    EventKind pointMoved{"ring.point_moved", {"number", "server", "position"}};
    EventKind positionWrapped{"ring.position_wrapped",
                              {"name", "position", "size", "number"}};
    EventKind written{
        "ring.written", {subject("key")}, Weight::milestone, Glyph::pencil};
    EventKind hit{"ring.hit",
                  {subject("key"), "server"},
                  Weight::milestone,
                  Glyph::check};
    EventKind missed{"ring.missed",
                     {subject("key"), "server", "servers"},
                     Weight::milestone,
                     Glyph::warning};
    EventKind keysRead{
        "ring.keys_read", {"misses", "keys"}, Weight::milestone, Glyph::check};
    EventKind fetched{"ring.fetched", {subject("key"), "server"}};

    // Only with a flaw.
    EventKind virtualNodesIgnored{"ring.virtual_nodes_ignored"};
    EventKind pointsUnsorted{"ring.points_unsorted"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::ring
