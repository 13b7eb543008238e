// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

namespace lockstep::ring {

// What happens on a ring: the ids are a promise to scripts.
struct EventKinds {
    EventKind serverAdded{"ring.server_added"};
    EventKind serverRemoved{"ring.server_removed"};
    EventKind weightChanged{"ring.weight_changed"};
    EventKind rebalanced{"ring.rebalanced", Weight::milestone, Glyph::pencil};
    EventKind keysMoved{"ring.keys_moved", Weight::milestone, Glyph::star};
    EventKind keysStayed{"ring.keys_stayed"};
    EventKind keyHashed{"ring.key_hashed"};
    EventKind searched{"ring.searched"};
    EventKind ownerFound{"ring.owner_found", Weight::milestone, Glyph::check};
    EventKind replicasFound{"ring.replicas_found"};
    EventKind replicaFound{"ring.replica_found"};
    EventKind pointsPassed{"ring.points_passed"};
    EventKind noOwner{"ring.no_owner", Weight::milestone, Glyph::warning};
    EventKind lookupDropped{"ring.lookup_dropped"};
    EventKind readPastTheEnd{"ring.read_past_the_end", Weight::milestone,
                             Glyph::warning};
    EventKind pointsCollide{"ring.points_collide"};
    EventKind pointMoved{"ring.point_moved"};
    EventKind positionWrapped{"ring.position_wrapped"};
    EventKind written{"ring.written", Weight::milestone, Glyph::pencil};
    EventKind hit{"ring.hit", Weight::milestone, Glyph::check};
    EventKind missed{"ring.missed", Weight::milestone, Glyph::warning};

    // Only with a flaw.
    EventKind virtualNodesIgnored{"ring.virtual_nodes_ignored"};
    EventKind pointsUnsorted{"ring.points_unsorted"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::ring
