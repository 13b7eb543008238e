// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "eventual/world.h"

namespace lockstep::eventual {

// How many servers a row of a grid has: √n, rounded up.
std::size_t gridWidth(std::size_t servers);

// Those that a server tells by itself, in the order of the head.
class Neighbours {
public:
    Neighbours(const World& world, ServerId of);

    std::size_t size() const { return linked_ ? few_.size() : all_ - 1; }
    ServerId operator[](std::size_t at) const;

private:
    ServerId of_;
    std::size_t all_;
    bool linked_;  // to a few only, which are these
    InlineVector<ServerId, 4> few_;
};

}  // namespace lockstep::eventual
