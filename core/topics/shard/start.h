// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shard/world.h"

namespace lockstep::shard {

// Adds the names of a shard's followers: S1b, S1c.
void nameFollowers(std::vector<std::string>& names, const std::string& shard,
                   std::size_t replicas);
// From the server `first` on: so many shards, the router, the clients, and the
// followers of each shard. Bounds are for a directory of ranges.
void startServers(World& world, std::uint16_t first, std::size_t count,
                  const std::vector<std::string>& bounds);
// The first view of a shard: the server that it has its name from, and as many
// followers as the dial says, from a number on.
View firstView(const World& world, ServerId id, std::size_t firstFollower);
// The servers of a shard that is new, as the directory has them.
void addServers(World& world, ServerId id, const Directory& directory);

}  // namespace lockstep::shard
