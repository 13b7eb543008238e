// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/tier_graph_layout.h"

#include <algorithm>
#include <map>

namespace lockstep::figures {
namespace {

constexpr double minOuterRadius = 22;
constexpr double maxOuterRadius = 32;
constexpr double minVoterRadius = 14;
constexpr double sharedVoterRadius = 22;  // fits "on S1" below the name
constexpr double maxLaneOffset = 12;
constexpr double tokenReach = 8;
constexpr double maxRowPitch = 68;
constexpr double minRoomyPitch = 36;
constexpr std::size_t maxRoomyRows = 5;  // with more, requests and replies pass closely
constexpr double cellPadding = 12;
constexpr double minLaneWidth = 52;  // including the part where the links converge
constexpr double wideLaneWidth = 96;
constexpr double maxLaneWidth = 260;
constexpr double emptySideWidth = 30;  // for the quorum's name below the last column

// What a partition group has.
struct TierBand {
    std::vector<std::size_t> voters;
    std::array<std::vector<std::size_t>, 2> outer;  // by side
};

// Sizes that depend on the graph and its text, but not on the panel's rectangle.
class TierMetrics {
public:
    explicit TierMetrics(const TierGraph& graph) : graph_(graph) {
        const auto groupOf = [&](const TierGraph::Node& node) {
            return graph.servers.nodes[node.server.index].machine.group;
        };
        const auto widthOf = [](const TierGraph::Node& node) {
            return textWidth(node.label, size::small, Weight::bold);
        };
        std::map<int, TierBand> groups;
        for (std::size_t i = 0; i < graph.voters().size(); ++i) {
            groups[groupOf(graph.voters()[i])].voters.push_back(i);
            voterName_ = std::max(voterName_, widthOf(graph.voters()[i]));
        }
        // Rivals face each other, and listeners take the emptier side.
        for (const std::size_t tier : {0U, 2U}) {
            for (const TierGraph::Node& node : graph.tiers[tier].nodes) {
                const std::size_t side = perSide_[0] > perSide_[1] - (tier == 2 ? 1 : 0) ? 1 : 0;
                groups[groupOf(node)].outer.at(side).push_back(outer_.size());
                outer_.push_back({.node = &node, .tier = tier, .side = side});
                ++perSide_.at(side);
                outerName_ = std::max(outerName_, widthOf(node));
            }
        }
        for (auto& group : groups)
            bands_.push_back(std::move(group.second));
    }

    const std::vector<TierLayout::Outer>& outer() const { return outer_; }
    const std::vector<TierBand>& bands() const { return bands_; }
    int sideCount() const { return perSide_[1] > 0 ? 2 : 1; }

    double nameHeight() const { return outerName_ > 2 * minOuterRadius - 7 ? 16 : 0; }
    double spaceAbove(bool isLow) const { return nameHeight() + (isLow ? 17 : 32); }
    static double spaceBelow(bool isLow) { return isLow ? 22 : 38; }
    double outerHeight(double radius, bool isLow) const {
        return spaceAbove(isLow) + 2 * radius + spaceBelow(isLow);
    }
    double minPitch() const {
        if (graph_.sharesServers) return 2 * sharedVoterRadius + 2;
        return graph_.voters().size() > maxRoomyRows ? 2 * minVoterRadius + 2 : minRoomyPitch;
    }

    // Without the margins and what lies along a partition.
    static double bandHeight(const TierBand& band, double pitch, double outerHeight) {
        const auto nodes =
            static_cast<double>(std::max(band.outer[0].size(), band.outer[1].size()));
        return std::max(pitch * static_cast<double>(band.voters.size()), nodes * outerHeight);
    }
    double height(double pitch, double outerHeight) const {
        constexpr double divider = partitionGap + 2 * blockedLaneHeight;
        double all = 2 * tierMarginHeight - divider;
        for (const TierBand& band : bands_)
            all += bandHeight(band, pitch, outerHeight) + divider;
        return all;
    }

