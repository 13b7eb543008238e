// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <vector>

#include "scale/fit.h"
#include "scale/world.h"

// What is measured in a world, and what theory says beside it.
namespace lockstep::scale {

// Since measuring began; nothing while there is nothing to divide by.
struct Averages {
    std::optional<double> throughput;  // jobs a second
    std::optional<Duration> latency;
    std::optional<Duration> wait;
    std::optional<double> busy;    // the part of the workers
    std::optional<double> length;  // jobs that wait
};
Averages averagesOf(const World& world);

// As a client measures it, and as users who come at the planned times live it.
std::optional<Duration> measuredTime(const World& world, double percent);
std::optional<Duration> trueTime(const World& world, double percent);

// By the Universal Scalability Law.
double predictedThroughput(const World& world);
// By Erlang C; nothing where jobs do not come by themselves, or too many do.
std::optional<Duration> predictedWait(const World& world);

// Measures one point of a sweep, in jobs per second. The workers normally split
// one job after another. With clients or with a queue per worker, they serve a
// closed-loop load test of this many jobs instead.
double measureThroughput(const World& like, std::uint32_t workers,
                         std::uint32_t jobs);

// What is to be fitted: what was measured elsewhere, or else the sweep.
std::vector<Measured> pointsOf(const World& world);
// Fits the law to them.
void fitAnew(World& world);

}  // namespace lockstep::scale
