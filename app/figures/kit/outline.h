// SPDX-License-Identifier: GPL-3.0-or-later
// One smooth outline around some of a graph's nodes, and around no others.
#pragma once

#include <utility>
#include <vector>

#include "figures/kit/marks.h"

namespace lockstep::figures {

// What a node covers. It is a circle if the corner is half the width.
struct Footprint {
    Rect rect;
    double corner = 0;
};

struct NodeSet {
    std::vector<Footprint> inside;
    std::vector<Footprint> outside = {};
    // Pairs of `inside`, joined by a band that bends around the nodes outside.
    std::vector<std::pair<std::size_t, std::size_t>> bands = {};
    double bandWidth = 0;
    double padding = 0;
    Rect bounds = {};  // that the outline stays within
};

Path outlineOf(const NodeSet& nodes);

}  // namespace lockstep::figures
