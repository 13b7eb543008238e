// SPDX-License-Identifier: GPL-3.0-or-later
// The still and blank renderings: each server's name and value, its role as a shape, and a note.
#include <algorithm>

#include "figures/kit/graph.h"
#include "figures/kit/hiding.h"
#include "figures/kit/server_graph.h"

namespace lockstep::figures {
namespace {

class StillServerGraph {
public:
    StillServerGraph(SharedServerGraph servers, const Moment& moment, const ViewState& view)
        : servers_(std::move(servers)),
          moment_(moment),
          edits_(view.edits),
          graph_(servers_->graph),
          radius_(std::min(
              38.0,
              std::max(servers_->valueWidth, servers_->nameWidth * size::small / size::label) / 2 +
                  6)) {
        for (std::size_t i = 1; i < graph_.nodes.size(); ++i)
            isPartitioned_ = isPartitioned_ || graph_.isSeparated(0, i);
        graph_.isFrame = true;
        graph_.isBlank = view.needs.blanks;
        graph_.spacing = isPartitioned_ ? 16 : 22;
        // Servers that join in a later frame have their places already.
        if (!isPartitioned_)
            graph_.nodes.resize(std::max(servers_->reservedServers, graph_.nodes.size()),
                                graph_.nodes.front());
        for (std::size_t i = servers_->servers.size(); i < graph_.nodes.size(); ++i)
            graph_.nodes[i].name.clear();
        for (NodeGraph::Node& node : graph_.nodes) {
            node.radius = radius_ + 1.5;
            node.extent =
                around({}, {noteSize.width, 2 * (node.radius + noteSize.height) - margins()});
        }
    }

    std::vector<Placement> framePlacements() const {
        std::vector<Placement> placements;
        const std::size_t count = std::max(servers_->reservedServers, graph_.nodes.size());
        const double low = count > 3 || isPartitioned_ ? 5 * radius_ + 85 : 4 * radius_ + 64;
        // A large ring is flat on a slide, and round where there is more height.
        for (const double height : {low, low + 90}) {
            const Size ring =
                smallestArea(withoutHiddenNodes(graph_, edits_.get()), height - margins());
            const Size minimum{ring.width, ring.height + margins()};
            placements.push_back(
                {Dock::center,
                 minimum,
                 {minimum.width + (isPartitioned_ ? 100 : 75), minimum.height + 25}});
            if (count <= 5) break;
        }
        if (count > 5 || !isPartitioned_) return placements;
        // In a row of narrow frames, the groups of a partition fit only above each other.
        for (const double height : {220, 245, 270, 295}) {
            const Size size{5 * radius_ + 52, 4 * radius_ + height};
            NodeGraph graph = withoutHiddenNodes(graph_, edits_.get());
            graph.area = {0, 0, size.width, size.height};
            if (!tryLayOut(graph)) continue;
            placements.push_back({Dock::center, size, {size.width + 60, size.height + 25}});
            break;
        }
        return placements;
    }

    std::vector<LegendItem> legend() const {
        if (graph_.isBlank) return {{servers_->blankLegend}};
        std::vector<LegendItem> items;
        for (std::size_t i = 0; i < servers_->servers.size(); ++i) {
            RoleLook role = servers_->servers[i].role;
            // Each rival has a color of its own, so the legend shows only the shape.
            if (role.isHexagon) role.ink = Ink::follower;
            const auto isListed = [&](const LegendItem& item) { return item.text == role.name; };
            if (!graph_.nodes[i].machine.up || std::any_of(items.begin(), items.end(), isListed))
                continue;
            items.push_back({role.name, [role](Mark& mark) {
                                 role.isLeader ? addLeaderStar(mark, {}, 6.2)
                                               : addRoleShape(mark, role, 5.8);
                             }});
        }
        addQuorumLegend(items, quorums());
        return items;
    }

    void operator()(Figure& figure, const Rect& area) const {
        NodeGraph graph = graph_;
        graph.area = around(area.center(), {area.width, area.height - margins()});
        layOutVisibleNodes(graph, edits_.get());
        graph.area = around(graph.area.center(), {graph.area.width, graph.area.height + margins()});
        graph.nodes.resize(servers_->servers.size());
        GraphTraffic traffic = trafficOf(moment_, servers_->style);
        hideTraffic(traffic, edits_.get());
        for (std::size_t i = 0; i < graph.nodes.size(); ++i)
            addNote(traffic.labels, graph, i);
        drawGraph(figure, graph, std::move(traffic), [&] {
            if (!graph.isBlank) addQuorumMembers(figure, graph, quorums());
            for (std::size_t i = 0; i < graph.nodes.size(); ++i)
                addServer(figure, graph, i);
        });
    }

private:
    static constexpr Size noteSize{54, 17};

