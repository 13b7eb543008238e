// SPDX-License-Identifier: GPL-3.0-or-later
// A button that opens its own menu, and shows a chevron to say so.
#pragma once

#include <QMenu>
#include <QPushButton>
#include <functional>

#include "window/look.h"

namespace lockstep::window {

// Empties the menu and fills it again whenever it opens.
void fillWhenShown(QMenu& menu, std::function<void(QMenu&)> fill);
// Adds one of several alternatives, of which the current one is marked.
QAction* addAlternative(QMenu& menu, const QString& label, bool isCurrent,
                        const std::function<void()>& choose);

class MenuButton : public QPushButton {
public:
    MenuButton(const QString& label, const Look& look, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Look& look_;
};

}  // namespace lockstep::window
