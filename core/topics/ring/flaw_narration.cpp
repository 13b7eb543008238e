// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/flaw_narration.h"

#include <algorithm>

#include "ring/events.h"

namespace lockstep::ring {
namespace {

void sayOnePoint(const World& world, const Playing& playing) {
    const Change& change = *world.change;
    if (change.kind == ChangeKind::removed) {
        // With a single server left, the keys have only one place to go.
        if (world.members.size() < 2) return;
        // rule: ring/change#remove-server
        say(playing, events.virtualNodesIgnored,
            {Flaw::noVirtualNodes,
             "{server} had only one point, so a single neighbor inherits its "
             "whole arc. Virtual nodes would have spread its keys over the "
             "remaining servers."},
            change.server);
    } else if (change.kind == ChangeKind::adjusted) {
        // rule: ring/hash_ring#build-ring
        say(playing, events.virtualNodesIgnored,
            {Flaw::noVirtualNodes,
             "Each server gets only one point on the ring. A correct ring "
             "would use virtual nodes to even out the load."});
    } else {
        // rule: ring/hash_ring#build-ring
        say(playing, events.virtualNodesIgnored,
            {Flaw::noVirtualNodes,
             "{server} gets only one point on the ring. A correct ring would "
             "give each server virtual nodes in proportion to its weight."},
            change.server);
    }
}

}  // namespace

void sayRingFlaws(const World& world, const Playing& playing) {
    const Placement& placement = *world.placement;
    if (!playing.events || !usesRing(placement.plan.scheme) ||
        world.change->kind == ChangeKind::otherKeys)
        return;
    const auto& points = placement.ring.points();
    if (placement.plan.points.one) {
        Plan correct = placement.plan;
        correct.points.one = false;
        if (pointTotal(correct, placement.servers) != points.size())
            sayOnePoint(world, playing);
    }
    const auto byPosition = [](const Point& a, const Point& b) {
        return a.position < b.position;
    };
    if (placement.plan.sorted ||
        std::is_sorted(points.begin(), points.end(), byPosition))
        return;
    // rule: ring/hash_ring#build-ring
    say(playing, events.pointsUnsorted,
        {Flaw::unsorted,
         "The ring is rebuilt without sorting its points. A correct ring would "
         "sort them, because binary search works only on a sorted list."});
}

}  // namespace lockstep::ring
