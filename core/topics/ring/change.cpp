// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/change.h"

#include <algorithm>

#include "ring/cache.h"
#include "ring/change_narration.h"
#include "ring/flaw_narration.h"
#include "ring/positions.h"
#include "ring/schemes.h"
#include "ring/wrapping.h"

namespace lockstep::ring {
namespace {

std::string_view keysText(const World& world) {
    return world.setup->symbols.text(world.dials.keys);
}

std::shared_ptr<const Keys> keysFor(const World& world, const Plan& plan) {
    std::string error;  // none, because the header has been checked
    const auto pins = world.setup->symbols.text(world.dials.keyPositions);
    return std::make_shared<const Keys>(
        hashed(keysText(world), keyHash(plan), plan.points.ringSize,
               readKeyPins(pins, plan.points, error)));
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
    updateCaches(world, past);
}

// Whether the others' points stay when one server comes or goes, so that the
// placement can be found by what changes alone. In ketama they do not: a
// server's points depend on everybody's weight.
bool changesLocally(const Plan& plan) {
    const bool fixed =
        plan.points.hash != HashKind::md5Ketama || plan.points.one;
    return plan.scheme == Scheme::ring && plan.sorted && fixed;
}

}  // namespace

void placeKeys(World& world) {
    const Plan plan = planOf(world);
    world.placement = {std::make_shared<const Placement>(
        place(plan, serversOf(world), keysFor(world, plan)))};
}

// [add-server]
void add(World& world, Symbol name, const PointLayout& layout,
         const Playing& playing) {
    const World past = world;
    world.members.push_back({name, 1, 0, layout});
    std::erase(world.departed, name);
    const auto last = static_cast<ServerIndex>(past.members.size());
    const Placement& before = *past.placement;
    replace(world, past,
            changesLocally(before.plan)
                ? joined(before, serversOf(world).back())
                : place(before.plan, serversOf(world), before.keys),
            changeOf(ChangeKind::added, world, last));
    if (layout.pins.empty()) reportWrapping(world, name, playing);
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
    std::erase(world.write.servers, name);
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

// [move-point]
void movePoint(World& world, Symbol name, PointLayout::Pin to,
               const Playing& playing) {
    const World past = world;
    const Placement& before = *past.placement;
    world.members[memberNamed(world, name)].layout.pin(to.number, to.position);
    Change change;
    change.kind = ChangeKind::pointMoved;
    change.server = name;
    replace(world, past, place(before.plan, serversOf(world), before.keys),
            std::move(change));
    reportPointMoved(world, to, playing);
}
// [move-point]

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
    if (const auto names = wrappedNames(*world.placement); !names.empty())
        reportWrapping(world, phrase(world, names[0].name), playing);
    sayRingFlaws(world, playing);
}
// [adjust]

}  // namespace lockstep::ring
