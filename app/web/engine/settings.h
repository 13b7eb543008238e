// SPDX-License-Identifier: GPL-3.0-or-later
// The editors for a run's settings, in the sandbox and in goals.
#pragma once

#include "session/sandbox_settings.h"
#include "web/engine/stage.h"

namespace lockstep::web {

Json settingJson(std::size_t dial, const session::SettingText& text, const Timeline& timeline);

// Adds the command that changes a setting, and the query that labels a slider while it moves.
void addSettingCommands(Screen& screen, Context& context, Stage& stage);

}  // namespace lockstep::web
