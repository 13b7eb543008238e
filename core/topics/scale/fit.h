// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <vector>

#include "scale/law.h"

namespace lockstep::scale {

struct Measured {
    double load = 0;
    double throughput = 0;
};

// The law whose curve is nearest to what was measured: the least sum of
// squares of the throughput itself. Coherency is never below 0. Requires loads
// above 0. Nothing with fewer than three different loads, or if nothing was
// ever done.
std::optional<Law> fitLaw(const std::vector<Measured>& points);

}  // namespace lockstep::scale
