// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's playback row: step and play buttons, the timeline, the position and the speed.
#pragma once

#include <QLabel>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>
#include <QWidget>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class TransportBar final : public QWidget {
    Q_OBJECT

public:
    TransportBar(Session& session, const Look& look, QWidget* timeline, QWidget* parent);

    // A switch of the window's, with what it says where there is room.
    void addSwitch(QAction* action, const QString& words);

    QPushButton* playButton() { return play_; }
    QPushButton* stepButton() { return step_; }
    QPushButton* backButton() { return back_; }
    QToolButton* nextButton() { return next_; }
    QSlider* speedSlider() { return speed_; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void build(QWidget* timeline);
    void fit();
    void layOut();
    void showPlace();
    void showPlayback();

    Session& session_;
    const Look& look_;
    QToolButton* previous_;
    QPushButton* back_;
    QPushButton* play_;
    QPushButton* step_;
    QToolButton* next_;
    QToolButton* switch_ = nullptr;
    QString switchWords_;
    QToolButton* pace_;
    QSlider* speed_;
    QLabel* speedText_;
    QLabel* place_;
    bool snug_ = false;
    bool compact_ = false;
    bool tight_ = false;  // as narrow as the stage gets
};

}  // namespace lockstep::window
