// SPDX-License-Identifier: GPL-3.0-or-later
// A ring that was placed by hand illustrates one case. Its few, evenly spread
// keys would make every other setting look worse, so a sweep hashes instead.
#pragma once

#include "experiment/experiment.h"

namespace lockstep::experiment {

inline constexpr std::size_t minHashedKeys = 5000;

bool isHashRing(const Workload& workload);

// Removes all positions, and hashes at least minHashedKeys keys onto a ring
// that differs by seed. Returns false, and changes nothing, for any other
// workload.
bool hashHandPlacedRing(Workload& workload);

}  // namespace lockstep::experiment
