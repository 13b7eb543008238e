// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/forms/form_widget.h"

#include <QGridLayout>
#include <QScreen>
#include <algorithm>

#include "window/widgets/roles.h"

namespace lockstep::window {

const session::OpenForm* FormWidget::current() const {
    const session::OpenForm* open = isDetached_ ? nullptr : host_.form();
    return open && open->id == id_ ? open : nullptr;
}

void FormWidget::pressButton(std::size_t index) const {
    if (current()) host_.pressButton(index);
}

void FormWidget::dismiss() const {
    if (current()) host_.leaveForm();
}

QWidget* makeFormHeading(const figures::Form& form, const char* titleRole, QWidget* parent) {
    auto* heading = new QWidget(parent);
    auto* grid = new QGridLayout(heading);
    grid->setContentsMargins({});
    grid->setHorizontalSpacing(14);
    grid->setVerticalSpacing(3);
    grid->setColumnStretch(1, 1);
    const auto label = [heading](const std::string& text, const char* role) {
        QLabel* made = plainLabel(QString::fromStdString(text), role, nullptr, heading);
        made->setWordWrap(text.size() > 48);
        return made;
    };
    if (!form.title.empty()) grid->addWidget(label(form.title, titleRole), 0, 0, 1, 2);
    int row = 1;
    for (const auto& [name, value] : form.details) {
        if (name.empty()) {
            grid->addWidget(label(value, ""), row++, 0, 1, 2);
            continue;
        }
        grid->addWidget(label(name, "muted"), row, 0, Qt::AlignTop);
        grid->addWidget(label(value, ""), row++, 1);
    }
    return heading;
}

QPoint placeNear(const QRect& anchor, QSize size, const QRect& bounds) {
    constexpr int gap = 6;
    constexpr int tallAnchor = 64;
    const int maxX = bounds.right() - size.width();
    const int maxY = bounds.bottom() - size.height();
    QPoint place(anchor.left(), anchor.bottom() + gap);
    if (place.y() > maxY) place.setY(anchor.top() - gap - size.height());
    if (anchor.height() > tallAnchor || place.y() < bounds.top()) {
        place = {anchor.right() + gap, anchor.top()};
        if (place.x() > maxX) place.setX(anchor.left() - gap - size.width());
    }
    return {std::max(bounds.left(), std::min(place.x(), maxX)),
            std::max(bounds.top(), std::min(place.y(), maxY))};
}

QRect popupBounds(const QWidget& window, QSize size) {
    const QRect screen = window.screen()->availableGeometry();
    const QRect visible = window.geometry() & screen;
    return size.width() < visible.width() && size.height() < visible.height() ? visible : screen;
}

}  // namespace lockstep::window
