// SPDX-License-Identifier: GPL-3.0-or-later
// Buttons that take their labels and tooltips from the command table.
#pragma once

#include <QFrame>
#include <QPushButton>
#include <initializer_list>

namespace lockstep::window {

class Session;

QString commandButtonLabel(const char* id);
QString commandTooltip(const char* id);
// `role` may be null.
QPushButton* makeCommandButton(const char* id, const char* role, QWidget* parent);
// For a command whose row has its action.
void performOnClick(QPushButton& button, const char* id, Session& session);
// Joins buttons into one switch. The caller decides which of them is checked.
QFrame* makeSegments(std::initializer_list<QPushButton*> buttons, QWidget* parent);

}  // namespace lockstep::window
