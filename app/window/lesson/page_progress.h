// SPDX-License-Identifier: GPL-3.0-or-later
// One segment for each page of a lesson, filled up to the current page.
#pragma once

#include <QPainter>
#include <QProgressBar>
#include <algorithm>

#include "window/look.h"

namespace lockstep::window {

class PageProgress final : public QProgressBar {
public:
    PageProgress(const Look& look, QWidget* parent) : QProgressBar(parent), look_(look) {}

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        const double pages = std::max(1, maximum());
        const double gap = std::min<double>(look_.pixels(4), width() / pages / 3);
        const double pitch = (width() + gap) / pages;
        const double radius = height() / 2.0;
        for (int page = 0; page < maximum(); ++page) {
            painter.setBrush(
                look_.color(page < value() ? drawing::Ink::accent : drawing::Ink::line));
            painter.drawRoundedRect(QRectF(page * pitch, 0, pitch - gap, height()), radius, radius);
        }
    }

private:
    const Look& look_;
};

}  // namespace lockstep::window
