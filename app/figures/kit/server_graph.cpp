// SPDX-License-Identifier: GPL-3.0-or-later
// The live rendering, and the shapes that all renderings share.
#include "figures/kit/server_graph.h"
#include "figures/kit/add_button.h"
#include "figures/kit/graph.h"
#include "figures/kit/hiding.h"

#include <algorithm>
#include <utility>

namespace lockstep::figures {
namespace {

constexpr int minServerRadius = 20;
constexpr int roomyServerRadius = 24;
constexpr int maxServerRadius = 36;
constexpr double captionLine = 16;
constexpr double rimGap = 3;  // between a node and its links

// Moves a ring's nodes to the largest regular polygon within it, unless that would crowd them.
void makeRingRegular(NodeGraph& graph) {
    const std::size_t count = graph.nodes.size();
    if (graph.shape != GraphShape::ring || !graph.groups.empty() || count < 3) return;
    std::vector<Point> corners;
    Rect ring;
    Rect shape;
    for (std::size_t i = 0; i < count; ++i) {
        corners.push_back(onCircle({}, graph.area.height,
                                   360.0 * static_cast<double>(i) / static_cast<double>(count)));
        shape = united(shape, around(corners[i], {0.01, 0.01}));
        ring = united(ring, around(graph.nodes[i].center, {0.01, 0.01}));
    }
    const double scale = std::min(ring.width / shape.width, ring.height / shape.height);
    for (Point& corner : corners)
        corner = ring.center() + (corner - shape.center()) * scale;
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t next = (i + 1) % count;
        if (distance(corners[i], corners[next]) < 2 * graph.nodes[i].radius + graph.spacing ||
            overlap(moved(graph.nodes[i].extent, corners[i]),
                    moved(graph.nodes[next].extent, corners[next])))
            return;
    }
    for (std::size_t i = 0; i < count; ++i)
        graph.nodes[i].center = corners[i];
}

// Puts each of two groups on the side where its members are in the whole ring.
void chooseSides(NodeGraph& graph, const std::vector<Point>& homes) {
    if (graph.groups.size() != 2) return;
    const Point axis = graph.areGroupsStacked ? Point{0, 1} : Point{1, 0};
    const auto along = [&](Point point) { return point.x * axis.x + point.y * axis.y; };
    const auto meanOf = [&](const NodeGraph::Group& group) {
        double sum = 0;
        for (const std::size_t member : group.members)
            sum += along(homes[member]);
        return sum / static_cast<double>(group.members.size());
    };
    NodeGraph::Group& first = graph.groups.front();
    NodeGraph::Group& second = graph.groups.back();
    if (meanOf(first) < meanOf(second) + 1) return;
    const auto shift = [&](NodeGraph::Group& group, Point offset) {
        group.box = moved(group.box, offset);
        for (const std::size_t member : group.members)
            graph.nodes[member].center = graph.nodes[member].center + offset;
    };
    shift(first, axis * (along({second.box.width, second.box.height}) + partitionGap));
    shift(second, axis * -(along({first.box.width, first.box.height}) + partitionGap));
}

// Keeps servers from passing through each other when a partition forms or heals. The members of a
// group swap places for as long as that shortens their squared distances from the whole ring.
void shortenTravel(NodeGraph& graph) {
    constexpr std::size_t maxSwapped = 16;
    constexpr double minGain = 1;  // a tie must not depend on rounding
    if (graph.groups.empty() || graph.nodes.size() > maxSwapped) return;
    const double side = std::min(graph.area.width, graph.area.height);
    const std::vector<Point> homes =
        ringPlaces(graph.nodes.size(), around(graph.area.center(), {side, side}));
    chooseSides(graph, homes);
    for (bool hasSwapped = true; std::exchange(hasSwapped, false);) {
        for (std::size_t a = 0; a < homes.size(); ++a) {
            for (std::size_t b = 0; b < a; ++b) {
                const Point before = homes[a] - homes[b];
                const Point after = graph.nodes[a].center - graph.nodes[b].center;
                if (graph.isSeparated(a, b) || before.x * after.x + before.y * after.y > -minGain)
                    continue;
                std::swap(graph.nodes[a].center, graph.nodes[b].center);
                hasSwapped = true;
            }
        }
    }
}

class LiveServerGraph {
public:
    LiveServerGraph(const ServerGraph& servers, const Setup& setup, const Rect& area,
                    bool isRegular)
        : isRegular_(isRegular), servers_(servers), names_(setup) {
        // The captions get room on both sides, unless that would crowd the servers.
        bool isRoomy = false;
        for (const double margin : {112.0, 84.0, 60.0, 30.0}) {
            const Rect ring = around(area.center(), {area.width - 2 * margin, area.height});
            const bool isWide = ring.width > 0.8 * std::min(ring.height, 300.0);
            // In a partition, the room has to be inside each group's box.
            sideRoom_ = isPartitioned() ? margin : 0;
            isRoomy = isRoomy ||
                      (isWide && placeServers(isPartitioned() ? area : ring, roomyServerRadius));
        }
        sideRoom_ = 0;
        if (!isRoomy && !placeServers(area, minServerRadius)) {
            layOut(graph_);
        } else if (isPartitioned()) {
            addHeadroom();
        }
        shortenTravel(graph_);
        graph_.nodes.resize(servers.servers.size());
        if (graph_.scale >= 1) graph_.area = area;
    }

