// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

#include "eventual/state.h"

// In which order the words of a list stand.
namespace lockstep::eventual {

// All items of a list, removed ones too, in their order.
std::vector<const Item*> inOrder(const State& state);

// Where a word belongs that so many others are to stand before; at the end if
// there are fewer. The item has only its place.
Item placeAfter(const State& state, std::size_t wordsBefore);

}  // namespace lockstep::eventual
