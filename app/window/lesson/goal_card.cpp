// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/goal_card.h"

#include <QHBoxLayout>
#include <utility>

#include "session/task_text.h"
#include "window/lesson/ask_card.h"
#include "window/lesson/condition_row.h"
#include "window/lesson/screen.h"
#include "window/panels/task_bar.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

LessonGoalCard::LessonGoalCard(const lesson::Goal& goal, const Timeline& run, TaskBar* controls,
                               const Look& look, FollowLink follow, QWidget* parent)
    : TaskCard(parent),
      goal_(goal),
      checklist_(goal, run),
      controls_(controls),
      look_(look),
      follow_(std::move(follow)),
      status_(checklist_.status()),
      column_(columnIn(this)),
      list_(new QVBoxLayout),
      count_(new QLabel(this)),
      notice_(readLabel({}, "notice", nullptr, this)) {
    setAccessibleName(tr("Goal: %1").arg(plainOf(goal.text)));
    QLabel* text = lessonLabel(goal.text, look_, follow_, this);
    setRole(text, "goal");
    column_->addWidget(text);

    auto* heading = new QHBoxLayout;
    column_->addLayout(heading);
    setRole(count_, "small");
    heading->addWidget(count_, 1);
    QPushButton* reset = addLink(*heading, tr("Reset"));
    reset->setToolTip(tr("Restart this goal"));
    connect(reset, &QPushButton::clicked, this, &LessonGoalCard::resetAsked);

    column_->addLayout(list_);
    rows_.resize(status_.rows.size());
    for (ConditionRow*& row : rows_) {
        row = new ConditionRow(look_, this);
        list_->addWidget(row);
    }
    if (controls_) {
        addShown(*column_, controls_);
        connect(controls_, &TaskBar::resized, this, &TaskCard::resized);
    }
    column_->addWidget(notice_);
    notice_->hide();
}

void LessonGoalCard::setDensity(Density density) {
    const bool compact = density == Density::compact;
    column_->setSpacing(look_.pixels(compact ? 6 : 7));
    list_->setSpacing(compact ? 0 : look_.pixels(6));
    list_->setContentsMargins(0, 0, 0, look_.pixels(compact ? 2 : 6));
    for (ConditionRow* row : rows_)
        row->setCompact(compact);
    if (controls_) controls_->setCompact(density != Density::full);
}

int LessonGoalCard::rowsHeight() const {
    int height = 0;
    for (const ConditionRow* row : rows_)
        height += row->heightForWidth(width());
    return height;
}

void LessonGoalCard::refresh(bool isReached) {
    const int heightBefore = rowsHeight();
    isReached_ = isReached;
    status_ = checklist_.status();
    for (std::size_t at = 0; at < rows_.size(); ++at)
        rows_[at]->setRow(status_.rows[at]);
    count_->setText(QString::fromStdString(session::conditionsMet(status_)));
    const QString before =
        std::exchange(result_, QString::fromStdString(session::goalResult(status_, isReached_)));
    if (result_ != before) {
        removeHint();
        notice_->setText(result_);
        setState(notice_, isReached_ ? "reached" : "failed");
        notice_->setVisible(!result_.isEmpty());
        if (isVisible() && !result_.isEmpty()) announce(*this, result_);
    }
    if (result_ != before || rowsHeight() != heightBefore) Q_EMIT resized();
}

void LessonGoalCard::removeHint() {
    if (!hint_) return;
    column_->removeWidget(hint_);
    hint_->hide();
    std::exchange(hint_, nullptr)->deleteLater();
}

void LessonGoalCard::showNextHint() {
    if (goal_.hints.empty()) return;
    removeHint();
    notice_->hide();
    hint_ = lessonLabel(goal_.hints[hintsShown_++ % goal_.hints.size()], look_, follow_, this);
    setRole(hint_, "notice");
    addShown(*column_, hint_);
    announce(*this, hint_->accessibleName());
    Q_EMIT resized();
}

}  // namespace lockstep::window
