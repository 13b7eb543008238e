// SPDX-License-Identifier: GPL-3.0-or-later
// Projectors wash out pale colors and thin lines.
#pragma once

#include "drawing/figure.h"

namespace lockstep::drawing {

// How much of its color a dimmed part keeps.
inline constexpr double dimmedShare = 0.45;

// At 1280 by 720, a live run's text is at least 19 px, and its lines are at least 2 px.
inline constexpr double projectedScale = 19 / size::small;
inline constexpr double projectedLineWidth = 2 / projectedScale;

void strengthenForProjector(Figure& figure);

}  // namespace lockstep::drawing
