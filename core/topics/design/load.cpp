// SPDX-License-Identifier: GPL-3.0-or-later
#include "design/load.h"

namespace lockstep::design {

std::uint64_t waitingAt(const World& world, Target target) {
    return world.parts[target.part].messages.waiting +
           sumOverServers(world, target, [](const Server& server) {
               return server.line.waiting;
           });
}

std::uint64_t loadOf(const World& world, Target target) {
    return world.parts[target.part].counts.requests.lastSecond(world.now()) +
           sumOverServers(world, target, [&](const Server& server) {
               return server.counts.requests.lastSecond(world.now());
           });
}

std::uint64_t cachedKeys(const World& world, Target target) {
    const Time cutoff = world.expiryCutoff(world.parts[target.part]);
    return sumOverServers(world, target, [&](const Server& server) {
        return server.cache.size(cutoff);
    });
}

Lookups lookupsInLastSecond(const World& world, Target target) {
    const auto count = [&](TimeLog Server::*log) {
        return sumOverServers(world, target, [&](const Server& server) {
            return (server.*log).lastSecond(world.now());
        });
    };
    const std::uint64_t hits = count(&Server::hits);
    return {hits, hits + count(&Server::misses)};
}

std::optional<double> capacityOf(const World& world, Target target) {
    const Part& part = world.parts[target.part];
    const auto mean = static_cast<double>(part.settings.meanService().count());
    if (part.servers.empty() || mean == 0) return std::nullopt;
    double capacity = 0;
    for (std::size_t i = 0; i < part.servers.size(); ++i) {
        const Machine& machine = world.cluster.machine(part.servers[i].id);
        if (!target.includes(i) || !machine.up) continue;
        capacity += static_cast<double>(million * part.settings.workers) /
                    (mean * machine.slow);
    }
    return capacity;
}

}  // namespace lockstep::design
