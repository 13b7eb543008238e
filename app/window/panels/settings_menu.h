// SPDX-License-Identifier: GPL-3.0-or-later
// Menu entries for the main settings.
#pragma once

#include <QMenu>

#include "window/session.h"

namespace lockstep::window {

// Adds a submenu of common values for each of the main settings. Requires a run.
void addMainSettings(QMenu& menu, Session& session);

}  // namespace lockstep::window
