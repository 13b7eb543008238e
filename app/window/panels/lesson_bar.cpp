// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/lesson_bar.h"

#include <QResizeEvent>

#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

LessonBar::LessonBar(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      back_(new QPushButton(tr("‹ Back"), this)),
      step_(new QPushButton(tr("Step ›"), this)),
      play_(new QPushButton(this)),
      said_(new QLabel(this)),
      workshop_(new QPushButton(tr("Open the workshop"), this)) {
    constexpr int readingTime = 6000;
    setAccessibleName(tr("Steps"));
    back_->setToolTip(tr("One step back  ←"));
    back_->setAccessibleName(tr("Step back"));
    step_->setAccessibleName(tr("Step"));
    play_->setToolTip(tr("Let time pass, or stop it  Space"));
    workshop_->setToolTip(tr("Code, state, log, dials and rules to break  O"));
    setRole(step_, "quiet");
    setRole(workshop_, "link");
    setRole(said_, "muted");
    said_->setAccessibleName(tr("Said in passing"));
    said_->setMinimumWidth(10);
    said_->setWordWrap(true);
    // Its place stays free: nothing beside it moves.
    QSizePolicy kept = play_->sizePolicy();
    kept.setRetainSizeWhenHidden(true);
    play_->setSizePolicy(kept);
    auto* row = rowIn(this);
    for (QWidget* button : {back_, step_, play_})
        row->addWidget(button);
    row->addWidget(said_, 1);
    row->addWidget(workshop_);
    passing_.setSingleShot(true);
    passing_.setInterval(readingTime);
    connect(&passing_, &QTimer::timeout, this, [this] { say({}); });
    connect(back_, &QPushButton::clicked, this, [this] { session_.run().back(); });
    connect(step_, &QPushButton::clicked, this, [this] { session_.run().step(); });
    connect(play_, &QPushButton::clicked, this, [this] { session_.playback().toggle(); });
    connect(&session_, &Session::moved, this, [this] {
        say({});
        refresh();
    });
    connect(&session_, &Session::askingChanged, this, &LessonBar::refresh);
    connect(&session_, &Session::playbackChanged, this, &LessonBar::refresh);
    connect(&session_, &Session::told, this, &LessonBar::say);
    connect(&look_, &Look::changed, this, &LessonBar::applyLook);
    applyLook();
}

void LessonBar::applyLook() {
    // Large buttons, as far as there is room for them.
    const bool isNarrow = width() < look_.pixels(560);
    const bool isLow = look_.height() != Look::Height::usual;
    auto* row = static_cast<QHBoxLayout*>(layout());
    const int side = look_.pixels(isNarrow ? 8 : 24);
    row->setContentsMargins(side, look_.air(4), look_.pixels(isNarrow ? 8 : 16), look_.air(14));
    row->setSpacing(look_.pixels(isNarrow ? 4 : 10));
    for (QPushButton* button : {back_, step_, play_})
        button->setStyleSheet(
            u"QPushButton { font-size: %1px; min-height: %2px; min-width: %3px; }"_s
                .arg(look_.pixels(isNarrow ? 13 : 16))
                .arg(look_.pixels(isLow ? 20 : 32))
                .arg(look_.pixels(isNarrow          ? 40
                                  : button == play_ ? 76
                                                    : 92)));
    play_->setIconSize(QSize(look_.pixels(16), look_.pixels(16)));
    // Where it is narrow the picture's own words need the room more.
    workshop_->setText(width() < look_.pixels(620) ? tr("Workshop") : tr("Open the workshop"));
    refresh();
}

void LessonBar::refresh() {
    if (!session_.hasRun()) return;
    const bool playing = session_.playback().isPlaying();
    play_->setIcon(iconFor(playing ? Sign::pause : Sign::play, look_, drawing::Ink::text));
    play_->setText(playing ? tr("Pause") : tr("Play"));
    play_->setAccessibleName(play_->text());
    play_->setVisible(playing || (session_.run().canStep() && !session_.lesson().isAsking()));
    back_->setEnabled(session_.timeline().step() > 0);
    const bool more = session_.run().canStep() || session_.lesson().isAsking();
    step_->setEnabled(more);
    step_->setToolTip(more ? tr("One step forward  →") : tr("Nothing more happens by itself here"));
}

void LessonBar::say(const QString& sentence) {
    words_ = sentence;
    said_->setText(sentence);
    sentence.isEmpty() ? passing_.stop() : passing_.start();
}

void LessonBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) applyLook();
}

}  // namespace lockstep::window
