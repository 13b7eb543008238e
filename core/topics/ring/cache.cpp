// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/cache.h"

#include <algorithm>
#include <utility>

#include "ring/events.h"
#include "ring/lookup.h"

namespace lockstep::ring {
namespace {

std::string refusalToReadAll(const World& world, const Action&) {
    if (!world.dials.hasDatabase)
        return "there is no database; add 'database on' to the header";
    return world.members.empty() ? "there are no servers to read from" : "";
}

void playReadAll(World& world, const Action&, const Playing& playing) {
    dropTrace(world, playing);
    Caches& caches = world.caches;
    const std::uint64_t keys = world.placement->keys->size();
    caches.missed = std::exchange(caches.uncached, {});
    caches.reads += keys;
    say(playing, events.keysRead,
        "Clients read every key, and the database gets {misses} of {keys} "
        "reads. A read misses the cache if its key has moved to a server that "
        "does not have it yet.",
        std::uint64_t{caches.missed.size()}, keys);
}

bool hadReplica(const World& past, const Change::Key& move) {
    if (past.dials.replicas == 1) return false;
    const std::string key = past.placement->keys->names.name(move.key);
    return std::ranges::any_of(holdersOf(past, key), [&](ServerIndex server) {
        return nameOf(past, server) == move.to;
    });
}

}  // namespace

DeclaredVerb<World> readAllVerb() {
    return DeclaredVerb<World>(
               RingVerb::readAll, "read-all", {}, "Read every key",
               "Reads each key from its owner, which gets it from the database "
               "after a cache miss.",
               playReadAll, refusalToReadAll)
        .unlisted();
}

bool isFreshStart(const World& world) {
    return world.dials.hasDatabase && world.changes == 1 &&
           world.change->kind == ChangeKind::adjusted &&
           world.caches.reads == 0;
}

void updateCaches(World& world, const World& past) {
    if (!world.dials.hasDatabase || isFreshStart(world)) return;
    std::vector<KeyIndex>& uncached = world.caches.uncached;
    if (world.change->kind == ChangeKind::otherKeys) {
        uncached.clear();
        world.caches.missed.clear();
    }
    for (const Change::Key& move : world.change->moved)
        if (!hadReplica(past, move)) uncached.push_back(move.key);
    std::sort(uncached.begin(), uncached.end());
    uncached.erase(std::unique(uncached.begin(), uncached.end()),
                   uncached.end());
}

void readThroughCache(World& world, const Playing& playing) {
    if (!world.dials.hasDatabase) return;
    const auto key = world.placement->keys->names.find(
        world.setup->symbols.text(world.lookedUp));
    if (!key) return;
    Caches& caches = world.caches;
    ++caches.reads;
    caches.missed.clear();
    if (std::erase(caches.uncached, *key) == 0) return;
    caches.missed.push_back(*key);
    say(playing, events.fetched,
        "{key} is a cache miss on {server}, so it is read from the database.",
        world.lookedUp, nameOf(world, world.placement->owners[*key]));
}

}  // namespace lockstep::ring
