// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs beside the sandbox's diagram.
#pragma once

#include "session/sandbox/chart_history.h"
#include "session/sandbox/current_rule.h"
#include "session/sandbox/sandbox_settings.h"
#include "web/engine/stage.h"

namespace lockstep::web {

msg::Rule ruleMessage(const session::RuleView& rule);
msg::CompactSettings quickSettings(const Stage& stage, const session::SettingList& list);
msg::Settings settingsPanel(const Stage& stage, const session::SettingList& list);
std::vector<msg::Invariant> invariantsPanel(const Stage& stage);
std::vector<msg::Chart> chartsPanel(const Stage& stage, const session::ChartHistory& history);

}  // namespace lockstep::web
