// SPDX-License-Identifier: GPL-3.0-or-later
// Plans an experiment's sweep, and labels its results.
#pragma once

#include "experiment/result_table.h"

namespace lockstep::session {

// The lanes and extra series without the swept setting. Those that are then equal count as one.
std::vector<experiment::Lane> sweepSeries(const experiment::Experiment& comparison);
// A draft still needs experiment::completePlan().
experiment::SweepPlan draftSweep(const experiment::Experiment& comparison, const Catalog& catalog);
experiment::SweepPlan planSweep(const experiment::Experiment& comparison, const Catalog& catalog);

// `lanes` name the plan's variants.
experiment::ResultTable summarize(const experiment::Sweep& sweep,
                                  const experiment::SweepOptions& options,
                                  const std::vector<experiment::Lane>& lanes,
                                  const TopicInfo& topic);

}  // namespace lockstep::session
