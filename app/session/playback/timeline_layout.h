// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses and places the timeline's diamonds and labels so that none overlap.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "drawing/ink.h"
#include "kernel/moment.h"

namespace lockstep::session {

inline constexpr double diamondPitch = 15;
inline constexpr double labelOverhang = 16;  // past each end of the track
inline constexpr int lastMilestoneRank = 2;

// A diamond, which is solid once the run has reached its step.
struct TimelineMilestone {
    Step step = 0;
    double x = 0;
    drawing::Ink ink;
    int rank = 0;  // from 0, which gets its room first, to lastMilestoneRank
    bool isViolation = false;
    std::string label = {};  // empty if there is no room
    double labelLeft = 0;
    double labelWidth = 0;
};

using LabelWidth = std::function<double(const std::string&)>;
// For 12 px type, where the front end cannot measure it.
double estimateLabelWidth(const std::string& label);

// Takes and returns milestones in the order of their steps. Simultaneous ones move apart a little.
std::vector<TimelineMilestone> placeDiamonds(const std::vector<TimelineMilestone>& candidates,
                                             double width);
// Keeps each label above its diamond, and clears those that have no room.
void placeLabels(std::vector<TimelineMilestone>& milestones, double width);

}  // namespace lockstep::session
