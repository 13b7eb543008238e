// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/lookup.h"

#include "ring/cache.h"
#include "ring/events.h"
#include "ring/lookup_narration.h"
#include "ring/schemes.h"
#include "ring/write.h"

namespace lockstep::ring {
namespace {

// The stops on the walk along a list of `size` places that belong to servers,
// past its end to its start. Whoever is met before the owner was full;
// whoever is met after it and holds nothing yet gets a copy.
template <class ServerAt>
void addWalk(std::vector<Stop>& stops, std::size_t size, std::size_t from,
             const std::vector<ServerIndex>& holders, ServerAt serverAt) {
    std::size_t at = from;
    stops.push_back({StopKind::landing, serverAt(at), at, 1});
    for (std::size_t i = 0; i < holders.size(); ++i) {
        const std::size_t start = at;
        std::size_t passed = 0;
        while (serverAt(at) != holders[i]) {
            at = at + 1 == size ? 0 : at + 1;
            ++passed;
        }
        if (passed > 0) {
            const StopKind why = i == 0 ? StopKind::full : StopKind::passed;
            stops.push_back({why, serverAt(start), start, passed});
        }
        const StopKind kind = i == 0 ? StopKind::owner : StopKind::replica;
        stops.push_back({kind, holders[i], at, 1});
        at = at + 1 == size ? 0 : at + 1;
    }
}

// Where nothing is walked, servers follow each other by the scheme's rule.
void addHolders(std::vector<Stop>& stops,
                const std::vector<ServerIndex>& holders) {
    stops.push_back({StopKind::landing, holders[0], holders[0], 1});
    for (const ServerIndex holder : holders) {
        const bool first = holder == holders[0];
        stops.push_back(
            {first ? StopKind::owner : StopKind::replica, holder, holder, 1});
    }
}

void addBuckets(std::vector<Stop>& stops, std::uint64_t hash,
                std::size_t servers) {
    std::vector<std::int32_t> buckets;
    jump(hash, static_cast<std::int32_t>(servers), &buckets);
    for (const std::int32_t bucket : buckets) {
        stops.push_back({StopKind::bucket, static_cast<ServerIndex>(bucket),
                         static_cast<std::size_t>(bucket), 1});
    }
}

// One stop of a look-up that is stepped takes this long on the clock.
constexpr Duration stopTime{20'000};

std::vector<Stop> wholeRoute(const World& world) {
    return routeOf(*world.placement, world.setup->symbols.text(world.lookedUp),
                   world.dials.replicas);
}

void countAnswer(World& world, ServerIndex owner, const Playing& playing) {
    if (playing.events) reportRead(world, owner, playing);
    readThroughCache(world, playing);
    ++world.lookups;
    ++world.members[owner].lookups;
}

// [empty-ring]
// An empty ring has no first point to wrap around to.
void findNobody(World& world, const Playing& playing) {
    ++world.lookups;
    if (world.has(Flaw::emptyRing)) {
        world.ranPastTheEnd = true;
        say(playing, events.readPastTheEnd,
            {Flaw::emptyRing,
             "The lookup of {key} reads point 0 of an empty list, which would "
             "crash a real program. A correct lookup would check for an empty "
             "ring and report an error."},
            world.lookedUp);
    } else {
        say(playing, events.noOwner,
            "{key} has no owner. There are no servers, so the lookup reports "
            "an error instead of reading from an empty list.",
            world.lookedUp);
    }
}
// [empty-ring]

}  // namespace

// [route]
std::vector<Stop> routeOf(const Placement& placement, std::string_view key,
                          std::size_t copies) {
    const auto holders = replicasOf(placement, key, copies);
    if (holders.empty()) return {};
    const std::uint64_t hash = placement.keys->hashOf(key);
    std::vector<Stop> stops = {{}};
    const auto& points = placement.ring.points();
    const auto& table = placement.table;
    switch (placement.plan.scheme) {
        case Scheme::ring:
        case Scheme::bounded:
            addWalk(stops, points.size(),
                    placement.ring.find(positionOfKey(placement, key)), holders,
                    [&](std::size_t at) { return points[at].server; });
            break;
        case Scheme::maglev:
            addWalk(stops, table.size(), hash % table.size(), holders,
                    [&](std::size_t at) { return table[at]; });
            break;
        case Scheme::jump:
            addBuckets(stops, hash, placement.servers.size());
            [[fallthrough]];
        case Scheme::mod:
        case Scheme::rendezvous: addHolders(stops, holders); break;
    }
    return stops;
}
// [route]

// [look-up]
void lookUp(World& world, Symbol key, const Playing& playing) {
    world.lookedUp = key;
    world.trace = {};
    const auto route = wholeRoute(world);
    if (route.empty()) {
        findNobody(world, playing);
        return;
    }
    if (playing.events) narrateRoute(world, route, playing);
    for (const Stop& stop : route) {
        if (stop.kind == StopKind::owner)
            countAnswer(world, stop.server, playing);
    }
}
// [look-up]

// [trace]
void beginTrace(World& world, Symbol key, const Playing& playing) {
    world.lookedUp = key;
    world.trace = {};
    if (world.members.empty()) {
        findNobody(world, playing);
        return;
    }
    world.trace.key = key;
    advanceTrace(world, playing);
}

void advanceTrace(World& world, const Playing& playing) {
    Trace& trace = world.trace;
    const auto route = wholeRoute(world);
    const Stop& stop = route[trace.stops++];
    if (playing.events) narrateStop(world, stop, playing);
    if (stop.kind == StopKind::owner) countAnswer(world, stop.server, playing);
    trace.next.stop();
    if (trace.stops == route.size()) return;
    trace.next = world.cluster.after(stopTime);
}
// [trace]

void dropTrace(World& world, const Playing& playing) {
    if (world.trace.next.running) {
        say(playing, events.lookupDropped,
            "The lookup of {key} is canceled. The cluster is about to change, "
            "so its result could be out of date.",
            world.trace.key);
    }
    world.trace = {};
}

std::vector<Stop> stopsSoFar(const World& world) {
    if (world.lookedUp == Symbol::none) return {};
    auto route = wholeRoute(world);
    if (world.trace.key != Symbol::none) {
        route.resize(std::min<std::size_t>(route.size(), world.trace.stops));
    }
    return route;
}

std::vector<ServerIndex> holdersOf(const World& world, std::string_view key) {
    return replicasOf(*world.placement, key, world.dials.replicas);
}

}  // namespace lockstep::ring
