// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ring/change.h"

namespace lockstep::ring {

// Tells of the keys that the last change left where they were, and why.
void reportStayed(const World& world, const Playing& playing);

}  // namespace lockstep::ring
