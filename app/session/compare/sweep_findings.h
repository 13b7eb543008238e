// SPDX-License-Identifier: GPL-3.0-or-later
// The chart and verdict of a sweep. The chart has only the points whose seeds are all done.
#pragma once

#include "session/compare/axes.h"
#include "session/compare/sweep_table.h"

namespace lockstep::session {

experiment::Plot plotSweep(const experiment::ResultTable& table,
                           const experiment::SweepOptions& options, const PlotZoom& zoom = {});
// Until all the runs are done, it has only the table.
experiment::Verdict judgeSweep(const experiment::ResultTable& table,
                               const experiment::SweepOptions& options);

// Whether the chart has a cumulative curve for each cell. Otherwise it has a series for each lane.
bool drawsCumulativeCurves(const experiment::ResultTable& table,
                           const experiment::SweepOptions& options);

}  // namespace lockstep::session
