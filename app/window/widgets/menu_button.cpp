// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/menu_button.h"

#include <QActionGroup>
#include <QStyleOptionButton>
#include <QStylePainter>
#include <utility>

#include "window/widgets/icons.h"

namespace lockstep::window {

void fillWhenShown(QMenu& menu, std::function<void(QMenu&)> fill) {
    menu.setToolTipsVisible(true);
    QObject::connect(&menu, &QMenu::aboutToShow, &menu, [&menu, addEntries = std::move(fill)] {
        qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        menu.clear();
        addEntries(menu);
    });
}

QAction* addAlternative(QMenu& menu, const QString& label, bool isCurrent,
                        const std::function<void()>& choose) {
    auto* group = menu.findChild<QActionGroup*>({}, Qt::FindDirectChildrenOnly);
    QAction* entry = menu.addAction(label);
    entry->setActionGroup(group ? group : new QActionGroup(&menu));
    entry->setCheckable(true);
    entry->setChecked(isCurrent);
    QObject::connect(entry, &QAction::triggered, &menu, choose);
    return entry;
}

MenuButton::MenuButton(const QString& label, const Look& look, QWidget* parent)
    : QPushButton(label, parent), look_(look) {
    setProperty("hasChevron", true);  // the style sheet makes room for it
    auto* entries = new QMenu(this);
    entries->setToolTipsVisible(true);
    entries->setAccessibleName(label);
    setMenu(entries);
    // The button gets no Leave event while its menu has the mouse.
    connect(entries, &QMenu::aboutToHide, this, [this] { setAttribute(Qt::WA_UnderMouse, false); });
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
