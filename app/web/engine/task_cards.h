// SPDX-License-Identifier: GPL-3.0-or-later
// The question, feedback and goal of a lesson screen.
#pragma once

#include "session/task/task_state.h"
#include "web/engine/context.h"

namespace lockstep::web {

msg::Question questionCard(const session::PageScreens& screens, const session::TaskState& task);
msg::Feedback feedbackCard(const session::PageScreens& screens, const session::TaskState& task);
msg::Goal goalCard(const session::PageScreens& screens, const session::TaskState& task);

}  // namespace lockstep::web
