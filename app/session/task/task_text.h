// SPDX-License-Identifier: GPL-3.0-or-later
// What a lesson screen says around a question or a goal.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "session/lesson/lesson_status.h"
#include "session/lesson/page_screens.h"
#include "session/task/goal_checklist.h"

namespace lockstep::session {

// How to answer this kind of question. Empty if that is obvious.
std::string instructionFor(lesson::AskKind kind);

// Turns decimal commas into points: "2,5" is 2.5, but "1,000" and "1,2,3" stay as they are.
std::string withDecimalPoint(std::string typed);
// The answer that a learner has typed into a number field, and whether it can be submitted.
std::string typedNumber(const std::string& typed);
bool isCompleteAnswer(const lesson::Ask& ask, const lesson::Answer& answer);

struct AnswerRow {
    // `missed` is a correct answer that the learner did not give.
    enum class Status { right, wrong, missed, follows };

    std::string text;
    Status status = Status::wrong;
    std::string tag = {};                  // "Your answer"
    int number = 0;                        // its correct position, in an ordering question
    PageScreens::Text detail = {};         // below the row
    std::optional<std::size_t> item = {};  // the blank that the row leads to
};

// What a card says about an answer.
struct AnswerText {
    // The learner's answer beside the correct one. Other choices are left out.
    std::vector<AnswerRow> rows;
    std::string verdict;
    PageScreens::Text explanation;
};
// Requires a question that has its key. `order` is the order in which its choices were shown.
AnswerText describeAnswer(const lesson::PagePlayer::Question& question, const Setup& setup,
                          const std::vector<std::size_t>& order);

std::string conditionsMet(const GoalStatus& status);  // "1 of 3 conditions met"
// Empty while the goal is open and can still be reached.
std::string goalResult(const GoalStatus& status, bool isReached);

// What is left at the end of a lesson that is not complete.
struct Unfinished {
    struct Page {
        lesson::PieceKey firstTask;
        std::string title;
        std::string tasks;  // "2 questions, 1 goal"
    };
    std::string summary;
    lesson::PieceKey firstQuestion;
    std::vector<Page> pages;
};
Unfinished describeUnfinished(const lesson::Lesson& lesson, const std::vector<OpenTask>& tasks);

}  // namespace lockstep::session
