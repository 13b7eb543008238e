// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/status_line.h"

#include "window/call_later.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

StatusLine::StatusLine(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      text_(new QLabel(this)),
      lesson_(makeButton(tr("Back to lesson"), "quiet", this,
                         tr("Close the sandbox and return to the lesson (O)"))) {
    constexpr int readingMilliseconds = 5000;
    setRole(text_, "small");
    text_->setAccessibleName(tr("Status"));
    text_->setMinimumWidth(10);
    addToBox(rowIn(this, {12, 0, 0, 0}, 4), {text_, flexibleSpace, lesson_});
    lesson_->hide();
    setUpDelay(expiry_, readingMilliseconds, this, [this] { say({}); });

    connect(&session_, &Session::told, this, &StatusLine::say);
    connect(&session_, &Session::runChanged, this, [this] { say({}); });
    connect(&session_, &Session::moved, this, [this] {
        // While the run plays, a message stays long enough to be read.
        const bool isPaused = session_.playback().mode() == session::Playback::Mode::paused;
        if (isPaused && !message_.isEmpty()) say({});
    });
    connect(&session_, &Session::lessonChanged, this, &StatusLine::showLessonButton);
    connect(&session_, &Session::setUpToggled, this, &StatusLine::showLessonButton);
    connect(&look, &Look::changed, this, &StatusLine::layOutText);
}

void StatusLine::showLessonButton() {
    lesson_->setVisible(session_.lesson().isOpen() && !session_.isSettingUp());
    layOutText();
}

void StatusLine::say(const QString& message) {
    message_ = message;
    layOutText();
    if (message.isEmpty()) return expiry_.stop();
    expiry_.start();
    if (isVisible() && text_->text().isEmpty()) Q_EMIT overflowed(message);
}

// The header has room for two lines. Text that does not fit is left out.
void StatusLine::layOutText() {
    QString text = message_;
    int room = width() - layout()->contentsMargins().left() - layout()->spacing();
    if (!lesson_->isHidden()) room -= lesson_->sizeHint().width() + layout()->spacing();
    const QFontMetrics metrics = text_->fontMetrics();
    if (metrics.horizontalAdvance(text) > room && height() >= 2 * metrics.height()) {
        const qsizetype fitting = metrics.elidedText(text, Qt::ElideRight, room).size() - 1;
        if (const qsizetype space = text.lastIndexOf(u' ', fitting); space > 0) text[space] = u'\n';
    }
    text_->setText(metrics.size(0, text).width() <= room ? text : QString());
}

void StatusLine::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    layOutText();
}

}  // namespace lockstep::window
