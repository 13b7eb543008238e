// SPDX-License-Identifier: GPL-3.0-or-later
// One clear line about what went wrong or well, without a dialog in the way.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QTimer>
#include <QToolButton>

namespace lockstep::window {

class Banner final : public QFrame {
    Q_OBJECT

public:
    explicit Banner(QWidget* parent = nullptr);

    // Stays until it is closed or the screen changes.
    void complain(const QString& line);
    // Goes by itself.
    void inform(const QString& line);
    // Call when the screen changes. A message that has not been painted yet is about the new one.
    void dismissIfSeen();
    QString text() const { return text_->text(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QLabel* text_;
    QToolButton* close_;
    QTimer hide_;
    bool isSeen_ = false;
};

}  // namespace lockstep::window
