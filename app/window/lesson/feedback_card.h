// SPDX-License-Identifier: GPL-3.0-or-later
// An answered question: the learner's answer, the correct one, a verdict and one explanation.
#pragma once

#include <QVBoxLayout>
#include <vector>

#include "lesson/page_player.h"
#include "session/task_text.h"
#include "window/lesson/choice.h"
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class LessonFeedbackCard final : public TaskCard {
    Q_OBJECT

public:
    // The question must have its key. With `canRetry`, the card offers to answer it again.
    LessonFeedbackCard(const lesson::PagePlayer::Question& question, const Setup& setup,
                       bool canRetry, const Look& look, const FollowLink& follow,
                       QWidget* parent = nullptr);

    const session::Feedback& feedback() const { return feedback_; }
    // The verdict and the explanation, for screen readers.
    QString summary() const { return verdict() + u' ' + plainOf(feedback_.explanation); }
    void setDensity(Density density) override;

Q_SIGNALS:
    void replayAsked();
    void retryAsked();
    void noteWritten(const QString& note);
    void beliefAsked(const QString& misconception);

private:
    QString verdict() const;
    void addRow(const session::AnswerRow& answer);
    void addLinks(const lesson::PagePlayer::Question& question, bool canRetry);
    void addNoteField(const std::string& text, QLayout& links);

    const Look& look_;
    session::Feedback feedback_;
    QVBoxLayout* column_;
    std::vector<LessonChoice*> rows_;
    QLabel* verdict_ = nullptr;
};

}  // namespace lockstep::window
