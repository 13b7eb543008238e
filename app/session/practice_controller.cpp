// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice_controller.h"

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
    sequence_.emplace(std::move(questions), seed, catalog());
    lessons_ = course ? course->lessons : shelf_.added();
    glossary_ = course ? lesson::Glossary() : shelf_.glossary();
    if (course && course->pack) {
        lesson::Faults ignored;  // `lockstep check` reports them
        for (const lesson::LessonFile& file : course->pack->glossaries)
            glossary_.add(lesson::Glossary::read(file.text, ignored));
    }
    view_ = {};
    resetScore();
    return askNext();
}

bool PracticeController::askNext() {
    const std::optional<practice::Variant> variant = sequence_->next();
    if (!variant) return false;
    view_ = {view_.number + 1, variant->lesson.meta.title};
    practice::Question question;
    question.lesson = variant->lessonId;
    for (const auto& listed : lessons_) {
        const lesson::Meta& meta = listed->lesson.meta;
        if (view_.relatedLesson.empty() && practice::belongsTo(question, meta.id))
            view_.relatedLesson = text::message("Related lesson: {title}", {{"title", meta.title}});
    }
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
    if (score().answered > 0) {
        view.score = text::message("{correct} of {asked} correct",
                                   {{"correct", score().correct}, {"asked", score().answered}});
    }
    return view;
}

}  // namespace lockstep::session
