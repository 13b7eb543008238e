// SPDX-License-Identifier: GPL-3.0-or-later
// What the learner has done so far on one question or goal. A new question type starts here.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "session/goal_checklist.h"
#include "session/page_screens.h"

namespace lockstep::session {

class TaskState {
public:
    // For the current section, which may have no task. `screens` must outlive this object.
    explicit TaskState(const PageScreens& screens);

    // --- A question.
    const lesson::Answer& answer() const { return answer_; }
    bool hasAnswer() const;
    // What can be clicked in the diagram.
    const std::vector<lesson::Target>& targets() const { return targets_; }
    std::optional<std::size_t> targetAt(const std::string& markId) const;
    // Selects a choice or target. Where several can be selected, a second pick deselects it.
    void pick(std::size_t index);
    void type(const std::string& text);
    // The position of a choice or target in the answer, from 1; or 0 if it is not selected.
    int rankOf(std::size_t index) const;

    // --- A goal.
    const GoalStatus& status() const { return status_; }
    const std::vector<lesson::Tool>& tools() const { return tools_; }
    bool isReached() const { return screens_.isGoalReached(); }
    bool hasFailed() const { return !isReached() && status_.isUnreachable(); }
    // Empty while the goal is open and can still be reached.
    const std::string& result() const { return result_; }
    // Checks the conditions at the run's current step. A new result replaces the hint.
    void checkGoal();

    // Null unless a hint is shown. After the last hint comes the first again.
    const PageScreens::Text* hint() const { return hint_; }
    void showNextHint();

private:
    const PageScreens& screens_;
    lesson::Answer answer_;
    std::vector<lesson::Target> targets_;
    std::optional<GoalChecklist> checklist_;
    GoalStatus status_;
    std::vector<lesson::Tool> tools_;
    std::string result_;
    const PageScreens::Text* hint_ = nullptr;
    std::size_t hintsShown_ = 0;
};

}  // namespace lockstep::session
