// SPDX-License-Identifier: GPL-3.0-or-later
// The question, feedback and goal of a lesson screen.
#pragma once

#include "session/task/task_state.h"
#include "web/engine/context.h"

namespace lockstep::web {

Json questionCard(const session::PageScreens& screens, const session::TaskState& task);
Json feedbackCard(const session::PageScreens& screens, const session::TaskState& task);
Json goalCard(const session::PageScreens& screens, const session::TaskState& task);

}  // namespace lockstep::web