    void draw(Figure& figure, const Moment& moment, const ViewState& view) {
        const std::vector<Quorum> quorums = servers_.quorums();
        GraphTraffic traffic = trafficOf(moment, servers_.style);
        hideTraffic(traffic, view.edits.get());
        graph_.hidesIdleLinks = true;
        graph_.pointed = pointedItems(view);
        Figure members;
        traffic.labels = addQuorumMembers(members, graph_, quorums);
        drawGraph(figure, graph_, std::move(traffic), [&] {
            figure.marks.insert(figure.marks.end(), members.marks.begin(), members.marks.end());
            std::vector<bool> longLabels;
            for (std::size_t i = 0; i < servers_.servers.size(); ++i) {
                addServer(figure, i);
                longLabels.push_back(!fitsLabel(graph_.nodes[i]));
            }
            addServerCaptions(figure, servers_, graph_, quorums, longLabels);
        });
    }

private:
    double nameRoom() const { return 2 * radius_ - 12; }

    bool fitsLabel(const NodeGraph::Node& node) const {
        return node.label == node.name ||
               textWidth(node.label, size::small, Weight::bold) <= nameRoom();
    }

    bool isPartitioned() const {
        for (std::size_t i = 1; i < servers_.graph.nodes.size(); ++i)
            if (servers_.graph.isSeparated(0, i)) return true;
        return false;
    }

    bool tryRadius() {
        // In a partition, a server's caption has to fit into its group's box.
        constexpr double captionWidth = 72;
        const double rim = radius_ + rimGap;
        const double width =
            std::max(2 * rim + 4 + sideRoom_,
                     isPartitioned() && radius_ > minServerRadius ? captionWidth : 0);
        const double below = captionLine * (isPartitioned() && radius_ > roomyServerRadius ? 2 : 1);
        for (NodeGraph::Node& node : graph_.nodes) {
            node.radius = rim;
            node.extent = {-width / 2, -rim - (isPartitioned() ? 2 : captionLine), width, 0};
            node.extent.height = rim + below - node.extent.y;
        }
        // Neighbors leave room for a message between them, and large servers also for its label.
        graph_.spacing = radius_ > roomyServerRadius ? 2.6 * radius_ : 44;
        return tryLayOut(graph_);
    }

    // If a partition has height to spare, a caption above a server stays below its group's title.
    void addHeadroom() {
        for (const double headroom : {3 * captionLine, 2 * captionLine}) {
            NodeGraph roomy = graph_;
            for (NodeGraph::Node& node : roomy.nodes) {
                node.extent.y -= headroom;
                node.extent.height += headroom;
            }
            if (!tryLayOut(roomy)) continue;
            graph_ = std::move(roomy);
            return;
        }
    }

    // Makes the servers as large as the area allows. Returns false if they are crowded even so.
    bool placeServers(const Rect& area, int minRadius) {
        graph_ = servers_.graph;
        graph_.area = area;
        // Servers that join later in a lesson have their places already.
        if (!isPartitioned())
            graph_.nodes.resize(std::max(servers_.reservedServers, graph_.nodes.size()));
        minRadius = std::max(minRadius, static_cast<int>(servers_.valueWidth / 2) + 3);
        radius_ = std::max(
            minRadius,
            std::min(static_cast<int>(std::min(area.width, area.height) / 9), maxServerRadius));
        bool fits = tryRadius();
        for (; !fits && radius_ > minRadius; fits = tryRadius())
            --radius_;
        if (fits && (isRegular_ || area.height > area.width)) makeRingRegular(graph_);
        return fits;
    }

    void addServer(Figure& figure, std::size_t index) const {
        const NodeGraph::Node& node = graph_.nodes[index];
        const ServerGraph::Server& server = servers_.servers[index];
        Mark& mark = addMark(figure, {"server", node.name}, Role::node, Layer::nodes, node.center,
                             server.description);
        mark.lit = server.isLit;
        mark.tip = server.tip;
        if (mark.lit) mark.add("halo", Circle{{}, radius_ + 7.0}, filled(Ink::lit));
        addServerShape(mark, server, radius_, servers_.roleFact);
        if (server.timer && (server.role.isHexagon || server.role.isLeader)) {
            addTimerBadge(mark, radius_, *server.timer,
                          server.staleFact.empty() ? server.role.ink : Ink::muted);
        } else if (server.timer) {
            mark.add("timer", Arc{{}, 1.0 * radius_}, stroked(server.role.ink, 3.4)).countdown =
                server.timer;
        }
        addNameAndValue(mark, node, server);
    }

