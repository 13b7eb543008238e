// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/notice_area.h"

#include <QEvent>
#include <algorithm>

namespace lockstep::window {

NoticeArea::NoticeArea(QWidget& pages, QWidget& diagram, const std::vector<QWidget*>& notices,
                       const Look& look)
    : pages_(pages), diagram_(diagram), notices_(notices), look_(look) {
    pages.installEventFilter(this);
    diagram.installEventFilter(this);
    for (QWidget* notice : notices) {
        notice->setProperty("isFloating", true);
        notice->installEventFilter(this);
    }
}

bool NoticeArea::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::Show || type == QEvent::Hide || type == QEvent::Resize ||
        type == QEvent::LayoutRequest)
        place();
    return false;
}

void NoticeArea::place() {
    const int gap = look_.pixels(8);
    const int footerHeight = look_.pixels(76);
    const QRect area = diagram_.isVisible()
                           ? QRect(diagram_.mapTo(pages_.parentWidget(), QPoint()), diagram_.size())
                           : pages_.geometry().adjusted(0, 0, 0, -footerHeight);
    const int width = std::min(look_.pixels(680), area.width() - 2 * gap);
    int top = area.bottom();
    for (QWidget* notice : notices_) {
        if (notice->isHidden()) continue;
        const int height = notice->heightForWidth(width);
        top = std::max(0, top - height - gap);
        notice->setGeometry(area.center().x() - width / 2, top, width, height);
        notice->raise();
    }
}

}  // namespace lockstep::window
