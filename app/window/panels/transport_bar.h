// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's playback row: step and play buttons, the timeline, the pace and the speed.
#pragma once

#include <QPushButton>
#include <QWidget>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class TransportBar final : public QWidget {
    Q_OBJECT

public:
    TransportBar(Session& session, const Look& look, QWidget* timeline, QWidget* parent);

    QPushButton* playButton() { return play_; }
    QPushButton* stepButton() { return step_; }
    QPushButton* backButton() { return back_; }
    QPushButton* nextButton() { return next_; }
    QPushButton* speedButton() { return speed_; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();
    void showPlayback();
    void addSpeeds(QMenu& menu);

    Session& session_;
    const Look& look_;
    QPushButton* back_;
    QPushButton* play_;
    QPushButton* step_;
    QPushButton* next_;
    QPushButton* guided_;
    QPushButton* steady_;
    QWidget* pace_;
    QPushButton* speed_;
    bool hasLabels_ = true;
};

}  // namespace lockstep::window
