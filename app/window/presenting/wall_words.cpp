// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_words.h"

#include <QPainter>
#include <algorithm>

#include "publish/save.h"
#include "theme/figure_painter.h"

namespace lockstep::window {

PresentationText::PresentationText(StopPlayer& player, Session& session, const Look& look,
                                   const figures::FigureCatalog& figures, QWidget* parent)
    : QWidget(parent),
      LiveDeck(player, session.simulation(), figures, publish::imageDecoder()),
      session_(session),
      look_(look) {
    setFocusPolicy(Qt::NoFocus);
    pageChanged.subscribe([this] {
        update();
        Q_EMIT pageTurned();
    });
    connect(&look_, &Look::changed, this, qOverload<>(&QWidget::update));
    refresh({});
}

void PresentationText::refresh(const Options& options) {
    layOut(options);
    setAccessibleName(words());
    setAccessibleDescription(QString::fromStdString(chart().title));
    update();
}

void PresentationText::setMenuWidth(int pixels) {
    menuWidth_ = std::min(pixels, width() * 3 / 4);
    update();
}

void PresentationText::setOutline(std::optional<drawing::Rect> area) {
    outline_ = area;
    update();
}

QTransform PresentationText::slideTransform(int menuWidth) const {
    const drawing::Size full = page().size;
    // A menu takes most of the empty side margins before the slide has to scale down.
    const bool usesMargins =
        menuWidth > 0 && !isLive() && slide().layout != lesson::SlideLayout::image;
    const double needed = full.width - (usesMargins ? 1.5 * slides::bodyArea(full).x : 0);
    const double available = width() - menuWidth;
    const double scale =
        std::min({available / needed, width() / full.width, height() / full.height});
    return QTransform::fromTranslate((available - full.width * scale) / 2,
                                     (height() - full.height * scale) / 2)
        .scale(scale, scale);
}

QRect PresentationText::toWidget(const drawing::Rect& area) const {
    return slideTransform(menuWidth_)
        .mapRect(QRectF(area.x, area.y, area.width, area.height))
        .toRect();
}

void PresentationText::paintEvent(QPaintEvent*) {
    if (session_.isSettingUp()) return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    // A menu takes its room from a live run's diagram, and the headline stays as it is.
    const bool keepsSize = menuWidth_ > 0 && isLive() && chart().marks.empty();
    painter.setTransform(slideTransform(keepsSize ? 0 : menuWidth_));
    theme::FigurePainter(painter, look_.theme()).paint(page(), false);
    if (!outline_) return;
    constexpr double lineWidth = 3;
    constexpr double corner = 14;
    painter.setPen(QPen(look_.color(drawing::Ink::accent), lineWidth));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(outline_->x, outline_->y, outline_->width, outline_->height),
                            corner, corner);
}

}  // namespace lockstep::window
