// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/menu_button.h"

#include <QStyleOptionButton>
#include <QStylePainter>

#include "window/widgets/icons.h"

namespace lockstep::window {

MenuButton::MenuButton(const QString& label, const Look& look, QWidget* parent)
    : QPushButton(label, parent), look_(look) {
    setProperty("hasChevron", true);  // the style sheet makes room for it
    auto* entries = new QMenu(this);
    entries->setToolTipsVisible(true);
    entries->setAccessibleName(label);
    setMenu(entries);
}

void MenuButton::paintEvent(QPaintEvent*) {
    // Qt ignores the style sheet's padding when it draws the label of a button that has a menu.
    QStyleOptionButton option;
    initStyleOption(&option);
    option.features.setFlag(QStyleOptionButton::HasMenu, false);
    QStylePainter painter(this);
    painter.drawControl(QStyle::CE_PushButton, option);
    const int side = look_.pixels(12);
    iconFor(Sign::chevron, look_, drawing::Ink::muted)
        .paint(&painter, width() - side - look_.pixels(8), (height() - side) / 2, side, side);
}

}  // namespace lockstep::window
