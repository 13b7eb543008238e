// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/compare/compare_transport.h"

#include <QAbstractSlider>
#include <QMouseEvent>
#include <QPainter>
#include <cmath>

#include "window/widgets/command_button.h"
#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

class CompareTrack final : public QAbstractSlider {
public:
    CompareTrack(const Look& look, QWidget* parent) : QAbstractSlider(parent), look_(look) {
        setOrientation(Qt::Horizontal);
        setRange(0, 1000);
        setSingleStep(10);
        setPageStep(100);
        setFocusPolicy(Qt::TabFocus);
        setAccessibleName(tr("Timeline"));
    }

    void showStatus(const session::CompareStatus& status) {
        const double length = status.length > 0 ? status.length : 1;
        const QSignalBlocker blocker(this);
        setValue(static_cast<int>(std::lround(maximum() * status.position / length)));
        difference_ =
            status.firstDifference ? std::optional(*status.firstDifference / length) : std::nullopt;
        setAccessibleDescription(QString::fromStdString(status.differenceLabel));
        update();
    }
    QSize sizeHint() const override { return {look_.pixels(60), look_.pixels(38)}; }

protected:
    void mousePressEvent(QMouseEvent* event) override { mouseMoveEvent(event); }
    void mouseMoveEvent(QMouseEvent* event) override {
        setValue(static_cast<int>(maximum() * (event->position().x() - at(0).x()) /
                                  std::max(1.0, at(1).x() - at(0).x())));
    }

    void paintEvent(QPaintEvent* /*event*/) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const QPointF handle = at(1.0 * value() / maximum());
        for (const auto& [ink, end] :
             {std::pair(Ink::line, at(1)), std::pair(Ink::accent, handle)}) {
            painter.setPen(QPen(look_.color(ink), look_.pixels(4), Qt::SolidLine, Qt::RoundCap));
            painter.drawLine(at(0), end);
        }
        painter.setFont(look_.words(12, QFont::Medium));
        painter.setPen(look_.color(difference_ ? Ink::candidate : Ink::muted));
        const QPointF mark = at(difference_.value_or(0));
        const double radius = look_.pixels(7);
        if (const double spare =
                width() - painter.fontMetrics().horizontalAdvance(accessibleDescription());
            spare >= 0)
            painter.drawText(QPointF(std::min(mark.x() - radius, spare), mark.y() - 2 * radius),
                             accessibleDescription());
        painter.setPen(QPen(look_.color(hasFocus() ? Ink::text : Ink::panel), 1.5));
        painter.setBrush(look_.color(Ink::candidate));
        if (difference_)
            painter.drawPolygon(
                QPolygonF({{0, -radius}, {radius, 0}, {0, radius}, {-radius, 0}}).translated(mark));
        painter.setBrush(look_.color(Ink::accent));
        painter.drawEllipse(handle, radius, radius);
    }

private:
    QPointF at(double share) const {
        const double margin = look_.pixels(10);
        return {margin + share * (width() - 2 * margin), height() - margin};
    }

    const Look& look_;
    std::optional<double> difference_;
};

CompareTransport::CompareTransport(const CompareContext& context, QWidget* parent)
    : QFrame(parent),
      context_(context),
      start_(makeButton({}, nullptr, this, commandTooltip("start"))),
      play_(makeCommandButton("play", "primary", this)),
      difference_(
          makeButton(tr("First difference"), nullptr, this, tr("Go to the first difference (D)"))),
      track_(new CompareTrack(context.look, this)),
      clock_(new QLabel(this)),
      speed_(new ControlGroup(context, ControlGroup::Style::row, this)) {
    setRole(this, "panel");
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    QPushButton* back =
        makeButton(u"‹  "_s + commandButtonLabel("back"), nullptr, this, commandTooltip("back"));
    QPushButton* step =
        makeButton(commandButtonLabel("step") + u"  ›"_s, nullptr, this, commandTooltip("step"));
    start_->setAccessibleName(commandButtonLabel("start"));
    clock_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    addToBox(rowIn(this, {12, 5, 12, 5}, 7),
             {start_, back, play_, step, difference_, {track_, 1}, clock_, speed_});
    session::CompareController* controller = &context.controller;
    connect(start_, &QPushButton::clicked, this, [controller] { controller->seek(0); });
    connect(back, &QPushButton::clicked, this, [controller] { controller->back(); });
    connect(play_, &QPushButton::clicked, this, [controller] { controller->togglePlay(); });
    connect(step, &QPushButton::clicked, this, [controller] { controller->step(); });
    connect(difference_, &QPushButton::clicked, this,
            [controller] { controller->goToFirstDifference(); });
    connect(track_, &QAbstractSlider::valueChanged, this, [this, controller](int value) {
        controller->seek(controller->lanes().length() * value / track_->maximum());
    });
}

void CompareTransport::showStatus(const session::CompareStatus& status) {
    const Look& look = context_.look;
    const bool isPlaying = context_.controller.isPlaying();
    const QString label = isPlaying                          ? tr("Pause")
                          : status.position == status.length ? tr("Replay")
                                                             : tr("Play");
    if (!isPlaying || play_->text() != label) {
        start_->setIcon(iconFor(Sign::toPrevious, look, Ink::text));
        play_->setIcon(iconFor(isPlaying ? Sign::pause : Sign::play, look, Ink::accent.on()));
        play_->setText(label);
    }
    difference_->setEnabled(status.firstDifference || context_.controller.isDragging());
    track_->showStatus(status);
    clock_->setText(QString::fromStdString(status.clock));
    speed_->setControls({context_.controls.layout().speed});
}

// In a narrow bar, the timeline gets the space of whatever also has a key.
void CompareTransport::resizeEvent(QResizeEvent* /*event*/) {
    const Look& look = context_.look;
    for (QPushButton* button : {start_, play_})
        button->setIconSize({look.pixels(14), look.pixels(14)});
    play_->setFixedWidth(look.pixels(92));
    clock_->setMinimumWidth(look.pixels(112));
    clock_->setVisible(width() >= look.pixels(860));
    speed_->setVisible(width() >= look.pixels(660));
    difference_->setVisible(width() >= look.pixels(560));
}

}  // namespace lockstep::window
