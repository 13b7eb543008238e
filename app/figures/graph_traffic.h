// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "figures/node_graph.h"

namespace lockstep::figures {

// The part of drawGraph() that adds the messages and places all labels.
void addGraphTraffic(Figure& figure, const NodeGraph& graph, GraphTraffic traffic, KeepClear clear);

}  // namespace lockstep::figures
