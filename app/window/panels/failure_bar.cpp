// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/failure_bar.h"

#include "nodes/program.h"
#include "session/playback/narration.h"
#include "session/run/mend.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

FailureBar::FailureBar(Session& session, const Look& look, QWidget* parent)
    : QFrame(parent),
      session_(session),
      look_(look),
      text_(new QLabel(this)),
      go_(new QPushButton(tr("Go to step"), this)),
      watch_(new QPushButton(tr("Go to start"), this)),
      restore_(makeButton(tr("Restore the rule"), "primary", this)) {
    setState(this, "failure");
    setAccessibleName(tr("Invariant violation"));
    text_->setWordWrap(true);
    text_->setTextFormat(Qt::RichText);
    go_->setToolTip(tr("Go to the step that violates the invariant"));
    watch_->setToolTip(tr("Go to the start of the run"));
    restore_->setToolTip(tr("Replay this run without its flaws"));
    auto* buttons = new QHBoxLayout;
    for (QPushButton* button : {go_, watch_}) {
        setRole(button, "link");
        buttons->addWidget(button);
    }
    buttons->addWidget(restore_);
    auto* row = new QHBoxLayout(this);
    addToBox(row, {{text_, 1}, buttons});
    connect(go_, &QPushButton::clicked, this, [this] { session_.run().goTo(step_); });
    connect(watch_, &QPushButton::clicked, this, [this] { session_.run().goToStart(); });
    // Queued, so that the run is not replaced in the middle of the click.
    connect(
        restore_, &QPushButton::clicked, this, [this] { session_.run().restoreRules(); },
        Qt::QueuedConnection);
    connect(&session_, &Session::moved, this, &FailureBar::refresh);
    connect(&session_, &Session::lessonChanged, this, &FailureBar::refresh);
    connect(&look_, &Look::changed, this, &FailureBar::applyLook);
    applyLook();
    refresh();
}

void FailureBar::applyLook() {
    layout()->setContentsMargins(look_.pixels(16), look_.pixels(4), look_.pixels(16),
                                 look_.pixels(4));
}

void FailureBar::refresh() {
    const bool isLesson = session_.lesson().isOnPage();
    if (!session_.hasRun() || isLesson) return hide();
    const auto first = session::firstViolation(session_.timeline());
    if (!first) return hide();
    // Looked up once a failure: a long run has many steps.
    const Place place{&session_.timeline(), session_.timeline().branch(), first->step};
    if (nodes::usesOwnProgram(session_.timeline())) {
        restore_->hide();  // flaws do not affect the user's program
    } else if (place != place_) {
        restore_->setVisible(session::hasFlaws(session_.timeline(), first->step));
    }
    place_ = place;
    step_ = first->step;
    const InvariantSpec& promise =
        session_.timeline().invariants()[static_cast<std::size_t>(first->invariant)];
    const bool isHere = session_.timeline().step() == step_;
    QString where =
        isHere ? tr("is violated in this step.") : tr("is violated at step %1.").arg(step_);
    if (!isHere) where += tr(" At that step:");
    if (step_ == 0) where = tr("is violated in the starting state.");
    text_->setText(
        u"<b>“%1”</b> %2 %3"_s.arg(QString::fromUtf8(promise.title).toHtmlEscaped(), where,
                                   QString::fromStdString(first->explanation).toHtmlEscaped()));
    text_->setToolTip(QString::fromUtf8(promise.claim));
    go_->setVisible(!isHere);
    watch_->setVisible(isHere && step_ > 0);
    show();
}

}  // namespace lockstep::window
