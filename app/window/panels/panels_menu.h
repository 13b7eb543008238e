// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's Panels menu, which chooses what the diagram area shows.
#pragma once

#include <QMenu>

#include "window/session.h"

namespace lockstep::window {

class Workspace;

void fillPanelsMenu(QMenu& menu, Workspace& workspace, const Session& session);

}  // namespace lockstep::window
