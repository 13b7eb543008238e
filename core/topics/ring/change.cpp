// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/change.h"

#include <algorithm>

#include "ring/collisions.h"
#include "ring/events.h"
#include "ring/flaw_narration.h"
#include "ring/schemes.h"
#include "ring/stayed.h"

namespace lockstep::ring {
namespace {

std::string_view keysText(const World& world) {
    return world.setup->symbols.text(world.dials.keys);
}

std::shared_ptr<const Keys> keysFor(const World& world, const Plan& plan) {
    return std::make_shared<const Keys>(hashed(keysText(world), keyHash(plan)));
}

// How many of `keys` a part of the whole is, to the nearest.
std::uint64_t partOf(std::uint64_t keys, std::uint64_t part,
                     std::uint64_t whole) {
    return whole == 0 ? keys : (keys * part + whole / 2) / whole;
}

// [expected-moves]
// The expected share of keys that move when a server joins or leaves. `with`
// is the world that includes the server.
ExpectedShare expectedMoves(const World& with, ServerIndex server) {
    const std::size_t servers = with.members.size();
    switch (with.dials.scheme) {
        case Scheme::mod: return {servers - 1, servers};
        case Scheme::jump: {
            // Removing the last bucket moves only its keys. Removing any other
            // renumbers the later servers, although one key in n·(n - 1) ends
            // up on the same server again.
            const std::size_t others = servers - 1;
            if (server == others) return {1, servers};
            return {(servers - server) * others - 1, servers * others};
        }
        case Scheme::ring:
        case Scheme::rendezvous:
        case Scheme::maglev:
        case Scheme::bounded: break;
    }
    return {with.members[server].weight, weightOf(with.members)};
}
// [expected-moves]

// How much a new weight changes a server's fair share.
ExpectedShare shareDifference(const World& before, const World& after,
                              std::size_t server) {
    const std::uint64_t oldTotal = weightOf(before.members);
    const std::uint64_t newTotal = weightOf(after.members);
    const std::uint64_t was = before.members[server].weight * newTotal;
    const std::uint64_t now = after.members[server].weight * oldTotal;
    return {std::max(was, now) - std::min(was, now), oldTotal * newTotal};
}

// How many of the same keys mod N moves when that server comes or goes.
std::uint64_t movedByMod(const World& with, ServerIndex server) {
    const Keys& keys = *with.placement->keys;
    const std::size_t servers = with.members.size();
    if (servers < 2) return keys.size();
    std::uint64_t moved = 0;
    for (const std::uint64_t hash : keys.hashes) {
        const std::size_t now = modulo(hash, servers);
        std::size_t without = modulo(hash, servers - 1);
        if (without >= server) ++without;
        if (now != without) ++moved;
    }
    return moved;
}

Change changeOf(ChangeKind kind, const World& with, ServerIndex server) {
    Change change;
    change.kind = kind;
    change.server = nameOf(with, server);
    const ExpectedShare share = expectedMoves(with, server);
    change.expectedShare = share;
    change.expected =
        partOf(with.placement->keys->size(), share.part, share.whole);
    change.movedByMod = movedByMod(with, server);
    change.othersPoints =
        with.dials.scheme == Scheme::ring &&
        !keepsOthersPoints(planOf(with).points, serversOf(with), server);
    return change;
}

// Notes which keys and arcs have another owner than before.
void noteMoves(const World& world, const World& past, Change& change) {
    const Placement& before = *past.placement;
    const Placement& after = *world.placement;
    std::vector<ServerIndex> nowAt;
    for (const Member& member : past.members) {
        nowAt.push_back(memberNamed(world, member.name));
    }
    change.keyCount = static_cast<std::uint32_t>(after.owners.size());
    if (change.kind != ChangeKind::otherKeys) {
        for (KeyIndex key = 0; key < after.owners.size(); ++key) {
            const ServerIndex from = before.owners[key];
            const ServerIndex to = after.owners[key];
            if (from == to && to == noServer) continue;
            if (from != noServer && nowAt[from] == to && to != noServer) {
                continue;
            }
            change.moved.push_back(
                {key, nameOf(past, from), nameOf(world, to)});
        }
    }
    const bool rings = usesRing(before.plan.scheme) &&
                       usesRing(after.plan.scheme) &&
                       before.keys->hash == after.keys->hash &&
                       before.ring.sorted() && after.ring.sorted();
    if (!rings) return;
    for (const MovedArc& arc : movedArcs(before.ring, after.ring, nowAt)) {
        change.arcs.push_back(
            {arc.from, arc.to, nameOf(past, arc.was), nameOf(world, arc.now)});
    }
}

// Puts a placement in place of the last one and notes what moved.
void replace(World& world, const World& past, Placement next, Change change) {
    world.placement = {std::make_shared<const Placement>(std::move(next))};
    noteMoves(world, past, change);
    world.change = {std::make_shared<const Change>(std::move(change))};
    ++world.changes;
}

// Whether the others' points stay when one server comes or goes, so that the
// placement can be found by what changes alone. In ketama they do not: a
// server's points depend on everybody's weight.
bool changesLocally(const Plan& plan) {
    const bool fixed =
        plan.points.hash != HashKind::md5Ketama || plan.points.one;
    return plan.scheme == Scheme::ring && plan.sorted && fixed;
}

// How many of the moved keys came to a server, or left it.
std::uint64_t countMoved(const Change& change, Symbol Change::Key::*end) {
    return static_cast<std::uint64_t>(std::count_if(
        change.moved.begin(), change.moved.end(),
        [&](const auto& key) { return key.*end == change.server; }));
}

// mod N: what moved, and that it was nearly everything.
void reportModMoved(const World& world, const Playing& playing) {
    const Change& change = *world.change;
    // rule: ring/schemes#mod
    say(playing, events.keysMoved,
        "The change moves {moved} of {keys} keys. When N changes, hash mod N "
        "changes for most keys. The expected number of moves is about "
        "{expected}.",
        std::uint64_t{change.moved.size()}, change.keyCount, change.expected);
}

// What came of a server's joining or leaving. In ketama the others' points
// may have changed, too.
Sentence whatJoinedMoved(const Change& change) {
    if (change.othersPoints) {
        // rule: ring/hash_ring#ketama
        return "The change moves {moved} of {keys} keys, {taken} of them to "
               "{server}. "
               "In ketama, a server's number of points depends on all the "
               "weights, so keys move between the other servers too. The new "
               "server's fair share is about {expected}, and mod-N hashing "
               "would move {mod}.";
    }
    // rule: ring/change#add-server
    return "The change moves {moved} of {keys} keys, {taken} of them to "
           "{server}. The "
           "new server's fair share is about {expected}, and mod-N hashing "
           "would move {mod}.";
}

Sentence whatLeftMoved(const Change& change) {
    if (change.othersPoints) {
        // rule: ring/hash_ring#ketama
        return "The change moves {moved} of {keys} keys, {left} of them from "
               "{server}. In ketama, a server's number of points depends on "
               "all the weights, so keys move between the other servers too. "
               "The removed server's fair share was about {expected}, and "
               "mod-N hashing would move {mod}.";
    }
    // rule: ring/change#remove-server
    return "The change moves {moved} of {keys} keys, {left} of them from "
           "{server}. "
           "The removed server's fair share was about {expected}, and mod-N "
           "hashing would move {mod}.";
}

Sentence joinSentence(const Placement& placement) {
    // rule: ring/change#add-server
    return placement.plan.sorted
               ? "{server} joins the ring with {points} points. It takes over "
                 "the arc that ends at each of them."
               : "{server} joins the ring. Its points ({points} in all) go at "
                 "the end of the list.";
}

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
            "The change moves {moved} of {keys} keys, {left} of them from "
            "{server}. "
            "Jump hash can drop only its last bucket, so every server after "
            "{server} is renumbered and gets different keys. The expected "
            "number of moves is about {expected}.",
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
        "The change moves {moved} of {keys} keys. The new weight changes the "
        "server's fair share by about {expected}.",
        std::uint64_t{change.moved.size()}, change.keyCount, change.expected);
    reportCollisions(world, memberNamed(world, change.server), playing);
    reportStayed(world, playing);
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
        "The change moves {moved} of {keys} keys. The servers are the same, "
        "but the keys are now assigned to them in a different way.",
        std::uint64_t{change.moved.size()}, change.keyCount);
    reportCollisions(world, noServer, playing);
    reportStayed(world, playing);
}

}  // namespace

