// SPDX-License-Identifier: GPL-3.0-or-later
// What a scenario chooses to show, and where its story begins and ends.
#pragma once

#include "session/playback/story.h"

namespace lockstep::session {

// The topic's content, with the scenario's actions and settings in view and the rest in the menus.
lesson::Sandbox contentFor(const lesson::Sandbox::Example& scenario, lesson::Sandbox content);

// Requires a timeline that has recorded the scenario's script, and moves it. The key moments stop
// before the first one that the run does not reach.
ScenarioOutline outlineOf(const lesson::Sandbox::Example& scenario, const lesson::Sandbox& content,
                          Timeline& timeline);

}  // namespace lockstep::session
