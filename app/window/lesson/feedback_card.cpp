// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/feedback_card.h"

#include <QLineEdit>

#include "window/lesson/ask_card.h"
#include "window/lesson/flow_layout.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::PagePlayer;

LessonFeedbackCard::LessonFeedbackCard(const PagePlayer::Question& question, const Setup& setup,
                                       bool canRetry, const Look& look, const FollowLink& follow,
                                       QWidget* parent)
    : TaskCard(parent),
      look_(look),
      feedback_(session::feedbackOn(*question.ask, *question.key, question.given)),
      column_(columnIn(this)) {
    const lesson::Ask& ask = *question.ask;
    setAccessibleName(tr("Feedback: %1").arg(plainOf(ask.text)));
    column_->addWidget(questionLabel(ask.text, look_, follow, this));
    for (const session::AnswerRow& answer : session::answerRows(question, setup))
        addRow(answer);
    verdict_ = readLabel(verdict(), "verdict", nullptr, this);
    if (question.given.state != lesson::AnswerState::skipped)
        setState(verdict_, question.given.state == lesson::AnswerState::right ? "yes" : "no");
    column_->addWidget(verdict_);
    if (!feedback_.explanation.empty()) {
        QLabel* explanation = lessonLabel(feedback_.explanation, look_, follow, this);
        setRole(explanation, "body");
        column_->addWidget(explanation);
    }
    addLinks(question, canRetry);
}

void LessonFeedbackCard::setDensity(Density density) {
    const bool compact = density == Density::compact;
    column_->setSpacing(look_.pixels(compact ? 5 : 8));
    verdict_->setContentsMargins(0, look_.pixels(compact ? 6 : 10), 0, 0);
    for (LessonChoice* row : rows_)
        row->setCompact(compact);
}

QString LessonFeedbackCard::verdict() const {
    return QString::fromStdString(session::verdictText(feedback_.verdict));
}

void LessonFeedbackCard::addRow(const session::AnswerRow& answer) {
    const auto mark = answer.number > 0 ? LessonChoice::Mark::number : LessonChoice::Mark::radio;
    auto* row = new LessonChoice(look_, QString::fromStdString(answer.text), mark, this);
    row->showVerdict(answer.isRight ? LessonChoice::Verdict::right : LessonChoice::Verdict::wrong,
                     QString::fromStdString(answer.tag));
    if (answer.number > 0) row->setNumber(answer.number);
    column_->addWidget(row);
    rows_.push_back(row);
}

void LessonFeedbackCard::addLinks(const PagePlayer::Question& question, bool canRetry) {
    auto* links = new QWidget(this);
    auto* row = new LessonFlowLayout(links, look_.pixels(14));
    column_->addWidget(links);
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
    if (question.given.state == lesson::AnswerState::wrong) addNoteField(question.given.note, *row);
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
