// SPDX-License-Identifier: GPL-3.0-or-later
// Which of the timeline's milestones have happened at the instant on screen.
#pragma once

#include <cstddef>

#include "session/playback/timeline_model.h"

namespace lockstep::session {

// Counts from the left. A step's milestone counts only once the step's motion has shown it.
std::size_t reachedMilestones(const TimelineView& view, const Playback& playback,
                              const Timeline& timeline);

}  // namespace lockstep::session
