// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/lesson/lesson_status.h"

#include <algorithm>

#include "session/library/shelf.h"

namespace lockstep::session {

namespace {

const lesson::Remark* firstRemarkWithText(const lesson::Grade& grade) {
    for (const lesson::Remark& remark : grade.remarks) {
        if (remark.text && !remark.text->empty()) return &remark;
    }
    return nullptr;
}

void addTrials(Feedback& feedback, const lesson::Ask& ask, const lesson::AnswerKey& key,
               const lesson::Grade& grade) {
    for (std::size_t at = 0; at < ask.choices.size(); ++at) {
        if (ask.choices[at].trial.empty() || key.right[at]) continue;
        feedback.testsOwnAnswer =
            std::any_of(grade.remarks.begin(), grade.remarks.end(),
                        [at](const lesson::Remark& remark) { return remark.choice == at; });
        if (feedback.testsOwnAnswer) {
            feedback.trials = {at};
            return;
        }
        feedback.trials.push_back(at);
    }
}

}  // namespace

Feedback feedbackOn(const lesson::Ask& ask, const lesson::AnswerKey& key,
                    const lesson::GivenAnswer& given) {
    using Verdict = Feedback::Verdict;
    Feedback feedback;
    lesson::Grade grade;
    if (given.state != lesson::AnswerState::skipped) {
        grade = lesson::grade(ask, key, lesson::answerFrom(ask, given.given));
        const Verdict wrong = grade.onlyReasonIsWrong ? Verdict::wrongReason : Verdict::incorrect;
        feedback.verdict = grade.right ? Verdict::correct : wrong;
    }
    addTrials(feedback, ask, key, grade);

    std::vector<lesson::Node>& text = feedback.explanation;
    const lesson::Remark* remark = firstRemarkWithText(grade);
    if (remark && !grade.right) {
        text = *remark->text;
        feedback.misconception = remark->misconception;
    }
    const std::string general = lesson::plainText(ask.explain);
    if (general.find(lesson::plainText(text)) != std::string::npos) text.clear();
    if (text.empty() || lesson::plainText(text).find(general) == std::string::npos) {
        // A blank line sets the general explanation apart from the feedback on the choice.
        if (!text.empty()) {
            lesson::Node lineBreak;
            lineBreak.kind = lesson::NodeKind::lineBreak;
            text.insert(text.end(), 2, lineBreak);
        }
        text.insert(text.end(), ask.explain.begin(), ask.explain.end());
    }
    // Without a general explanation, the feedback on a correct choice serves as one.
    for (std::size_t at = 0; at < key.right.size() && text.empty(); ++at) {
        if (key.right[at]) text = ask.choices[at].feedback;
    }
    return feedback;
}

std::vector<OpenTask> openTasks(const lesson::Lesson& lesson, const lesson::Progress& progress) {
    std::vector<OpenTask> open;
    for (std::size_t number = 0; number < lesson.pages.size(); ++number) {
        const lesson::Page& page = lesson.pages[number];
        for (std::size_t piece = 0; piece < page.pieces.size(); ++piece) {
            const lesson::PieceKey place(number, piece);
            const auto given = progress.answers.find(place);
            const bool isAnswered = given != progress.answers.end() &&
                                    given->second.state != lesson::AnswerState::skipped;
            if (lesson::askAt(page, piece) && !isAnswered) open.push_back({place, false});
            if (lesson::goalAt(page, piece) && !progress.goals.contains(place))
                open.push_back({place, true});
        }
    }
    return open;
}

void updateCompletion(const lesson::Lesson& lesson, lesson::Progress& progress) {
    const std::vector<OpenTask> open = openTasks(lesson, progress);
    if (std::all_of(open.begin(), open.end(), [](const OpenTask& task) { return task.isGoal; })) {
        if (!progress.done) progress.release.clear();
        progress.done = true;
    }
}

std::string recordRevealed(const LessonShelf& shelf, const ShelfLesson& shown,
                           const std::vector<lesson::PieceKey>& questions) {
    if (shown.lesson.meta.isLecture) return {};
    lesson::Progress saved = shelf.progressOf(shown);
    lesson::Progress progress = saved;
    for (const lesson::PieceKey& place : questions)
        progress.reveal(place);
    return progress == saved ? std::string() : shelf.keep(shown, saved, progress);
}

std::string recordRevealed(const LessonShelf& shelf, const ShelfLesson& shown) {
    std::vector<lesson::PieceKey> questions;
    for (const lesson::AskedMark& asked : shown.outline.asked) {
        if (!asked.isGoal) questions.push_back(asked.place);
    }
    return recordRevealed(shelf, shown, questions);
}

}  // namespace lockstep::session
