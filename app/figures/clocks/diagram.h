// SPDX-License-Identifier: GPL-3.0-or-later
// The space-time diagram of the clocks topic.
#pragma once

#include "figures/catalog.h"

namespace lockstep::figures::clocks {

// Process lines that are closer than this have no room for timestamps between them.
inline constexpr double stampsPitch = 78;

void drawDiagram(drawing::Figure& figure, const Moment& moment, const ViewState& state,
                 const drawing::Rect& area);

}  // namespace lockstep::figures::clocks
