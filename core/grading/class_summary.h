// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

#include "grading/gradebook.h"
#include "grading/grader.h"

namespace lockstep::grading {

// The class's scores, most-missed questions and most common misconceptions, as
// lines that are safe to print on a terminal. Only first attempts count.
std::string classSummary(const std::vector<GradedLesson>& lessons,
                         const std::vector<GradebookEntry>& entries);

}  // namespace lockstep::grading
