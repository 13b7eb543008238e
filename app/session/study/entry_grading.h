// SPDX-License-Identifier: GPL-3.0-or-later
// Grades an answer in a practice set or exam, and decides which skill it counts toward.
#pragma once

#include <string>
#include <vector>

#include "session/study/problem_set.h"
#include "session/task/task_state.h"

namespace lockstep::session {

// Includes an answer that is not complete enough to submit.
std::string draftOnPage(const TaskState& task);
// The nearest percentage, except that only full credit is 100 and only no credit is 0.
int roundCredit(double share);
void gradeEntry(SetEntry& entry, const practice::Problem& problem, const std::string& answer);
void submitEntry(SetEntry& entry, const std::vector<SkillProgress>& skills, lesson::Day today);

}  // namespace lockstep::session
