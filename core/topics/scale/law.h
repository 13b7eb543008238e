// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>

// What theory says of many workers: formulas, and nothing of a world.
namespace lockstep::scale {

// The Universal Scalability Law (Gunther 2007). Without coherency it is
// Amdahl's law.
struct Law {
    double contention = 0;  // sigma: the serial fraction of a job
    double coherency = 0;   // kappa: one message, as a fraction of a job
    double one = 1;         // lambda: what one alone does a second

    bool operator==(const Law&) const = default;
};

// How many times as long a job takes when so many are at work.
double stretch(const Law& law, double load);

// Jobs a second with that load.
double throughputOf(const Law& law, double load);

// The load at which more makes it slower; nothing if there is none.
std::optional<double> peakOf(const Law& law);

// Jobs that come at random, a second, and workers that do `rate` of them a
// second each.
struct Demand {
    double arrivals = 0;
    double rate = 1;
    std::uint32_t workers = 1;
};

// Erlang C: the part of all jobs that have to wait, and how many seconds a job
// waits on average. Nothing if more come than can be done.
std::optional<double> mustWait(const Demand& demand);
std::optional<double> meanWait(const Demand& demand);

}  // namespace lockstep::scale
