// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/links.h"

#include <algorithm>

namespace lockstep::eventual {

std::size_t gridWidth(std::size_t servers) {
    std::size_t width = 1;
    while (width * width < servers)
        ++width;
    return width;
}

Neighbours::Neighbours(const World& world, ServerId of)
    : of_(of),
      all_(world.cluster.size()),
      linked_(world.settings.links != Links::all) {
    const std::size_t at = of.index;
    const auto link = [&](std::size_t other) {
        if (other < all_) few_.push_back({static_cast<std::uint16_t>(other)});
    };
    switch (world.settings.links) {
        case Links::all: break;
        case Links::line:
            if (at > 0) link(at - 1);
            link(at + 1);
            break;
        case Links::grid: {
            const std::size_t width = gridWidth(all_);
            if (at >= width) link(at - width);
            if (at % width > 0) link(at - 1);
            if ((at + 1) % width > 0) link(at + 1);
            link(at + width);
            break;
        }
        case Links::tree:
            if (at > 0) link((at - 1) / 2);
            link(2 * at + 1);
            link(2 * at + 2);
            break;
    }
}

ServerId Neighbours::operator[](std::size_t at) const {
    if (linked_) return few_[at];
    // All but itself.
    return {static_cast<std::uint16_t>(at < of_.index ? at : at + 1)};
}

}  // namespace lockstep::eventual
