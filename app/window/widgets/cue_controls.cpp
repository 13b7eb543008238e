// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/cue_controls.h"

#include <QMouseEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "session/commands/commands.h"
#include "session/playback/cue_table.h"
#include "session/stage/stage_bar.h"
#include "window/widgets/command_button.h"
#include "window/widgets/icons.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

int stageButtonHeight(const Look& look) {
    return look.pixels(look.height() == Look::Height::usual ? 34 : 30);
}

// --- Progress -----------------------------------------------------------------------------------

CueProgress::CueProgress(const Look& look, QWidget* parent) : QAbstractSlider(parent), look_(look) {
    setOrientation(Qt::Horizontal);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Progress"));
    setRange(0, 0);
    setPageStep(1);
}

QSize CueProgress::sizeHint() const { return {look_.pixels(190), look_.pixels(24)}; }

bool CueProgress::hasDots() const {
    return maximum() <= static_cast<int>(session::maxProgressDots) &&
           maximum() * look_.pixels(11) <= width();
}

double CueProgress::placeOf(int cue) const {
    const double margin = look_.pixels(10);
    double pitch = (width() - 2 * margin) / std::max(1, maximum() - 1);
    if (hasDots()) pitch = std::min<double>(pitch, look_.pixels(18));
    return width() / 2.0 + pitch * (std::max(cue, 1) - (maximum() + 1) / 2.0);
}

void CueProgress::paintEvent(QPaintEvent*) {
    if (maximum() == 0) return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double scale = look_.scale();
    const auto at = [this](int cue) { return QPointF(placeOf(cue), height() / 2.0); };
    const QColor reached = look_.color(Ink::accent);
    if (hasDots()) {
        for (int cue = 1; cue <= maximum(); ++cue) {
            painter.setPen(QPen(cue <= value() ? reached : look_.color(Ink::muted), scale));
            painter.setBrush(cue <= value() ? reached : look_.color(Ink::panel));
            painter.drawEllipse(at(cue), 3.5 * scale, 3.5 * scale);
        }
    } else {
        painter.setPen(QPen(look_.color(Ink::line), 4 * scale, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(at(1), at(maximum()));
        painter.setPen(QPen(reached, 4 * scale, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(at(1), at(value()));
    }
    if (hasDots() && !hasFocus()) return;
    painter.setPen(QPen(hasFocus() ? look_.color(Ink::text) : reached, 2 * scale));
    painter.setBrush(hasDots() ? QBrush() : QBrush(look_.color(Ink::panel)));
    painter.drawEllipse(at(value()), 7 * scale, 7 * scale);
}

void CueProgress::mousePressEvent(QMouseEvent* event) {
    if (!event->buttons().testFlag(Qt::LeftButton) || maximum() == 0) return;
    const double pitch = placeOf(2) - placeOf(1);
    const auto cue = static_cast<int>(std::lround((event->position().x() - placeOf(1)) / pitch));
    const int wanted = std::clamp(cue + 1, 1, maximum());
    if (wanted != value()) setSliderPosition(wanted);
}

// --- The buttons --------------------------------------------------------------------------------

CueControls::CueControls(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      back_(makeCommandButton("previous", nullptr, this)),
      progress_(new CueProgress(look, this)),
      next_(makeCommandButton("next", "primary", this)),
      play_(makeCommandButton("play", "flat", this)) {
    setAccessibleName(tr("Playback controls"));
    back_->setAccessibleName(back_->text());
    setState(next_, "next");
    addToBox(rowIn(this), {back_, progress_, next_, play_});
    performOnClick(*back_, "previous", session_);
    performOnClick(*play_, "play", session_);
    connect(next_, &QPushButton::clicked, this, &CueControls::pressNext);
    connect(progress_, &QAbstractSlider::actionTriggered, this, [this] {
        session::goToCue(session_.simulation(),
                         static_cast<std::size_t>(std::max(1, progress_->sliderPosition()) - 1));
    });
    connect(&session_, &Session::stageBarChanged, this, &CueControls::refresh);
}

void CueControls::setEnding(const QString& label, std::function<void()> action) {
    endingLabel_ = label;
    ending_ = std::move(action);
}

bool CueControls::isAtEnding() {
    const session::Cue* cue = session_.playback().cue();
    return ending_ && cue && cue->source == session::Cue::Source::note &&
           cue->noteIndex + 1 == session_.run().cues().notes().size();
}

void CueControls::pressNext() {
    if (isAtEnding()) return ending_();
    perform(*session::findCommand("next"), session_.simulation());
}

// Every control has a fixed width, so that a new label moves nothing.
void CueControls::fitInto(int rowWidth) {
    isRoomy_ = rowWidth >= look_.pixels(900);
    const bool isTight = rowWidth < look_.pixels(560);
    const int height = stageButtonHeight(look_);
    layout()->setSpacing(look_.pixels(isRoomy_ ? 8 : 4));
    back_->setText(isTight ? u"‹"_s : u"‹ "_s + commandButtonLabel("previous"));
    back_->setFixedSize(look_.pixels(isTight ? 36 : 76), height);
    progress_->setFixedWidth(look_.pixels(rowWidth >= look_.pixels(1300) ? 190 : 150));
    progress_->setVisible(rowWidth >= look_.pixels(1100) || (ending_ && !isTight));
    next_->setFixedSize(look_.pixels(isTight ? 150 : isRoomy_ ? 220 : 170), height + look_.air(6));
    play_->setFixedSize(look_.pixels(isRoomy_ ? 80 : 36), height);
    play_->setIconSize(QSize(look_.pixels(14), look_.pixels(14)));
    refresh();
}

// A long label takes two lines. If that is not enough, the tooltip has it.
void CueControls::labelNext(const QString& label) {
    next_->ensurePolished();
    const int room = next_->width() - look_.pixels(12);
    const auto fits = [&](const QString& text) {
        const QSize size = next_->fontMetrics().size(0, text);
        return size.width() <= room && size.height() <= next_->height();
    };
    QString text = label + u" ›"_s;
    for (qsizetype space = label.lastIndexOf(u' '); !fits(text) && space > 0;
         space = label.lastIndexOf(u' ', space - 1))
        text = label.left(space) + u'\n' + label.mid(space + 1) + u" ›"_s;
    next_->setText(withoutKey(fits(text) ? text : commandButtonLabel("next") + u" ›"_s));
    next_->setAccessibleName(label);
    next_->setToolTip(fits(text) ? commandTooltip("next") : label);
}

void CueControls::refresh() {
    if (!isVisible() || !session_.hasRun()) return;
    const session::StageBar bar = session::stageBar(session_.simulation());
    // Qt would pass the focus of a disabled button to whatever comes next in the window.
    if (back_->hasFocus() && !bar.canGoBack) next_->setFocus();
    back_->setEnabled(bar.canGoBack);
    next_->setEnabled(bar.canGoOn || isAtEnding());
    labelNext(isAtEnding() ? endingLabel_ : QString::fromStdString(bar.nextLabel));
    progress_->setRange(0, static_cast<int>(bar.cues));
    progress_->setValue(static_cast<int>(bar.reached));
    progress_->setToolTip(tr("Milestone %1 of %2").arg(bar.reached).arg(bar.cues));
    progress_->update();
    play_->setIcon(iconFor(bar.isPlaying ? Sign::pause : Sign::play, look_, Ink::muted));
    play_->setAccessibleName(bar.isPlaying ? tr("Pause") : commandButtonLabel("play"));
    play_->setText(isRoomy_ ? play_->accessibleName() : QString());
}

void CueControls::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

}  // namespace lockstep::window
