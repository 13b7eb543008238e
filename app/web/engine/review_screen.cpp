// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/review_screen.h"

namespace lockstep::web {

ReviewScreen::ReviewScreen(Context& shared) : LessonPage(shared), schedule_(shared.shelf) {
    commands["practice"] = [this](const Json&) { start(true); };
    // The page formats the date, in the learner's own calendar.
    queries["reviewEnd"] = [this](const Json& request) -> Json {
        const session::ReviewText text =
            session::describeEnd(correct_, questions_.size(), request.at("nextDate"));
        return {{"title", text.title}, {"detail", text.detail}};
    };
}

void ReviewScreen::start(bool isPractice) {
    context.hasSaved = schedule_.notice(context.today);
    questions_ =
        isPractice ? schedule_.practice(practiceRound_++) : schedule_.questions(context.today);
    current_ = correct_ = 0;
    showQuestion();
}

void ReviewScreen::showQuestion() {
    stop();
    if (current_ == questions_.size()) return;
    const lesson::ReviewQuestion& question = questions_[current_];
    auto excerpt = std::make_shared<session::ShelfLesson>();
    excerpt->lesson = lesson::cutTo(*question.lesson, question.place);
    excerpt->glossary = context.shelf.find(question.lesson->meta.id)->glossary;
    progress = {};
    isAnswered_ = false;
    const std::size_t lastPage = excerpt->lesson.pages.size() - 1;
    open(std::move(excerpt), lastPage, {.isLastPage = current_ + 1 == questions_.size()});
}

// Only the first answer counts.
void ReviewScreen::onProgress() {
    if (isAnswered_ || progress.answers.empty()) return;
    isAnswered_ = true;
    const bool isRight = progress.answers.begin()->second.state == lesson::AnswerState::right;
    correct_ += isRight ? 1 : 0;
    context.hasSaved = schedule_.answered(questions_[current_].missed, isRight, context.today);
}

void ReviewScreen::onFinished() {
    ++current_;
    showQuestion();
}

Json ReviewScreen::view() {
    Json view{{"kind", "review"}, {"number", current_ + 1}, {"count", questions_.size()}};
    if (current_ == questions_.size()) {
        view["end"] = {{"nextDay", schedule_.nextDay(context.today)},
                       {"canPractice", schedule_.canPractice()}};
        return view;
    }
    const lesson::ReviewQuestion& question = questions_[current_];
    const session::ReviewText text = session::describeQuestion(
        question, context.catalog.find(question.lesson->meta.topic)->info());
    view["page"] = pageView();
    view["page"]["heading"] = text.title;
    view["page"]["origin"] = text.detail;
    return view;
}

}  // namespace lockstep::web