    std::vector<Quorum> quorums() const {
        return visibleQuorums(servers_->quorums(), graph_, edits_.get());
    }

    // Without a partition, the notes of the top and bottom servers lie outside the graph's area.
    double margins() const { return isPartitioned_ ? 0 : 2 * noteSize.height; }

    // Above or below the server, whichever faces away from the others.
    static Point noteOffset(const NodeGraph& graph, std::size_t index) {
        const NodeGraph::Node& node = graph.nodes[index];
        const double reach = node.radius + noteSize.height / 2 + 1.5;
        return {0, node.center.y < graph.boxOf(index).center().y ? -reach : reach};
    }

    void addNote(std::vector<Label>& labels, const NodeGraph& graph, std::size_t index) const {
        const NodeGraph::Node& node = graph.nodes[index];
        const ServerGraph::Server& server = servers_->servers[index];
        const Phrase& note = server.summary;
        if (note.empty()) return;
        Label& label = labels.emplace_back(labelBeside(node, note.text));
        label.wish.size = {textWidth(note.text, size::small, Weight::medium), 12};
        const Rect box = grown(graph.boxOf(index), -2);
        const double half = label.wish.size.width / 2;
        const double x =
            std::max(box.x + half, std::min(node.center.x, box.right() - half)) - node.center.x;
        const double y = noteOffset(graph, index).y;
        label.wish.spots = {
            {x, y}, {x, -y}, {node.radius + half + 4, 0}, {-node.radius - half - 4, 0}};
        label.mark.parts.clear();
        if (!note.spoilers.empty()) label.mark.reveals = note.spoilers.front().fact;
        label.mark.label("words", note, {}, size::small, Weight::medium, server.summaryInk);
    }

    void addServer(Figure& figure, const NodeGraph& graph, std::size_t index) const {
        const NodeGraph::Node& node = graph.nodes[index];
        const ServerGraph::Server& server = servers_->servers[index];
        Mark& mark = addMark(figure, unusedId(figure, {"server", node.name}, "roles"), Role::node,
                             Layer::nodes, node.center,
                             graph.isBlank ? node.label + '.' : server.description);
        if (graph.isBlank) {
            mark.add("blank", Circle{{}, radius_},
                     outlined(Ink::panel, Ink::muted, 1.2,
                              node.machine.up ? Dash::solid : Dash::dashed));
            addBlank(mark, "term", around({0, 9}, {24, 15}));
            if (node.machine.up) addBlank(mark, "role", around(noteOffset(graph, index), noteSize));
            if (!node.machine.up) addMuted(mark, "role", "crashed", noteOffset(graph, index));
        } else {
            // A tint, because a printed figure has dark text on every node.
            addServerShape(mark, server, radius_, servers_->roleFact);
            for (Part& one : mark.parts)
                if (std::holds_alternative<Circle>(one.shape) &&
                    one.style.fill == Paint(Ink::leader))
                    one.style.fill = Ink::leader.soft();
            addMuted(mark, "term", server.value, {0, 6.5});
        }
        const double space = 2 * radius_ - 9;
        const double nameSize = servers_->nameWidth + 2 <= space ? size::label : size::small;
        mark.label(
            "name",
            Names(moment_.after->setup()).shortened(node.label, space, nameSize, Weight::bold),
            {0, -7}, nameSize, Weight::bold, Ink::text);
    }

    SharedServerGraph servers_;
    Moment moment_;
    std::shared_ptr<const Edits> edits_;
    NodeGraph graph_;
    double radius_;
    bool isPartitioned_ = false;
};

}  // namespace

Panel stillServerGraphPanel(const char* name, SharedServerGraph servers, const Moment& moment,
                            const ViewState& view) {
    const Size minimum = servers->reservedServers > 5 ? Size{400, 290} : Size{290, 230};
    const StillServerGraph still(std::move(servers), moment, view);
    if (!view.needs.still)
        return {
            std::string(name) + stillSuffix, {{Dock::center, minimum}}, still, PanelKind::extra};
    return {name, still.framePlacements(), still, PanelKind::essential, {still.legend()}};
}

}  // namespace lockstep::figures
