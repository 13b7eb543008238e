// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice/question_round.h"

#include <memory>
#include <utility>

#include "base/message.h"
#include "lesson/review.h"

namespace lockstep::session {

void QuestionRound::ask(const lesson::Lesson& source, lesson::PieceKey question,
                        const lesson::Glossary& glossary) {
    auto excerpt = std::make_shared<ShelfLesson>();
    excerpt->lesson = lesson::cutTo(source, question);
    excerpt->glossary = glossary;
    progress() = {};
    isRight_.reset();
    isScored_ = false;
    page_.open(*this, excerpt, excerpt->lesson.pages.size() - 1);
    advanced.notify();
}

void QuestionRound::end() {
    page_.simulation().playback.pause();
    advanced.notify();
}

std::string QuestionRound::describeScore() const {
    if (score_.answered == 0) return {};
    return text::message("{correct} of {asked} correct",
                         {{"correct", score_.correct}, {"asked", score_.answered}});
}

void QuestionRound::saveProgress() {
    const std::set<lesson::PieceKey> attempted = progress().attempted();
    if (attempted.empty()) return;
    if (!isRight_) {
        isRight_ = progress().attemptsAt(*attempted.begin()).isRightFirstTry();
        recordAnswer(*isRight_);
    }
    if (page_.isWatching() || std::exchange(isScored_, true)) return;
    ++score_.answered;
    if (*isRight_) ++score_.correct;
}

}  // namespace lockstep::session
