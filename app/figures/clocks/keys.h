// SPDX-License-Identifier: GPL-3.0-or-later
// Each kind of clock is a panel of one line, which explains its timestamps. The events are labeled
// with a clock's timestamps only if its panel is shown.
#pragma once

#include <vector>

#include "clocks/world.h"
#include "figures/kit/marks.h"
#include "figures/panel.h"

namespace lockstep::figures::clocks {

struct ShownClocks {
    bool lamport = false;
    bool vector = false;
    bool hybrid = false;
    bool physical = false;
};

// A log has only Lamport and vector clocks.
std::vector<Panel> clockPanels(const lockstep::clocks::World& world, bool isLog);
// The clocks whose panels have been drawn.
ShownClocks shownClocks(const Figure& figure, const lockstep::clocks::World& world);

// "[2 0 1]"
std::string vectorText(const lockstep::clocks::World& world,
                       const lockstep::clocks::Counts& vector);

}  // namespace lockstep::figures::clocks
