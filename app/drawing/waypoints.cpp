// SPDX-License-Identifier: GPL-3.0-or-later
#include "drawing/waypoints.h"

#include <algorithm>
#include <string>

#include "drawing/motion.h"

namespace lockstep::drawing {

void flyThrough(Mark& mark, const Waypoints& waypoints) {
    if (waypoints.empty()) return;
    const Waypoint& first = waypoints.front();
    mark.flight = Flight{first.place, waypoints.back().place, first.time, waypoints.back().time};
    for (std::size_t i = 1; i + 1 < waypoints.size(); ++i) {
        const auto& [place, time] = waypoints[i];
        mark.add("waypoint-" + std::to_string(i), Circle{place - first.place, 0}, {}).countdown =
            Countdown{first.time, time};
    }
}

Waypoints waypointsOf(const Mark& mark) {
    if (!mark.flight) return {};
    const Flight& flight = *mark.flight;
    Waypoints waypoints{{flight.from, flight.sent}};
    for (const Part& part : mark.parts) {
        const Circle* point = std::get_if<Circle>(&part.shape);
        if (point && part.countdown)
            waypoints.push_back({flight.from + point->center, part.countdown->until});
    }
    waypoints.push_back({flight.to, flight.due});
    return waypoints;
}

bool isWaypoint(const Part& part) {
    return part.countdown && std::holds_alternative<Circle>(part.shape);
}

Point placeOn(const Waypoints& waypoints, Time time) {
    for (std::size_t i = 1; i < waypoints.size(); ++i) {
        const Waypoint& from = waypoints[i - 1];
        const Waypoint& to = waypoints[i];
        if (time < to.time) return placeAt(Flight{from.place, to.place, from.time, to.time}, time);
    }
    return waypoints.back().place;
}

Point placeInJump(const Waypoints& waypoints, double share) {
    const double legs = std::max(0.0, share) * static_cast<double>(waypoints.size() - 1);
    const auto leg = static_cast<std::size_t>(legs);
    if (leg + 1 >= waypoints.size()) return waypoints.back().place;
    return between(waypoints[leg].place, waypoints[leg + 1].place, legs - static_cast<double>(leg));
}

}  // namespace lockstep::drawing
