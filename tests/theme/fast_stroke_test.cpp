// SPDX-License-Identifier: GPL-3.0-or-later
#include "theme/fast_stroke.h"

#include <gtest/gtest.h>

#include <QImage>
#include <algorithm>
#include <cstdlib>
#include <vector>

namespace lockstep::theme {
namespace {

std::vector<QPainterPath> samplePaths() {
    std::vector<QPainterPath> paths(5);
    paths[0].addEllipse({50, 50}, 33.3, 33.3);
    paths[1].addRoundedRect(10.5, 20, 70, 31.2, 8, 8);
    paths[2].addPolygon(QList<QPointF>{{-40, -7}, {90, 61}, {12, 61}, {12, 4000}});
    paths[3].moveTo(5, 90);
    paths[3].cubicTo(150, -40, -50, -40, 95, 90);
    paths[4].addPolygon(QList<QPointF>{{3, 40}, {97, 41}});
    return paths;
}

QImage stroked(const QPainterPath& path, double width, double ratio, bool isFast) {
    QImage image(200, 200, QImage::Format_RGB32);
    image.setDevicePixelRatio(ratio);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(QRect(0, 8, 96, 88));
    painter.translate(3.3, 1.7);
    painter.scale(1.1, 1.1);
    painter.setOpacity(0.8);
    if (isFast) {
        strokeFast(painter, path, Qt::black, width);
    } else {
        painter.strokePath(path,
                           QPen(Qt::black, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    }
    return image;
}

TEST(FastStroke, LooksLikeQtsStroke) {
    constexpr int maxDifference = 255 / 3;  // Qt's curves are up to a quarter of a pixel off
    for (const QPainterPath& path : samplePaths()) {
        for (const double width : {1.0, 2.6, 14.0}) {
            for (const double ratio : {1.0, 1.25, 2.0}) {
                const QImage fast = stroked(path, width, ratio, true);
                const QImage exact = stroked(path, width, ratio, false);
                int worst = 0;
                double fastInk = 0;
                double exactInk = 0;
                for (int y = 0; y < fast.height(); ++y) {
                    for (int x = 0; x < fast.width(); ++x) {
                        const int one = 255 - qRed(fast.pixel(x, y));
                        const int other = 255 - qRed(exact.pixel(x, y));
                        worst = std::max(worst, std::abs(one - other));
                        fastInk += one;
                        exactInk += other;
                    }
                }
                EXPECT_LE(worst, maxDifference) << width << " wide at " << ratio;
                EXPECT_NEAR(fastInk / exactInk, 1, 0.04) << width << " wide at " << ratio;
            }
        }
    }
}

}  // namespace
}  // namespace lockstep::theme
