// SPDX-License-Identifier: GPL-3.0-or-later
// Finds space for a button in a finished figure. Messages may pass behind it.
#pragma once

#include "drawing/figure.h"

namespace lockstep::figures {

// Cheap enough to call at every step.
bool isSpotFree(const drawing::Figure& figure, const drawing::Rect& spot);

// Below the nodes if possible, and otherwise at a nearby edge. Empty if there is no space.
drawing::Rect findFreeSpot(const drawing::Figure& figure, drawing::Size size,
                           const drawing::Rect& nodes);

}  // namespace lockstep::figures
