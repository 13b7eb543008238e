// SPDX-License-Identifier: GPL-3.0-or-later
// A goal: its text, a live checklist, its controls, and one notice with a hint or the result.
#pragma once

#include <QLabel>
#include <QVBoxLayout>
#include <vector>

#include "session/lesson/page_controller.h"
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class ConditionRow;
class TaskBar;

class LessonGoalCard final : public TaskCard {
    Q_OBJECT

public:
    // The card borrows `controls`, which may be null; take them back before deleting it.
    LessonGoalCard(session::PageController& page, TaskBar* controls, const Look& look,
                   FollowLink follow, QWidget* parent);

    const session::GoalStatus& status() const { return page_.task().status(); }
    bool isReached() const { return page_.task().isReached(); }
    bool hasFailed() const { return page_.task().hasFailed(); }
    QString result() const { return notice_->text(); }
    void refresh() override;
    void setDensity(Density density) override;

private:
    void updateNotice();
    int rowsHeight() const;

    session::PageController& page_;
    TaskBar* controls_;
    const Look& look_;
    FollowLink follow_;
    const session::PageScreens::Text* shownHint_ = nullptr;
    QVBoxLayout* column_;
    QVBoxLayout* list_;
    std::vector<ConditionRow*> rows_;
    QLabel* count_;
    QLabel* notice_;
    QLabel* hint_ = nullptr;  // or the explanation, once the goal is reached
};

}  // namespace lockstep::window
