// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs beside the sandbox's diagram.
#pragma once

#include "session/sandbox/sandbox_settings.h"
#include "web/engine/stage.h"

namespace lockstep::web {

Json rulesPanel(const Stage& stage);
Json activeRuleLines(const Stage& stage);
Json settingsPanel(const Stage& stage, const session::SettingList& list);
Json invariantsPanel(const Stage& stage);
Json chartsPanel(const Stage& stage);

}  // namespace lockstep::web
