// SPDX-License-Identifier: GPL-3.0-or-later
// One line of a goal's checklist: status, label, current value and target.
#pragma once

#include <QWidget>

#include "session/task/goal_checklist.h"
#include "window/look.h"

namespace lockstep::window {

class ConditionRow final : public QWidget {
public:
    ConditionRow(const Look& look, QWidget* parent);

    void setRow(const session::ChecklistRow& row);
    // Without a box or a meter, and with the target beside the value.
    void setCompact(bool compact);

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Geometry {
        QRect label;
        QRect value;
        QRect target;
        int height = 0;
    };

    Geometry geometryFor(int width) const;
    QString targetText() const;
    QFont labelFont() const;
    QFont valueFont() const;
    QFont targetFont() const;
    void paintMeter(QPainter& painter, const QRect& line, const QColor& color) const;

    const Look& look_;
    session::ChecklistRow row_;
    QString widestValue_;  // so far, so that the label does not rewrap as the value changes
    bool compact_ = false;
};

}  // namespace lockstep::window
