// SPDX-License-Identifier: GPL-3.0-or-later
// The questions for a course's unlimited practice. Link lockstep_practice to use this.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "practice/question.h"
#include "session/shelf.h"

namespace lockstep::session {

// A pack also gets the questions that belong to the built-in lessons that it lists one by one.
inline std::vector<practice::Question> practiceQuestionsOf(const ShelfCourse& course) {
    if (!course.pack) return practice::builtInQuestions(course.key());
    std::vector<practice::Question> questions = practice::readQuestions(course.pack->practice);
    for (const auto& listed : course.lessons) {
        if (!listed->file.embedded) continue;
        const lesson::Meta& meta = listed->lesson.meta;
        for (practice::Question& question : practice::builtInQuestions(meta.topic)) {
            const bool isKnown = std::any_of(questions.begin(), questions.end(), [&](auto& other) {
                return other.file == question.file && other.id == question.id;
            });
            if (!isKnown && practice::belongsTo(question, meta.id))
                questions.push_back(std::move(question));
        }
    }
    return questions;
}

}  // namespace lockstep::session
