// SPDX-License-Identifier: GPL-3.0-or-later
// The run as a strip, a step beside the other: eras as bands, milestones and broken claims as
// marks, branches as lanes below. Drag to scrub.
#pragma once

#include <QAbstractSlider>
#include <optional>
#include <vector>

#include "figures/catalog.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class TimelineStrip final : public QAbstractSlider {
    Q_OBJECT

public:
    TimelineStrip(Session& session, const Look& look, const figures::FigureCatalog& figures,
                  QWidget* parent = nullptr);

    QSize sizeHint() const override;
    // Where a step is, in pixels; for tests too.
    double placeOf(double step) const;
    Step stepAt(double place) const;
    // What a band is called: "term 3", or "down".
    QString eraLabel(std::uint32_t era) const;

    // A numbered flag above the strip, for a stop of the lesson that is being edited.
    struct StopFlag {
        std::size_t stop = 0;  // from 0
        Step step = 0;
        bool isSelected = false;
    };
    // The strip makes room for flags unless it is given std::nullopt.
    void setStopFlags(std::optional<std::vector<StopFlag>> flags);
    // One rectangle for each flag, in the order of their steps.
    std::vector<QRectF> flagRects() const;

Q_SIGNALS:
    void stopClicked(std::size_t stop);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Lane {
        int branch = 0;
        Step from = 0;
        Step to = 0;
        QString name;
    };

    void readHistory();
    void follow();
    void readLanes();
    void paintEras(QPainter& painter, const QRectF& bar);
    void paintMarks(QPainter& painter, const QRectF& bar);
    void paintFlags(QPainter& painter, const QRectF& bar);
    void paintLanes(QPainter& painter);
    void paintHandle(QPainter& painter, const QRectF& bar);
    QRectF barRect() const;
    QRectF laneRect(std::size_t lane) const;
    int laneUnder(QPointF place) const;
    QString tipAt(QPointF place) const;
    double handleStep() const;

    Session& session_;
    const Look& look_;
    const figures::FigureCatalog& figures_;
    std::vector<Mark> marks_;
    std::vector<Step> flawedSteps_;
    std::vector<EraChange> eras_;
    std::vector<Break> breaks_;
    std::vector<Lane> lanes_;
    std::optional<std::vector<StopFlag>> flags_;
    double span_ = 24;  // steps from end to end
    bool dragging_ = false;
};

}  // namespace lockstep::window
