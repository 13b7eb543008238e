// SPDX-License-Identifier: GPL-3.0-or-later
// All events and messages of an imported log in one small diagram.
#pragma once

#include <cstdint>

#include "clocks/world.h"
#include "figures/catalog.h"
#include "figures/kit/marks.h"

namespace lockstep::figures::clocks {

bool isImportedLog(const Moment& moment);

// The events from `first` to `last`, numbered across all processes from 1.
struct EventRange {
    std::uint32_t first = 0;
    std::uint32_t last = 0;
};

// The process lines begin at `left`. A nonempty `detail` is framed as the part that is enlarged
// below.
void addLogOverview(Figure& figure, const StepOf<lockstep::clocks::World>& step, const Rect& area,
                    double left, EventRange detail);

}  // namespace lockstep::figures::clocks
