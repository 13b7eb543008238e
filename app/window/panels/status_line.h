// SPDX-License-Identifier: GPL-3.0-or-later
// The middle of the header: a message that answers a command for a few seconds, and the way back to
// an open lesson. It never describes the run.
#pragma once

#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QWidget>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class StatusLine final : public QWidget {
    Q_OBJECT

public:
    StatusLine(Session& session, const Look& look, QWidget* parent = nullptr);

    QString text() const { return message_; }
    QPushButton* lessonButton() { return lesson_; }

Q_SIGNALS:
    // A message is too long for the header.
    void overflowed(const QString& message);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void say(const QString& message);
    void layOutText();
    void showLessonButton();

    Session& session_;
    QString message_;
    QLabel* text_;
    QPushButton* lesson_;
    QTimer expiry_;
};

}  // namespace lockstep::window
