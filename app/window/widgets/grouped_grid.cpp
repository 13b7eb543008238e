// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/grouped_grid.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollArea>
#include <algorithm>
#include <cstdlib>

#include "window/widgets/roles.h"

namespace lockstep::window {

GroupedGrid::GroupedGrid(const Look& look, Metrics metrics, QWidget* parent)
    : QWidget(parent), look_(look), metrics_(metrics) {
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&look_, &Look::changed, this, [this] {
        updateGeometry();
        arrange();
    });
}

void GroupedGrid::beginGroup(const QString& heading, bool fillsRow) {
    auto* label = new QLabel(heading, this);
    setRole(label, "heading");
    groups_.push_back({label, static_cast<int>(widgets_.size()), 0, fillsRow});
}

void GroupedGrid::addCard(QWidget* card) {
    card->setParent(this);
    card->installEventFilter(this);
    widgets_ << card;
    if (!groups_.empty()) ++groups_.back().size;
    updateGeometry();
}

// The column and row of each card. A group starts a new row unless all of it fits in this one.
std::vector<QPoint> GroupedGrid::cellsFor(int columns) const {
    std::vector<QPoint> cells;
    QPoint cell;
    for (int index = 0; index < widgets_.size(); ++index) {
        int needed = 1;
        for (const Group& group : groups_) {
            if (group.first == index) needed = std::max(needed, group.size);
            const bool isAtEdge = index == group.first || index == group.first + group.size;
            if (group.fillsRow && isAtEdge) needed = std::max(needed, columns);
        }
        if (cell.x() > 0 && cell.x() + needed > columns) cell = {0, cell.y() + 1};
        cells.push_back(cell);
        ++cell.rx();
    }
    return cells;
}

GroupedGrid::Geometry GroupedGrid::geometryFor(int width) const {
    const int gap = look_.pixels(metrics_.gap);
    const int headingHeight = look_.pixels(28);
    const int columns = std::clamp((width + gap) / (look_.pixels(metrics_.minCardWidth) + gap), 1,
                                   metrics_.maxColumns);
    const std::vector<QPoint> cells = cellsFor(columns);
    Geometry geometry;
    int top = 0;
    for (std::size_t first = 0, end = 0; first < cells.size(); first = end) {
        int pitch = (width + gap) / columns;
        for (const Group& group : groups_) {
            if (group.fillsRow && static_cast<std::size_t>(group.first) == first)
                pitch = (width + gap) / std::clamp(group.size, 1, columns);
        }
        int height = 0;
        for (; end < cells.size() && cells[end].y() == cells[first].y(); ++end) {
            const QWidget* card = widgets_[static_cast<qsizetype>(end)];
            height = std::max(height, card->heightForWidth(pitch - gap));
        }
        const std::size_t headingsAbove = geometry.headings.size();
        for (const Group& group : groups_) {
            const auto index = static_cast<std::size_t>(group.first);
            if (index < first || index >= end) continue;
            geometry.headings.emplace_back(cells[index].x() * pitch, top,
                                           std::min(group.size, columns) * pitch - gap,
                                           headingHeight);
        }
        if (geometry.headings.size() > headingsAbove) top += headingHeight;
        for (std::size_t index = first; index < end; ++index)
            geometry.cards.emplace_back(cells[index].x() * pitch, top, pitch - gap, height);
        top += height + gap;
    }
    return geometry;
}

int GroupedGrid::heightForWidth(int width) const {
    return widgets_.isEmpty() ? 0 : geometryFor(width).cards.back().bottom() + 1;
}

QSize GroupedGrid::sizeHint() const {
    const int width = metrics_.maxColumns * look_.pixels(metrics_.minCardWidth + metrics_.gap);
    return {width, heightForWidth(width)};
}

void GroupedGrid::arrange() {
    const Geometry geometry = geometryFor(width());
    for (std::size_t index = 0; index < geometry.cards.size(); ++index)
        widgets_[static_cast<qsizetype>(index)]->setGeometry(geometry.cards[index]);
    for (std::size_t index = 0; index < geometry.headings.size(); ++index)
        groups_[index].heading->setGeometry(geometry.headings[index].adjusted(2, 0, 0, 0));
    update();
}

bool GroupedGrid::event(QEvent* event) {
    // A hidden grid does not hear that its cards have changed.
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show) {
        updateGeometry();
        arrange();
    }
    return QWidget::event(event);
}

void GroupedGrid::resizeEvent(QResizeEvent*) { arrange(); }

// A line after each heading shows which cards of the row belong to it.
void GroupedGrid::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    for (const Group& group : groups_) {
        const QRect area = group.heading->geometry();
        const int left = area.left() + group.heading->sizeHint().width() + look_.pixels(10);
        const int right = area.right() - look_.pixels(4);
        if (left >= right) continue;
        painter.fillRect(left, area.center().y() + 1, right - left, 1,
                         look_.color(drawing::Ink::line));
    }
}

QWidget* GroupedGrid::neighborOf(QWidget* card, int key) const {
    const qsizetype step = key == Qt::Key_Left || key == Qt::Key_Up ? -1 : 1;
    qsizetype index = widgets_.indexOf(card) + step;
    if (key == Qt::Key_Left || key == Qt::Key_Right) return widgets_.value(index);
    QWidget* nearest = nullptr;
    const auto distanceTo = [card](const QWidget* other) {
        return std::abs(other->x() - card->x());
    };
    for (; QWidget* other = widgets_.value(index); index += step) {
        if (other->y() == card->y()) continue;
        if (nearest && other->y() != nearest->y()) break;
        if (!nearest || distanceTo(other) < distanceTo(nearest)) nearest = other;
    }
    return nearest;
}

bool GroupedGrid::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Left && key != Qt::Key_Right && key != Qt::Key_Up && key != Qt::Key_Down)
        return false;
    QWidget* next = neighborOf(static_cast<QWidget*>(watched), key);
    // At the edge of the grid, the key scrolls the page.
    event->setAccepted(next != nullptr);
    if (!next) return true;
    next->setFocus(Qt::TabFocusReason);
    for (QWidget* parent = parentWidget(); parent; parent = parent->parentWidget()) {
        if (auto* area = qobject_cast<QScrollArea*>(parent))
            area->ensureWidgetVisible(next, 0, look_.pixels(28));
    }
    return true;
}

}  // namespace lockstep::window
