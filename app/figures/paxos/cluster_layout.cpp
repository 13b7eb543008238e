// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <map>

#include "figures/paxos/cluster.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

constexpr double minNodeRadius = 22;
constexpr double roleNodeRadius = 30;  // fits "proposer" below the name
constexpr double maxNodeRadius = 35;
constexpr std::size_t maxStackedRows = 3;
constexpr double tallCardHeight = 58;
constexpr double minLanesWidth = 66;    // both lanes, between the three columns
constexpr double wideLanesWidth = 120;  // enough for full wording
constexpr double maxLaneWidth = 340;
constexpr double proposerLaneShare = 0.8;  // with one learner, most messages travel here
constexpr double minCountGap = 12;
constexpr double maxCountGap = 20;  // clears a highlight around the node

// Where an edge leaves a node. It stays near the node's side, away from the text above and below.
Point edgeEnd(Point center, double radius, Point toward) {
    constexpr double flatten = 0.25;
    return center + unit({toward.x - center.x, (toward.y - center.y) * flatten}) * radius;
}

// Sizes that depend on the world and its text, but not on the panel's rectangle.
class ClusterMetrics {
public:
    ClusterMetrics(const protocol::World& world, const Extent& extent)
        : world_(world), extent_(extent) {
        const auto include = [&](const auto& roles) {
            for (const auto& role : roles) {
                const double width = textWidth(roleLabel(world, role), size::small, Weight::bold);
                nameWidth_ = std::max(nameWidth_, width);
            }
        };
        include(world.proposers);
        include(world.acceptors);
        include(world.learners);
    }

    // Roles that share a server share a row.
    std::size_t rows(std::size_t count) const {
        if (!world_.dials.together) return count;
        return std::max({world_.proposers.size(), world_.acceptors.size(), world_.learners.size()});
    }
    std::size_t sideRows() const {
        return rows(std::max(world_.proposers.size(), world_.learners.size()));
    }
    // Many acceptors shrink, so that they leave room for the phase strip.
    double minRadius() const {
        const bool areMany =
            world_.acceptors.size() > 6 && !world_.dials.together && nameWidth_ < 20;
        return areMany ? 15 : minNodeRadius;
    }

    bool isStacked() const { return sideRows() <= maxStackedRows; }
    double nameHeight() const { return nameWidth_ > 2 * minNodeRadius - 7 ? 16 : 0; }

    // What a row needs in addition to its node.
    double acceptorMargin() const { return nameHeight() + 4; }
    double sideMargin() const {
        return nameHeight() + (isStacked() ? spaceAboveNode + spaceBelowNode : 2 * timerGap + 2);
    }

    // The groups of a partition are stacked, and each is as high as its tallest column.
    double partitionedHeight() const {
        constexpr double groupMargin = 10;
        std::map<int, double> groups;
        const auto include = [&](const auto& roles, double margin) {
            std::map<int, double> columns;
            for (const auto& role : roles) {
                const int group = world_.cluster.machine(role.server).group;
                columns[group] += 2 * minRadius() + margin + 2;
                groups[group] = std::max(groups[group], columns[group]);
            }
        };
        include(world_.proposers, sideMargin());
        include(world_.acceptors, world_.dials.together ? sideMargin() : acceptorMargin());
        include(world_.learners, sideMargin());
        double height = -partitionGap;
        for (const auto& group : groups)
            height += group.second + groupMargin + partitionGap;
        return height;
    }
    double minHeight() const {
        if (world_.cluster.partitioned) return roleHeadingHeight + partitionedHeight();
        const auto acceptors = static_cast<double>(rows(world_.acceptors.size()));
        return roleHeadingHeight +
               std::max(acceptors * (2 * minRadius() + acceptorMargin()),
                        static_cast<double>(sideRows()) * (2 * minNodeRadius + sideMargin()));
    }

