// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a window's menus and popup forms at its right edge, so that the slide can move aside.
#pragma once

#include <QPointer>
#include <QWidget>
#include <functional>
#include <vector>

#include "window/session.h"

namespace lockstep::window {

class MenuMargin final : public QObject {
public:
    // `reserve` receives the width that the open menus take, and 0 when the last one closes.
    MenuMargin(const QWidget& window, const Session& session, std::function<void(int)> reserve);

    // While this is true, a new menu stays where it opens.
    std::function<bool()> isSuspended;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool belongsInMargin(const QWidget& popup) const;
    void arrange();

    const QWidget& window_;
    const Session& session_;
    std::function<void(int)> reserve_;
    std::vector<QPointer<QWidget>> open_;  // a menu, and then its submenus
};

}  // namespace lockstep::window
