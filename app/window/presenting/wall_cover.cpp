// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_cover.h"

#include <QCursor>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <algorithm>

namespace lockstep::window {

using drawing::Ink;

namespace {

constexpr int lightMilliseconds = 16;

}  // namespace

PresentationOverlay::PresentationOverlay(const Look& look, QWidget* audience)
    : QWidget(audience), look_(look) {
    setFocusPolicy(Qt::NoFocus);
    spotlight_.setInterval(lightMilliseconds);
    connect(&spotlight_, &QTimer::timeout, this, qOverload<>(&QWidget::update));
    audience->installEventFilter(this);
    applyState();
}

// Only the pen takes the mouse; and what nobody sees is not clicked.
void PresentationOverlay::applyState() {
    setAttribute(Qt::WA_TransparentForMouseEvents, !hasPen_ && !isBlack_ && !isFrozen());
    setCursor(isBlack_ ? Qt::BlankCursor : hasPen_ ? Qt::CrossCursor : Qt::ArrowCursor);
    setVisible(isBlack_ || isFrozen() || hasPen_ || hasSpotlight() || !strokes_.empty());
    raise();
    update();
}

void PresentationOverlay::setBlack(bool black) {
    if (black == isBlack_) return;
    isBlack_ = black;
    applyState();
}

void PresentationOverlay::freeze(const QPixmap& picture) {
    frozen_ = picture;
    applyState();
}

void PresentationOverlay::setSpotlight(bool on) {
    if (on == hasSpotlight()) return;
    on ? spotlight_.start() : spotlight_.stop();
    applyState();
}

void PresentationOverlay::setPen(bool inHand) {
    hasPen_ = inHand;
    applyState();
}

void PresentationOverlay::wipe() {
    strokes_.clear();
    applyState();
}

bool PresentationOverlay::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parentWidget() && event->type() == QEvent::Resize)
        setGeometry(parentWidget()->rect());
    return QWidget::eventFilter(watched, event);
}

void PresentationOverlay::mousePressEvent(QMouseEvent* event) {
    if (!hasPen_ || isBlack_) return event->ignore();
    const QPointF at = event->position();
    strokes_.push_back({QPointF(at.x() / width(), at.y() / height())});
}

void PresentationOverlay::mouseMoveEvent(QMouseEvent* event) {
    if (!hasPen_ || isBlack_ || strokes_.empty()) return;
    const QPointF at = event->position();
    strokes_.back() << QPointF(at.x() / width(), at.y() / height());
    update();
}

QPointF PresentationOverlay::pointer() const {
    if (const auto place = elsewhere_ ? elsewhere_() : std::nullopt) {
        return {place->x() * width(), place->y() * height()};
    }
    return mapFromGlobal(QPointF(QCursor::pos()));
}

void PresentationOverlay::paintSpotlight(QPainter& painter) const {
    QPainterPath dark;
    dark.addRect(rect());
    const double radius = height() * 0.16;
    dark.addEllipse(pointer(), radius, radius);
    painter.fillPath(dark, QColor(0, 0, 0, 165));
}

void PresentationOverlay::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (isBlack_) return painter.fillRect(rect(), Qt::black);
    painter.setRenderHint(QPainter::Antialiasing);
    if (isFrozen()) painter.drawPixmap(rect(), frozen_);
    painter.setPen(QPen(look_.color(Ink::no), std::max(3.0, height() / 180.0), Qt::SolidLine,
                        Qt::RoundCap, Qt::RoundJoin));
    const QTransform place = QTransform::fromScale(width(), height());
    for (const QPolygonF& stroke : strokes_)
        painter.drawPolyline(place.map(stroke));
    if (hasSpotlight()) paintSpotlight(painter);
}

}  // namespace lockstep::window
