// SPDX-License-Identifier: GPL-3.0-or-later
// The ring as an outsider sees it. This sets up the stable starting state and
// judges the nodes, which never use it to route.
#pragma once

#include <optional>
#include <vector>

#include "chord/world.h"

namespace lockstep::chord {

// The first member at or after `key`, if there are any members.
std::optional<ServerId> trueSuccessor(const World& world, Id key);
bool isFingerCorrect(const World& world, ServerId node, std::uint32_t index);
bool hasCorrectSuccessors(const World& world);
// Every member's successor and predecessor are correct.
bool isStable(const World& world);
bool isAtFixedPoint(const World& world);

// The cycles of successor pointers, largest first. Like the next function, this
// skips the nodes in a successor list that are down.
std::vector<ServerSet> findRings(const World& world);
// Whether following successors from `from` reaches `to`.
bool leadsTo(const World& world, ServerId from, ServerId to);
// At least 1, even while a failure has left the only ring open.
std::size_t ringCount(const World& world);

}  // namespace lockstep::chord
