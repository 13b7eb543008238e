// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/transport_bar.h"

#include <QAction>
#include <cmath>

#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int sliderSteps = 200;

}  // namespace

TransportBar::TransportBar(Session& session, const Look& look, QWidget* timeline, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      previous_(new QToolButton(this)),
      back_(new QPushButton(this)),
      play_(new QPushButton(this)),
      step_(new QPushButton(this)),
      next_(new QToolButton(this)),
      pace_(new QToolButton(this)),
      speed_(new QSlider(Qt::Horizontal, this)),
      speedText_(new QLabel(this)),
      place_(new QLabel(this)) {
    build(timeline);
    connect(previous_, &QToolButton::clicked, this, [this] { session_.run().previousMilestone(); });
    connect(back_, &QPushButton::clicked, this, [this] { session_.run().back(); });
    connect(play_, &QPushButton::clicked, this, [this] { session_.playback().toggle(); });
    connect(step_, &QPushButton::clicked, this, [this] { session_.run().step(); });
    connect(next_, &QToolButton::clicked, this, [this] { session_.run().nextMilestone(); });
    connect(pace_, &QToolButton::clicked, this, [this] { session_.playback().togglePace(); });
    connect(speed_, &QSlider::valueChanged, this, [this](int value) {
        session_.playback().setSpeed(
            session::placeToSpeed(static_cast<double>(value) / sliderSteps));
    });
    connect(&session_, &Session::moved, this, &TransportBar::showPlace);
    connect(&session_, &Session::timeShown, this, &TransportBar::showPlace);
    connect(&session_, &Session::historyChanged, this, &TransportBar::showPlace);
    connect(&session_, &Session::playbackChanged, this, &TransportBar::showPlayback);
    connect(&look_, &Look::changed, this, &TransportBar::fit);
    fit();
    showPlace();
}

void TransportBar::build(QWidget* timeline) {
    previous_->setToolTip(tr("Previous milestone ([)"));
    next_->setToolTip(tr("Next milestone (])"));
    previous_->setAccessibleName(tr("Previous milestone"));
    next_->setAccessibleName(tr("Next milestone"));
    back_->setToolTip(tr("Step back (←)"));
    step_->setToolTip(tr("Step forward (→)"));
    play_->setToolTip(tr("Play or pause (Space)"));
    back_->setAccessibleName(tr("Step back"));
    step_->setAccessibleName(tr("Step"));
    setRole(step_, "primary");
    pace_->setToolTip(tr("Guided pauses at milestones. Steady runs the clock evenly. (Shift+G)"));
    for (QToolButton* button : {previous_, next_, pace_})
        setRole(button, "tool");
    speed_->setRange(0, sliderSteps);
    speed_->setSingleStep(4);
    speed_->setPageStep(20);
    speed_->setAccessibleName(tr("Speed"));
    speed_->setToolTip(tr("Playback speed (− and +)"));
    setRole(speedText_, "muted");
    setRole(place_, "muted");
    place_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);

    auto* layout = new QHBoxLayout(this);
    for (QWidget* widget : std::initializer_list<QWidget*>{previous_, back_, play_, step_, next_}) {
        layout->addWidget(widget);
    }
    layout->addWidget(timeline, 1);
    layout->addWidget(place_);
    layout->addSpacing(6);
    layout->addWidget(pace_);
    layout->addWidget(speed_);
    layout->addWidget(speedText_);
    setTabOrder(next_, timeline);
}

void TransportBar::addSwitch(QAction* action, const QString& words) {
    switch_ = new QToolButton(this);
    setRole(switch_, "tool");
    switch_->setCheckable(true);
    switch_->setAccessibleName(action->text());
    switch_->setToolTip(tr("%1 (%2)").arg(action->toolTip(), action->shortcut().toString()));
    connect(switch_, &QToolButton::clicked, action, &QAction::trigger);
    connect(action, &QAction::toggled, switch_, &QToolButton::setChecked);
    switchWords_ = words;
    layout()->addWidget(switch_);
    setTabOrder(speed_, switch_);
    fit();
}

void TransportBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

