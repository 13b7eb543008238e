// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "figures/marks.h"

namespace lockstep::figures::clocks {

// A cut's line, a shade from there to the left edge of `area`, and the verdict above the line.
// `spoilers` counts the messages that are received inside the cut and sent outside it.
void addCutMarks(Figure& figure, const std::vector<Point>& line, std::size_t spoilers,
                 const Rect& area);

}  // namespace lockstep::figures::clocks
