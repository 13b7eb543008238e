// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/collisions.h"

#include <span>

#include "ring/events.h"

namespace lockstep::ring {
namespace {

constexpr std::uint64_t mostNamed = 3;

// Visits the points of each place at which several servers stand.
template <class Visit>
void eachSharedPlace(const HashRing& ring, Visit visit) {
    const auto& points = ring.points();
    if (!ring.sorted()) return;
    for (std::size_t from = 0; from < points.size();) {
        std::size_t to = from + 1;
        while (to < points.size() &&
               points[to].position == points[from].position)
            ++to;
        // In order of their servers, so that the first and last tell.
        if (points[from].server != points[to - 1].server) {
            visit(std::span(&points[from], to - from));
        }
        from = to;
    }
}

bool isAt(std::span<const Point> place, ServerIndex server) {
    return std::any_of(place.begin(), place.end(), [&](const Point& point) {
        return point.server == server;
    });
}

// "0 of Aa and 0 of BB".
std::string textOf(const World& world, std::span<const Point> place) {
    std::string text;
    for (const Point& point : place) {
        if (!text.empty()) text += " and ";
        text += std::to_string(point.number) + " of ";
        text += world.setup->label(
            world.setup->symbols.text(nameOf(world, point.server)));
    }
    return text;
}

}  // namespace

std::vector<std::uint64_t> collisionsOf(const Placement& placement) {
    std::vector<std::uint64_t> counts(placement.servers.size());
    eachSharedPlace(placement.ring, [&](std::span<const Point> place) {
        for (const Point& point : place)
            ++counts[point.server];
    });
    return counts;
}

void reportCollisions(const World& world, ServerIndex server,
                      const Playing& playing) {
    if (!playing.events || !usesRing(world.dials.scheme)) return;
    std::uint64_t places = 0;
    std::string points;
    eachSharedPlace(world.placement->ring, [&](std::span<const Point> place) {
        if (server != noServer && !isAt(place, server)) return;
        if (++places > mostNamed) return;
        if (!points.empty()) points += ", ";
        points += textOf(world, place);
    });
    if (places == 0) return;
    if (places > mostNamed) points += " …";
    // rule: ring/hash_ring#collisions
    say(playing, events.pointsCollide,
        "Points of different servers collide at {places} of the ring's "
        "positions. The collisions are between these points: {points}. In each "
        "case the server whose name sorts first wins, regardless of which "
        "joined first.",
        places, phrase(world, points));
}

}  // namespace lockstep::ring
