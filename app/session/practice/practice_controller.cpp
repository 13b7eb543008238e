// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice/practice_controller.h"

#include <utility>

#include "base/message.h"
#include "practice/pack_questions.h"

namespace lockstep::session {

std::vector<practice::Question> practiceQuestionsOf(const ShelfCourse& course) {
    if (!course.pack) return practice::builtInQuestions(course.key());
    std::vector<practice::Question> questions;
    for (const practice::QuestionGroup& group : practice::readPackQuestions(*course.pack).groups)
        questions.insert(questions.end(), group.questions.begin(), group.questions.end());
    return questions;
}

bool PracticeController::start(std::vector<practice::Question> questions, const ShelfCourse* course,
                               std::uint64_t seed) {
    all_ = std::move(questions);
    seed_ = seed;
    lessons_ = course ? course->lessons : shelf_.added();
    glossary_ = course ? lesson::Glossary() : shelf_.glossary();
    if (course && course->pack) {
        lesson::Faults ignored;  // `lockstep check` reports them
        for (const lesson::LessonFile& file : course->pack->glossaries)
            glossary_.add(lesson::Glossary::read(file.text, ignored));
    }
    view_ = {};
    resetScore();
    opened_.clear();
    for (const practice::Question& question : all_) {
        const lesson::Meta* meta = lessonOf(question);
        if (!meta || shelf_.hasProgress(meta->id)) opened_.push_back(question);
    }
    view_.hasUnopened = opened_.size() < all_.size();
    if (restart(false)) return true;
    view_.hasUnopened = false;
    return restart(true);
}

const lesson::Meta* PracticeController::lessonOf(const practice::Question& question) const {
    for (const auto& listed : lessons_)
        if (practice::belongsTo(question, listed->lesson.meta.id)) return &listed->lesson.meta;
    return nullptr;
}

bool PracticeController::restart(bool includesUnopened) {
    view_.includesUnopened = includesUnopened;
    sequence_.emplace(includesUnopened ? all_ : opened_, seed_ + view_.number, catalog());
    return askNext();
}

void PracticeController::setIncludesUnopened(bool includes) {
    if (view_.hasUnopened) restart(includes);
}

bool PracticeController::askNext() {
    const std::optional<practice::Variant> variant = sequence_->next();
    if (!variant) return false;
    ++view_.number;
    view_.hasEnded = false;
    view_.title = variant->lesson.meta.title;
    practice::Question question;
    question.lesson = variant->lessonId;
    const lesson::Meta* meta = lessonOf(question);
    view_.relatedLesson =
        meta ? text::message("Related lesson: {title}", {{"title", meta->title}}) : "";
    ask(variant->lesson, {0, variant->piece}, glossary_);
    return true;
}

void PracticeController::nextPage() {
    if (askNext()) return;
    view_.hasEnded = true;
    end();
}

PracticeView PracticeController::view() const {
    PracticeView view = view_;
    view.score = describeScore();
    return view;
}

}  // namespace lockstep::session
