// SPDX-License-Identifier: GPL-3.0-or-later
// The workloads' invariants. Each is checked when a request completes.
#pragma once

#include <vector>

#include "kernel/declaration.h"
#include "maelstrom/world.h"

namespace lockstep::maelstrom {

std::vector<DeclaredClaim<World>> invariants();

// The request that completed in this step, or null.
const Request* justCompleted(const World& before, const World& after);
// Whether an update that is not known to have failed may have taken effect.
bool mayHaveHappened(const Request& request);

void checkLinearizable(const World& before, const World& after,
                       const Breach& broken);
// False if a key's history is too large to check.
bool isLinearizabilityDecided(const World& world);

}  // namespace lockstep::maelstrom
