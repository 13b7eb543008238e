// SPDX-License-Identifier: GPL-3.0-or-later
// The items that a run begins with. Their keys are positions, which change when one is added.
#pragma once

#include <string>
#include <vector>

#include "kernel/moment.h"

namespace lockstep::figures {

struct StartingItem {
    std::string key;       // "event/A-2"
    std::string identity;  // the same in any starting state that has this item
};

std::vector<StartingItem> startingItems(const AnyWorld& start);

}  // namespace lockstep::figures