    // A solid leader has light text, and dark text while it is not known to be one.
    void addNameAndValue(Mark& mark, const NodeGraph::Node& node,
                         const ServerGraph::Server& server) const {
        const double scale = radius_ / 30.0;
        const std::string& label = fitsLabel(node) ? node.label : node.name;
        const double fitting =
            (nameRoom() - 0.1) / std::max(0.1, textWidth(label, 1, Weight::bold));
        const double nameSize = std::clamp(fitting, size::small, std::max(13.0, 15 * scale));
        const std::string name = names_.shortened(label, nameRoom(), nameSize, Weight::bold);
        const auto write = [&](const std::string& prefix, Ink ink, Ink valueInk,
                               std::string_view reveals, std::string_view standsInFor) {
            mark.label(prefix + "name", name, {0, -7.5 * std::max(1.0, scale)}, nameSize,
                       Weight::bold, ink);
            mark.label(prefix + "term", server.value, {0, 8 * scale},
                       std::max(size::small, 11.5 * scale), Weight::medium, valueInk);
            for (auto one = mark.parts.end() - 2; one != mark.parts.end(); ++one) {
                one->reveals = reveals;
                one->standsInFor = standsInFor;
            }
        };
        const bool isStale = !server.staleFact.empty();
        if (!server.role.isLeader || isStale)
            write("", node.machine.up ? Ink::text : Ink::down, Ink::muted, server.staleFact, {});
        if (!server.role.isLeader) return;
        const Ink light = server.role.ink.on();
        write(isStale ? "solid-" : "", light, light, servers_.roleFact, server.staleFact);
        write("plain-", Ink::text, Ink::muted, {}, servers_.roleFact);
    }

    bool isRegular_;
    const ServerGraph& servers_;
    Names names_;
    NodeGraph graph_;
    int radius_ = 0;
    double sideRoom_ = 0;  // added to the width of each server
};

}  // namespace

void addRoleShape(Mark& mark, const RoleLook& role, double radius, std::string_view fact) {
    const double width = role.isHexagon && radius >= minServerRadius ? 2.2 : 1.3;
    Part& body = addNodeBody(mark, {2 * radius, 2 * radius},
                             {role.ink, role.dash, role.isHexagon, role.isDown, width});
    if (role.isLeader) body.style.fill = role.ink;
    body.reveals = fact;
    if (role.isDown)
        addCrashBadge(mark, onCircle({}, radius + 2, 58), std::min(8.0, radius / 3.6), fact);
    if (role.isLeader)
        addLeaderStar(mark, onCircle({}, radius + 2, 62), std::min(9.0, radius / 3.2), fact);
    if (fact.empty()) return;
    mark.add("blank", Circle{{}, radius}, outlined(Ink::panel, Ink::muted, width)).standsInFor =
        fact;
}

void addLeaderStar(Mark& mark, Point center, double radius, std::string_view fact) {
    mark.add("star-disc", Circle{center, radius}, outlined(Ink::panel, Ink::leader, 1.3)).reveals =
        fact;
    mark.add("star", star(center, 0.7 * radius), filled(Ink::leader)).reveals = fact;
}

void addServerShape(Mark& mark, const ServerGraph::Server& server, double radius,
                    std::string_view roleFact) {
    const std::size_t first = mark.parts.size();
    addRoleShape(mark, server.role, radius, roleFact);
    if (server.tint)
        mark.add("tint", Circle{{}, radius}, outlined(server.tint.soft(), server.tint, 1.3))
            .reveals = server.tintFact;
    if (server.staleFact.empty()) return;
    // The ordinary look stands in for the stale one, and lies on top of it.
    std::vector<Part> stale;
    for (std::size_t i = first; i < mark.parts.size(); ++i) {
        Part& solid = mark.parts[i];
        if (!solid.standsInFor.empty()) continue;
        Part& hollow = stale.emplace_back(solid);
        hollow.style =
            solid.key == "star" ? filled(Ink::muted) : outlined(Ink::panel, Ink::muted, 1.3);
        solid.key = "solid-" + solid.key;
        solid.standsInFor = server.staleFact;
    }
    mark.parts.insert(mark.parts.begin() + static_cast<std::ptrdiff_t>(first), stale.begin(),
                      stale.end());
}

Panel serverGraphPanel(const char* name, SharedServerGraph servers,
                       std::vector<Placement> livePlacements, const Moment& moment,
                       const ViewState& view) {
    if (view.needs.still) return stillServerGraphPanel(name, std::move(servers), moment, view);
    const auto draw = [graph = std::move(servers), moment, view](Figure& figure, const Rect& area) {
        LiveServerGraph(*graph, moment.after->setup(), area, view.needs.spareRoom)
            .draw(figure, moment, view);
    };
    return withAddButtonPlace({name, std::move(livePlacements), draw}, view);
}

}  // namespace lockstep::figures
