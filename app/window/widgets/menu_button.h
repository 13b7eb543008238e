// SPDX-License-Identifier: GPL-3.0-or-later
// A button that opens its own menu, and shows a chevron to say so.
#pragma once

#include <QMenu>
#include <QPushButton>

#include "window/look.h"

namespace lockstep::window {

class MenuButton final : public QPushButton {
public:
    MenuButton(const QString& label, const Look& look, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Look& look_;
};

}  // namespace lockstep::window
