// SPDX-License-Identifier: GPL-3.0-or-later
// The question, feedback and goal of a lesson screen.
#pragma once

#include "session/goal_checklist.h"
#include "session/page_screens.h"
#include "web/engine/context.h"

namespace lockstep::web {

// `draft` is what the learner has selected or typed so far.
Json questionCard(const session::PageScreens& screens, const lesson::Answer& draft, bool showsHint);
Json feedbackCard(const session::PageScreens& screens);
Json goalCard(const session::PageScreens& screens, const session::GoalStatus& status,
              const std::vector<lesson::Tool>& tools, std::size_t hintsShown);

}  // namespace lockstep::web
