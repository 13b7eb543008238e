// SPDX-License-Identifier: GPL-3.0-or-later
// The legend and the emblem of the diagram.
#pragma once

#include "figures/catalog.h"

namespace lockstep::figures::clocks {

drawing::Figure clocksLegend(drawing::Size room);
void emblem(drawing::Mark& mark);

}  // namespace lockstep::figures::clocks
