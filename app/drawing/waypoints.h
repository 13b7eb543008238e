// SPDX-License-Identifier: GPL-3.0-or-later
// Flights that turn corners or change speed. A mark keeps each waypoint between the ends of its
// flight as a part without size or paint, so the waypoints are scaled and moved with the mark.
#pragma once

#include <vector>

#include "drawing/figure.h"

namespace lockstep::drawing {

struct Waypoint {
    Point place;
    Time time = 0;
};
using Waypoints = std::vector<Waypoint>;  // in order of time

// Gives the mark a flight from the first waypoint to the last. An empty list changes nothing.
void flyThrough(Mark& mark, const Waypoints& waypoints);
// Including the ends of the flight. Empty if the mark has no flight.
Waypoints waypointsOf(const Mark& mark);
bool isWaypoint(const Part& part);

// These require at least one waypoint. A jump takes no time, so each leg gets an equal share of it.
Point placeOn(const Waypoints& waypoints, Time time);
Point placeInJump(const Waypoints& waypoints, double share);

}  // namespace lockstep::drawing
