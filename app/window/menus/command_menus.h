// SPDX-License-Identifier: GPL-3.0-or-later
// Menus of the window's commands. Each is filled when it opens, so it shows what is possible then.
#pragma once

#include <QMenu>
#include <QMenuBar>

#include "window/commands.h"

namespace lockstep::window {

void addCommandMenus(QMenuBar& bar, const Commands& commands);
void makeExportMenu(QMenu& menu, const Commands& commands);

}  // namespace lockstep::window
