// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/lesson_bar.h"

#include <QResizeEvent>

#include "experiment/findings.h"
#include "window/call_later.h"
#include "window/lesson/footer.h"
#include "window/widgets/command_button.h"
#include "window/widgets/icons.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

LessonBar::LessonBar(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      parts_(rowIn(this)),
      buttons_(new QHBoxLayout),
      message_(new MessageLabel(this)),
      back_(new QPushButton(u"‹"_s, this)),
      step_(new QPushButton(tr("Step ›"), this)),
      play_(new QPushButton(this)),
      sandbox_(makeButton(tr("Sandbox"), "link", this)),
      compare_(makeButton(tr("Open in Compare"), "link", this)) {
    constexpr int readingMilliseconds = 6000;
    setAccessibleName(tr("Playback controls"));
    // The bar's content must not keep the column from getting narrow enough to rearrange it.
    parts_->setSizeConstraint(QLayout::SetNoConstraint);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    back_->setToolTip(commandTooltip("back"));
    back_->setAccessibleName(tr("Step back"));
    step_->setAccessibleName(tr("Step"));
    play_->setToolTip(commandTooltip("play"));
    sandbox_->setToolTip(tr("Open this simulation in the sandbox (O)"));
    message_->setAccessibleName(tr("Message"));
    message_->hide();
    addToBox(parts_, {{message_, 1}, buttons_});
    buttons_->addStretch(1);
    for (QWidget* button : {back_, step_, play_, compare_, sandbox_})
        buttons_->addWidget(button);
    setUpDelay(messageTimer_, readingMilliseconds, this, [this] { say({}); });
    connect(back_, &QPushButton::clicked, this, [this] { session_.run().back(); });
    connect(step_, &QPushButton::clicked, this, [this] { session_.run().step(); });
    connect(play_, &QPushButton::clicked, this, [this] { session_.playback().toggle(); });
    connect(&session_, &Session::moved, this, [this] { say({}); });
    connect(&session_, &Session::lessonChanged, this, &LessonBar::refresh);
    connect(&session_, &Session::askingChanged, this, &LessonBar::refresh);
    connect(&session_, &Session::playbackChanged, this, &LessonBar::refresh);
    connect(&session_, &Session::told, this, &LessonBar::say);
    connect(&look_, &Look::changed, this, &LessonBar::applyLook);
    applyLook();
}

bool LessonBar::isNarrow() const { return width() < look_.pixels(680); }

void LessonBar::applyLook() {
    const bool isLow = look_.height() != Look::Height::usual;
    const int side = look_.pixels(isNarrow() ? 8 : 16);
    parts_->setDirection(isNarrow() ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    buttons_->setContentsMargins(isNarrow() ? side : 0, look_.pixels(4), side, look_.pixels(4));
    buttons_->setSpacing(look_.pixels(6));
    message_->setContentsMargins(look_.pixels(24), 0, side, 0);
    // The footer to the left includes its top border.
    setMinimumHeight(isNarrow() ? 0 : lessonFooterHeight(look_) - 1);
    for (QPushButton* button : {back_, step_, play_}) {
        button->setStyleSheet(
            u"QPushButton { min-height: %1px; }"_s.arg(look_.pixels(isLow ? 18 : 24)));
    }
    // Wide enough for both of its labels, so that nothing moves.
    play_->setFixedWidth(look_.pixels(86));
    play_->setIconSize(QSize(look_.pixels(14), look_.pixels(14)));
    refresh();
}

void LessonBar::refresh() {
    if (!session_.hasRun()) return;
    const bool playing = session_.playback().isPlaying();
    const bool isAsking = session_.lesson().isAsking();
    const lesson::View& view = session_.lesson().view();
    compare_->setVisible(view.findings && !view.isAsking && !view.hidesResults);
    for (QPushButton* button : {back_, step_, play_, sandbox_})
        button->setVisible(!view.findings);
    QString message = told_;
    if (message.isEmpty() && view.findings && !view.isAsking && !view.hidesResults) {
        const auto& verdict = view.findings->verdict;
        message = QString::fromStdString(verdict.headline + ". " + verdict.detail).trimmed();
    }
    message_->setText(message);
    message_->setVisible(!message.isEmpty());
    const bool canStep = session_.run().canStep();
    play_->setIcon(iconFor(playing ? Sign::pause : Sign::play, look_, drawing::Ink::text));
    play_->setText(playing ? tr("Pause") : tr("Play"));
    play_->setAccessibleName(play_->text());
    play_->setEnabled(playing || (canStep && !isAsking));
    back_->setEnabled(session_.timeline().step() > 0);
    step_->setEnabled(canStep || isAsking);
    step_->setToolTip(step_->isEnabled() ? commandTooltip("step")
                                         : tr("No more events are scheduled"));
}

void LessonBar::say(const QString& message) {
    told_ = message;
    refresh();
    message.isEmpty() ? messageTimer_.stop() : messageTimer_.start();
}

void LessonBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) applyLook();
}

}  // namespace lockstep::window
