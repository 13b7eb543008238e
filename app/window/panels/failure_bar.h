// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

// Says which invariant the run violates, where and how, and offers to go there or to fix the flaw.
// It is hidden while all invariants hold.
class FailureBar final : public QFrame {
    Q_OBJECT

public:
    FailureBar(Session& session, const Look& look, QWidget* parent = nullptr);

    QString text() const { return text_->text(); }
    QPushButton* restoreButton() { return restore_; }

private:
    void refresh();
    void applyLook();

    Session& session_;
    const Look& look_;
    QLabel* text_;
    QPushButton* go_;
    QPushButton* watch_;
    QPushButton* restore_;
    // Of the failure that is shown.
    struct Place {
        const Timeline* run = nullptr;
        int branch = 0;
        Step step = 0;
        bool operator==(const Place&) const = default;
    };
    Place place_;
    Step step_ = 0;
};

}  // namespace lockstep::window
