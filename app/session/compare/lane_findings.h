// SPDX-License-Identifier: GPL-3.0-or-later
// The chart and verdict of a comparison's lanes, at their cursor.
#pragma once

#include "session/compare/axes.h"
#include "session/compare/lanes.h"
#include "session/compare/verdict.h"

namespace lockstep::session {

experiment::Plot plotOverTime(Lanes& lanes, const experiment::Experiment& comparison,
                              const PlotZoom& zoom = {});
RunComparison runsAtCursor(const Lanes& lanes, const experiment::Experiment& comparison);
// The whole of the chart's curves, with one row for each point.
std::string curvesCsv(Lanes& lanes, const experiment::Experiment& comparison);

}  // namespace lockstep::session
