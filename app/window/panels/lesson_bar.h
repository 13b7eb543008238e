// SPDX-License-Identifier: GPL-3.0-or-later
// The bar below a lesson's diagram: the buttons that step the simulation, and the way to the
// sandbox.
#pragma once

#include <QBoxLayout>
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
    QPushButton* sandboxButton() { return sandbox_; }
    QPushButton* compareButton() { return compare_; }
    // A message that answers a command for a few seconds, or else the result of a comparison.
    QString said() const { return message_->text(); }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    bool isNarrow() const;
    void applyLook();
    void refresh();
    void say(const QString& message);

    Session& session_;
    const Look& look_;
    QBoxLayout* parts_;
    QHBoxLayout* buttons_;
    QLabel* message_;
    QPushButton* back_;
    QPushButton* step_;
    QPushButton* play_;
    QPushButton* sandbox_;
    QPushButton* compare_;
    QString told_;
    QTimer messageTimer_;
};

}  // namespace lockstep::window
