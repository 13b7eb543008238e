// SPDX-License-Identifier: GPL-3.0-or-later
// The gestures that every node graph has. They are derived from the figure's item ids when the
// pointer needs them, so they add nothing to the cost of a step.
#pragma once

#include <optional>

#include "session/diagram/diagram_scene.h"

namespace lockstep::session {

struct Simulation;

// Combines the mark's own control with the defaults for its kind. The background (a null mark)
// and marks that do nothing themselves also take the control of the area at the point.
figures::Control controlFor(const ScenePointer& scene, const drawing::Mark* mark,
                            std::optional<drawing::Point> at);

// Links and marks such as a hash ring are as large as the background that they are drawn on.
bool isClickableItem(const ScenePointer& scene, const drawing::Mark& mark);

// Whether a click does the control's quick action now. In a lesson, a move can count against the
// student, so it does only what the goal offers.
bool allowsQuickAction(const figures::Control& control, const Simulation& simulation);
// "Click to crash · Right-click for more". Requires a quick action.
std::string quickActionHint(const figures::Control& control);

}  // namespace lockstep::session
