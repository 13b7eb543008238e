// SPDX-License-Identifier: GPL-3.0-or-later
// Cards in as many columns as fit, optionally in groups with headings. Small groups share a row.
// The arrow keys move between the cards.
#pragma once

#include <QLabel>
#include <QWidget>
#include <vector>

#include "window/look.h"

namespace lockstep::window {

class GroupedGrid : public QWidget {
    Q_OBJECT

public:
    // The lengths are at scale 1.
    struct Metrics {
        int minCardWidth = 200;
        int maxColumns = 5;
        int gap = 10;
    };

    GroupedGrid(const Look& look, Metrics metrics, QWidget* parent = nullptr);

    // The cards that are added from now on belong under this heading. With `fillsRow`, they
    // grow to take a whole row.
    void beginGroup(const QString& heading, bool fillsRow = false);
    void addCard(QWidget* card);

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Group {
        QLabel* heading;
        int first;  // the index of its first card
        int size;
        bool fillsRow;
    };
    struct Geometry {
        std::vector<QRect> cards;
        std::vector<QRect> headings;
    };

    std::vector<QPoint> cellsFor(int columns) const;
    Geometry geometryFor(int width) const;
    void arrange();
    QWidget* neighborOf(QWidget* card, int key) const;

    const Look& look_;
    Metrics metrics_;
    QList<QWidget*> widgets_;
    std::vector<Group> groups_;
};

}  // namespace lockstep::window
