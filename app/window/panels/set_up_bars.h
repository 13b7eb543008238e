// SPDX-License-Identifier: GPL-3.0-or-later
// The widgets around the diagram during Set up.
#pragma once

#include <QBoxLayout>
#include <QFrame>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

// The hint, Undo and the examples. Both bars are visible only during Set up.
class SetUpToolbar final : public QWidget {
public:
    SetUpToolbar(Session& session, const Look& look, QWidget* parent);

protected:
    void resizeEvent(QResizeEvent*) override { refresh(); }

private:
    void refresh();
    void fillExamples();

    Session& session_;
    const Look& look_;
    QLabel* hint_;
    QPushButton* undo_;
    QPushButton* redo_;
    QPushButton* examples_;
};

// Cancel, "Can this happen?" with its progress and answer, and Run from here.
class SetUpFooter final : public QWidget {
public:
    SetUpFooter(Session& session, const Look& look, QWidget* parent);

protected:
    void resizeEvent(QResizeEvent*) override { refresh(); }
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    void showMessage(const session::SetUpView& view);

    Session& session_;
    const Look& look_;
    QBoxLayout* parts_;
    QLabel* sign_;
    QLabel* title_;
    QLabel* text_;
    QProgressBar* busy_;
    QPushButton* cancel_;
    QPushButton* ask_;  // also stops the search, and shows the run or dismisses the answer
    QPushButton* run_;
    drawing::Ink background_ = drawing::Ink::panel;
};

}  // namespace lockstep::window
