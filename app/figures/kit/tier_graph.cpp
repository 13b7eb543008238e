// SPDX-License-Identifier: GPL-3.0-or-later
// The live rendering as a whole, and its partition.
#include <fmt/format.h>

#include <algorithm>

#include "figures/kit/add_button.h"
#include "figures/kit/hiding.h"
#include "figures/kit/tier_graph_layout.h"

namespace lockstep::figures {
namespace {

void addTierPartition(Figure& figure, const TierGraph& graph, const TierLayout& layout) {
    for (std::size_t band = 0; band < layout.bands.size(); ++band) {
        const Rect& box = layout.bands[band];
        std::vector<std::string> members;
        for (std::size_t i = 0; i < layout.rows.size(); ++i)
            if (layout.rows[i].band == band) members.push_back(graph.voters()[i].label);
        const std::string title = fmt::format("{} of {}", members.size(),
                                              text::count(layout.rows.size(), graph.tiers[1].role));
        for (const TierLayout::Outer& outer : layout.outer)
            if (outer.band == band) members.push_back(outer.node->label);
        addSideBox(figure, band, box, members);
        if (layout.rows.size() > 2) {
            // In a corner, because the headings and the quorums are above and below the rows.
            const double y =
                band == 0 ? box.bottom() - blockedLaneHeight / 2 : box.y + blockedLaneHeight / 2;
            const bool fits = box.x + 8 + textWidth(title, size::small, Weight::semibold) <
                              layout.sides[0].laneEnd;
            figure.marks.back().label("title", fits ? title : title.substr(0, title.rfind(' ')),
                                      {box.x + 8, y}, size::small, Weight::semibold, Ink::muted,
                                      Anchor::start);
        }
        if (band == 0) continue;
        const double y = box.y - partitionGap / 2;
        addZigzag(addMark(figure, {"partition", band}, Role::decoration, Layer::links), {box.x, y},
                  {box.right(), y});
        if (band > 1) continue;
        // The names of quorums are below the last row, and may reach the middle of the gap.
        double lastRow = 0;
        for (const auto& row : layout.rows)
            lastRow = std::max(lastRow, row.y);
        const double reach =
            std::max(layout.voterSize.height / 2, layout.laneOffset) + 3 * tierLineHeight;
        const bool isCovered = !graph.fills.empty() && y > lastRow && y < lastRow + reach;
        const double x = isCovered ? box.x + pillSize("partition").width / 2 : layout.middle;
        addPill(addMark(figure, "partition", Role::note, Layer::labels, {x, y},
                        "No messages cross the network partition."),
                "name", "partition", {});
    }
}

GraphTraffic tierTraffic(const TierGraph& graph, const Moment& moment, const Edits* edits) {
    GraphTraffic traffic = trafficOf(moment, graph.style);
    std::erase_if(traffic.messages, [](const GraphMessage& message) {
        return message.state == GraphMessage::State::lost;
    });
    traffic.messages.insert(traffic.messages.end(), graph.losses.begin(), graph.losses.end());
    hideTraffic(traffic, edits);
    return traffic;
}

}  // namespace

const TierGraph::Fill* TierGraph::fillOf(std::size_t voter, std::size_t column) const {
    const auto found = std::find_if(fills.rbegin(), fills.rend(), [&](const Fill& fill) {
        return fill.column == column &&
               std::count(fill.voters.begin(), fill.voters.end(), voter) > 0;
    });
    return found == fills.rend() ? nullptr : &*found;
}

Panel tierGraphPanel(const char* name, SharedTierGraph tiers, const Moment& moment,
                     const ViewState& view) {
    if (view.needs.still) return stillTierGraphPanel(name, std::move(tiers), moment, view);
    const Placement placement = tierPlacement(*tiers);
    const auto draw = [graph = std::move(tiers), moment, view](Figure& figure, const Rect& area) {
        const TierLayout layout = layOutTiers(*graph, area);
        if (layout.bands.size() > 1) addTierPartition(figure, *graph, layout);
        addTierNodes(figure, *graph, layout);
        addTierTraffic(figure, *graph, layout, tierTraffic(*graph, moment, view.edits.get()), view);
    };
    return withAddButtonPlace({name, {placement}, draw}, view);
}

}  // namespace lockstep::figures
