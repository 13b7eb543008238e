// SPDX-License-Identifier: GPL-3.0-or-later
// Places the nodes, the tables and the decision card within each partition group.
#include <algorithm>

#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double minHeadWidth = 58;
constexpr double roomyHeadWidth = 110;
constexpr double minDecisionWidth = 218;
constexpr double maxDecisionWidth = 440;
constexpr double headNotesHeight = 40;
constexpr double maxTableHeight = 240;
constexpr double stemHeight = 9;
constexpr double laneOffset = 20;
constexpr double groupMargin = 4;

using Indexes = std::vector<std::size_t>;

double minColumnWidth(const core::World& world) {
    const double width = world.dials.replicas > 1 ? 46 : 100;
    return std::min(width, 712 / static_cast<double>(world.shards.size()));
}

// The group's shards, or its clients and router.
Indexes membersOf(const Scene& scene, const NodeGraph::Group& group, bool shards) {
    Indexes members = group.members;
    std::erase_if(members, [&](std::size_t i) {
        return scene.isShard(scene.graph.nodes[i].server) != shards;
    });
    return members;
}

// The card is in the router's group, between the clients and the router.
bool hasCard(const Scene& scene, const NodeGraph::Group& group) {
    return !scene.graph.isSeparated(group.members.front(), scene.after.clients.size());
}

void placeHeads(Scene& scene, const NodeGraph::Group& group, double top) {
    const Indexes heads = membersOf(scene, group, false);
    if (heads.empty()) return;
    const auto count = static_cast<double>(heads.size());
    const Rect& box = group.box;
    double cardSpace = 0;
    if (hasCard(scene, group)) {
        const double gap = scene.graph.groups.empty() ? decisionGap : groupMargin;
        // The card gets its full width before the nodes get more than they need.
        const double spare = box.width - 2 * gap;
        const double width =
            std::clamp(spare - count * (spare > 560 ? roomyHeadWidth : minHeadWidth),
                       minDecisionWidth, maxDecisionWidth);
        scene.decision = {box.x + (count - 1) * (spare - width) / count + gap, top, width, 0};
        cardSpace = width + 2 * gap;
    }
    const double width = (box.width - cardSpace) / count;
    for (std::size_t i = 0; i < heads.size(); ++i) {
        NodeGraph::Node& node = scene.graph.nodes[heads[i]];
        node.center.x = box.x + width * (static_cast<double>(i) + 0.5) +
                        (i + 1 == heads.size() ? cardSpace : 0);
        node.extent = around({}, {width, 0});
    }
}

// The replicas of a shard share a table, unless a partition separates them.
void placeTables(Scene& scene, const Indexes& servers, const Rect& area) {
    std::vector<ShardTable> tables;
    for (const std::size_t index : servers) {
        const core::Shard* shard = scene.after.shardOn(scene.graph.nodes[index].server);
        if (tables.empty() || tables.back().replicas.back()->id != shard->id) tables.emplace_back();
        tables.back().replicas.push_back(shard);
    }
    const double gaps = tableGap * (static_cast<double>(tables.size()) - 1);
    Rect rect = area;
    for (ShardTable& table : tables) {
        const std::size_t count = table.replicas.size();
        rect.width =
            (area.width - gaps) * static_cast<double>(count) / static_cast<double>(servers.size());
        table.rect = rect;
        const std::vector<Rect> columns = columnsOf(rect, count, 0);
        for (std::size_t i = 0; i < count; ++i) {
            NodeGraph::Node& node = scene.graph.nodes[scene.indexOf(table.replicas[i]->server)];
            node.center.x = columns[i].center().x;
            node.extent = around({}, {columns[i].width, 0});
        }
        scene.tables.push_back(table);
        rect.x = rect.right() + tableGap;
    }
}

