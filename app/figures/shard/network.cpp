// SPDX-License-Identifier: GPL-3.0-or-later
// The links and messages between the nodes.
#include <set>

#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

// With more links than this, only the node that decides shows its own.
constexpr std::size_t maxIdleLinks = 12;

template <class... Kinds>
bool isOneOf(const core::Message& message) {
    return (std::holds_alternative<Kinds>(message) || ...);
}

PacketLook lookOf(const core::Message& message) {
    if (isOneOf<core::Moved, core::Ask>(message)) return PacketLook::redirect;
    if (isOneOf<core::MoveRow, core::Copy>(message)) return PacketLook::row;
    if (std::holds_alternative<core::Beat>(message)) return PacketLook::beat;
    if (isOneOf<core::TryAgain, core::Abort>(message)) return PacketLook::no;
    if (const auto* vote = std::get_if<core::Vote>(&message))
        return vote->yes ? PacketLook::yes : PacketLook::no;
    const bool asks =
        isOneOf<core::Request, core::Where, core::Import, core::HandOver, core::News, core::Scan,
                core::Prepare, core::Commit, core::Inquire, core::Propose, core::Join>(message);
    return asks ? PacketLook::request : PacketLook::yes;
}

// A client or the router is linked to the primaries that its own routing table names.
bool routesTo(const Scene& scene, ServerId head, ServerId server) {
    const core::World& world = scene.after;
    const core::Shard* shard = world.shardOn(server);
    if (scene.isShard(head) || !shard || shard->gone) return false;
    const bool isCrowded = (world.clients.size() + 1) * scene.tables.size() > maxIdleLinks;
    if (isCrowded && head != scene.focus.decider) return false;
    const core::Client* client = world.clientOn(head);
    return (client ? client->cache : world.router.directory).primaryOf(shard->id) == server;
}

void describeLinks(Scene& scene) {
    NodeGraph& graph = scene.graph;
    graph.hasCornerBadges = true;
    graph.maxHeadStart = graph.area.width;  // the links fan out at shallow angles
    graph.linkKind = [&](std::size_t a, std::size_t b) {
        const bool isShown = graph.isCut(a, b) || graph.isCut(b, a) ||
                             routesTo(scene, graph.nodes[a].server, graph.nodes[b].server);
        return isShown ? LinkKind::plain : LinkKind::none;
    };
    graph.linkEnds = [&](std::size_t a, std::size_t b) -> Flight {
        const ServerId from = graph.nodes[a].server;
        const ServerId to = graph.nodes[b].server;
        if (scene.isShard(from) == scene.isShard(to)) return {scene.laneOf(from), scene.laneOf(to)};
        return {scene.portOf(from), scene.portOf(to)};
    };
    graph.decorateLink = [&](std::size_t a, std::size_t b, Mark& link) {
        for (const ServerId end : {graph.nodes[a].server, graph.nodes[b].server}) {
            if (scene.isShard(graph.nodes[a].server) != scene.isShard(graph.nodes[b].server)) break;
            link.add("stem-" + scene.name(end), segment(scene.portOf(end), scene.laneOf(end)),
                     stroked(Ink::line, 1.4));
        }
        if (graph.nodes[a].server != scene.focus.decider && link.parts.size() == 1)
            link.parts.front().style.opacity = 0.45;
    };
}

// Connects a node to its row's lane while a message uses it.
void addLaneStems(Figure& figure, const Scene& scene) {
    std::set<ServerId> ends;
    for (const FlyingPacket& packet : scene.after.cluster.packets) {
        if (scene.isShard(packet.from) != scene.isShard(packet.to)) continue;
        ends.insert(packet.from);
        if (!scene.after.cluster.blocked(packet.from, packet.to)) ends.insert(packet.to);
    }
    for (const ServerId id : ends)
        addEdge(figure, {"stem", scene.name(id)}, {scene.portOf(id), scene.laneOf(id)});
}

}  // namespace

void styleMessage(const AnyWorld& any, const MessageView& view, GraphMessage& message) {
    const auto& world = any.as<core::World>();
    const FlyingPacket& packet = *world.cluster.find(view.id);
    const MessageWords words = wordsOf(world, packet);
    message.description = words.sentence();
    message.tip = words.tip(packet.sent, packet.due, packet.id);
    message.look = lookOf(packet.body);
    if (message.look == PacketLook::row) message.ink = inkOf(world, packet.from);
    // Heartbeats are frequent and all alike.
    message.label = message.look == PacketLook::beat ? "" : labelOf(world, packet.body);
}

void addCluster(Figure& figure, const Moment& moment, const Rect& area) {
    Scene scene{StepOf<core::World>(moment), {area}, focusOf(moment)};
    layOutScene(scene);
    describeLinks(scene);
    GraphTraffic traffic = trafficOf(moment, styleMessage);
    for (GraphMessage& message : traffic.messages) {
        message.from = scene.indexOf(serverAt(message.from));
        message.to = scene.indexOf(serverAt(message.to));
    }
    drawGraph(figure, scene.graph, std::move(traffic), [&] {
        addLaneStems(figure, scene);
        addShards(figure, scene);
        addHeads(figure, scene);
        addDecision(figure, scene);
    });
}

}  // namespace lockstep::figures::shard
