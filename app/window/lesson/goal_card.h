// SPDX-License-Identifier: GPL-3.0-or-later
// A goal: its text, a live checklist, its controls, and one notice with a hint or the result.
#pragma once

#include <QLabel>
#include <QVBoxLayout>
#include <vector>

#include "session/goal_checklist.h"
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class ConditionRow;
class TaskBar;

class LessonGoalCard final : public TaskCard {
    Q_OBJECT

public:
    // The goal and the run must outlive every call to refresh(). The card borrows `controls`, which
    // may be null; take them back before deleting it.
    LessonGoalCard(const lesson::Goal& goal, const Timeline& run, TaskBar* controls,
                   const Look& look, FollowLink follow, QWidget* parent = nullptr);

    // Checks the conditions at the run's current step.
    void refresh(bool isReached);
    const session::GoalStatus& status() const { return status_; }
    bool isReached() const { return isReached_; }
    bool hasFailed() const { return !isReached_ && status_.isUnreachable(); }
    // What the notice says about success or failure; empty while the goal is open.
    const QString& result() const { return result_; }

    // After the last hint comes the first again.
    void showNextHint();
    bool showsHint() const { return hint_ != nullptr; }
    void setDensity(Density density) override;

Q_SIGNALS:
    void resetAsked();

private:
    void removeHint();
    int rowsHeight() const;

    const lesson::Goal& goal_;
    session::GoalChecklist checklist_;
    TaskBar* controls_;
    const Look& look_;
    FollowLink follow_;
    session::GoalStatus status_;
    QString result_;
    bool isReached_ = false;
    std::size_t hintsShown_ = 0;
    QVBoxLayout* column_;
    QVBoxLayout* list_;
    std::vector<ConditionRow*> rows_;
    QLabel* count_;
    QLabel* notice_;
    QLabel* hint_ = nullptr;
};

}  // namespace lockstep::window
