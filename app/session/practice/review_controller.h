// SPDX-License-Identifier: GPL-3.0-or-later
// A round of questions from the learner's lessons: those that are due, or a few others.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "session/practice/question_round.h"
#include "session/practice/review_schedule.h"

namespace lockstep::session {

struct ReviewView {
    std::size_t number = 0;  // of the current question, from 1
    std::size_t count = 0;
    bool hasEnded = false;
    ReviewText heading = {};  // of a question
    // These are set at the end. The front end formats the date for describeEnd().
    lesson::Day nextDay = 0;
    bool canPractice = false;
};

class ReviewController final : public QuestionRound {
public:
    ReviewController(PageController& page, ReviewSchedule& schedule,
                     std::function<lesson::Day()> today)
        : QuestionRound(page), schedule_(schedule), today_(std::move(today)) {}

    // With `isPractice`, it asks questions whether or not they are due.
    void start(bool isPractice);
    ReviewView view() const;

private:
    bool isLastPage() const override { return current_ + 1 == questions_.size(); }
    void nextPage() override { show(current_ + 1); }
    void recordAnswer(bool isRight) override;
    std::uint64_t choiceSeed() const override;
    TaskDrafts drafts() const override;
    void show(std::size_t index);

    ReviewSchedule& schedule_;
    std::function<lesson::Day()> today_;
    std::vector<lesson::ReviewQuestion> questions_;
    std::size_t current_ = 0;
    std::size_t practiceRounds_ = 0;
};

}  // namespace lockstep::session
