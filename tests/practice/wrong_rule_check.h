// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a course's wrong rules against samples of its problems.
#pragma once

#include <filesystem>
#include <map>
#include <ostream>
#include <string>
#include <vector>

#include "practice/problem.h"
#include "practice/wrong_rule.h"

namespace lockstep::practice {

struct CourseRules {
    WrongRuleFile file;
    std::map<std::string, std::vector<Source>> sources;  // by skill
};

CourseRules readCourseRules(const std::filesystem::path& folder);
// Returns the errors, and writes statistics to `report`.
std::vector<std::string> checkCourseRules(const CourseRules& course, std::ostream& report);

}  // namespace lockstep::practice
