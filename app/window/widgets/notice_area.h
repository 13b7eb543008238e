// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of a window's layout that hold its banners. It is as tall as their text needs, so they
// cover nothing. If they would take most of the window, it scrolls.
#pragma once

#include <QBoxLayout>
#include <QPointer>
#include <QScrollArea>
#include <vector>

namespace lockstep::window {

class NoticeArea final : public QScrollArea {
public:
    // Inserts itself into `home` at this index. The notices are stacked from the top down.
    NoticeArea(QBoxLayout& home, int index, const std::vector<QWidget*>& notices);

    // Moves into this widget's layout whenever it is visible. Below a diagram, which can give up
    // the space, a banner then moves no control.
    void prefer(QWidget& slot);
    // It scrolls instead of growing past this height.
    void limitHeight(int height);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void place();
    void fit();

    QBoxLayout& home_;
    int index_;
    int heightLimit_ = QWIDGETSIZE_MAX;
    QPointer<QWidget> slot_;
};

}  // namespace lockstep::window
