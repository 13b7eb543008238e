// SPDX-License-Identifier: GPL-3.0-or-later
// An answered question: the learner's answer, the correct one, a verdict and one explanation.
#pragma once

#include <QPushButton>
#include <QVBoxLayout>

#include "session/lesson/page_controller.h"
#include "window/lesson/answer_view.h"
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class LessonFeedbackCard final : public TaskCard {
    Q_OBJECT

public:
    // The question must have its key. With `canRetry`, the card offers to answer it again.
    LessonFeedbackCard(session::PageController& page, bool canRetry, const Look& look,
                       const FollowLink& follow, QWidget* parent = nullptr);

    const session::Feedback& feedback() const { return feedback_; }
    // The verdict and the explanation, for screen readers.
    QString summary() const { return answer_->summary(); }
    void refresh() override;
    void setDensity(Density density) override;

Q_SIGNALS:
    void replayAsked();
    void retryAsked();
    void noteWritten(const QString& note);
    void beliefAsked(const QString& misconception);

private:
    void addLinks(const lesson::PagePlayer::Question& question, bool canRetry);
    void addNoteField(const std::string& text, QLayout& links);

    session::PageController& page_;
    const Look& look_;
    session::Feedback feedback_;
    QVBoxLayout* column_;
    AnswerView* answer_ = nullptr;
    QPushButton* sheetToggle_ = nullptr;
};

}  // namespace lockstep::window
