// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/change_narration.h"

#include <algorithm>

#include "ring/collisions.h"
#include "ring/events.h"
#include "ring/positions.h"
#include "ring/stayed.h"

namespace lockstep::ring {
namespace {

// How many of the moved keys came to a server, or left it.
std::uint64_t countMoved(const Change& change, Symbol Change::Key::*end) {
    return static_cast<std::uint64_t>(std::count_if(
        change.moved.begin(), change.moved.end(),
        [&](const auto& key) { return key.*end == change.server; }));
}

// "All" needs at least three keys.
bool movedAll(const Change& change, Symbol Change::Key::*end) {
    return change.moved.size() > 2 &&
           countMoved(change, end) == change.moved.size();
}

// mod N: what moved, and that it was nearly everything.
void reportModMoved(const World& world, const Playing& playing) {
    const Change& change = *world.change;
    // rule: ring/schemes#mod
    say(playing, events.keysMoved,
        "The change moves {moved} of {keys} keys to a new owner. When N "
        "changes, hash mod N can change for any key. The expected number of "
        "moves is about {expected}.",
        std::uint64_t{change.moved.size()}, change.keyCount, change.expected);
}

// What came of a server's joining or leaving. In ketama the others' points
// may have changed, too.
Sentence whatJoinedMoved(const Change& change) {
    if (change.othersPoints) {
        // rule: ring/hash_ring#ketama
        return "The change moves {moved} of {keys} keys to a new owner, "
               "{taken} of them to {server}. In ketama, a server's number of "
               "points depends on all the weights, so keys move between the "
               "other servers too. The new server's fair share is about "
               "{expected}, and mod-N hashing would move {mod}.";
    }
    if (change.moved.size() <= 1) {
        // rule: ring/change#add-server
        return "The change moves {moved} of {keys} keys. That leaves {taken} "
               "on {server}, whose fair share is about {expected}. Mod-N "
               "hashing would move {mod}.";
    }
    if (movedAll(change, &Change::Key::to)) {
        // rule: ring/change#add-server
        return "The change moves {moved} of {keys} keys to a new owner, and "
               "all {taken} go to {server}. The new server's fair share is "
               "about {expected}, and mod-N hashing would move {mod}.";
    }
    // rule: ring/change#add-server
    return "The change moves {moved} of {keys} keys to a new owner, {taken} of "
           "them to {server}. The new server's fair share is about {expected}, "
           "and mod-N hashing would move {mod}.";
}

Sentence whatLeftMoved(const Change& change) {
    if (change.othersPoints) {
        // rule: ring/hash_ring#ketama
        return "The change moves {moved} of {keys} keys to a new owner, {left} "
               "of them from {server}. In ketama, a server's number of points "
               "depends on all the weights, so keys move between the other "
               "servers too. The removed server's fair share was about "
               "{expected}, and mod-N hashing would move {mod}.";
    }
    if (change.moved.size() <= 1) {
        // rule: ring/change#remove-server
        return "The change moves {moved} of {keys} keys. It takes {left} from "
               "{server}, whose fair share was about {expected}. Mod-N "
               "hashing would move {mod}.";
    }
    if (movedAll(change, &Change::Key::from)) {
        // rule: ring/change#remove-server
        return "The change moves {moved} of {keys} keys to a new owner, and "
               "all {left} come from {server}. The removed server's fair share "
               "was about {expected}, and mod-N hashing would move {mod}.";
    }
    // rule: ring/change#remove-server
    return "The change moves {moved} of {keys} keys to a new owner, {left} of "
           "them from {server}. The removed server's fair share was about "
           "{expected}, and mod-N hashing would move {mod}.";
}

Sentence joinSentence(const Placement& placement) {
    // rule: ring/change#add-server
    return placement.plan.sorted
               ? "{server} joins the ring with {points} points. It takes over "
                 "the arc that ends at each of them."
               : "{server} joins the ring. Its points ({points} in all) go at "
                 "the end of the list.";
}

}  // namespace

void reportAdded(const World& world, const Playing& playing) {
    if (!playing.events) return;
    const Change& change = *world.change;
    const Symbol name = change.server;
    if (usesRing(world.dials.scheme)) {
        const auto& points = world.placement->ring.points();
        const auto server = static_cast<ServerIndex>(world.members.size() - 1);
        const auto count = std::count_if(
            points.begin(), points.end(),
            [&](const Point& point) { return point.server == server; });
        const std::uint64_t shared = collisionsOf(*world.placement)[server];
        if (shared != 0) {
            // rule: ring/hash_ring#collisions
            say(playing, events.serverAdded,
                "{server} joins the ring. Of its points ({points} in all), "
                "{shared} landed on the same position as another server's "
                "point.",
                name, static_cast<std::uint64_t>(count), shared);
        } else if (count == 1 && world.placement->plan.sorted) {
            // rule: ring/change#add-server
            say(playing, events.serverAdded,
                "{server} joins the ring. It takes over the arc that ends at "
                "its point.",
                name);
        } else {
            // rule: ring/change#add-server
            say(playing, events.serverAdded, joinSentence(*world.placement),
                name, static_cast<std::uint64_t>(count));
        }
    } else {
        // rule: ring/change#add-server
        say(playing, events.serverAdded,
            "{server} joins the cluster. The number of servers rises to "
            "{servers}.",
            name, std::uint64_t{world.members.size()});
    }
    if (world.dials.scheme == Scheme::mod) {
        reportModMoved(world, playing);
    } else {
        say(playing, events.keysMoved, whatJoinedMoved(change),
            std::uint64_t{change.moved.size()}, change.keyCount,
            countMoved(change, &Change::Key::to), name, change.expected,
            change.movedByMod);
    }
    reportCollisions(world, static_cast<ServerIndex>(world.members.size() - 1),
                     playing);
    reportStayed(world, playing);
}

void reportRemoved(const World& world, const Playing& playing) {
    if (!playing.events) return;
    const Change& change = *world.change;
    const Symbol name = change.server;
    // rule: ring/change#remove-server
    say(playing, events.serverRemoved,
        "{server} leaves the cluster. The number of servers drops to "
        "{servers}.",
        name, std::uint64_t{world.members.size()});
    if (world.members.empty()) {
        // rule: ring/change#remove-server
        say(playing, events.keysMoved,
            "No servers are left to store the keys ({keys} in all). The keys "
            "have no owner until you add a server.",
            change.keyCount);
        return;
    }
    const std::uint64_t lost = countMoved(change, &Change::Key::from);
    if (world.dials.scheme == Scheme::mod) {
        reportModMoved(world, playing);
    } else if (world.dials.scheme == Scheme::jump &&
               change.moved.size() != lost) {
        // rule: ring/change#remove-server
        say(playing, events.keysMoved,
            "The change moves {moved} of {keys} keys to a new owner, {left} of "
            "them from {server}. Jump hash can drop only its last bucket, so "
            "every server after {server} is renumbered and gets different "
            "keys. The expected number of moves is about {expected}.",
            std::uint64_t{change.moved.size()}, change.keyCount, lost, name,
            change.expected);
    } else {
        say(playing, events.keysMoved, whatLeftMoved(change),
            std::uint64_t{change.moved.size()}, change.keyCount, lost, name,
            change.expected, change.movedByMod);
    }
    reportStayed(world, playing);
}

void reportReweighted(const World& world, const Playing& playing) {
    if (!playing.events) return;
    const Change& change = *world.change;
    const Member& member = world.members[memberNamed(world, change.server)];
    // rule: ring/change#reweigh
    say(playing, events.weightChanged, "{server} now has weight {weight}.",
        change.server, member.weight);
    if (!weighs(world.dials.scheme)) {
        // rule: ring/change#reweigh
        say(playing, events.keysMoved,
            "No keys move. This scheme gives every server the same share, "
            "regardless of its weight.");
        return;
    }
    // rule: ring/change#reweigh
    say(playing, events.keysMoved,
        "The change moves {moved} of {keys} keys to a new owner. The new "
        "weight changes the server's fair share, in whole keys, by {expected}.",
        std::uint64_t{change.moved.size()}, change.keyCount, change.expected);
    reportCollisions(world, memberNamed(world, change.server), playing);
    reportStayed(world, playing);
}

void reportPointMoved(const World& world, PointLayout::Pin to,
                      const Playing& playing) {
    if (!playing.events) return;
    const Change& change = *world.change;
    // rule: ring/change#move-point
    say(playing, events.pointMoved,
        "Point {number} of {server} moves to position {position}.", to.number,
        change.server,
        phrase(world, positionText(to.position, world.placement->plan.points)));
    // rule: ring/change#move-point
    say(playing, events.keysMoved,
        "The change moves {moved} of {keys} keys to a new owner. The arc of "
        "{server} now ends at a different position.",
        std::uint64_t{change.moved.size()}, change.keyCount, change.server);
    reportCollisions(world, memberNamed(world, change.server), playing);
}

void reportAdjusted(const World& world, const Playing& playing) {
    if (!playing.events) return;
    const Change& change = *world.change;
    if (change.kind == ChangeKind::otherKeys) {
        // rule: ring/change#adjust
        say(playing, events.rebalanced,
            "A new set of keys is loaded ({keys} in all). They are assigned to "
            "servers for the first time, so none of them counts as moved.",
            change.keyCount);
        return;
    }
    // rule: ring/change#adjust
    say(playing, events.rebalanced,
        "The change moves {moved} of {keys} keys to a new owner. The servers "
        "are the same, but the keys are now assigned to them in a different "
        "way.",
        std::uint64_t{change.moved.size()}, change.keyCount);
    reportCollisions(world, noServer, playing);
    reportStayed(world, playing);
}

}  // namespace lockstep::ring
