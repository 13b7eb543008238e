// SPDX-License-Identifier: GPL-3.0-or-later
// What a teacher has published with the site, and the results file that a student hands in.
#pragma once

#include <string>
#include <vector>

#include "grading/results_file.h"
#include "practice/question.h"
#include "web/engine/context.h"
#include "web/messages/coursework.h"

namespace lockstep::web {

// Takes the place of a course's key for the published lessons that are in no course. A pack's id
// cannot contain an underscore.
inline constexpr const char* ownLessonsKey = "_instructor";
inline constexpr const char* ownLessonsName = "From your instructor";

void addCourseworkQueries(Queries& queries, Context& context);

// The course that the student came from if it lists the lesson, or else a published course that
// does, or else the lesson's own. Null for a teacher's lesson that is in no course.
const session::ShelfCourse* courseFor(const session::ShelfLesson& lesson, const Context& context);

// The lessons and lectures of the published courses, and then the other published lessons, each
// once. They may have only their front matter.
session::ShelfLessons publishedLessons(const Context& context);

// For a course's key, or ownLessonsKey.
std::vector<practice::Question> practiceQuestions(const std::string& key, const Context& context);

// Each lesson's outline and saved progress.
std::vector<grading::LessonWork> workOn(const session::ShelfLessons& lessons,
                                        const session::LessonShelf& shelf);

}  // namespace lockstep::web
