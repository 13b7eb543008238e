// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/declared_fact.h"
#include "maelstrom/world.h"

namespace lockstep::maelstrom {

FactTable<World> facts();

}  // namespace lockstep::maelstrom
