// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/notice_area.h"

#include <QEvent>
#include <algorithm>

#include "window/call_later.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

NoticeArea::NoticeArea(QBoxLayout& home, int index, const std::vector<QWidget*>& notices)
    : home_(home), index_(index) {
    auto* content = new QWidget;
    QVBoxLayout* column = columnIn(content);
    for (QWidget* notice : notices)
        column->addWidget(notice);
    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    home_.insertWidget(index_, this);
    for (QWidget* notice : notices)
        notice->installEventFilter(this);
    window()->installEventFilter(this);
    fit();
}

void NoticeArea::prefer(QWidget& slot) {
    slot_ = &slot;
    slot.installEventFilter(this);
}

void NoticeArea::limitHeight(int height) {
    heightLimit_ = height;
    fit();
}

void NoticeArea::place() {
    const bool usesSlot = slot_ && slot_->isVisible();
    if (usesSlot == (parentWidget() == slot_)) return;
    usesSlot ? slot_->layout()->addWidget(this) : home_.insertWidget(index_, this);
    show();
}

void NoticeArea::fit() {
    const QLayout* rows = widget()->layout();
    const int needed = rows->isEmpty()             ? 0
                       : rows->hasHeightForWidth() ? rows->totalHeightForWidth(width())
                                                   : rows->totalSizeHint().height();
    const int limit = std::min(heightLimit_, window()->height() * 2 / 5);
    setVerticalScrollBarPolicy(needed > limit ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    setFixedHeight(std::min(needed, limit));
}

void NoticeArea::resizeEvent(QResizeEvent* event) {
    QScrollArea::resizeEvent(event);
    fit();
}

bool NoticeArea::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (watched == slot_) {
        // Not at once, because Qt is still showing or hiding the slot's children.
        if (type == QEvent::Show || type == QEvent::Hide) callQueued(this, [this] { place(); });
    } else if ((watched == widget() && type == QEvent::LayoutRequest) ||
               (watched == window() && type == QEvent::Resize) ||
               (watched->parent() == widget() && type == QEvent::HideToParent)) {
        fit();
    }
    return QScrollArea::eventFilter(watched, event);
}

}  // namespace lockstep::window
