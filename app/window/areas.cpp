// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/areas.h"

#include <QApplication>
#include <algorithm>

namespace lockstep::window {

namespace {

bool isIn(const QWidget* area, const QWidget* widget) {
    return widget && (widget == area || area->isAncestorOf(widget));
}

// Where the keyboard goes in an area; null if nothing there takes it.
QWidget* stopIn(QWidget* area) {
    const auto takesIt = [area](const QWidget* widget) {
        return isIn(area, widget) && (widget->focusPolicy() & Qt::TabFocus) != 0 &&
               widget->isVisible() && widget->isEnabled();
    };
    if (QWidget* last = area->focusWidget(); takesIt(last)) return last;
    QWidget* widget = area;
    do {
        if (takesIt(widget)) return widget;
        widget = widget->nextInFocusChain();
    } while (widget != area);
    return nullptr;
}

}  // namespace

void goToArea(const std::vector<QWidget*>& areas, int by,
              const std::function<void(QWidget*)>& reveal) {
    const auto count = static_cast<int>(areas.size());
    const auto here = std::find_if(areas.begin(), areas.end(), [](const QWidget* area) {
        return isIn(area, QApplication::focusWidget());
    });
    int at = here == areas.end() ? (by > 0 ? -1 : 0) : static_cast<int>(here - areas.begin());
    for (int tried = 0; tried < count; ++tried) {
        at = (at + by + count) % count;
        QWidget* area = areas[static_cast<std::size_t>(at)];
        reveal(area);
        if (QWidget* stop = stopIn(area)) return stop->setFocus(Qt::TabFocusReason);
    }
}

}  // namespace lockstep::window
