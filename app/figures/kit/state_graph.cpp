// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/state_graph.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

class StateGraphPainter {
public:
    StateGraphPainter(StateGraph graph, const Moment& moment, bool isBlank)
        : state_(std::move(graph)), moment_(moment), isBlank_(isBlank) {
        const Names names(moment.after->setup());
        for (StateGraph::Node& one : state_.nodes) {
            one.node.label =
                names.shortened(one.node.label, maxTextWidth, size::label, Weight::bold);
            one.node.isCounted = false;
            one.node.radius = nodeHeight / 2;
            fitLines(one.lines);
            Size& cell = cells_[rowOf(one.node)];
            cell.width =
                std::max({cell.width, nodeSize(one.node).width + 14, boxSize(one).width + boxGap});
            cell.height = std::max(cell.height, boxSize(one).height);
            groups_[one.node.machine.group][rowOf(one.node)] += 1;
        }
    }

    Placement placement() const {
        double width = -partitionGap;
        for (const auto& group : groups_)
            width += groupWidth(group.first) + partitionGap;
        const Size minimum{std::max(width, 110.0), cells_[0].height + cells_[1].height +
                                                       2 * (padding + stem + nodeHeight) + rowGap};
        return {
            Dock::center, minimum, {std::max(1.15 * minimum.width, 170.0), minimum.height + 16}};
    }

    void draw(Figure& figure, const Rect& area) const {
        NodeGraph graph{area};
        graph.isFrame = true;
        graph.isBlank = isBlank_;
        for (const StateGraph::Node& one : state_.nodes)
            graph.nodes.push_back(one.node);
        const auto groups = divideArea(graph, [&](const NodeGraph::Group& group) {
            return groupWidth(graph.nodes[group.members.front()].machine.group) - 1;
        });
        for (const NodeGraph::Group& group : groups)
            placeNodes(graph, group);
        graph.linkEnds = [&](std::size_t a, std::size_t b) -> Flight {
            return {rimOf(graph.nodes[a], graph.nodes[b].center),
                    rimOf(graph.nodes[b], graph.nodes[a].center)};
        };
        GraphTraffic moving = state_.showsMessages && !isBlank_ ? traffic() : GraphTraffic();
        // Links would crowd the arrows.
        const bool showsLinks = moving.messages.empty() && graph.nodes.size() <= 7;
        graph.linkKind = [&](std::size_t a, std::size_t b) {
            const bool isLinked = state_.arePeers || graph.nodes[a].tier != graph.nodes[b].tier;
            return (showsLinks && isLinked) || graph.isCut(a, b) || graph.isCut(b, a)
                       ? LinkKind::plain
                       : LinkKind::none;
        };
        drawGraph(figure, graph, std::move(moving), [&] {
            for (std::size_t i = 0; i < graph.nodes.size(); ++i) {
                addName(figure, graph.nodes[i]);
                addBox(figure, graph.nodes[i], state_.nodes[i]);
            }
        });
    }

private:
    static constexpr double nodeHeight = 26;
    static constexpr double linePitch = 14;
    static constexpr double maxTextWidth = 130;
    static constexpr double boxGap = 6;
    static constexpr double padding = 5;
    static constexpr double stem = 4;
    static constexpr double rowGap = 58;

    static std::size_t rowOf(const NodeGraph::Node& node) { return node.tier == 0 ? 0 : 1; }

    static void fitLines(std::vector<std::string>& lines) {
        constexpr std::size_t maxLines = 5;
        if (lines.size() > maxLines) {
            lines[maxLines - 1] = "and " + std::to_string(lines.size() - maxLines + 1) + " more";
            lines.resize(maxLines);
        }
        std::vector<std::string> fitted;
        for (const std::string& line : lines)
            for (const std::string& piece :
                 wrapped(line, maxTextWidth, size::small, Weight::semibold, 3))
                fitted.push_back(elided(piece, maxTextWidth, size::small, Weight::semibold));
        lines = std::move(fitted);
    }

    static Size nodeSize(const NodeGraph::Node& node) {
        return {std::max(nodeHeight, textWidth(node.label, size::label, Weight::bold) + 14),
                nodeHeight};
    }

