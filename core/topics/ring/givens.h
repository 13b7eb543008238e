// SPDX-License-Identifier: GPL-3.0-or-later
// The header lines that place servers and keys by hand.
#pragma once

#include "ring/world.h"

namespace lockstep::ring {

// Applies the `given` lines to the members, and checks `key-positions`.
void readGivenPositions(World& world, std::vector<Fault>& faults);

// Replace what the header says about a server's points, or about keys.
void writeLayout(Scenario& scenario, const Server& server,
                 const PointRule& rule);
void writeKeyPins(Scenario& scenario, const KeyPins& pins,
                  const PointRule& rule);

// The value of the `keys` setting for these names.
std::string keysSetting(const std::vector<std::string>& names);

}  // namespace lockstep::ring
