// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what the student should do next, and describes where they stand.
#pragma once

#include <string>
#include <vector>

#include "session/study/skill_book.h"
#include "session/study/study_view.h"

namespace lockstep::session {

CourseStudy planCourse(SkillBook& book, const std::string& course);
// The same without the ways back to saved exams and practice sets.
CourseStudy assessCourse(SkillBook& book, const std::string& course);
StudyOverview planOverview(SkillBook& book);
SkillRow describeSkill(const SkillBook& book, const SkillProgress& skill);

}  // namespace lockstep::session
