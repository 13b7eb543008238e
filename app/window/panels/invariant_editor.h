// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the State tab that lists the user's invariants and adds new ones.
#pragma once

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <vector>

#include "window/panels/session_panel.h"

namespace lockstep::window {

class InvariantEditor final : public SessionPanel {
    Q_OBJECT

public:
    InvariantEditor(Session& session, const Look& look, QWidget* parent);

Q_SIGNALS:
    // The index refers to Timeline::invariants().
    void counterexampleRequested(int invariant);

private:
    void refresh() override;
    void buildForm();
    void addRow(std::size_t invariant);
    void showForm(bool isShown);
    void submit();

    UserInvariants listed_;
    std::vector<QLabel*> statuses_;
    QWidget* rows_;
    QScrollArea* list_;
    QPushButton* open_;
    QWidget* form_;
    QLineEdit* condition_;
    QLineEdit* name_;
    QLabel* error_;
};

}  // namespace lockstep::window
