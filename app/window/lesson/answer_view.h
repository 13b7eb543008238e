// SPDX-License-Identifier: GPL-3.0-or-later
// The result of an answer: its rows, a verdict and an explanation.
#pragma once

#include "session/task/task_text.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class AnswerView final : public QWidget {
    Q_OBJECT

public:
    AnswerView(const session::AnswerText& answer, lesson::AnswerState state, const Look& look,
               const FollowLink& follow, QWidget* parent);

    void setCompact(bool compact);
    // For screen readers.
    const QString& summary() const { return summary_; }

Q_SIGNALS:
    void blankRequested(std::size_t item);

private:
    void addRow(const session::AnswerRow& answer);

    const Look& look_;
    QLabel* verdict_;
    QString summary_;
};

}  // namespace lockstep::window
