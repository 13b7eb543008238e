// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster in which each node is a card of values, and messages queue on one-way channels. One
// description serves the live diagram, frames and worksheets.
#pragma once

#include "figures/form.h"
#include "figures/kit/channel_traffic.h"
#include "figures/kit/state_value.h"

namespace lockstep::figures {

struct CardGraph {
    struct Row {
        std::string label;
        StateValue value;
        std::string_view labelReveals = {};

        bool operator==(const Row&) const = default;
    };
    struct Card {
        StateValue headline = {};  // beside the name; its alert tints the card
        StateValue status = {};    // colors the card; its text is only in the description
        std::vector<Row> rows = {};
        bool isLit = false;

        bool operator==(const Card&) const = default;
    };
    struct Channel {
        std::size_t from = 0;
        std::size_t to = 0;
        StateValue status = {};          // colors the arrow, which is thick while it is pending
        std::vector<Edit> actions = {};  // for the link's menu
        StateValue note = {};            // stays on the arrow, as the item "note/A-B"
        bool isFaint = false;
    };

    NodeGraph graph;               // from graphOf(), with any area and radius
    std::vector<Card> cards = {};  // one for each node
    std::vector<Channel> channels = {};
    // A message is a token with its label inside: solid and square for PacketLook::row,
    // outlined and square for `yes`, dashed for `redirect`, and otherwise an outlined pill.
    MessageStyle style = {};
    QueueOptions queues = {};
    double minValueWidth = 62;
    std::vector<LegendItem> legend = {};  // for frames
    // Replaces the minimum size. Its width excludes the cards at the left and right edges.
    Size span = {};
    std::vector<Point> positions = {};  // from 0 to 1; by default, clockwise
    // These messages are solid red unless the fact is hidden.
    std::vector<std::pair<ItemId, std::string_view>> alerts = {};
};

// The panel "cluster". Channels have ids such as "channel/A-B".
Panel cardGraphPanel(CardGraph cluster, const Moment& moment, const ViewState& view);

void addChannelArrow(Mark& mark, const Flight& route, const StateValue& status);

}  // namespace lockstep::figures
