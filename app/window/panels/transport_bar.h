// SPDX-License-Identifier: GPL-3.0-or-later
// Inspect's row below the diagram: the Step buttons, the timeline, the branches, the pace and the
// speed.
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

    QPushButton* stepButton() { return step_; }
    QPushButton* backButton() { return back_; }
    QPushButton* branchButton() { return branch_; }
    QPushButton* speedButton() { return speed_; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();
    void showSpeed();
    void showPosition();
    void addSpeeds(QMenu& menu);
    void addBranches(QMenu& menu);

    Session& session_;
    const Look& look_;
    QPushButton* back_;
    QPushButton* step_;
    QPushButton* branch_;
    QPushButton* guided_;
    QPushButton* steady_;
    QWidget* pace_;
    QPushButton* speed_;
};

}  // namespace lockstep::window
