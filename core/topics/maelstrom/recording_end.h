// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>

#include "maelstrom/world.h"

namespace lockstep::maelstrom {

// If a program's recording has no further step, returns the time of the first
// step that it lacks, which is `never` if the nodes have nothing left to do.
std::optional<Time> firstUnrecordedTime(const World& world);

}  // namespace lockstep::maelstrom
