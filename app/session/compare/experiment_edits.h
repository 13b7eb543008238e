// SPDX-License-Identifier: GPL-3.0-or-later
// Builds and changes experiments the way that the Compare mode's controls do.
#pragma once

#include <functional>

#include "experiment/sweep.h"

namespace lockstep::session {

// Compares the run's current branch with an alternative. If the user has switched a flaw or chosen
// another algorithm along the way, the lanes are the old choice and the new one.
// `branches` comes from branchLanes().
experiment::Experiment experimentFor(const Timeline& run,
                                     const std::vector<experiment::Lane>& branches,
                                     const Catalog& catalog);

// One lane for each branch of a run, up to its tip.
std::vector<experiment::Lane> branchLanes(const Timeline& run, const Catalog& catalog);

// Below, `start` is the first lane's run, at step 0.

// Makes the lanes differ in this setting alone. The first lane's run stays the same.
void differIn(experiment::Experiment& comparison, const std::string& setting, const Timeline& start,
              const Catalog& catalog);
void addLane(experiment::Experiment& comparison, const Timeline& start, const Catalog& catalog);
void sweepOver(experiment::Experiment& comparison, const std::string& setting,
               const Timeline& start, const Catalog& catalog);
inline constexpr std::size_t repeatedSeeds = 30;
// Shows a sweep of the lanes as they are, in which only the seed varies.
void repeatOverSeeds(experiment::Experiment& comparison);
// Sweeps the first shared setting that makes a difference, or else only the seed.
void chooseSweep(experiment::Experiment& comparison, const Timeline& start,
                 const Timeline& secondStart, const Catalog& catalog);
// The settings that get a shared slider or list.
std::vector<std::string> sharedSettings(const experiment::Experiment& comparison,
                                        const Timeline& start, const Timeline& secondStart);

// Changes one lane, or else all of them.
std::function<void(experiment::Experiment&)> settingEdit(const experiment::Change& change,
                                                         std::optional<std::size_t> lane);
// Adds an action to every lane.
void scheduleAction(experiment::Experiment& comparison, const experiment::ScheduledAction& action);

// Puts one run of a sweep, whose variants are `series`, into a lane, and returns that lane.
std::size_t loadRun(experiment::Experiment& comparison, const std::vector<experiment::Lane>& series,
                    const experiment::SweepPlan& plan, std::size_t run);

}  // namespace lockstep::session
