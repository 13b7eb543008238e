// SPDX-License-Identifier: GPL-3.0-or-later
// Detects a queue that is still growing when a run ends, and requests that are
// stuck. In both cases the measured latency says little about the system.
#pragma once

#include <vector>

#include "experiment/measure.h"

namespace lockstep::experiment {

// The mean number of open requests in each quarter of a run. All four are 0 if
// the queue cannot keep growing, as in a closed loop.
struct Backlog {
    double first = 0;
    double second = 0;
    double third = 0;
    double fourth = 0;
    bool isGrowing = false;  // judged from this run alone
    bool isStuck = false;    // some requests stay open even without traffic

    bool operator==(const Backlog&) const = default;
};

// Several seeds together can show growth that is too slow to see in one.
bool growsOnAverage(const std::vector<Backlog>& runs);

class BacklogTracker {
public:
    // It adds up the measures that count unfinished work, if there are any.
    explicit BacklogTracker(const std::vector<Measure>& measures);

    // Call after each step.
    void observe(const Timeline& run) {
        if (!open_.empty() && ++sinceSample_ == stride_) addSample(run);
    }
    Backlog backlog(const Timeline& end) const;

private:
    void addSample(const Timeline& run);
    double openIn(const AnyWorld& world) const;
    bool levelsOffLater(const Timeline& end, const Backlog& backlog) const;
    bool doublesLater(const Timeline& end, double level) const;
    bool leavesRequestsStuck(const Timeline& end) const;

    std::vector<Glob> open_;
    std::vector<double> samples_;
    // The length of a run is not known ahead, so the stride keeps doubling.
    Step stride_ = 4;
    Step sinceSample_ = 0;
};

}  // namespace lockstep::experiment
