// SPDX-License-Identifier: GPL-3.0-or-later
// One clear line about what went wrong or well, without a dialog in the way.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QToolButton>

namespace lockstep::window {

class Banner final : public QFrame {
    Q_OBJECT

public:
    explicit Banner(QWidget* parent = nullptr);

    // Stays until it is closed or the screen changes.
    void complain(const QString& line);
    // Disappears after a few seconds. `action` labels button(), which is hidden without one.
    void inform(const QString& line, const QString& action = {});
    QPushButton* button() { return action_; }
    // Call when the screen changes. A message that has not been painted yet is about the new one.
    void dismissIfSeen();
    QString text() const { return text_->text(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QLabel* text_;
    QPushButton* action_;
    QToolButton* close_;
    QTimer hide_;
    bool isSeen_ = false;
};

}  // namespace lockstep::window
