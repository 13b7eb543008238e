// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/transport_bar.h"

#include "window/widgets/command_button.h"
#include "window/widgets/icons.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

TransportBar::TransportBar(Session& session, const Look& look, QWidget* timeline, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      back_(makeCommandButton("back", nullptr, this)),
      play_(makeCommandButton("play", "primary", this)),
      step_(makeCommandButton("step", nullptr, this)),
      next_(makeCommandButton("next", nullptr, this)),
      guided_(makeButton(tr("Guided"), nullptr, this,
                         tr("Slow down for what matters, and hold each milestone"))),
      steady_(makeButton(tr("Steady"), nullptr, this, tr("Run the clock at a steady rate"))),
      pace_(makeSegments({guided_, steady_}, this)),
      speed_(new MenuButton(tr("Speed"), look, this)) {
    back_->setAccessibleName(tr("Step back"));
    step_->setAccessibleName(step_->text());
    next_->setAccessibleName(next_->text());
    pace_->setAccessibleName(tr("Pace"));
    addToBox(rowIn(this), {back_, play_, step_, next_, {timeline, 1}, pace_, speed_});
    // The labels must not keep the bar from getting narrow enough to drop them.
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setTabOrder(next_, timeline);
    connect(back_, &QPushButton::clicked, this, [this] { session_.run().back(); });
    connect(play_, &QPushButton::clicked, this, [this] { session_.playback().toggle(); });
    connect(step_, &QPushButton::clicked, this, [this] { session_.run().step(); });
    connect(next_, &QPushButton::clicked, this,
            [this] { session_.playback().skipToMilestone(!look_.reducedMotion()); });
    for (QPushButton* button : {guided_, steady_}) {
        connect(button, &QPushButton::clicked, this, [this](bool isChosen) {
            isChosen ? session_.playback().togglePace() : showPlayback();
        });
    }
    fillWhenShown(*speed_->menu(), [this](QMenu& menu) { addSpeeds(menu); });
    connect(&session_, &Session::moved, this,
            [this] { back_->setEnabled(session_.timeline().step() > 0); });
    connect(&session_, &Session::playbackChanged, this, &TransportBar::showPlayback);
    connect(&look_, &Look::changed, this, &TransportBar::fit);
    fit();
}

void TransportBar::addSpeeds(QMenu& menu) {
    session::Playback& playback = session_.playback();
    for (const double speed : playback.speedChoices()) {
        const std::string label = playback.speedLabel(speed);
        addAlternative(menu, QString::fromStdString(label) + u'×', label == playback.speedLabel(),
                       [&playback, speed] { playback.setSpeed(speed); });
    }
}

void TransportBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

// A narrow bar gives the timeline the room of the labels, and then of the pace and the speed.
void TransportBar::fit() {
    hasLabels_ = width() >= look_.pixels(960);
    pace_->setVisible(width() >= look_.pixels(760));
    speed_->setVisible(width() >= look_.pixels(560));
    const int side = look_.pixels(hasLabels_ ? 16 : 10);
    layout()->setContentsMargins(side, 0, side, 0);
    layout()->setSpacing(look_.pixels(hasLabels_ ? 7 : 4));
    back_->setText(hasLabels_ ? u"‹  "_s + commandButtonLabel("back") : u"‹"_s);
    step_->setText(hasLabels_ ? commandButtonLabel("step") + u"  ›"_s : u"›"_s);
    next_->setText(hasLabels_ ? u' ' + commandButtonLabel("next") : QString());
    next_->setIcon(iconFor(Sign::milestone, look_, drawing::Ink::yes));
    // These have room for each of their labels, so that nothing beside them moves.
    play_->setFixedWidth(look_.pixels(hasLabels_ ? 90 : 44));
    speed_->setFixedWidth(look_.pixels(90));
    for (QPushButton* button : {play_, next_})
        button->setIconSize(QSize(look_.pixels(15), look_.pixels(15)));
    showPlayback();
}

void TransportBar::showPlayback() {
    const session::Playback& playback = session_.playback();
    const bool isPlaying = playback.isPlaying();
    play_->setIcon(iconFor(isPlaying ? Sign::pause : Sign::play, look_, drawing::Ink::accent.on()));
    play_->setAccessibleName(isPlaying ? tr("Pause") : commandButtonLabel("play"));
    play_->setText(hasLabels_ ? play_->accessibleName() : QString());
    guided_->setChecked(playback.pace() == session::Pace::Kind::guided);
    steady_->setChecked(!guided_->isChecked());
    speed_->setText(QString::fromStdString(playback.speedLabel()) + u'×');
    speed_->setAccessibleName(tr("Speed: %1").arg(speed_->text()));
    speed_->setToolTip(QString::fromStdString(playback.speedHint()));
}

}  // namespace lockstep::window
