// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/flow_layout.h"

#include <QWidget>
#include <algorithm>

namespace lockstep::window {

LessonFlowLayout::LessonFlowLayout(QWidget* parent, int spacing) : QLayout(parent) {
    setContentsMargins(0, 0, 0, 0);
    setSpacing(spacing);
}

LessonFlowLayout::~LessonFlowLayout() {
    for (QLayoutItem* item : items_)
        delete item;
}

void LessonFlowLayout::addItem(QLayoutItem* item) { items_.push_back(item); }

QLayoutItem* LessonFlowLayout::itemAt(int index) const {
    return index >= 0 && index < count() ? items_[static_cast<std::size_t>(index)] : nullptr;
}

QLayoutItem* LessonFlowLayout::takeAt(int index) {
    QLayoutItem* item = itemAt(index);
    if (item) items_.erase(items_.begin() + index);
    return item;
}

int LessonFlowLayout::heightForWidth(int width) const {
    const QMargins margins = contentsMargins();
    const int inner = width - margins.left() - margins.right();
    return arrange({0, 0, inner, 0}, false) + margins.top() + margins.bottom();
}

QSize LessonFlowLayout::minimumSize() const {
    QSize size;
    for (const QLayoutItem* item : items_)
        size = size.expandedTo(item->minimumSize());
    return size.grownBy(contentsMargins());
}

void LessonFlowLayout::setGeometry(const QRect& room) {
    QLayout::setGeometry(room);
    arrange(room.marginsRemoved(contentsMargins()), true);
}

int LessonFlowLayout::arrange(const QRect& room, bool move) const {
    int top = room.y();
    int used = 0;  // by the line's items and the gap after each
    std::vector<QLayoutItem*> line;
    const auto finishLine = [&] {
        const int extra =
            isJustified_ ? (room.width() + spacing() - used) / static_cast<int>(line.size()) : 0;
        int left = room.x();
        int height = 0;
        for (QLayoutItem* item : line) {
            QSize size = item->sizeHint() + QSize(extra, 0);
            if (extra < 0 && item->hasHeightForWidth())
                size.setHeight(item->heightForWidth(size.width()));
            if (move) item->setGeometry({{left, top}, size});
            left += size.width() + spacing();
            height = std::max(height, size.height());
        }
        top += height + spacing();
        used = 0;
        line.clear();
    };
    for (QLayoutItem* item : items_) {
        // A hidden item takes no space.
        if (item->isEmpty()) continue;
        const int width = item->sizeHint().width();
        if (!line.empty() && used + width > room.width()) finishLine();
        line.push_back(item);
        used += width + spacing();
    }
    if (line.empty()) return 0;
    finishLine();
    return top - spacing() - room.y();
}

}  // namespace lockstep::window
