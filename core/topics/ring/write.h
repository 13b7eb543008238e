// SPDX-License-Identifier: GPL-3.0-or-later
// A write to servers of the client's choosing, which shows what happens when
// clients disagree about the ring. Only the latest write is tracked, and
// rebalancing does not copy it.
#pragma once

#include "ring/topic.h"

namespace lockstep::ring {

DeclaredVerb<World> writeVerb();

bool ownerHasWrite(const World& world);
// Says whether a lookup that ends at this server finds the latest write.
void reportRead(const World& world, ServerIndex owner, const Playing& playing);
// "A and B", or "no server".
std::string writeHolders(const World& world);

}  // namespace lockstep::ring
