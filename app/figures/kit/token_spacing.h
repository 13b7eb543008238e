// SPDX-License-Identifier: GPL-3.0-or-later
// Makes moving tokens step around whatever is in their way.
#pragma once

#include <vector>

#include "figures/kit/marks.h"

namespace lockstep::figures {

// A disc if it is as wide as it is high, and otherwise a chip.
struct TokenBody {
    Point center;
    Size size;
};

// The position near the token's own that is clear of the others. It changes smoothly as the token
// moves, and two tokens that meet head-on pass on the right.
Point stepAround(TokenBody token, Point heading, const std::vector<TokenBody>& others);

}  // namespace lockstep::figures