// With as many words as have room.
void TransportBar::fit() {
    for (int words = 3; words >= -1; --words) {
        snug_ = words == 2;
        compact_ = words < 2;
        tight_ = words <= 0;
        // A milestone has its keys as well.
        for (QToolButton* button : {previous_, next_})
            button->setVisible(words >= 0);
        layOut();
        layout()->invalidate();
        if (layout()->sizeHint().width() <= width()) break;
    }
    layout()->activate();
    showPlace();
}

void TransportBar::layOut() {
    auto* row = static_cast<QHBoxLayout*>(layout());
    const int side = look_.pixels(compact_ ? 12 : 16);
    row->setContentsMargins(side, 0, side, 0);
    setMinimumHeight(look_.pixels(36) + look_.air(6));
    row->setSpacing(look_.pixels(compact_ ? 4 : 6));
    back_->setText(compact_ ? tr("‹") : tr("‹ Back"));
    step_->setText(compact_ ? tr("›") : tr("Step ›"));
    play_->setMinimumWidth(compact_ ? 0 : look_.pixels(84));
    for (QPushButton* button : {back_, play_, step_}) {
        button->setMaximumWidth(compact_ ? look_.pixels(46) : 16777215);
    }
    const QSize side16(look_.pixels(16), look_.pixels(16));
    for (QAbstractButton* button :
         std::initializer_list<QAbstractButton*>{previous_, play_, next_}) {
        button->setIconSize(side16);
    }
    previous_->setIcon(iconFor(Sign::toPrevious, look_, drawing::Ink::text));
    next_->setIcon(iconFor(Sign::toNext, look_, drawing::Ink::text));
    if (switch_) switch_->setText(compact_ || snug_ ? u"?"_s : switchWords_);
    showPlayback();
    // The keys + and - also change the speed.
    pace_->setVisible(!tight_);
    pace_->setFixedWidth(look_.pixels(76));
    speed_->setVisible(!tight_);
    speedText_->setVisible(!tight_);
    speed_->setFixedWidth(look_.pixels(compact_ || snug_ ? 46 : 60));
    speedText_->setFixedWidth(look_.pixels(50));
    // Room for all numbers from the start, so that nothing beside them ever moves.
    const QString longest = tight_     ? tr("9999.9 ms")
                            : compact_ ? tr("99999 · 9999.9 ms")
                                       : tr("Step 99999 · 9999.9 ms");
    place_->setFixedWidth(QFontMetrics(look_.words(13)).horizontalAdvance(longest) +
                          look_.pixels(4));
    updateGeometry();
}

void TransportBar::showPlayback() {
    const session::Playback& playback = session_.playback();
    const bool playing = playback.isPlaying();
    play_->setIcon(iconFor(playing ? Sign::pause : Sign::play, look_, drawing::Ink::text));
    play_->setText(compact_ ? QString() : playing ? tr("Pause") : tr("Play"));
    play_->setAccessibleName(playing ? tr("Pause") : tr("Play"));
    const QSignalBlocker quiet(speed_);
    speed_->setValue(
        static_cast<int>(std::lround(session::speedToPlace(playback.speed()) * sliderSteps)));
    pace_->setText(QString::fromUtf8(playback.paceLabel()));
    pace_->setAccessibleName(tr("Pace: %1").arg(pace_->text()));
    speedText_->setText(QString::fromStdString(playback.speedLabel()) + u'×');
    speedText_->setToolTip(QString::fromStdString(playback.speedHint()));
}

void TransportBar::showPlace() {
    if (!session_.hasRun()) return;
    const Timeline& timeline = session_.timeline();
    // Tenths of a millisecond are enough while it moves.
    const double shown = static_cast<double>(session_.run().shownTime().count()) / 1000;
    const QString words = tight_ ? tr("%1\n%2") : compact_ ? tr("%1 · %2") : tr("Step %1 · %2");
    const QString time = shown < 10'000 ? tr("%1 ms").arg(shown, 0, 'f', 1)
                                        : tr("%1 s").arg(shown / 1000, 0, 'f', 3);
    place_->setText(words.arg(timeline.step()).arg(time));
    back_->setEnabled(timeline.step() > 0);
    previous_->setEnabled(timeline.step() > 0);
}

}  // namespace lockstep::window