void placeKeys(World& world) {
    const Plan plan = planOf(world);
    world.placement = {std::make_shared<const Placement>(
        place(plan, serversOf(world), keysFor(world, plan)))};
}

// [add-server]
void add(World& world, Symbol name, const Playing& playing) {
    const World past = world;
    world.members.push_back({name});
    std::erase(world.departed, name);
    const auto last = static_cast<ServerIndex>(past.members.size());
    const Placement& before = *past.placement;
    replace(world, past,
            changesLocally(before.plan)
                ? joined(before, serversOf(world).back())
                : place(before.plan, serversOf(world), before.keys),
            changeOf(ChangeKind::added, world, last));
    reportAdded(world, playing);
    sayRingFlaws(world, playing);
}
// [add-server]

// [remove-server]
void remove(World& world, Symbol name, const Playing& playing) {
    const World past = world;
    const ServerIndex leaver = memberNamed(world, name);
    world.members.erase(world.members.begin() + leaver);
    world.departed.push_back(name);
    const Placement& before = *past.placement;
    replace(world, past,
            changesLocally(before.plan)
                ? left(before, leaver)
                : place(before.plan, serversOf(world), before.keys),
            changeOf(ChangeKind::removed, past, leaver));
    reportRemoved(world, playing);
    sayRingFlaws(world, playing);
}
// [remove-server]

// [reweigh]
void reweigh(World& world, Symbol name, std::uint32_t weight,
             const Playing& playing) {
    const World past = world;
    Member& member = world.members[memberNamed(world, name)];
    const Placement& before = *past.placement;
    const std::uint64_t keys = before.keys->size();
    const std::uint64_t was =
        partOf(keys, member.weight, weightOf(world.members));
    member.weight = weight;
    const std::uint64_t now = partOf(keys, weight, weightOf(world.members));
    Change change;
    change.kind = ChangeKind::reweighted;
    change.server = name;
    if (weighs(world.dials.scheme)) {
        change.expected = std::max(was, now) - std::min(was, now);
        change.expectedShare =
            shareDifference(past, world, memberNamed(world, name));
    }
    replace(world, past, place(before.plan, serversOf(world), before.keys),
            std::move(change));
    reportReweighted(world, playing);
    sayRingFlaws(world, playing);
}
// [reweigh]

// [adjust]
void adjusted(World& world, const Playing& playing) {
    const Plan plan = planOf(world);
    const World past = world;
    const auto& before = past.placement->keys;
    const bool sameNames = before->text == keysText(world);
    if (plan == past.placement->plan && sameNames) return;
    const bool sameKeys = sameNames && keyHash(plan) == before->hash;
    Change change;
    change.kind = sameNames ? ChangeKind::adjusted : ChangeKind::otherKeys;
    replace(
        world, past,
        place(plan, serversOf(world), sameKeys ? before : keysFor(world, plan)),
        std::move(change));
    reportAdjusted(world, playing);
    sayRingFlaws(world, playing);
}
// [adjust]

}  // namespace lockstep::ring
