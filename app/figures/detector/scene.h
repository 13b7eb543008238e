// SPDX-License-Identifier: GPL-3.0-or-later
// With heartbeats, S1 is on the left, and every other server has a lane for each detector, with a
// curve and a verdict. With SWIM, the servers form a ring, and badges on each server show what it
// believes about the others.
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

// The servers with the timeout's lanes, and the lanes of the phi detector. In rectangles of the
// same height, the lanes of the two line up.
void addHeartbeats(Figure& figure, const Moment& moment, const Rect& area);
void addPhi(Figure& figure, const Moment& moment, const Rect& area);
void addSwimRing(Figure& figure, const Moment& moment, const Rect& area);

// Each detector's mean detection time and false alarms.
void addScore(Figure& figure, const Moment& moment, const Rect& area);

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
