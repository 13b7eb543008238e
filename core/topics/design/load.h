// SPDX-License-Identifier: GPL-3.0-or-later
// How busy a server or a part is, for the facts and the diagram.
#pragma once

#include <cstdint>
#include <optional>

#include "design/flow.h"

namespace lockstep::design {

// Adds up `read` over the target's servers. A server that has yet to be added
// counts as 0.
template <class Read>
std::uint64_t sumOverServers(const World& world, Target target, Read read) {
    const std::vector<Server>& servers = world.parts[target.part].servers;
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < servers.size(); ++i)
        if (target.includes(i)) sum += read(servers[i]);
    return sum;
}

// Requests at servers, or messages in a queue.
std::uint64_t waitingAt(const World& world, Target target);
// The requests that arrived in the last second.
std::uint64_t loadOf(const World& world, Target target);
std::uint64_t cachedKeys(const World& world, Target target);

struct Lookups {
    std::uint64_t hits = 0;
    std::uint64_t all = 0;
};
Lookups lookupsInLastSecond(const World& world, Target target);

// The requests per second that the running servers can process, if their calls
// take no time and `slowdown` has no effect. Nothing if there is no limit.
std::optional<double> capacityOf(const World& world, Target target);

}  // namespace lockstep::design
