// SPDX-License-Identifier: GPL-3.0-or-later
// The text of the screen that ends a practice set or exam.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "session/study/problem_set.h"
#include "session/study/study_view.h"

namespace lockstep::session {

// "2 of 3 correct", for the submitted answers among the first `count` problems. Empty if none.
std::string describeScore(const ProblemSet& set, std::size_t count);
// The score of a finished set.
std::string describeResult(const ProblemSet& set);
// "12:30 left". Empty unless the set is a timed exam that is not finished.
std::string describeTimeLeft(const ProblemSet& set);
// Compares the answer with the correct one.
std::string describeMistake(const practice::Problem& problem, const std::string& answer);
// Says which problems cannot be shown, and what becomes of their answers. Empty if all can be.
std::string describeMissingProblems(const ProblemSet& set,
                                    const std::set<std::size_t>& unavailable);
// `course` is the one to return to.
StudySummary summarize(SkillBook& book, const std::vector<SkillProgress>& skills,
                       const ProblemSet& set, const std::string& course,
                       const std::set<std::size_t>& unavailable);

}  // namespace lockstep::session
