// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/status_icon.h"

namespace lockstep::window {

void paintStatusIcon(QPainter& painter, const Look& look, const QRectF& place, bool isGood) {
    const drawing::Ink ink = isGood ? drawing::Ink::yes : drawing::Ink::no;
    painter.setPen(Qt::NoPen);
    painter.setBrush(look.color(ink));
    painter.drawEllipse(place);
    const auto at = [&](double x, double y) {
        return place.topLeft() + QPointF(x * place.width(), y * place.height());
    };
    painter.setPen(
        QPen(look.color(ink.on()), place.width() / 9, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (isGood) {
        painter.drawPolyline(QPolygonF{at(0.28, 0.52), at(0.44, 0.67), at(0.72, 0.36)});
    } else {
        painter.drawLine(at(0.33, 0.33), at(0.67, 0.67));
        painter.drawLine(at(0.67, 0.33), at(0.33, 0.67));
    }
}

void paintArrowIcon(QPainter& painter, const QRectF& place, const QColor& color) {
    const double arm = place.width() / 5;
    const QPointF tip = place.center() + QPointF(arm, 0);
    painter.setPen(QPen(color, place.width() / 12, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(place.adjusted(1, 1, -1, -1));
    painter.drawLine(tip - QPointF(2 * arm, 0), tip);
    painter.drawPolyline(QPolygonF{tip - QPointF(arm, arm), tip, tip - QPointF(arm, -arm)});
}

}  // namespace lockstep::window
