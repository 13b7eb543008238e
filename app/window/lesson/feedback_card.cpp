// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/feedback_card.h"

#include <QLineEdit>

#include "window/lesson/ask_card.h"
#include "window/lesson/flow_layout.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::PagePlayer;

LessonFeedbackCard::LessonFeedbackCard(session::PageController& page, bool canRetry,
                                       const Look& look, const FollowLink& follow, QWidget* parent)
    : TaskCard(parent), page_(page), look_(look), column_(columnIn(this)) {
    const PagePlayer::Question& question = *page.screens()->question();
    const lesson::Ask& ask = *question.ask;
    feedback_ = session::feedbackOn(ask, *question.key, question.given);
    setAccessibleName(tr("Feedback: %1").arg(plainOf(ask.text)));
    if (!page.task().isNodeDecision())
        column_->addWidget(questionLabel(ask.text, look_, follow, this));
    answer_ = new AnswerView(
        session::describeAnswer(question, page.screens()->run().setup(), page.task().choiceOrder()),
        question.given.state, look_, follow, this);
    column_->addWidget(answer_);
    addLinks(question, canRetry);
}

void LessonFeedbackCard::setDensity(Density density) {
    const bool compact = density == Density::compact;
    column_->setSpacing(look_.pixels(compact ? 5 : 8));
    answer_->setCompact(compact);
}

void LessonFeedbackCard::refresh() {
    if (sheetToggle_) sheetToggle_->setText(QString::fromStdString(page_.view().sheetToggle));
}

void LessonFeedbackCard::addLinks(const PagePlayer::Question& question, bool canRetry) {
    auto* links = new QWidget(this);
    auto* row = new LessonFlowLayout(links, look_.pixels(14));
    column_->addWidget(links);
    if (page_.task().isNodeDecision()) {
        sheetToggle_ = addLink(*row, {});
        connect(sheetToggle_, &QPushButton::clicked, this, [this] { page_.toggleSheet(); });
    }
    if (question.recording && !question.recording->isEmpty())
        connect(addLink(*row, tr("Replay")), &QPushButton::clicked, this,
                &LessonFeedbackCard::replayAsked);
    if (canRetry)
        connect(addLink(*row, tr("Try again")), &QPushButton::clicked, this,
                &LessonFeedbackCard::retryAsked);
    if (!feedback_.misconception.empty()) {
        QPushButton* link = addLink(*row, tr("Common misconception"));
        link->setToolTip(
            tr("See why this answer is tempting, and run a simulation that disproves it"));
        connect(link, &QPushButton::clicked, this,
                [this] { Q_EMIT beliefAsked(QString::fromStdString(feedback_.misconception)); });
    }
    if (question.given.state == lesson::AnswerState::wrong && !sheetToggle_)
        addNoteField(page_.note(), *row);
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the widget owns its layout.

// Learners who put their mistake into words remember it. The note appears in the report.
void LessonFeedbackCard::addNoteField(const std::string& text, QLayout& links) {
    constexpr int maxNoteLength = 300;
    auto* note = new QLineEdit(QString::fromStdString(text), this);
    note->setPlaceholderText(tr("What did you miss?"));
    note->setAccessibleName(note->placeholderText());
    note->setMaxLength(maxNoteLength);
    column_->addWidget(note);
    // Saved with every keystroke, in case the window is closed.
    connect(note, &QLineEdit::textEdited, this, &LessonFeedbackCard::noteWritten);
    if (!text.empty()) return;
    note->hide();
    QPushButton* link = addLink(links, tr("Add a note"));
    connect(link, &QPushButton::clicked, this, [this, note, link] {
        note->show();
        note->setFocus();
        link->hide();
        Q_EMIT resized();
    });
}

}  // namespace lockstep::window