    static Point rimOf(const NodeGraph::Node& node, Point toward) {
        const Point delta = toward - node.center;
        const Size size = nodeSize(node);
        const double radii =
            length({2 * delta.x / (size.width + 4), 2 * delta.y / (size.height + 4)});
        return node.center + delta * (1 / std::max(1.0, radii));
    }

    Size boxSize(const StateGraph::Node& one) const {
        if (isBlank_) return {56, (state_.arePeers || one.node.tier == 0 ? 2 : 1) * linePitch + 6};
        Size size{40,
                  linePitch * static_cast<double>(std::max<std::size_t>(1, one.lines.size())) + 6};
        for (const std::string& line : one.lines)
            size.width = std::max(size.width, textWidth(line, size::small, Weight::semibold) + 10);
        return size;
    }

    double groupWidth(int group) const {
        const auto& counts = groups_.find(group)->second;
        return std::max(counts[0] * cells_[0].width, counts[1] * cells_[1].width) + padding;
    }

    void placeNodes(NodeGraph& graph, const NodeGraph::Group& group) const {
        constexpr double maxBend = 18;
        const Rect box = grown(group.box, -padding / 2);
        // The rows are about as far apart in every frame, whatever its boxes hold.
        const double spare = graph.area.height - placement().minimum.height;
        const double gap = rowGap + std::clamp(spare, 0.0, 16.0);
        const double bottom =
            graph.area.bottom() - padding - cells_[1].height - stem - nodeHeight / 2;
        std::array<double, 2> placed{};
        for (const std::size_t index : group.members) {
            NodeGraph::Node& node = graph.nodes[index];
            const std::size_t row = rowOf(node);
            const double count = groups_.find(node.machine.group)->second[row];
            const double position = placed[row]++;
            // A row is an arc if messages run along it, so that they pass the nodes in between.
            const double bend = count > 2 && hasTrafficWithin(node.tier)
                                    ? maxBend * std::pow(2 * position / (count - 1) - 1, 2)
                                    : 0;
            node.center = {box.x + box.width * (position + 0.5) / count,
                           row == 0 ? bottom - gap - nodeHeight + bend : bottom - bend};
            Size size = boxSize(state_.nodes[index]);
            size.width =
                std::min(box.width / count, isBlank_ ? maxTextWidth : cells_[row].width + 6) -
                boxGap;
            const double offset = nodeHeight / 2 + stem + size.height / 2;
            node.plate = around({0, row == 0 ? -offset : offset}, size);
        }
    }

    std::size_t indexOf(ServerId id) const {
        const auto found = std::find_if(state_.nodes.begin(), state_.nodes.end(),
                                        [&](const auto& one) { return one.node.server == id; });
        return static_cast<std::size_t>(found - state_.nodes.begin());
    }

    bool hasTrafficWithin(int tier) const {
        const auto isInRow = [&](ServerId id) {
            return indexOf(id) < state_.nodes.size() && state_.nodes[indexOf(id)].node.tier == tier;
        };
        bool found = false;
        moment_.after->visitMessages([&](const MessageView& view) {
            found = found || (view.from != view.to && isInRow(view.from) && isInRow(view.to));
        });
        return state_.arePeers || (found && state_.showsMessages && !isBlank_);
    }

    GraphTraffic traffic() const {
        GraphTraffic traffic = trafficOf(moment_, state_.style);
        // A server's message to itself stands for one from or to a client that has no node here.
        std::erase_if(traffic.messages, [](const GraphMessage& one) {
            return one.from == one.to || one.state == GraphMessage::State::delivered;
        });
        for (GraphMessage& message : traffic.messages) {
            message.from = indexOf(serverAt(message.from));
            message.to = indexOf(serverAt(message.to));
        }
        return traffic;
    }

    static void addName(Figure& figure, const NodeGraph::Node& node) {
        const bool isUp = node.machine.up;
        const Rect rect = around({}, nodeSize(node));
        Mark& mark = addMark(figure, {"server", node.name}, Role::node, Layer::nodes, node.center,
                             node.label + (isUp ? "." : " is down."));
        addNodeBody(mark, nodeSize(node), {.isDown = !isUp, .width = 1.6});
        mark.label("name", node.label, {}, size::label, Weight::bold, Ink::text);
        if (!isUp) addCrashBadge(mark, {rect.right(), rect.y + 4}, 6);
    }

