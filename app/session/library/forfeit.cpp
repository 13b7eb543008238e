// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/library/forfeit.h"

#include "base/message.h"
#include "base/text.h"
#include "session/library/shelf.h"

namespace lockstep::session {
namespace {

ForfeitWarning forfeitTemplate(RevealingAction action) {
    switch (action) {
        case RevealingAction::showAnswer:
            return {"Show the answer and give up {points}?",
                    "You have not answered this question yet.", "Show answer"};
        case RevealingAction::present:
            return {"Present this lesson and risk {points}?",
                    "The slides include {questions} that you have not answered, and each answer "
                    "counts as seen once it appears.",
                    "Present anyway"};
        case RevealingAction::exportSlides:
            return {"Export the slides and give up {points}?",
                    "Exporting counts as seeing the {answers} to {questions} that you have not "
                    "answered.",
                    "Export anyway"};
        case RevealingAction::exportQuiz:
            return {"Export the quiz and give up {points}?",
                    "Exporting counts as seeing the {answers} to {questions} that you have not "
                    "answered. To submit your work, cancel and choose Hand in.",
                    "Export anyway"};
        case RevealingAction::edit: break;
    }
    return {"Edit this lesson and give up {points}?",
            "The editor shows the {answers} to {questions} that you have not answered.",
            "Edit anyway"};
}

}  // namespace

std::size_t pointsAtStake(const ShelfLesson& shown, const lesson::Progress& progress,
                          lesson::PieceKey question) {
    return !shown.lesson.meta.isLecture && progress.attemptsAt(question).isEmpty() ? 1 : 0;
}

std::size_t pointsAtStake(const ShelfLesson& shown, const lesson::Progress& progress) {
    std::size_t points = 0;
    for (const lesson::AskedMark& asked : shown.outline.asked) {
        if (!asked.isGoal) points += pointsAtStake(shown, progress, asked.place);
    }
    return points;
}

std::optional<ForfeitWarning> forfeitWarning(RevealingAction action, std::size_t points) {
    if (points == 0) return std::nullopt;
    ForfeitWarning warning = forfeitTemplate(action);
    warning.question = text::message(warning.question, {{"points", text::count(points, "point")}});
    warning.details =
        text::message(warning.details, {{"questions", text::count(points, "question")},
                                        {"answers", text::noun(points, "answer", "answers")}}) +
        "\n\nA question earns no point if you see its answer first, and this cannot be undone. "
        "Points matter only if your own work is being graded.";
    return warning;
}

}  // namespace lockstep::session
