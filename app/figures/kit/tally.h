// SPDX-License-Identifier: GPL-3.0-or-later
// A quorum as it is being counted: an outline around its members, and a tally with a slot for each
// server that could join it.
#pragma once

#include <optional>

#include "figures/kit/node_graph.h"
#include "figures/kit/outline.h"
#include "figures/panel.h"

namespace lockstep::figures {

struct Quorum {
    enum class State : std::uint8_t {
        counting,  // a tint
        decisive,  // in the step that completes it: a closed outline, and the tally as a callout
        settled,   // afterward: only the tally
        lasting,   // only an outline, for comparison with another quorum
    };
    // A joint configuration has two of these.
    struct Count {
        std::vector<std::size_t> voters;
        int needed = 0;
        Phrase text = {};   // "2 of 5 votes"
        Phrase brief = {};  // where that does not fit; by default, the quorum's
    };

    ItemId id;  // of the tally. The outline is its child "outline".
    State state = State::counting;
    Ink ink = Ink::candidate;
    // Nodes are indexes into the graph. The members are in the order in which they were counted.
    std::vector<std::size_t> members = {};
    std::vector<std::size_t> refusers = {};
    std::optional<std::size_t> counter = {};  // the node that counts
    std::vector<Count> counts = {};
    Phrase brief = {};        // where the tally has no room: "2 of 5"
    Phrase title = {};        // of the outline
    const char* legend = "";  // explains the outline in a still figure
    bool isDashed = false;
    Phrase description = {};
    // The facts that give away the quorum as a whole, who is in it, and how many it needs.
    std::string_view reveals = {};
    std::string_view membersFact = {};
    std::string_view neededFact = {};
};

// Each member is joined to the counter if that is a member, and otherwise to its neighbor. Returns
// the outline's bounds.
Rect addQuorumOutline(Figure& figure, const Quorum& quorum, const std::vector<Footprint>& nodes,
                      double padding, const Rect& bounds);
// The title, to be placed on the edge of those bounds.
Label titleOf(const Quorum& quorum, const Rect& outline);

// Appends an item for each kind of outline.
void addQuorumLegend(std::vector<LegendItem>& legend, const std::vector<Quorum>& quorums);

// For a quorum of one count among this many servers. A smaller card has dots instead of names.
Size tallySize(std::size_t servers);
void addTally(Figure& figure, const Quorum& quorum, const NodeGraph& graph, const Rect& card);

}  // namespace lockstep::figures
