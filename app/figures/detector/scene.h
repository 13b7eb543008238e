// SPDX-License-Identifier: GPL-3.0-or-later
// Two pictures. With heartbeats S1 stands on the left; each server has a lane in which phi climbs
// until the next heartbeat, and two verdicts. With SWIM the servers stand in a ring, and signs at
// each of them say what it thinks of the others.
#pragma once

#include <vector>

#include "detector/topic.h"
#include "figures/chart.h"
#include "figures/marks.h"
#include "figures/server_ring.h"

namespace lockstep::figures::detector {

namespace core = lockstep::detector;
using core::World;
using Step = StepOf<World>;

// In brief there is the timeout alone, and what climbs in a lane is the silence.
void addLanes(Figure& figure, const Moment& moment, const Rect& area, bool brief);
void addSwimRing(Figure& figure, const Moment& moment, const Rect& area, bool brief);

// How the detectors have done so far.
double scoreHeight(const World& world, bool brief);
void addScore(Figure& figure, const World& world, const Rect& area, bool brief);

// The servers at these places, of this radius.
ServerRing ringAt(const World& world, const std::vector<Point>& places, const Rect& area,
                  double radius);
void addServer(Figure& figure, const Step& step, const ServerRing& ring, ServerId id,
               double radius);
// What is on its way, and what this step lost.
void addTraffic(Figure& figure, const Moment& moment, const ServerRing& ring);
void addPauseSign(Mark& mark, Point at);

// Phi of a server through a part of the run: it climbs with the silence, and a heartbeat brings it
// down.
struct PhiPoint {
    lockstep::Time time{};
    double phi = 0;
    lockstep::Duration silence{};
};
std::vector<PhiPoint> phiCurve(const World& world, ServerId server, lockstep::Time from);
// So far back the curves go.
lockstep::Duration curveSpan(const World& world);
lockstep::Time curveStart(const World& world);

// The one that is set, or the shorter one of the flaw.
lockstep::Duration timeoutInForce(const World& world);

std::vector<ChartSpec> charts();

}  // namespace lockstep::figures::detector
