// SPDX-License-Identifier: GPL-3.0-or-later
// A round of review or practice questions.
#pragma once

#include "session/review_schedule.h"
#include "web/engine/lesson_page.h"

namespace lockstep::web {

class ReviewScreen final : public LessonPage {
public:
    explicit ReviewScreen(Context& shared);

    void start(bool isPractice);
    Json view() override;

private:
    void showQuestion();
    void onProgress() override;
    void onFinished() override;

    session::ReviewSchedule schedule_;
    std::vector<lesson::ReviewQuestion> questions_;
    std::size_t current_ = 0;
    std::size_t correct_ = 0;
    std::size_t practiceRound_ = 0;
    bool isAnswered_ = false;
};

}  // namespace lockstep::web
