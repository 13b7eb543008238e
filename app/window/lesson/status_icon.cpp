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

}  // namespace lockstep::window
