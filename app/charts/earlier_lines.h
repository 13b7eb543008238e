// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

#include "figures/chart.h"

namespace lockstep::charts {

// A chart's curves from before a change, which are drawn faintly behind the current ones.
struct EarlierLines {
    std::vector<figures::ChartLine> lines = {};
    double currentEnd = 0;  // in milliseconds; the earlier lines may be longer
};

}  // namespace lockstep::charts
