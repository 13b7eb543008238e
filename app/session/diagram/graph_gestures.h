// SPDX-License-Identifier: GPL-3.0-or-later
// The gestures that every node graph has. They are derived from the figure's item ids when the
// pointer needs them, so they add nothing to the cost of a step.
#pragma once

#include <optional>

#include "session/diagram/diagram_scene.h"

namespace lockstep::session {

// Combines the mark's own control with the defaults for its kind. The background (a null mark)
// and marks that do nothing themselves also take the control of the area at the point.
figures::Control controlFor(const ScenePointer& scene, const drawing::Mark* mark,
                            std::optional<drawing::Point> at);

}  // namespace lockstep::session
