// SPDX-License-Identifier: GPL-3.0-or-later
// One key goes from area to area of the window: the head, the columns, the picture, its steps. Tab
// would take dozens of presses.
#pragma once

#include <QWidget>
#include <functional>
#include <vector>

namespace lockstep::window {

// Moves the focus to the next area, or to the previous one if `by` is -1. `reveal` is called first
// for each area that is tried, since it may be behind a tab.
void goToArea(const std::vector<QWidget*>& areas, int by,
              const std::function<void(QWidget*)>& reveal);

}  // namespace lockstep::window
