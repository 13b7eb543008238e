// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/declared_fact.h"
#include "observe/world.h"

namespace lockstep::observe {

// adjusted.REQUEST and adjustment.REQUEST.SERVER.
void addSkewFacts(FactTable<World>& facts);

}  // namespace lockstep::observe
