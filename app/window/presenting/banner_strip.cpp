// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/banner_strip.h"

#include <QEvent>
#include <algorithm>

#include "window/widgets/banner.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

// Leaves the title's whole height to the text.
void narrow(const QWidget& banner) {
    const QMargins margins = banner.layout()->contentsMargins();
    banner.layout()->setContentsMargins(margins.left(), 0, margins.right(), 0);
}

}  // namespace

BannerStrip::BannerStrip(const std::vector<QWidget*>& banners, QWidget* parent)
    : QWidget(parent), banners_(banners), area_(new NoticeArea(*columnIn(this), 0, banners)) {
    layout()->setAlignment(Qt::AlignTop);
    area_->setObjectName("notices");
    area_->installEventFilter(this);
    for (QWidget* banner : banners_)
        banner->installEventFilter(this);
}

void BannerStrip::coverTitle(QSize size) {
    for (QWidget* banner : banners_)
        banner->setMinimumHeight(size.height());
    area_->limitHeight(size.height());
    resize(size.width(), height());
    fit();
}

void BannerStrip::fit() {
    for (const QWidget* banner : banners_) {
        narrow(*banner);
        for (const BannerRow* row : banner->findChildren<BannerRow*>())
            narrow(*row);
    }
    const auto first = std::ranges::find(banners_, false, &QWidget::isHidden);
    resize(width(), first == banners_.end() ? 0 : std::min((*first)->height(), area_->height()));
}

bool BannerStrip::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::Resize || type == QEvent::ShowToParent || type == QEvent::HideToParent ||
        type == QEvent::LayoutRequest)
        fit();
    return QWidget::eventFilter(watched, event);
}

}  // namespace lockstep::window
