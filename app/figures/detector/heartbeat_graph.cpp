// SPDX-License-Identifier: GPL-3.0-or-later
// What really happens: the servers, their links to the monitor, and the heartbeats in flight.
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

constexpr double noteWidth = 96;  // of the pills at the nodes
constexpr double noteOffset = 18;
constexpr std::size_t monitorIndex = core::watcher.index;

class HeartbeatGraph {
public:
    HeartbeatGraph(Figure& figure, const Moment& moment, const Rect& area)
        : figure_(figure),
          moment_(moment),
          step_(moment),
          world_(step_.after),
          rows_(world_, area) {
        const double largest = std::clamp(0.14 * area.width, 27.0, 40.0);
        const double radius = std::max(15.0, std::min(0.3 * rows_.pitch, largest));
        hasNotes_ = rows_.pitch - 2 * radius >= 2 * noteOffset;
        graph_ = graphOf(world_, {area.x, rows_.card.y, area.width, area.bottom() - rows_.card.y},
                         radius);
        graph_.shape = GraphShape::columns;
        graph_.spacing = 2;
        graph_.linkKind = [](std::size_t a, std::size_t) {
            return a == monitorIndex ? LinkKind::plain : LinkKind::none;
        };
        for (NodeGraph::Node& node : graph_.nodes) {
            node.isCounted = false;
            node.center = {area.x + noteWidth / 2, rows_.middleOf(node.server)};
            if (node.server == core::watcher) {
                node.tier = 1;
                node.radius = std::max(radius, std::min(largest, 32.0));
                node.center = {area.right() - node.radius - 6, rows_.card.center().y};
            }
            // The note is on the side away from the node's link.
            const double side = node.center.y < rows_.card.center().y - 1 ? -1 : 1;
            if (hasNotes_ || node.server == core::watcher) {
                node.extent =
                    around({0, side * (node.radius + noteOffset)},
                           {node.server == core::watcher ? 2 * node.radius : noteWidth, 18});
            }
        }
        separateGroups(graph_);
    }

    void draw() {
        rows_.addTitle(addMark(figure_, "reality", Role::decoration, Point{}),
                       "What really happens");
        // Each server labels only its oldest heartbeat.
        GraphTraffic traffic = trafficOf(moment_, styleMessage);
        ServerSet labeled;
        for (GraphMessage& message : traffic.messages) {
            if (message.head && labeled.contains(serverAt(message.from))) message.label = {};
            labeled.insert(serverAt(message.from));
        }
        drawGraph(figure_, graph_, std::move(traffic), [&] {
            for (const NodeGraph::Node& node : graph_.nodes)
                node.server == core::watcher ? addMonitor(node) : addSender(node);
        });
    }

private:
    void addNote(const NodeGraph::Node& node, const std::string& text, Ink ink) {
        const Rect& box = graph_.boxOf(node.server.index);
        const double halfWidth = pillSize(text).width / 2;
        const double x =
            std::min(std::max(node.center.x, box.x + halfWidth), box.right() - halfWidth);
        addPillNote(figure_, {"note", node.name}, {x, node.center.y + node.extent.center().y},
                    {text, ink, "SERVER.process"}, node.label + ": " + text + '.')
            .of = {"server", node.name};
    }

    void addMonitor(const NodeGraph::Node& node) {
        addServer(figure_, step_, node.server, node.center, node.radius, "monitor");
        if (const std::size_t unread = world_.at(node.server).unread.size(); unread > 0)
            addNote(node, std::to_string(unread) + " unread", Ink::candidate);
    }

    void addSender(const NodeGraph::Node& node) {
        const ServerId id = node.server;
        addServer(figure_, step_, id, node.center, node.radius);
        addLinkState(id);
        if (!hasNotes_) return;
        if (!node.machine.up) {
            addNote(node, "stays down", Ink::down);
        } else if (world_.paused(id)) {
            const Duration left = world_.at(id).pause.due - world_.cluster.now;
            addNote(node, "resumes in " + shortTime(left), Ink::candidate);
        } else {
            addNote(node, "sends every " + shortTime(world_.settings.interval), Ink::muted);
        }
    }

    // An arrow while the server sends heartbeats, and otherwise "silence".
    void addLinkState(ServerId id) {
        if (world_.cluster.blocked(id, core::watcher) || graph_.isCut(monitorIndex, id.index))
            return;
        const Flight link = graph_.link(id.index, monitorIndex);
        const bool isSilent = !world_.acts(id);
        const bool fits =
            hasNotes_ && distance(link.from, link.to) >= pillSize("silence").width + 8;
        if (isSilent && !fits) return;
        Mark& mark =
            addMark(figure_, {"link-state", step_.name(id)}, Role::decoration,
                    isSilent ? Layer::nodes : Layer::links, between(link.from, link.to, 0.5));
        if (isSilent) return addPill(mark, "state", "silence", {});
        mark.add("arrow", arrowHead({}, link.to - link.from, 10, 9), filled(Ink::line));
    }

    Figure& figure_;
    const Moment& moment_;
    Step step_;
    const World& world_;
    Rows rows_;
    bool hasNotes_ = false;
    NodeGraph graph_;
};

}  // namespace

void addHeartbeatGraph(Figure& figure, const Moment& moment, const Rect& area) {
    HeartbeatGraph(figure, moment, area).draw();
}

}  // namespace lockstep::figures::detector
