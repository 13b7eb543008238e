// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/message_label.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QMenu>
#include <QPainter>
#include <QTextLayout>
#include <algorithm>
#include <cmath>
#include <utility>

#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

// Returns the height of the lines.
int layOutMessage(QTextLayout& layout, const QLabel& label, int width) {
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setText(label.text().replace(u'\n', QChar::LineSeparator));
    layout.setFont(label.font());
    layout.setTextOption(option);
    double height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(1, width));
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return static_cast<int>(std::ceil(height));
}

}  // namespace

MessageLabel::MessageLabel(QWidget* parent, const char* state, const char* role) : QLabel(parent) {
    fillLabel(this, {}, role, state);
}

int MessageLabel::heightForWidth(int width) const {
    ensurePolished();
    const QMargins margins = contentsMargins();
    QTextLayout lines;
    return layOutMessage(lines, *this, width - margins.left() - margins.right()) + margins.top() +
           margins.bottom();
}

QSize MessageLabel::sizeHint() const {
    constexpr int usualCharacters = 50;
    const int width = usualCharacters * fontMetrics().averageCharWidth();
    return {width, heightForWidth(std::max(width, paintedWidth_))};
}

// A dialog grows to its minimum size, but not to the height that its width calls for.
QSize MessageLabel::minimumSizeHint() const {
    return {1, paintedWidth_ > 0 ? heightForWidth(paintedWidth_) : fontMetrics().height()};
}

void MessageLabel::paintEvent(QPaintEvent*) {
    if (std::exchange(paintedWidth_, width()) != width()) updateGeometry();
    const QRect area = contentsRect();
    QTextLayout lines;
    const int spare = area.height() - layOutMessage(lines, *this, area.width());
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    lines.draw(&painter, area.topLeft() + QPoint(0, std::max(0, spare / 2)));
}

void MessageLabel::contextMenuEvent(QContextMenuEvent* event) {
    // The message may disappear while the menu is open.
    auto* menu = new QMenu(window());
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(menu->addAction(tr("Copy")), &QAction::triggered, menu,
            [message = text()] { QGuiApplication::clipboard()->setText(message); });
    menu->popup(event->globalPos());
}

}  // namespace lockstep::window
