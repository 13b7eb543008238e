// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>

#include "session/task/task_state.h"
#include "session/trial/comparison_run.h"

namespace lockstep::session {

// Sets a wrong answer to a question beside the correct one. If several wrong choices can be run,
// `turn` selects one. A decision that cannot be simulated is reported through `run`.
std::optional<ComparisonRun> compareAnswer(const lesson::Lesson& lesson, lesson::PieceKey place,
                                           const lesson::PagePlayer::Question& question,
                                           const TaskState& task, std::size_t turn, const Run& run);

}  // namespace lockstep::session
