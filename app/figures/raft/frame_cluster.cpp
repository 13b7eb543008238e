// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster as a still picture: each server's name and term, its role as a shape, and a short
// note on its vote or its latest entry.
#include "figures/kit/graph.h"
#include "figures/raft/frames.h"

namespace lockstep::figures::raft {
namespace {

constexpr Size serverNoteSize{54, 17};

void addRoleOutline(Mark& mark, Look look, double radius) {
    const Ink ink = inkOf(look);
    Style style = outlined(ink.soft(), ink, 1.4);
    if (look == Look::down || look == Look::precandidate) style.dash = Dash::dashed;
    if (look == Look::learner) style.dash = Dash::dotted;
    Part& body = mark.add("body", Circle{{}, radius}, style);
    if (look == Look::candidate || look == Look::precandidate)
        body.shape = hexagon({}, radius * 1.1);
}

double plainRadius(const Room& room) {
    const double term =
        textWidth("term " + std::string(std::to_string(room.term).size(), '0'), size::small);
    return std::min(38.0, std::max(term, room.name * size::small / size::label) / 2 + 6);
}

// Without a partition, the notes of the top and bottom servers lie outside the graph's area.
double noteMargin(const Scene& scene) {
    return scene.after.cluster.partitioned ? 0 : serverNoteSize.height;
}

NodeGraph plainGraph(const Scene& scene) {
    const double rim = plainRadius(scene.room) + 1.5;
    NodeGraph graph = graphOf(scene.after, {}, rim);
    graph.isFrame = true;
    graph.spacing = scene.after.cluster.partitioned ? 16 : 22;
    // Servers that join in a later frame have their places already.
    if (!scene.after.cluster.partitioned)
        graph.nodes.resize(scene.room.servers, graph.nodes.front());
    for (NodeGraph::Node& node : graph.nodes)
        node.extent = around(
            {}, {serverNoteSize.width, 2 * (rim + serverNoteSize.height - noteMargin(scene))});
    return graph;
}

// Above or below the server, whichever faces away from the others.
Point noteOffset(const NodeGraph& graph, const NodeGraph::Node& node) {
    const double reach = node.radius + serverNoteSize.height / 2 + 1.5;
    return {0, node.center.y < graph.boxOf(node.server.index).center().y ? -reach : reach};
}

Phrase serverNote(const Scene& scene, const protocol::Server& server, double maxWidth) {
    const Look look = lookOf(scene.after, server.id);
    if (look == Look::down) return revealing(roleFact, "crashed");
    if (look == Look::candidate || look == Look::precandidate)
        return revealing(votesFact, text::count(server.votesGranted.size(),
                                                look == Look::candidate ? "vote" : "pre-vote"));
    if (look == Look::leader) {
        const protocol::Index last = server.log.lastIndex();
        if (!server.log.stores(last) || server.log[last].command == Symbol::none) return {};
        const std::string state = isCommitted(scene.after, server, last) ? "committed" : "pending";
        const std::string full = commandWords(scene.after, server.log[last]) + ' ' + state;
        return revealing(commitFact,
                         textWidth(full, size::small, Weight::medium) <= maxWidth ? full : state);
    }
    if (server.configuration.empty()) return revealing(configFact, "joining");
    if (!server.configuration.all().contains(server.id))
        return revealing(configFact, "not a member");
    if (!server.votedFor || server.knownLeader) return {};
    return revealing(votedFact, "voted " + scene.names.shortened(scene.label(*server.votedFor), 64,
                                                                 size::small));
}

void addServerNotes(GraphTraffic& traffic, const Scene& scene, const NodeGraph& graph) {
    for (const NodeGraph::Node& node : graph.nodes) {
        const Rect box = grown(graph.boxOf(node.server.index), -2);
        const protocol::Server& server = scene.after.server(node.server);
        const Phrase note = serverNote(scene, server, std::min(box.width, 110.0));
        if (note.empty()) continue;
        Label label = labelBeside(node, note.text);
        label.wish.size = {textWidth(note.text, size::small, Weight::medium), 12};
        const double half = label.wish.size.width / 2;
        const double x =
            std::max(box.x + half, std::min(node.center.x, box.right() - half)) - node.center.x;
        const double y = noteOffset(graph, node).y;
        label.wish.spots = {
            {x, y}, {x, -y}, {node.radius + half + 4, 0}, {-node.radius - half - 4, 0}};
        label.mark.parts.clear();
        label.mark.reveals = note.spoilers.front().fact;
        const Look look = lookOf(scene.after, node.server);
        const bool isPending =
            look == Look::leader && !isCommitted(scene.after, server, server.log.lastIndex());
        label.mark.label("words", note, {}, size::small, Weight::medium,
                         isPending ? Ink::muted : inkOf(look));
        traffic.labels.push_back(std::move(label));
    }
}

void addPlainServer(Figure& figure, const Scene& scene, const NodeGraph& graph, ServerId id) {
    const NodeGraph::Node& node = graph.nodes[id.index];
    const double radius = plainRadius(scene.room);
    Mark& mark = addMark(figure, unusedId(figure, {"server", node.name}, "roles"), Role::node,
                         Layer::nodes, node.center, node.label + '.');
    const Part neutral = part("blank", Circle{{}, radius}, outlined(Ink::panel, Ink::muted, 1.2));
    if (graph.isBlank) {
        mark.add(neutral).style.dash = node.machine.up ? Dash::solid : Dash::dashed;
        addBlank(mark, "term", around({0, 9}, {24, 15}));
        if (node.machine.up) {
            addBlank(mark, "role", around(noteOffset(graph, node), serverNoteSize));
        } else {
            addMuted(mark, "role", "crashed", noteOffset(graph, node));
        }
    } else {
        const Look look = lookOf(scene.after, id);
        mark.description = sentenceOf(scene.after, id);
        addRoleOutline(mark, look, radius);
        if (look == Look::leader) addLeaderStar(mark, onCircle({}, radius + 1, 45));
        for (Part& one : mark.parts)
            one.reveals = roleFact;
        mark.add(neutral).standsInFor = roleFact;
        addMuted(
            mark, "term",
            "term " + revealing(termFact, std::to_string(scene.after.server(id).currentTerm), "?"),
            {0, 6.5});
    }
    const double space = 2 * radius - 9;
    const double nameSize = scene.room.name + 2 <= space ? size::label : size::small;
    mark.label("name", scene.names.shortened(node.label, space, nameSize, Weight::bold), {0, -7},
               nameSize, Weight::bold, Ink::text);
}

void drawPlainCluster(Figure& figure, const Moment& moment, const Scene& scene, const Rect& area,
                      bool isBlank) {
    NodeGraph graph = plainGraph(scene);
    graph.isBlank = isBlank;
    graph.area = around(area.center(), {area.width, area.height - 2 * noteMargin(scene)});
    layOut(graph);
    graph.area =
        around(graph.area.center(), {graph.area.width, graph.area.height + 2 * noteMargin(scene)});
    graph.nodes.resize(scene.size());
    GraphTraffic traffic = stillTraffic(moment, scene);
    addServerNotes(traffic, scene, graph);
    drawGraph(figure, graph, std::move(traffic), [&] {
        for (const NodeGraph::Node& node : graph.nodes)
            addPlainServer(figure, scene, graph, node.server);
    });
}

// In a row of narrow frames, the groups of a partition fit only above each other.
void addStackedPlacement(Panel& panel, NodeGraph graph, double radius) {
    for (const double height : {220, 245, 270, 295}) {
        const Size size{5 * radius + 52, 4 * radius + height};
        graph.area = {0, 0, size.width, size.height};
        if (tryLayOut(graph))
            return panel.placements.push_back(
                {Dock::center, size, {size.width + 60, size.height + 25}});
    }
}

std::vector<LegendItem> roleLegend(const protocol::World& world) {
    std::vector<LegendItem> legend;
    for (const Look look :
         {Look::follower, Look::learner, Look::precandidate, Look::candidate, Look::leader}) {
        for (const protocol::Server& server : world.servers) {
            if (lookOf(world, server.id) != look) continue;
            const auto icon = [look](Mark& mark) { addRoleOutline(mark, look, 5.8); };
            legend.push_back(look == Look::leader ? leaderBadge()
                                                  : LegendItem{roleWord(world, server.id), icon});
            break;
        }
    }
    return legend;
}

}  // namespace

void addLeaderStar(Mark& mark, Point center) {
    mark.add("badge", Circle{center, 6.8}, filled(Ink::leader)).reveals = roleFact;
    mark.add("star", star(center, 4.8), filled(Ink::leader.on())).reveals = roleFact;
}

LegendItem leaderBadge() {
    return {"leader", [](Mark& mark) {
                mark.reveals = roleFact;
                addLeaderStar(mark, {});
            }};
}

Panel plainClusterPanel(const Moment& moment, const Scene& scene, const ViewState& view) {
    const auto draw = [moment, scene, isBlank = view.isBlank](Figure& figure, const Rect& area) {
        drawPlainCluster(figure, moment, scene, area, isBlank);
    };
    const std::size_t servers = scene.room.servers;
    if (!view.isFrame)
        return {"roles",
                {{Dock::center, servers > 5 ? Size{400, 290} : Size{290, 230}}},
                draw,
                PanelKind::extra};
    Panel panel{"cluster", {}, draw};
    const NodeGraph graph = plainGraph(scene);
    const double margins = 2 * noteMargin(scene);
    const double radius = plainRadius(scene.room);
    const double low = servers > 3 || margins == 0 ? 5 * radius + 85 : 4 * radius + 64;
    // A large ring is flat on a slide, and round where there is more height.
    for (const double height : {low, low + 90}) {
        const Size ring = smallestArea(graph, height - margins);
        const Size minimum{ring.width, ring.height + margins};
        panel.placements.push_back(
            {Dock::center,
             minimum,
             {minimum.width + (margins == 0 ? 100 : 75), minimum.height + 25}});
        if (servers <= 5) break;
    }
    if (servers <= 5 && scene.after.cluster.partitioned) addStackedPlacement(panel, graph, radius);
    panel.frame.legend = roleLegend(scene.after);
    if (view.isBlank)
        panel.frame.legend = {{"Fill in each term (small box) and role (large box)."}};
    return panel;
}

}  // namespace lockstep::figures::raft
