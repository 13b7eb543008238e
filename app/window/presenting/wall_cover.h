// SPDX-License-Identifier: GPL-3.0-or-later
// What lies over the presentation: black, a frozen picture, a light around the mouse, and what the
// teacher draws.
#pragma once

#include <QPixmap>
#include <QPolygonF>
#include <QTimer>
#include <QWidget>
#include <functional>
#include <optional>
#include <vector>

#include "window/look.h"

namespace lockstep::window {

class PresentationOverlay final : public QWidget {
    Q_OBJECT

public:
    // Over all of the presentation.
    PresentationOverlay(const Look& look, QWidget* audience);

    void setBlack(bool black);
    // Shows this picture until it is let go, whatever happens below.
    void freeze(const QPixmap& picture);
    void thaw() { freeze({}); }
    bool isFrozen() const { return !frozen_.isNull(); }

    // Everything but a circle around the mouse grows dim.
    void setSpotlight(bool on);
    bool hasSpotlight() const { return spotlight_.isActive(); }
    // The mouse position, from 0 to 1, while the mouse is over the presenter view's preview.
    void setPointer(std::function<std::optional<QPointF>()> elsewhere) {
        elsewhere_ = std::move(elsewhere);
    }

    // With the pen in hand the mouse draws.
    void setPen(bool inHand);
    bool hasPen() const { return hasPen_; }
    void wipe();
    std::size_t strokes() const { return strokes_.size(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void applyState();
    QPointF pointer() const;
    void paintSpotlight(QPainter& painter) const;

    const Look& look_;
    bool isBlack_ = false;
    bool hasPen_ = false;
    QPixmap frozen_;
    QTimer spotlight_;  // follows the mouse as long as it is on
    std::function<std::optional<QPointF>()> elsewhere_;
    std::vector<QPolygonF> strokes_;  // in parts of the presentation's size
};

}  // namespace lockstep::window