// All nodes of a row have the same size and height, whatever their group.
void alignRows(Scene& scene, const Rect& area) {
    double headRadius = area.height / 14;
    double shardRadius = headRadius;
    for (const NodeGraph::Node& node : scene.graph.nodes) {
        double& radius = scene.isShard(node.server) ? shardRadius : headRadius;
        radius = std::min(radius, 0.42 * node.extent.width);
    }
    headRadius = std::clamp(headRadius, 24.0, 32.0);
    shardRadius = std::clamp(shardRadius, scene.hasReplicas() ? 18.0 : 24.0, 32.0);
    scene.decision.height = headNotesHeight + 2 * headRadius;

    // What is left after the nodes is shared by the messages and the tables.
    const double belowNode = scene.hasReplicas() ? roleHeight + 1 : stemHeight;
    const double spare = area.bottom() - scene.decision.bottom() - 2 * shardRadius - belowNode;
    const double tableHeight = std::clamp(0.55 * spare, 116.0, maxTableHeight);
    const double tableTop = area.bottom() - tableHeight;
    for (ShardTable& table : scene.tables)
        table.rect = {table.rect.x, tableTop, table.rect.width, tableHeight};
    for (NodeGraph::Node& node : scene.graph.nodes) {
        const bool isShard = scene.isShard(node.server);
        node.radius = isShard ? shardRadius : headRadius;
        node.center.y = (isShard ? tableTop - belowNode : scene.decision.bottom()) - node.radius;
    }
}

}  // namespace

Size minimumSize(const core::World& world) {
    const double heads = minDecisionWidth + 2 * decisionGap +
                         minHeadWidth * static_cast<double>(world.clients.size() + 1);
    const double shards = minColumnWidth(world) * static_cast<double>(world.shards.size());
    return {std::max({418.0, heads, shards}), world.dials.replicas > 1 ? 340.0 : 322.0};
}

void layOutScene(Scene& scene) {
    const core::World& world = scene.after;
    const auto add = [&](ServerId id) {
        scene.graph.nodes.push_back(
            {scene.name(id), scene.label(id), id, world.cluster.machine(id)});
        scene.graph.nodes.back().isCounted = false;
    };
    for (const core::Client& client : world.clients)
        add(client.server);
    add(world.router.server);
    for (const core::Shard& shard : world.shards)
        add(shard.server);

    const auto groups = divideArea(scene.graph, [&](const NodeGraph::Group& group) {
        const auto shards = static_cast<double>(membersOf(scene, group, true).size());
        const double heads = static_cast<double>(group.members.size()) - shards;
        const bool isSplit = group.members.size() < scene.graph.nodes.size();
        return std::max(
            heads * minHeadWidth + (hasCard(scene, group) ? minDecisionWidth + 2 * groupMargin : 0),
            shards * (minColumnWidth(world) + (isSplit ? tableGap : 0)));
    });
    const double margin = groups.size() > 1 ? groupMargin : 0;
    for (const NodeGraph::Group& group : groups) {
        placeHeads(scene, group, group.box.y + margin);
        placeTables(scene, membersOf(scene, group, true), grown(group.box, -margin));
    }
    alignRows(scene, grown(scene.graph.area, -margin));
}

std::size_t Scene::indexOf(ServerId id) const {
    const auto found = std::find_if(graph.nodes.begin(), graph.nodes.end(),
                                    [&](const NodeGraph::Node& node) { return node.server == id; });
    return static_cast<std::size_t>(found - graph.nodes.begin());
}

GraphNode Scene::nodeOf(ServerId id) const {
    const NodeGraph::Node& node = graph.nodes[indexOf(id)];
    return {node.center, node.radius, {}};
}

Point Scene::portOf(ServerId id) const {
    const GraphNode node = nodeOf(id);
    return node.center + Point{0, isShard(id) ? -node.radius : node.radius};
}

Point Scene::laneOf(ServerId id) const {
    return portOf(id) + Point{0, isShard(id) ? -laneOffset : laneOffset};
}

}  // namespace lockstep::figures::shard
