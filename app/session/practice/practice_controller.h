// SPDX-License-Identifier: GPL-3.0-or-later
// Unlimited practice: one new variant after another. Nothing is saved.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "practice/sequence.h"
#include "session/practice/question_round.h"

namespace lockstep::session {

std::vector<practice::Question> practiceQuestionsOf(const ShelfCourse& course);

struct PracticeView {
    std::size_t number = 0;  // of the current question, from 1
    std::string title = {};
    std::string relatedLesson = {};  // a sentence; may be empty
    std::string score = {};          // "2 of 3 correct"; empty before the first answer
    bool hasEnded = false;           // the only variant has been asked
    bool hasUnopened = false;        // whether setIncludesUnopened() makes a difference
    bool includesUnopened = false;
};

class PracticeController final : public QuestionRound {
public:
    PracticeController(PageController& page, const LessonShelf& shelf)
        : QuestionRound(page), shelf_(shelf) {}

    // Asks about the lessons that the learner has opened, or about all if those have no questions.
    // `course` is null for the questions of separate lessons. Returns false if none can be asked.
    bool start(std::vector<practice::Question> questions, const ShelfCourse* course,
               std::uint64_t seed);
    // Continues with a new question, and keeps the score.
    void setIncludesUnopened(bool includes);
    PracticeView view() const;

private:
    bool isLastPage() const override { return false; }
    void nextPage() override;
    bool askNext();
    bool restart(bool includesUnopened);
    const lesson::Meta* lessonOf(const practice::Question& question) const;

    const LessonShelf& shelf_;
    std::optional<practice::Sequence> sequence_;
    std::vector<practice::Question> all_;
    std::vector<practice::Question> opened_;
    std::uint64_t seed_ = 0;
    ShelfLessons lessons_;
    lesson::Glossary glossary_;
    PracticeView view_;
};

}  // namespace lockstep::session
