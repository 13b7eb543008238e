// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs beside the sandbox's diagram.
#pragma once

#include "session/sandbox/sandbox_settings.h"
#include "web/engine/stage.h"

namespace lockstep::web {

std::vector<msg::Rule> rulesPanel(const Stage& stage);
std::vector<msg::ActiveLine> activeRuleLines(const Stage& stage);
msg::Settings settingsPanel(const Stage& stage, const session::SettingList& list);
std::vector<msg::Invariant> invariantsPanel(const Stage& stage);
std::vector<msg::Chart> chartsPanel(const Stage& stage);

}  // namespace lockstep::web
