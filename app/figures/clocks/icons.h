// SPDX-License-Identifier: GPL-3.0-or-later
// The legend and the emblem of the diagram.
#pragma once

#include "figures/catalog.h"

namespace lockstep::figures::clocks {

drawing::Figure clocksLegend(drawing::Size room);
void emblem(drawing::Mark& mark);

// Explains the highlights around an event, in a free part of the diagram's top row.
void addCausalLegend(drawing::Figure& figure, const std::string& event, const drawing::Rect& row);

}  // namespace lockstep::figures::clocks
