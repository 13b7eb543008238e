// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/focus_return.h"

#include <QAbstractButton>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QPointer>

#include "window/call_later.h"
#include "window/widgets/sheet.h"

namespace lockstep::window {

namespace {

// A child of the area that it describes.
struct FocusRule final : QObject {
    FocusRule(QWidget& area, QWidget& target, FocusReturnFor when)
        : QObject(&area), diagram(&target), input(when) {}

    QPointer<QWidget> diagram;
    FocusReturnFor input;
};

const FocusRule* focusRuleFor(const QWidget* widget) {
    for (; widget && !widget->isWindow(); widget = widget->parentWidget()) {
        for (const QObject* child : widget->children())
            if (const auto* rule = dynamic_cast<const FocusRule*>(child)) return rule;
    }
    return nullptr;
}

bool keepsSpaceFromDiagram(const QWidget* widget) {
    return qobject_cast<const QAbstractButton*>(widget) || qobject_cast<const QComboBox*>(widget) ||
           qobject_cast<const QAbstractSpinBox*>(widget);
}

}  // namespace

void returnFocusAfterActions(QWidget& area, QWidget& diagram, FocusReturnFor input) {
    new FocusRule(area, diagram, input);
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the area owns the rule.

FocusReturn::FocusReturn() { qApp->installEventFilter(this); }

// The action comes first. It may open a form, move the focus, or disable its own button, whose
// neighbor then gets the focus.
void FocusReturn::returnFrom(QWidget& control, bool isByMouse) {
    QWidget* window = control.window();
    callQueued(window, [window, from = QPointer(&control), isByMouse] {
        const QWidget* focus = window->focusWidget();
        if (QApplication::activePopupWidget() || (focus != from && !keepsSpaceFromDiagram(focus)))
            return;
        const FocusRule* rule = focusRuleFor(focus);
        if (!rule || !rule->diagram || !rule->diagram->isVisible()) return;
        if (isByMouse || rule->input == FocusReturnFor::anyInput) rule->diagram->setFocus();
    });
}

bool FocusReturn::eventFilter(QObject* watched, QEvent* event) {
    if (!watched->isWidgetType()) return false;
    auto* widget = static_cast<QWidget*>(watched);
    const QEvent::Type type = event->type();
    if (type == QEvent::MouseButtonPress) {
        lastInput_ = Input::mouse;
    } else if (type == QEvent::ShortcutOverride || type == QEvent::KeyPress) {
        if (static_cast<QKeyEvent*>(event)->key() != Qt::Key_Escape) {
            lastInput_ = Input::key;
        } else if (lastInput_ == Input::key) {
            lastInput_ = Input::escape;
        }
    } else if (type == QEvent::MouseButtonRelease) {
        if (qobject_cast<QAbstractButton*>(widget)) returnFrom(*widget, true);
    } else if (type == QEvent::Hide && lastInput_ != Input::escape && widget->parentWidget()) {
        const bool isOverlay = widget->windowType() == Qt::Popup || qobject_cast<Sheet*>(widget);
        if (isOverlay) returnFrom(*widget->parentWidget()->window(), lastInput_ == Input::mouse);
    }
    return false;
}

}  // namespace lockstep::window
