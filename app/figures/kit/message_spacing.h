// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps moving messages from covering each other, by holding some of them back on their routes.
#pragma once

#include <vector>

#include "figures/kit/marks.h"

namespace lockstep::figures {

struct Traveler {
    Flight route;
    Rect body;               // relative to its position
    bool isCovered = false;  // set if its route has no free position
};

// Changes each route to begin at `now`, and to be clear of the others then and at `until`, the
// time of the next step. The message that is due first has the right of way.
void keepApart(std::vector<Traveler>& travelers, drawing::Time now, drawing::Time until);

}  // namespace lockstep::figures
