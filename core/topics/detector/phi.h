// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "detector/world.h"

namespace lockstep::detector {

// How long the gaps between a server's heartbeats are, in microseconds.
struct Gaps {
    double mean = 0;
    double deviation = 0;
};

// What S1 has learnt when it knew so many gaps. Requires that it has heard the
// server.
Gaps gapsOf(const Watch& watch, const Settings& settings, std::size_t known);
// What it goes by now: a guess, if it has not heard the server.
Gaps gapsOf(const Watch& watch, const Settings& settings);

// How unlikely a silence is: 1 if one gap in ten is longer, 2 if one in a
// hundred is, and so on.
double phi(Duration silence, const Gaps& gaps);

// The shortest silence, in whole microseconds, with which phi is there.
Duration silenceFor(double threshold, const Gaps& gaps);

// Phi stays 0 while S1 waits for a server's first heartbeat. After this time
// the silence counts, or a server that is down already would be trusted for
// ever.
inline constexpr Duration firstHeartbeatWait = std::chrono::minutes(1);

// What phi is now.
double phiOf(const World& world, ServerId server);

double thresholdOf(const Settings& settings);

}  // namespace lockstep::detector
