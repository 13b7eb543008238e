// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the part that is asked for more than it can do.
#pragma once

#include <bitset>
#include <optional>

#include "design/flow.h"

namespace lockstep::design {

struct Bottleneck {
    PartIndex part = 0;
    std::bitset<maxServersPerPart> servers;  // those that bear the overload
};

// A part's utilization is the work that the clients' traffic asks of it, over
// what its workers can do. It does not depend on how much of that traffic gets
// through, or on where the rest waits.
//
// Starting from each backlog, tripped circuit breaker and outage, this follows
// the calls to the part with the highest utilization above 1. If there is none,
// only a backlog that is too long to be chance has a bottleneck, as after a
// burst.
std::optional<Bottleneck> findBottleneck(const World& world);

}  // namespace lockstep::design
