// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice/review_controller.h"

#include "kernel/hash.h"

namespace lockstep::session {

void ReviewController::start(bool isPractice) {
    schedule_.notice(today_());
    questions_ = isPractice ? schedule_.practice(practiceRounds_++) : schedule_.questions(today_());
    resetScore();
    show(0);
}

void ReviewController::show(std::size_t index) {
    current_ = index;
    if (index >= questions_.size()) return end();
    const lesson::Lesson& source = *questions_[index].lesson;
    ask(source, questions_[index].place, schedule_.shelf().find(source.meta.id)->glossary);
}

void ReviewController::recordAnswer(bool isRight) {
    schedule_.answered(questions_[current_].missed, isRight, today_());
}

// Each day and each round has a new order, so remembering a position does not help.
std::uint64_t ReviewController::choiceSeed() const {
    const std::uint64_t learner = schedule_.shelf().choiceSeed();
    const auto day = static_cast<std::uint64_t>(today_());
    return learner == 0 ? 0 : Digest().add(learner).add(day).add(practiceRounds_).value();
}

// They are separate from the lesson's own, in which the same question is already answered.
TaskDrafts ReviewController::drafts() const {
    return {schedule_.shelf(), questions_[current_].lesson->meta.id + "/review"};
}

ReviewView ReviewController::view() const {
    ReviewView view{current_ + 1, questions_.size(), current_ >= questions_.size()};
    if (view.hasEnded) {
        view.nextDay = schedule_.nextDay(today_());
        view.canPractice = schedule_.canPractice();
    } else {
        const lesson::ReviewQuestion& question = questions_[current_];
        view.heading =
            describeQuestion(question, catalog().find(question.lesson->meta.topic)->info());
    }
    return view;
}

}  // namespace lockstep::session
