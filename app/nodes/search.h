// SPDX-License-Identifier: GPL-3.0-or-later
// "Find my bug": plays random schedules until one fails, and then shrinks it.
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>
#include <vector>

#include "nodes/random_schedule.h"
#include "nodes/schedule.h"

namespace lockstep::nodes {

inline constexpr Duration defaultSearchRunTime = std::chrono::seconds(20);
inline constexpr int maxSearchRuns = 100'000;

struct SearchProgress {
    int runs = 0;  // schedules tried so far
    // While a failing schedule is being shrunk, how many requests and faults it has left.
    std::size_t remaining = 0;
};

struct SearchOptions {
    int runs = 50;
    Duration length = defaultSearchRunTime;
    std::vector<FaultType> faults = defaultFaults();
    const std::atomic<bool>* cancel = nullptr;
    std::function<void(const SearchProgress&)> progress = {};  // called on the caller's thread
};

struct SearchResult {
    int runs = 0;  // up to and including the failing one
    // The failing run at its violation or error, or else the first run, which has no faults.
    PlayedRun run;
    Schedule schedule;  // of that run
    std::size_t commandsBeforeShrinking = 0;
};

// A program error under faults is reported only if no run violates an invariant.
//
// The first run has no faults, and run N uses the scenario's seed plus N - 1. Runs are played in
// parallel, but the result does not depend on the number of threads. If the search is canceled
// while shrinking, it returns the smallest failing schedule so far.
SearchResult search(const TopicInterface& topic, const Scenario& scenario, const Program& program,
                    const SearchOptions& options);

}  // namespace lockstep::nodes