    // Fits a count, and a status with its chip.
    double sideWidth(bool isWide) const {
        return std::max({isWide ? 104.0 : 68.0, 52 + graph_.chipWidth, outerName_ + 4});
    }
    double voterWidth(double radius) const { return std::max(2 * radius, voterName_ + 10); }
    double cellWidth(std::size_t column, bool isWide) const {
        constexpr double headingWidth = 44;
        return std::max(headingWidth,
                        graph_.cellWidths.at(column) + (isWide ? 2 : 1) * cellPadding);
    }
    // Everything but the lanes.
    double fixedWidth(bool isWide, double voterRadius) const {
        return sideWidth(isWide) + (sideCount() == 2 ? sideWidth(isWide) : emptySideWidth) +
               cellWidth(0, isWide) + cellWidth(1, isWide) + voterWidth(voterRadius);
    }
    double minRadius() const { return graph_.sharesServers ? sharedVoterRadius : minVoterRadius; }

private:
    const TierGraph& graph_;
    std::vector<TierLayout::Outer> outer_;
    std::vector<TierBand> bands_;
    std::array<int, 2> perSide_ = {};
    double outerName_ = 0;
    double voterName_ = 0;
};

// Returns the pitch of the rows.
double chooseTierSizes(TierLayout& layout, const TierMetrics& metrics) {
    constexpr double maxVoterRadius = 22;
    constexpr double narrowVoterRadius = 16;
    const double width = layout.area.width;
    const auto fits = [&](double pitch, double radius, bool isLow) {
        return metrics.height(pitch, metrics.outerHeight(radius, isLow)) <=
               layout.area.height + 0.01;
    };
    layout.isWide =
        width >= metrics.fixedWidth(true, maxVoterRadius) + metrics.sideCount() * wideLaneWidth;
    // Dots and notes are given up only if that saves height.
    const auto leastHeight = [&](bool isLow) {
        return metrics.height(metrics.minPitch(), metrics.outerHeight(minOuterRadius, isLow));
    };
    layout.isLow = leastHeight(false) > std::max(layout.area.height, leastHeight(true)) + 0.01;
    layout.radius = layout.isWide ? maxOuterRadius : minOuterRadius + 2;
    while (layout.radius > minOuterRadius && !fits(metrics.minPitch(), layout.radius, layout.isLow))
        layout.radius -= 1;
    // The rows may use whatever height the outer nodes need anyway.
    const double outer = metrics.outerHeight(layout.radius, layout.isLow);
    const double available = std::max(layout.area.height + 0.01, metrics.height(0, outer));
    double pitch = maxRowPitch;
    while (pitch > 2 * minVoterRadius && metrics.height(pitch, outer) > available)
        pitch -= 1;
    const double radius =
        std::max(metrics.minRadius(),
                 std::min(pitch / 2 - 3, layout.isWide ? maxVoterRadius : narrowVoterRadius));
    layout.voterSize = {metrics.voterWidth(radius), 2 * radius};
    layout.cellHeight = std::min(2 * radius - 4, 36.0);
    layout.laneOffset = std::min(maxLaneOffset, pitch / 2 - tokenReach);
    layout.nameHeight = metrics.nameHeight();
    layout.sideWidth = metrics.sideWidth(layout.isWide);
    return pitch;
}

void placeTierSides(TierLayout& layout, const TierMetrics& metrics) {
    constexpr double convergingShare = 0.24;
    const double fixed = metrics.fixedWidth(layout.isWide, layout.voterSize.height / 2);
    const double lane =
        std::clamp((layout.area.width - fixed) / metrics.sideCount(), 0.0, maxLaneWidth);
    const double left = layout.area.center().x - (fixed + metrics.sideCount() * lane) / 2;
    layout.middle = left + layout.sideWidth + lane + metrics.cellWidth(1, layout.isWide) +
                    layout.voterSize.width / 2;
    for (const std::size_t column : {0U, 1U}) {
        TierLayout::Side& side = layout.sides.at(TierLayout::sideOfColumn(column));
        side.direction = column == 1 ? -1 : 1;
        side.laneStart =
            layout.middle + side.direction * (layout.voterSize.width / 2 +
                                              metrics.cellWidth(column, layout.isWide));
        side.columnEdge = side.laneStart + side.direction * lane;
        side.laneEnd = side.columnEdge - side.direction * convergingShare * lane;
        side.center = side.columnEdge + side.direction * layout.sideWidth / 2;
    }
}

void placeTierBands(TierLayout& layout, const TierMetrics& metrics, double pitch) {
    constexpr double linkPitch = 3.5;
    constexpr int maxOuterGap = 16;
    double outerHeight = metrics.outerHeight(layout.radius, layout.isLow);
    for (int gap = 0;
         gap < maxOuterGap && metrics.height(pitch, outerHeight + 1) <= layout.area.height; ++gap)
        outerHeight += 1;
    const double needed = metrics.height(pitch, outerHeight);
    layout.area = around(layout.area.center(), {layout.area.width, needed});
    double top = layout.area.y + tierMarginHeight;
    for (const TierBand& band : metrics.bands()) {
        const double height = TierMetrics::bandHeight(band, pitch, outerHeight);
        // The nth of `count` things that share the band's height.
        const auto yOf = [&](std::size_t index, std::size_t count, double most) {
            const double spacing = std::min(most, height / static_cast<double>(count));
            return top + height / 2 +
                   spacing * (static_cast<double>(index) - static_cast<double>(count - 1) / 2);
        };
        for (std::size_t i = 0; i < band.voters.size(); ++i)
            layout.rows[band.voters[i]] = {layout.bands.size(),
                                           yOf(i, band.voters.size(), maxRowPitch)};
        for (const std::vector<std::size_t>& column : band.outer) {
            for (std::size_t i = 0; i < column.size(); ++i) {
                TierLayout::Outer& node = layout.outer[column[i]];
                const double shift =
                    metrics.spaceAbove(layout.isLow) - TierMetrics::spaceBelow(layout.isLow);
                node.band = layout.bands.size();
                node.center = {
                    layout.sides.at(node.side).center,
                    yOf(i, column.size(), height) +
                        (height > outerHeight + 8 && column.size() == 1 ? 0 : shift / 2)};
                node.linkOffset = linkPitch * (static_cast<double>(i) -
                                               static_cast<double>(column.size() - 1) / 2);
            }
        }
        const double above = layout.bands.empty() ? tierMarginHeight : blockedLaneHeight;
        const double below =
            &band == &metrics.bands().back() ? tierMarginHeight : blockedLaneHeight;
        layout.bands.push_back(
            {layout.area.x - 3, top - above, layout.area.width + 6, above + height + below});
        top += height + partitionGap + 2 * blockedLaneHeight;
    }
}

}  // namespace

Rect TierLayout::cell(std::size_t voter, std::size_t column) const {
    const Side& side = sides.at(sideOfColumn(column));
    const double inner = middle + side.direction * voterSize.width / 2;
    return {std::min(inner, side.laneStart), rows[voter].y - cellHeight / 2,
            std::abs(side.laneStart - inner), cellHeight};
}

Path TierLayout::linkPath(const Outer& node, std::size_t voter) const {
    const Side& side = sides.at(node.side);
    const double y = rows[voter].y + node.linkOffset;
    const double bend = (side.columnEdge + side.laneEnd) / 2;
    Path path;
    path.moveTo({middle + side.direction * voterSize.width / 2, y}).lineTo({side.laneEnd, y});
    if (node.band != rows[voter].band) return path;
    return path.curveTo({bend, y}, {bend, node.center.y}, {side.columnEdge, node.center.y})
        .lineTo(node.center - Point{side.direction * (radius - 3), 0});
}

Placement tierPlacement(const TierGraph& graph) {
    // The least is all that a slide has, so that the lanes are as wide as they can be there.
    constexpr double slideWidth = 420;
    const TierMetrics metrics(graph);
    const double height =
        metrics.height(metrics.minPitch(), metrics.outerHeight(minOuterRadius, true));
    const double width = std::max(slideWidth, metrics.fixedWidth(false, metrics.minRadius()) +
                                                  metrics.sideCount() * minLaneWidth);
    return {Dock::center,
            {width, height},
            {std::max(graph.preferredWidth, width + 60), std::max(300.0, height + 80)}};
}

TierLayout layOutTiers(const TierGraph& graph, const Rect& area) {
    const TierMetrics metrics(graph);
    TierLayout layout{area};
    layout.outer = metrics.outer();
    layout.rows.resize(graph.voters().size());
    const double pitch = chooseTierSizes(layout, metrics);
    placeTierSides(layout, metrics);
    placeTierBands(layout, metrics, pitch);
    return layout;
}

}  // namespace lockstep::figures
