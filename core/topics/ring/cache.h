// SPDX-License-Identifier: GPL-3.0-or-later
// With a database, the servers are caches. Nothing is copied when a key moves,
// so its next read misses, and the new owner gets it from the database. A
// server keeps no key that it has given up.
#pragma once

#include "ring/topic.h"

namespace lockstep::ring {

DeclaredVerb<World> readAllVerb();

// Whether the only change so far is a setting that was chosen before the first
// read. The caches then start out full under that setting.
bool isFreshStart(const World& world);
// Call it once the world has its new placement and change.
void updateCaches(World& world, const World& past);
// Reads the key that was looked up last.
void readThroughCache(World& world, const Playing& playing);

}  // namespace lockstep::ring
