// SPDX-License-Identifier: GPL-3.0-or-later
// Describes the saved exams and practice sets, for the pages that lead back to them.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/study/skill_book.h"
#include "session/study/study_view.h"

namespace lockstep::session {

// Of all courses. Among the unfinished exams, those of `course` come first.
ExamHistory listExams(const SkillBook& book, const std::string& course = {});

// The unfinished work and today's mistakes in a course, or in all courses if `course` is empty.
std::vector<SetRow> listRecentSets(const SkillBook& book, const std::string& course = {});
// The lesson that the student worked on last, or null.
std::shared_ptr<const ShelfLesson> findLatestLesson(const LessonShelf& shelf);
// Removes and returns the unfinished set that the student worked on last, unless they have worked
// on a lesson since. It takes that lesson's place as the thing to continue.
std::optional<SetRow> takeSetToContinue(const LessonShelf& shelf, std::vector<SetRow>& recent);
// Sets `recent`, and adds the buttons for the course's latest results to `others`.
void addSavedSets(const SkillBook& book, CourseStudy& study);

}  // namespace lockstep::session
