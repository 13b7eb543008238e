// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/practice_screen.h"

#include <utility>

#include "base/message.h"
#include "web/engine/coursework.h"

namespace lockstep::web {

PracticeScreen::PracticeScreen(Context& shared, std::string key, std::uint64_t seed)
    : LessonPage(shared),
      key_(std::move(key)),
      sequence_(practiceQuestions(key_, shared), seed, shared.catalog) {}

bool PracticeScreen::showNext() {
    std::optional<practice::Variant> next = sequence_.next();
    if (!next) return false;
    stop();
    variant_ = std::move(next);
    auto excerpt = std::make_shared<session::ShelfLesson>();
    excerpt->lesson = lesson::cutTo(variant_->lesson, {0, variant_->piece});
    excerpt->glossary = context.shelf.glossary();
    progress = {};
    isAnswered_ = false;
    const std::size_t lastPage = excerpt->lesson.pages.size() - 1;
    open(std::move(excerpt), lastPage, {});
    return true;
}

// Only the first answer counts.
void PracticeScreen::onProgress() {
    if (isAnswered_ || progress.answers.empty()) return;
    isAnswered_ = true;
    ++answered_;
    if (progress.answers.begin()->second.state == lesson::AnswerState::right) ++correct_;
}

void PracticeScreen::onFinished() {
    if (!showNext()) context.tell("There are no other practice questions in this course.");
}

std::string PracticeScreen::origin() const {
    const session::ShelfCourse* course = context.shelf.findCourse(key_);
    practice::Question question;
    question.lesson = variant_->lessonId;
    for (const auto& one : course ? course->lessons : context.shelf.added()) {
        if (practice::belongsTo(question, one->lesson.meta.id))
            return text::message("Related lesson: {title}", {{"title", one->lesson.meta.title}});
    }
    return {};
}

Json PracticeScreen::view() {
    Json view{
        {"kind", "practice"},
        {"tally", answered_ == 0 ? ""
                                 : text::message("{correct} of {asked} correct",
                                                 {{"correct", correct_}, {"asked", answered_}})},
        {"page", pageView()}};
    view["page"]["heading"] = variant_->lesson.meta.title;
    view["page"]["origin"] = origin();
    if (const session::ShelfCourse* course = context.shelf.findCourse(key_))
        view["course"] = {{"topic", key_}, {"name", course->name()}};
    return view;
}

}  // namespace lockstep::web
