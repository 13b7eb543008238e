// SPDX-License-Identifier: GPL-3.0-or-later
// The bar above the diagram in practice and in "You are the node".
#pragma once

#include <QCheckBox>
#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include "session/practice/practice_controller.h"
#include "session/practice/role_controller.h"
#include "window/look.h"

namespace lockstep::window {

class RuleSegments;

class PracticeBar final : public QFrame {
    Q_OBJECT

public:
    PracticeBar(const Look& look, QWidget* parent);

    void showPractice(const session::PracticeView& view, bool hasRoles);
    void showRole(const session::RoleView& view);

Q_SIGNALS:
    void unopenedToggled(bool isIncluded);
    void rolesRequested();
    void pollRequested();
    void rulesRequested();

private:
    void setRoleShown(bool isShown);

    QCheckBox* unopened_;
    QPushButton* roles_;
    QPushButton* progress_;
    RuleSegments* segments_;
    QLabel* score_;
    QPushButton* poll_;
};

}  // namespace lockstep::window
