// SPDX-License-Identifier: GPL-3.0-or-later
// The diagram of one job that is split across the workers.
#pragma once

#include <string>

#include "figures/marks.h"
#include "scale/world.h"

namespace lockstep::figures::scale {

namespace core = lockstep::scale;

void addSplitJob(Figure& figure, const core::SplitJob& job, const Rect& area);
void addSummary(Figure& figure, const core::SplitJob& job, const Rect& area);
std::string describeSplit(const core::SplitJob& job);

// The part to the left of the lanes: the job's phases, or the graph of who has sent a message to
// whom. It is centered on the area, which is as high as the lanes. A width of 0 means no overview.
double overviewWidth(const core::SplitJob& job, double panelWidth);
void addOverview(Figure& figure, const core::SplitJob& job, const Rect& area);

Style taskStyle(core::Phase phase);
Style idleStyle();

// The number of workers that are drawn. Beyond 32, a few labeled lanes stand for all of them.
inline std::uint32_t lanesOf(const core::SplitJob& job) {
    return job.schedule.workers <= 32 ? job.schedule.workers : 12;
}

inline std::string workerName(std::uint32_t worker) { return 'W' + std::to_string(worker + 1); }

inline std::string keyOf(core::Phase phase) {
    return "phase-" + std::to_string(static_cast<int>(phase));
}

inline Ink inkOf(core::Phase phase) {
    if (phase == core::Phase::serial) return Ink::candidate;
    return phase == core::Phase::parallel ? Ink::request : Ink::leader;
}

}  // namespace lockstep::figures::scale
