// SPDX-License-Identifier: GPL-3.0-or-later
// The questions for a course's unlimited practice. Link lockstep_practice to use this.
#pragma once

#include <vector>

#include "practice/pack_questions.h"
#include "practice/question.h"
#include "session/shelf.h"

namespace lockstep::session {

inline std::vector<practice::Question> practiceQuestionsOf(const ShelfCourse& course) {
    if (!course.pack) return practice::builtInQuestions(course.key());
    std::vector<practice::Question> questions;
    for (const practice::QuestionGroup& group : practice::readPackQuestions(*course.pack).groups)
        questions.insert(questions.end(), group.questions.begin(), group.questions.end());
    return questions;
}

}  // namespace lockstep::session
