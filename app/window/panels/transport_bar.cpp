// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/transport_bar.h"

#include "window/widgets/command_button.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

TransportBar::TransportBar(Session& session, const Look& look, QWidget* timeline, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      back_(makeCommandButton("back", nullptr, this)),
      step_(makeCommandButton("step", nullptr, this)),
      branch_(new MenuButton(commandButtonLabel("branches"), look, this)),
      guided_(makeButton(tr("Guided"), nullptr, this,
                         tr("Play from milestone to milestone, and rest on each"))),
      steady_(makeButton(tr("Steady"), nullptr, this, tr("Run the clock at a steady rate"))),
      pace_(makeSegments({guided_, steady_}, this)),
      speed_(new MenuButton(tr("Speed"), look, this)) {
    back_->setAccessibleName(back_->text());
    step_->setAccessibleName(step_->text());
    branch_->setAccessibleName(branch_->text());
    branch_->setToolTip(commandTooltip("branches"));
    branch_->hide();
    pace_->setAccessibleName(tr("Pace"));
    addToBox(rowIn(this), {back_, step_, {timeline, 1}, branch_, pace_, speed_});
    // The labels must not keep the bar from getting narrow enough to drop them.
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setTabOrder(step_, timeline);
    performOnClick(*back_, "back", session_);
    performOnClick(*step_, "step", session_);
    for (QPushButton* button : {guided_, steady_}) {
        connect(button, &QPushButton::clicked, this, [this](bool isChosen) {
            isChosen ? session_.playback().speed.togglePace() : showSpeed();
        });
    }
    fillWhenShown(*speed_->menu(), [this](QMenu& menu) { addSpeeds(menu); });
    fillWhenShown(*branch_->menu(), [this](QMenu& menu) { addBranches(menu); });
    connect(&session_, &Session::moved, this, &TransportBar::showPosition);
    connect(&session_, &Session::playbackChanged, this, &TransportBar::showSpeed);
    connect(&look_, &Look::changed, this, &TransportBar::fit);
    fit();
}

void TransportBar::addSpeeds(QMenu& menu) {
    session::SpeedSetting& speed = session_.playback().speed;
    for (const double value : speed.choices()) {
        const std::string label = speed.label(value);
        addAlternative(menu, QString::fromStdString(label) + u'×', label == speed.label(),
                       [&speed, value] { speed.set(value); });
    }
}

void TransportBar::addBranches(QMenu& menu) {
    int index = 0;
    for (const BranchInfo& info : session_.timeline().branches()) {
        const QString name = QString::fromStdString(info.name);
        const QString label =
            info.parent < 0 ? (info.tip == 1 ? tr("%1, %2 step") : tr("%1, %2 steps"))
                                  .arg(name, QString::number(info.tip))
                            : tr("%1, steps %2–%3")
                                  .arg(name, QString::number(info.fork), QString::number(info.tip));
        addAlternative(menu, withoutKey(label), index == session_.timeline().branch(),
                       [this, index, tip = info.tip] { session_.run().goTo(index, tip); });
        ++index;
    }
}

void TransportBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

// A narrow bar gives the timeline the room of the labels, and then of the pace and the speed.
void TransportBar::fit() {
    const bool hasLabels = width() >= look_.pixels(860);
    pace_->setVisible(width() >= look_.pixels(640));
    speed_->setVisible(width() >= look_.pixels(460));
    const int side = look_.pixels(hasLabels ? 16 : 10);
    layout()->setContentsMargins(side, 0, side, 0);
    layout()->setSpacing(look_.pixels(hasLabels ? 6 : 4));
    back_->setText(hasLabels ? u"‹ "_s + commandButtonLabel("step") : u"‹"_s);
    step_->setText(hasLabels ? commandButtonLabel("step") + u" ›"_s : u"›"_s);
    speed_->setFixedWidth(look_.pixels(90));
    showSpeed();
}

void TransportBar::showPosition() {
    const Timeline& timeline = session_.timeline();
    back_->setEnabled(timeline.step() > 0);
    const auto branches = timeline.branches();
    branch_->setVisible(branches.size() > 1);
    branch_->setText(withoutKey(
        QString::fromStdString(branches[static_cast<std::size_t>(timeline.branch())].name)));
}

void TransportBar::showSpeed() {
    const session::SpeedSetting& speed = session_.playback().speed;
    guided_->setChecked(speed.isGuided());
    steady_->setChecked(!speed.isGuided());
    speed_->setText(QString::fromStdString(speed.label()) + u'×');
    speed_->setAccessibleName(tr("Speed: %1").arg(speed_->text()));
    speed_->setToolTip(QString::fromStdString(speed.hint()));
}

}  // namespace lockstep::window