    void addBox(Figure& figure, const NodeGraph::Node& node, const StateGraph::Node& state) const {
        if (state.lines.empty() && !isBlank_) return;
        Mark& mark = addMark(figure, {"store", node.name}, Role::note, Layer::nodes, node.center);
        if (isBlank_) return addBlank(mark, "card", node.plate);
        mark.description = node.label + ": " + text::join(state.lines, ", ") + '.';
        mark.add(
            "card", Box{node.plate, 4},
            outlined(state.ink == Ink::follower ? Ink::panel : state.ink.soft(), state.ink, 1.1));
        for (std::size_t i = 0; i < state.lines.size(); ++i) {
            mark.label("line-" + std::to_string(i), state.lines[i],
                       {0, node.plate.y + 3 + linePitch * (static_cast<double>(i) + 0.5)},
                       size::small, i == 0 ? Weight::semibold : Weight::medium, Ink::text);
        }
    }

    StateGraph state_;
    Moment moment_;
    bool isBlank_;
    std::array<Size, 2> cells_{};                  // what a node of each row needs for its box
    std::map<int, std::array<double, 2>> groups_;  // the number of nodes in each row
};

void addPanelOutline(Figure& figure, const Panel& panel, const Rect& area) {
    Figure solution;
    solution.size = figure.size;
    panel.draw(solution, area);
    Mark& box = addMark(figure, {"blank", panel.name}, Role::decoration, Layer::backdrop);
    addBlank(box, "box", area);
    for (const Mark& mark : solution.marks) {
        for (const Part& part : mark.parts) {
            const auto* name = std::get_if<Text>(&part.shape);
            if (mark.id.kind() != "server" || part.key != "name" || !name || name->words.empty())
                continue;
            addPill(box, mark.id.key(), name->words,
                    mark.place + Point{textRect(*name).center().x, 0});
        }
    }
    if (box.parts.size() == 1)
        addMuted(box, "title", panel.name + ':', area.corner() + Point{6, 9}, Anchor::start);
}

}  // namespace

void StateGraph::splitIntoRows() {
    arePeers = true;
    std::map<int, int> sizes;
    std::map<int, int> placed;
    for (const Node& one : nodes)
        ++sizes[one.node.machine.group];
    for (Node& one : nodes)
        one.node.tier =
            2 * placed[one.node.machine.group]++ < sizes[one.node.machine.group] ? 0 : 1;
}

Panel stateGraphPanel(StateGraph graph, const Moment& moment, const ViewState& view) {
    std::vector<LegendItem> legend{{graph.key}};
    if (std::any_of(graph.nodes.begin(), graph.nodes.end(),
                    [](const auto& one) { return !one.node.machine.up; }))
        legend.push_back({"crashed", [](Mark& mark) { addCrashBadge(mark, {}, 6); }});
    const StateGraphPainter painter(std::move(graph), moment, view.isBlank);
    return {"cluster",
            {painter.placement()},
            [painter](Figure& figure, const Rect& area) { painter.draw(figure, area); },
            PanelKind::essential,
            {std::move(legend)}};
}

void replaceCluster(Diagram& diagram, Panel cluster) {
    for (Panel& panel : diagram.panels) {
        if (panel.name == cluster.name) panel.name = "details";
        panel.kind = PanelKind::extra;
    }
    diagram.panels.insert(diagram.panels.begin(), std::move(cluster));
}

void freezePanel(Panel& panel, const ViewState& view) {
    panel.draw = [live = panel, isBlank = view.isBlank](Figure& figure, const Rect& area) {
        if (isBlank) return addPanelOutline(figure, live, area);
        const auto first = std::ssize(figure.marks);
        live.draw(figure, area);
        std::for_each(figure.marks.begin() + first, figure.marks.end(), removeMotion);
    };
}

std::string factText(const AnyWorld& world, const std::string& name) {
    std::string text = "none";
    world.visitFacts(Glob(name),
                     [&](std::string_view, const Value& value) { text = value.text(); });
    return text;
}

}  // namespace lockstep::figures