    // Fits "P1 has 1 of 2 acceptances" and "highest report: x (1.P1)", or their short forms.
    double sideWidth(bool isWide) const {
        const double proposal =
            extent_.ballotWidth + (world_.dials.multi ? 16 : extent_.valueWidth);
        return isWide ? std::max(132 + nameWidth_, 96 + proposal)
                      : std::max(74 + nameWidth_, 46 + proposal);
    }
    double columnWidth(bool isWide, double radius) const {
        return sideWidth(isWide) + (isStacked() ? 0 : 2 * (radius + timerGap) + 4);
    }

    double cardWidth(bool isWide, bool isTall) const {
        const double caption =
            textWidth(acceptedCaption(world_, isWide), isWide ? size::label : size::small);
        const std::string frame =
            world_.dials.multi ? "slot " + text::decimal(extent_.slots, 0) + ": " : " ()";
        const double value = textWidth(frame, size::label, Weight::semibold) + extent_.valueWidth +
                             (world_.dials.multi ? 0 : extent_.ballotWidth);
        return 2 * cardPadding + (isTall ? std::max(caption, value) : caption + 10 + value);
    }

    // Everything but the lanes in which the messages travel.
    double fixedWidth(bool isWide, bool isTall, double radius) const {
        const double columns = world_.learners.empty() ? 1 : 2;
        return columns * columnWidth(isWide, radius) + 2 * radius + cardWidth(isWide, isTall);
    }

private:
    const protocol::World& world_;
    const Extent& extent_;
    double nameWidth_ = 0;
};

void chooseClusterSizes(ClusterLayout& layout, const protocol::World& world,
                        const ClusterMetrics& metrics) {
    const auto acceptorRows = static_cast<double>(metrics.rows(world.acceptors.size()));
    // Between one node's note and the next node's dots.
    const double rowGap = metrics.isStacked() && metrics.sideRows() > 1 ? 7 : 0;
    const auto radiusFor = [&](double height) {
        if (world.cluster.partitioned) return metrics.minRadius();
        const double side = height / static_cast<double>(metrics.sideRows()) - metrics.sideMargin();
        const double acceptor = height / acceptorRows - metrics.acceptorMargin() - 6;
        return std::clamp(
            std::min(side - rowGap, acceptor) / 2, metrics.minRadius(),
            layout.isWide ? maxNodeRadius : minNodeRadius + (world.learners.empty() ? 6 : 2));
    };
    layout.isWide =
        layout.area.width >= metrics.fixedWidth(true, false, roleNodeRadius) + wideLanesWidth;
    layout.isStacked = metrics.isStacked();
    layout.nameHeight = metrics.nameHeight();
    layout.sideWidth = metrics.sideWidth(layout.isWide);
    layout.hasHeadings = world.dials.together || radiusFor(layout.area.height) < roleNodeRadius;
    const double height = layout.area.height - (layout.hasHeadings ? roleHeadingHeight : 0);
    layout.radius = radiusFor(height);
    const double spare =
        height / static_cast<double>(metrics.sideRows()) - metrics.sideMargin() - 2 * layout.radius;
    layout.hasSmallDots = rowGap > 0 && (spare < rowGap - 1 || world.cluster.partitioned);
    layout.countGap = std::clamp(minCountGap + spare - rowGap, minCountGap, maxCountGap);
    layout.rowPitch = height / acceptorRows;
    if (world.cluster.partitioned) {
        layout.countGap = minCountGap;
        layout.rowPitch = 2 * layout.radius +
                          (world.dials.together ? metrics.sideMargin() : metrics.acceptorMargin());
    }
    const bool isCramped =
        layout.area.width < metrics.fixedWidth(false, false, layout.radius) + wideLanesWidth;
    layout.hasTallCards = !layout.isWide && isCramped && layout.rowPitch >= tallCardHeight + 4;
    layout.card = {metrics.cardWidth(layout.isWide, layout.hasTallCards),
                   layout.hasTallCards ? tallCardHeight : std::max(30.0, 1.6 * layout.radius + 2)};
}

}  // namespace

