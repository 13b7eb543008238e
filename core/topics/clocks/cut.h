// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "clocks/world.h"

namespace lockstep::clocks {

// Whether no message is received inside the cut and sent outside of it.
bool isConsistent(const World& world, const Counts& cut);
// The messages that spoil it.
std::vector<MessageId> spoilersOf(const World& world, const Counts& cut);

// Reads "A=2 B=5 C=0"; who is not named has no event inside. Nothing, and why,
// if it names what is not there.
std::optional<Counts> readCut(const World& world, std::string_view text,
                              std::string& why);

}  // namespace lockstep::clocks
