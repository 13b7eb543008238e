// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <chrono>
#include <map>

#include "explorer/reach/search.h"
#include "explorer/reach/target.h"
#include "kernel/random.h"

namespace lockstep::reach {

// Scores the attempts of all strategies and enforces the limits.
class Referee {
public:
    Referee(const Target& target, const Limits& limits, Progress progress);

    // The distance to the target. Counts as one state.
    double score(const Attempt& attempt);
    // Reports progress, and returns false once the search has to stop.
    bool mayContinue();
    void addMemory(std::size_t bytes) { memory_ += bytes; }
    // Uniform from 0 to count - 1.
    std::uint32_t random(std::size_t count);
    // Whether local search moves on to a neighbor, which may be a little worse.
    bool accepts(double neighbor, double current);

    Stop stop() const { return stop_; }
    std::uint64_t states() const { return states_; }
    double seconds() const;

private:
    using Clock = std::chrono::steady_clock;

    const Target& target_;
    Limits limits_;
    Progress progress_;
    Random random_;
    std::map<std::uint64_t, double> recentScores_;
    Clock::time_point began_ = Clock::now();
    double nextReport_ = 0;
    std::uint64_t states_ = 0;
    std::uint64_t memory_ = 0;
    Stop stop_ = Stop::none;
};

}  // namespace lockstep::reach
