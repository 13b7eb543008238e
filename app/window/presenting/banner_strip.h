// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the first visible banner over a slide's title, so that it never moves the slide.
#pragma once

#include <QWidget>
#include <vector>

#include "window/widgets/notice_area.h"

namespace lockstep::window {

class BannerStrip final : public QWidget {
public:
    BannerStrip(const std::vector<QWidget*>& banners, QWidget* parent);

    // A banner hides the whole title. Text that needs more space scrolls.
    void coverTitle(QSize size);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fit();

    std::vector<QWidget*> banners_;
    NoticeArea* area_ = nullptr;
};

}  // namespace lockstep::window
