// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/cost.h"

#include <utility>

#include "eventual/edit.h"
#include "eventual/spread.h"

namespace lockstep::eventual {
namespace {

constexpr Playing silently{nullptr, true, 0};

// All messages take equally long, so those that were sent together arrive
// together.
void deliverAll(World& world) {
    while (!world.cluster.packets.empty()) {
        const auto arriving = std::exchange(world.cluster.packets, {});
        for (const Packet<News>& packet : arriving)
            receive(world, packet, silently);
    }
}

}  // namespace

Cost costOf(const World& like, Spread spread, std::uint16_t servers) {
    World world;
    world.setup = like.setup;
    world.settings.spread = spread;
    world.settings.links = like.settings.links;
    world.settings.fanout = like.settings.fanout;
    world.cluster.machines.resize(servers);
    for (std::uint16_t i = 0; i < servers; ++i)
        world.servers.pushBack({});
    increment(world, {0}, 1, silently);
    deliverAll(world);
    while (world.reached < servers) {
        gossip(world, silently);
        deliverAll(world);
    }
    return {world.sent, world.rounds};
}

}  // namespace lockstep::eventual
