// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons of a presentation. They never take the focus, so that a clicker keeps working, and
// each has a key.
#pragma once

#include <QBoxLayout>
#include <QFrame>
#include <QPropertyAnimation>
#include <QPushButton>
#include <QTimer>
#include <vector>

#include "session/presentation/presentation_actions.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class PresentationWindow;

// Navigation and the topic's main actions.
class PresentationToolbar final : public QFrame {
    Q_OBJECT

public:
    PresentationToolbar(PresentationWindow& audience, const Look& look, QWidget* parent);

    // Floats over the slide while the pointer moves, and fades after it stops.
    void followPointer();
    bool isUnderPointer() const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    void wake();
    void fadeOut();
    void openMenu(const QWidget& button);

    PresentationWindow& audience_;
    const Look& look_;
    QPushButton* play_ = nullptr;
    QHBoxLayout* actionRow_ = nullptr;
    std::vector<session::PresentationAction> actions_;
    QTimer idle_;
    QPropertyAnimation fade_;
    QPoint pointer_;
};

// Shows the way back for as long as the presenter has left the slide.
QWidget* makeWhatIfBar(PresentationWindow& audience, QWidget* parent);

}  // namespace lockstep::window
