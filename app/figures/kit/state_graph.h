// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster in a frame: two rows of small nodes, each with a box that holds its state.
#pragma once

#include "figures/kit/node_graph.h"
#include "figures/panel.h"

namespace lockstep::figures {

struct StateGraph {
    struct Node {
        NodeGraph::Node node;  // tier 0 is the top row, and tier 1 the bottom row
        std::vector<std::string> lines = {};
        Ink ink = Ink::follower;  // of the box
    };

    std::vector<Node> nodes = {};
    std::string key = {};  // says what the boxes hold, and so what to write on a worksheet
    MessageStyle style = {};
    bool showsMessages = true;
    bool arePeers = false;  // otherwise, links run only from row to row

    template <class World>
    Node& add(const World& world, ServerId id) {
        nodes.push_back(
            {{world.setup->name(id), world.setup->label(id), id, world.cluster.machine(id)}});
        return nodes.back();
    }
    // For peers: moves the second half of each partition group to the bottom row.
    void splitIntoRows();
};

// The panel "cluster". The boxes have ids such as "store/S1". A blank frame keeps the nodes, their
// crashes and the partition.
Panel stateGraphPanel(StateGraph graph, const Moment& moment, const ViewState& view);

// Makes this the diagram's only essential panel. An existing "cluster" becomes "details".
void replaceCluster(Diagram& diagram, Panel cluster);

// Adapts a panel that knows nothing about frames: it loses its timers and the last step's glow. In
// a blank frame, it becomes an empty box with only the names of its nodes.
void freezePanel(Panel& panel, const ViewState& view);

// The value of a fact, or "none".
std::string factText(const AnyWorld& world, const std::string& name);

}  // namespace lockstep::figures
