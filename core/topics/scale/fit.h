// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scale/law.h"

namespace lockstep::scale {

struct Measured {
    double load = 0;
    double throughput = 0;
};

struct Fit {
    std::optional<Law> law;
    // Whole sentences on why there is no law, and on what was ignored or
    // adjusted. Empty if there is nothing to report.
    std::string note;
};

// The least-squares fit of the throughput, with a contention from 0 to 1 and a
// coherency of at least 0. Requires loads above 0. Measurements without any
// throughput are ignored, since the law cannot produce them.
Fit fitLaw(const std::vector<Measured>& points);

}  // namespace lockstep::scale