const char* acceptedCaption(const protocol::World& world, bool isWide) {
    return world.dials.multi && isWide ? "last accepted" : "accepted";
}

Rect ClusterLayout::cardOf(std::size_t acceptor) const {
    const Point node = acceptors[acceptor];
    return {node.x + radius, node.y - card.height / 2, card.width, card.height};
}

Flight ClusterLayout::proposerEdge(std::size_t proposer, std::size_t acceptor) const {
    // Edges meet an acceptor on its left, so that steep ones do not cross its neighbors.
    const Point end = acceptors[acceptor] - Point{radius, 0};
    return {edgeEnd(proposers[proposer], radius + timerGap, end), end};
}

Flight ClusterLayout::learnerEdge(std::size_t acceptor, std::size_t learner) const {
    const Point start{cardOf(acceptor).right(), acceptors[acceptor].y};
    return {start, edgeEnd(learners[learner], radius, start)};
}

Placement clusterPlacement(const protocol::World& world, const Extent& extent) {
    // The least is all that a slide has, so that the lanes are as wide as they can be there.
    constexpr double slideWidth = 420;
    const Size preferred{world.learners.empty() && world.dials.multi ? 480.0 : 680.0, 300};
    const ClusterMetrics metrics(world, extent);
    const double height = metrics.minHeight();
    // A narrow panel has tall cards only if it also has the height for them.
    const double width =
        std::max({slideWidth, metrics.fixedWidth(false, true, minNodeRadius) + minLanesWidth,
                  metrics.fixedWidth(false, false, minNodeRadius) + cardPadding +
                      (world.cluster.partitioned ? minLanesWidth : 0)});
    return {Dock::center,
            {width, height},
            {std::max(preferred.width, width + 60), std::max(preferred.height, height + 50)}};
}

ClusterLayout layOutCluster(const protocol::World& world, const Extent& extent, Rect area) {
    const ClusterMetrics metrics(world, extent);
    if (world.cluster.partitioned)
        area = around(area.center(), {area.width - 2 * groupInset, area.height});
    ClusterLayout layout;
    layout.area = area;
    chooseClusterSizes(layout, world, metrics);

    const double radius = layout.radius;
    const double column = metrics.columnWidth(layout.isWide, radius);
    const double inset = layout.isStacked ? column / 2 : column - radius - timerGap;
    const double lanes =
        area.width - metrics.fixedWidth(layout.isWide, layout.hasTallCards, radius);
    const bool hasLearners = !world.learners.empty();
    const double share = world.learners.size() > 1 ? 0.5 : proposerLaneShare;
    const double lane = hasLearners ? lanes * share : std::min(lanes, maxLaneWidth);
    const double left = area.x + (hasLearners ? 0 : (lanes - lane) / 2);
    const double top = area.y + (layout.hasHeadings ? roleHeadingHeight : 0);
    const auto place = [&](std::vector<Point>& centers, std::size_t count, double x) {
        for (std::size_t i = 0; i < count; ++i) {
            const double pitch = (area.bottom() - top) / static_cast<double>(metrics.rows(count));
            const double y = top + pitch * (static_cast<double>(i) + 0.5);
            centers.push_back({x, y + (layout.nameHeight + layout.countGap - minCountGap) / 2 - 1});
        }
    };
    place(layout.proposers, world.proposers.size(), left + inset);
    place(layout.acceptors, world.acceptors.size(), left + column + lane + radius);
    place(layout.learners, world.learners.size(), area.right() - inset);
    if (!world.dials.together) return layout;
    std::vector<Point> rows;
    place(rows, world.cluster.size(), area.center().x);
    for (const Point& row : rows) {
        const double shift = (layout.nameHeight + layout.countGap - minCountGap) / 2;
        layout.bands.push_back(
            around(row - Point{0, shift}, {area.width + 6, layout.rowPitch - 2}));
    }
    return layout;
}

}  // namespace lockstep::figures::paxos
