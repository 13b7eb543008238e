// SPDX-License-Identifier: GPL-3.0-or-later
// The open form, and the menus that ask for an action's target.
#pragma once

#include "session/task/target_picker.h"
#include "web/engine/stage.h"

namespace lockstep::web {

msg::Form formMessage(const session::OpenForm& open);
inline msg::Form panelMessage(const figures::Form& panel) { return formMessage({panel, {}, {}}); }

// Acts at once if there is nothing to choose.
void askForTarget(Stage& stage, const session::TargetPicker& picker);

}  // namespace lockstep::web
