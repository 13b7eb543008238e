// SPDX-License-Identifier: GPL-3.0-or-later
// Floats the window's banners over the lower edge of the diagram, so that they move no control and
// leave the narration readable. On a page without a diagram, they float above its footer.
#pragma once

#include <QObject>
#include <QWidget>
#include <vector>

#include "window/look.h"

namespace lockstep::window {

class NoticeArea final : public QObject {
public:
    // The notices are siblings of `pages`, and are stacked from the bottom up.
    NoticeArea(QWidget& pages, QWidget& diagram, const std::vector<QWidget*>& notices,
               const Look& look);

    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void place();

    QWidget& pages_;
    QWidget& diagram_;
    std::vector<QWidget*> notices_;
    const Look& look_;
};

}  // namespace lockstep::window
