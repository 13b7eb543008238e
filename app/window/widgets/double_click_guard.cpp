// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/double_click_guard.h"

#include <QAbstractButton>
#include <QApplication>
#include <QMouseEvent>
#include <QVariant>

namespace lockstep::window {

namespace {

constexpr const char* singleClickProperty = "ignoresDoubleClicks";

}  // namespace

void ignoreDoubleClicks(QAbstractButton& button) { button.setProperty(singleClickProperty, true); }

DoubleClickGuard::DoubleClickGuard() { qApp->installEventFilter(this); }

bool DoubleClickGuard::eventFilter(QObject* watched, QEvent* event) {
    const bool isPress = event->type() == QEvent::MouseButtonPress;
    if (!isPress && event->type() != QEvent::MouseButtonDblClick) return false;
    // An event that a child has passed on to its parent is not spontaneous.
    if (!watched->isWidgetType() || !event->spontaneous()) return false;
    const auto* button = qobject_cast<QAbstractButton*>(watched);
    const QPoint position = static_cast<QMouseEvent*>(event)->globalPosition().toPoint();
    if (isPress) {
        pressed_ = static_cast<QWidget*>(watched);
        position_ = position;
        label_ = button ? button->text() : QString();
        wasButton_ = button != nullptr;
        return false;
    }
    constexpr int maxDistance = 40;  // generous, for a finger
    if ((position - position_).manhattanLength() > maxDistance) return false;
    if (!button) return wasButton_;
    return watched != pressed_ || button->text() != label_ ||
           button->property(singleClickProperty).toBool();
}

}  // namespace lockstep::window
