// SPDX-License-Identifier: GPL-3.0-or-later
// Below a lesson's picture: a step back, a step on, time that passes while there is some; and the
// way to all the rest.
#pragma once

#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QWidget>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class LessonBar final : public QWidget {
    Q_OBJECT

public:
    LessonBar(Session& session, const Look& look, QWidget* parent = nullptr);

    QPushButton* backButton() { return back_; }
    QPushButton* stepButton() { return step_; }
    QPushButton* playButton() { return play_; }
    QPushButton* workshopButton() { return workshop_; }
    // What was said in passing, for a few seconds.
    QString said() const { return words_; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyLook();
    void refresh();
    void say(const QString& sentence);

    Session& session_;
    const Look& look_;
    QPushButton* back_;
    QPushButton* step_;
    QPushButton* play_;
    QLabel* said_;
    QPushButton* workshop_;
    QString words_;
    QTimer passing_;
};

}  // namespace lockstep::window
