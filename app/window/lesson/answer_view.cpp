// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/answer_view.h"

#include <array>

#include "window/lesson/choice.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

AnswerView::AnswerView(const session::AnswerText& answer, lesson::AnswerState state,
                       const Look& look, const FollowLink& follow, QWidget* parent)
    : QWidget(parent),
      look_(look),
      verdict_(readLabel(QString::fromStdString(answer.verdict), "verdict", nullptr, this)),
      summary_(verdict_->text()) {
    QVBoxLayout* column = columnIn(this);
    const auto addText = [&](const std::vector<lesson::Node>& text) {
        if (text.empty()) return;
        QLabel* label = lessonLabel(text, look_, follow, this);
        setRole(label, "body");
        column->addWidget(label);
        summary_ += u' ' + plainOf(text);
    };
    bool hasDetails = false;
    for (const session::AnswerRow& row : answer.rows) {
        addRow(row);
        addText(row.detail);
        hasDetails = hasDetails || !row.detail.empty();
    }
    if (state != lesson::AnswerState::skipped)
        setState(verdict_, state == lesson::AnswerState::right ? "yes" : "no");
    // Details could push the verdict out of view.
    column->insertWidget(hasDetails ? 0 : -1, verdict_);
    if (hasDetails) column->addSpacing(look_.pixels(8));
    addText(answer.explanation);
    verdict_->setAccessibleDescription(summary_.mid(verdict_->text().size()));
}

void AnswerView::addRow(const session::AnswerRow& answer) {
    using Verdict = LessonChoice::Verdict;
    constexpr std::array byStatus{Verdict::right, Verdict::wrong, Verdict::missed,
                                  Verdict::follows};
    const auto mark = answer.number > 0 ? LessonChoice::Mark::number : LessonChoice::Mark::check;
    auto* row = new LessonChoice(look_, QString::fromStdString(answer.text), mark, this);
    row->showVerdict(byStatus[static_cast<std::size_t>(answer.status)],
                     QString::fromStdString(answer.tag));
    if (answer.number > 0) row->setNumber(answer.number);
    row->setCheckable(false);
    layout()->addWidget(row);
    if (!answer.item) return;
    row->setEnabled(true);
    row->setCursor(Qt::PointingHandCursor);
    connect(row, &QAbstractButton::clicked, this,
            [this, item = *answer.item] { Q_EMIT blankRequested(item); });
}

void AnswerView::setCompact(bool compact) {
    layout()->setSpacing(look_.pixels(compact ? 5 : 8));
    if (layout()->indexOf(verdict_) > 0)
        verdict_->setContentsMargins(0, look_.pixels(compact ? 6 : 10), 0, 0);
    for (LessonChoice* row : findChildren<LessonChoice*>())
        row->setCompact(compact);
}

}  // namespace lockstep::window
