// SPDX-License-Identifier: GPL-3.0-or-later
// Saved exams and practice sets as rows with a button.
#pragma once

#include <QWidget>
#include <vector>

#include "session/study/study_view.h"
#include "window/learn/skill_list.h"

namespace lockstep::window {

// More buttons can be added to the result's layout. `buttonRole` may be null.
QWidget* makeSetRow(const session::SetRow& row, const char* buttonRole, const StudyHandler& handler,
                    QWidget* parent);
// Null if there are no rows.
QWidget* makeSetRows(const std::vector<session::SetRow>& rows, const StudyHandler& handler,
                     QWidget* parent);

}  // namespace lockstep::window
