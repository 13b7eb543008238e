// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/icons.h"

#include <QIconEngine>
#include <QPainterPath>
#include <cmath>

namespace lockstep::window {

using drawing::Ink;

namespace {

QPainterPath triangle(double left, double right) {
    QPainterPath path;
    path.moveTo(left, 0.15);
    path.lineTo(right, 0.5);
    path.lineTo(left, 0.85);
    path.closeSubpath();
    return path;
}

void paintLines(QPainter& painter, const QColor& color, std::initializer_list<QLineF> lines) {
    painter.setPen(QPen(color, 0.11, Qt::SolidLine, Qt::RoundCap));
    for (const QLineF& line : lines)
        painter.drawLine(line);
}

// A filled circle with these lines cut out of it.
void paintBadge(QPainter& painter, std::initializer_list<QLineF> lines) {
    // Path operations lose precision in a unit square.
    constexpr double enlargement = 100;
    QPainterPathStroker stroker;
    stroker.setWidth(0.13 * enlargement);
    stroker.setCapStyle(Qt::RoundCap);
    QPainterPath badge;
    badge.addEllipse(QRectF(0, 0, enlargement, enlargement));
    for (const QLineF& line : lines) {
        QPainterPath stroke(line.p1() * enlargement);
        stroke.lineTo(line.p2() * enlargement);
        badge -= stroker.createStroke(stroke);
    }
    painter.scale(1 / enlargement, 1 / enlargement);
    painter.drawPath(badge);
}

// Vectors in a unit square, sharp at every size.
class SignEngine final : public QIconEngine {
public:
    SignEngine(Sign sign, const QColor& color, const QColor& disabled)
        : sign_(sign), color_(color), disabled_(disabled) {}

    QIconEngine* clone() const override { return new SignEngine(*this); }

    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State state) override {
        QPixmap picture(size);
        picture.fill(Qt::transparent);
        QPainter painter(&picture);
        paint(&painter, QRect(QPoint(), size), mode, state);
        return picture;
    }

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override {
        const QColor color = mode == QIcon::Disabled ? disabled_ : color_;
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        const double side = std::min(rect.width(), rect.height());
        painter->translate(QRectF(rect).center() - QPointF(side / 2, side / 2));
        painter->scale(side, side);
        painter->setPen(Qt::NoPen);
        painter->setBrush(color);
        switch (sign_) {
            case Sign::play: painter->drawPath(triangle(0.22, 0.86)); break;
            case Sign::pause:
                painter->drawRoundedRect(QRectF(0.22, 0.16, 0.2, 0.68), 0.05, 0.05);
                painter->drawRoundedRect(QRectF(0.58, 0.16, 0.2, 0.68), 0.05, 0.05);
                break;
            case Sign::toNext:
                painter->drawPath(triangle(0.1, 0.66));
                painter->drawRoundedRect(QRectF(0.74, 0.15, 0.13, 0.7), 0.04, 0.04);
                break;
            case Sign::toPrevious:
                painter->drawPath(triangle(0.9, 0.34));
                painter->drawRoundedRect(QRectF(0.13, 0.15, 0.13, 0.7), 0.04, 0.04);
                break;
            case Sign::menu:
                paintLines(
                    *painter, color,
                    {{0.12, 0.25, 0.88, 0.25}, {0.12, 0.5, 0.88, 0.5}, {0.12, 0.75, 0.88, 0.75}});
                break;
            case Sign::home:
                painter->drawPolygon(QPolygonF({{0.5, 0.06}, {0.98, 0.52}, {0.02, 0.52}}));
                painter->drawRect(QRectF(0.17, 0.46, 0.66, 0.18));
                for (const double left : {0.17, 0.6})
                    painter->drawRect(QRectF(left, 0.5, 0.23, 0.42));
                break;
            case Sign::milestone:
                painter->drawPolygon(
                    QPolygonF({{0.5, 0.12}, {0.88, 0.5}, {0.5, 0.88}, {0.12, 0.5}}));
                break;
            case Sign::chevron:
                paintLines(*painter, color, {{0.22, 0.38, 0.5, 0.66}, {0.5, 0.66, 0.78, 0.38}});
                break;
            case Sign::chevronRight:
                paintLines(*painter, color, {{0.38, 0.22, 0.66, 0.5}, {0.66, 0.5, 0.38, 0.78}});
                break;
            case Sign::holds:
                paintBadge(*painter, {{0.29, 0.52, 0.44, 0.67}, {0.44, 0.67, 0.72, 0.36}});
                break;
            case Sign::violated:
                paintBadge(*painter, {{0.33, 0.33, 0.67, 0.67}, {0.33, 0.67, 0.67, 0.33}});
                break;
            case Sign::cross:
                paintLines(*painter, color, {{0.22, 0.22, 0.78, 0.78}, {0.22, 0.78, 0.78, 0.22}});
                break;
        }
        painter->restore();
    }

private:
    Sign sign_;
    QColor color_;
    QColor disabled_;
};

}  // namespace

QIcon iconFor(Sign sign, const Look& look, drawing::Ink ink) {
    return QIcon(new SignEngine(sign, look.color(ink), look.color(drawing::Ink::line)));
}

}  // namespace lockstep::window
