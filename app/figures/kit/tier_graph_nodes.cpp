// SPDX-License-Identifier: GPL-3.0-or-later
// The live rendering's nodes, with their cards, pills and counts.
#include <algorithm>

#include "figures/kit/tier_graph_layout.h"

#include "figures/kit/claims.h"

namespace lockstep::figures {
namespace {

class TierNodes {
public:
    TierNodes(Figure& figure, const TierGraph& graph, const TierLayout& layout)
        : figure_(figure), graph_(graph), layout_(layout) {}

    void add() {
        if (graph_.sharesServers) addServerBands();
        if (layout_.hasHeadings) addHeadings();
        for (std::size_t i = 0; i < graph_.voters().size(); ++i)
            addVoter(i);
        for (const std::size_t tier : {0, 2}) {
            for (std::size_t i = 0; i < graph_.tiers[tier].nodes.size(); ++i)
                addOuterNode(tier, i);
        }
    }

private:
    using Node = TierGraph::Node;

    ItemId serverOf(const Node& node) const {
        return {"server", graph_.servers.nodes[node.server.index].name};
    }

    void addServerBands() {
        for (const NodeGraph::Node& server : graph_.servers.nodes) {
            addMark(figure_, {"machine", server.name}, Role::decoration, Layer::backdrop)
                .add("band", Box{layout_.bands[server.server.index], 10},
                     outlined(Ink::panel, Ink::line, 1,
                              server.machine.up ? Dash::solid : Dash::dashed));
        }
    }

    void addHeadings() {
        Mark& mark = addMark(figure_, "roles", Role::decoration, Layer::nodes);
        for (std::size_t tier = 0; tier < 3; ++tier) {
            const std::vector<Point>& centers = layout_.centers[tier];
            if (centers.empty()) continue;
            const std::string title = graph_.tiers[tier].heading;
            const Point at{centers[0].x + (tier == 1 ? layout_.card.width / 2 : 0),
                           layout_.area.y + 9};
            mark.add(heading(title, centers.size() > 1 ? title + 'S' : title, at, Anchor::middle));
        }
    }

    Mark& addBody(std::size_t tier, std::size_t index) {
        const Node& node = graph_.tiers[tier].nodes[index];
        const NodeGraph::Node& server = graph_.servers.nodes[node.server.index];
        GraphNode shape{layout_.centers[tier][index], layout_.radius, node.label, {}, node.ink,
                        !server.machine.up,           tier == 0};
        if (graph_.sharesServers) {
            shape.state = "on " + server.label;
            if (layout_.nameHeight == 0 &&
                textWidth(shape.state.text, size::small) > 2 * layout_.radius - 12)
                shape.state = "on " + server.name;
        } else if ((shape.isDown && layout_.radius >= 22) || !layout_.hasHeadings) {
            shape.state = shape.isDown ? "down" : graph_.tiers[tier].role;
        }
        // Of the nodes that share a server, the first has the server's id.
        const ItemId id = serverOf(node);
        const bool isFirst = findMark(figure_, id.key()) == nullptr;
        Mark& mark =
            addNode(figure_, isFirst ? id : ItemId("role", node.name), shape, node.description);
        if (!isFirst) mark.of = id;
        mark.lit = node.isLit;
        return mark;
    }

    void addVoter(std::size_t index) {
        const Node& node = graph_.voters()[index];
        const Rect rect = layout_.cardOf(index);
        Mark& card = addMark(figure_, {"registers", node.name}, Role::note, Layer::nodes,
                             rect.corner(), node.description);
        card.of = serverOf(node);
        card.lit = node.isLit;
        // The card starts under the node, unless the node is too small to cover its corners.
        const double tuck = layout_.hasTallCards ? 3 : layout_.radius * 0.6;
        const auto& registers = node.registers;
        const auto isLit = [](const TierGraph::Register& one) { return one.isLit; };
        addCard(card, {-tuck, 0, rect.width + tuck, rect.height}, {},
                node.isLit && std::none_of(registers.begin(), registers.end(), isLit));
        const bool isAlone = registers.front().isUnused;
        for (std::size_t i = isAlone ? 1 : 0; i < registers.size(); ++i)
            addRegister(card, registers[i], isAlone ? 0.5 : static_cast<double>(i));
        addBody(1, index);
    }

    void addRegister(Mark& card, const TierGraph::Register& value, double row) const {
        const std::string key = value.key;
        const bool isTall = layout_.hasTallCards;
        const Size size = layout_.card;
        const double y = size.height * (isTall ? 0.27 + 0.46 * row : 0.29 + 0.42 * row);
        if (value.isLit) {
            const Size glow{size.width - 6, std::min(0.44 * size.height, isTall ? 28.0 : 21.0)};
            card.add(key + "-lit", Box{around({size.width / 2, y}, glow), 5}, filled(Ink::lit));
        }
        card.label(key + "-caption", value.caption.in(layout_.isWide),
                   {registerPadding, isTall ? y - 6.5 : y},
                   layout_.isWide ? size::label : size::small, Weight::regular, Ink::muted,
                   Anchor::start);
        const Point at =
            isTall ? Point{registerPadding, y + 6.5} : Point{size.width - registerPadding, y};
        const Anchor anchor = isTall ? Anchor::start : Anchor::end;
        const double chipWidth = value.chip.ink ? value.chip.size().width + 4 : 0;
        const double left =
            isTall ? at.x : at.x - textWidth(value.text, size::label, Weight::semibold) - chipWidth;
        if (value.chip.ink)
            addValueChip(card, "value", value.chip, {left + chipWidth / 2 - 2, at.y});
        if (!value.chip.ink && value.ink != Ink::muted) {
            const double width = textWidth(value.text, size::label, Weight::semibold);
            card.add(key + "-tint", Box{around({left + width / 2, at.y}, {width + 7, 14}), 4},
                     outlined(value.ink.soft(), value.ink, 0.8))
                .reveals = value.reveals;
        }
        card.label(key, value.text, at + Point{isTall ? chipWidth : 0, 0}, size::label,
                   value.ink == Ink::muted ? Weight::regular : Weight::semibold, value.ink, anchor)
            .reveals = value.reveals;
        // A separate part, because the color would give the value away.
        card.label(key + "-hidden", "?", at, size::label, Weight::semibold, Ink::muted, anchor)
            .standsInFor = value.reveals;
    }

    void addOuterNode(std::size_t tier, std::size_t index) {
        const Node& node = graph_.tiers[tier].nodes[index];
        Mark& mark = addBody(tier, index);
        const Circle ring{{}, layout_.radius + timerGap};
        if (tier == 0)
            mark.parts.insert(mark.parts.begin(), part("ring", ring, stroked(Ink::line, 1.6)));
        if (node.timer) addTimerRing(mark, "retry", {}, ring.radius, *node.timer, node.ink);
        if (node.isLit)
            mark.parts.insert(mark.parts.begin(),
                              part("halo", Circle{{}, layout_.radius + 7}, filled(Ink::lit)));
        // The node itself says that it is down, unless it names its server instead.
        if (graph_.isUp(node) || graph_.sharesServers) addStatus(tier, index);
        if (node.count) addCount(node, layout_.centers[tier][index]);
    }

    // The plate hides any edge that passes behind the text.
    void addPlatedText(Mark& mark, const std::string& key, const Phrase& text, Point at,
                       Ink ink) const {
        const Size plate{textWidth(text.text, size::small, Weight::medium) + 2, 13};
        mark.add(key + "-plate", Box{around(at, plate), 4},
                 filled(graph_.sharesServers ? Ink::panel : Ink::ground));
        mark.label(key, text, at, size::small, Weight::medium, ink);
    }

    // Where the text of a node is centered if it goes beside the node.
    Point besideNode(Point center) const {
        const double offset = layout_.radius + timerGap + 4 + layout_.sideWidth / 2;
        return center + Point{center.x < layout_.centers[1][0].x ? -offset : offset, 0};
    }

    void addStatus(std::size_t tier, std::size_t index) {
        const Node& node = graph_.tiers[tier].nodes[index];
        const Point center = layout_.centers[tier][index];
        const Point place = layout_.isStacked ? center + Point{0, layout_.radius + 10}
                                              : besideNode(center) + Point{0, 1};
        const ItemId id{graph_.tiers[tier].statusKind, node.name};
        Mark& mark = addMark(figure_, id, Role::note, Layer::table, place, node.description);
        mark.of = serverOf(node);
        const Phrase& text = node.status.in(layout_.isWide);
        addPill(mark, "pill", text, {}, node.statusInk, node.statusReveals);
        const double chip = node.chip.ink ? node.chip.size().width : 0;
        double replaced = node.replaced.ink ? node.replaced.size().width + 3 : 0;
        if (pillSize(text.text).width + chip + replaced > layout_.sideWidth) replaced = 0;
        Rect& box = std::get<Box>(mark.parts.front().shape).rect;
        box = around({}, {box.width + chip + replaced, box.height});
        const Point end{box.right() - chip / 2 - 4, 0};
        std::get<Text>(mark.parts.back().shape).at.x -= (chip + replaced) / 2;
        const Point old = end - Point{(chip + replaced + 3) / 2, 0};
        if (replaced > 0) {
            const ValueChip& own = node.replaced;
            mark.label("replaced", own.text, old, size::small, Weight::bold, own.ink).reveals =
                own.reveals;
            const Point half{replaced / 2 - 2, 0};
            mark.add("strike", segment(old - half, old + half), stroked(own.ink, 1.2)).reveals =
                own.reveals;
        }
        if (!node.note.full.empty())
            addPlatedText(mark, "note", node.note.in(layout_.isWide), {0, 17}, Ink::text);
        if (node.chip.ink) addChip(node, index, id.child("value"), place + end);
    }

    // A value that replaces the node's own comes from the voter that reported it.
    void addChip(const Node& node, std::size_t index, const ItemId& id, Point place) {
        Mark mark = markAt(id, Role::decoration, Layer::packets, place);
        mark.of = serverOf(node);
        addValueChip(mark, "value", node.chip, {});
        if (node.chipSource) {
            mark.flight = Flight{layout_.cardOf(*node.chipSource).center(), place, figure_.time,
                                 figure_.time};
            const Flight edge = layout_.leftEdge(index, *node.chipSource);
            const Point tip = edge.from + unit(edge.to - edge.from) * 6;
            Mark& report =
                addEdge(figure_, id.child("report"), {edge.to, tip}, stroked(node.chip.ink, 2.4));
            report.add("head", arrowHead(tip, edge.from - edge.to, 12, 10), filled(node.chip.ink));
            addValueChip(report, "value", node.chip, between(tip, edge.to, 0.55));
            report.layer = Layer::labels;
            report.reveals = node.chip.reveals;
        }
        figure_.marks.push_back(std::move(mark));
    }

    // A dot for each voter, filled as this node hears from them, and a line after a quorum.
    void addCount(const Node& node, Point center) {
        const TierGraph::Count& count = *node.count;
        const Point place =
            layout_.isStacked
                ? center - Point{0, layout_.radius + layout_.countGap + layout_.nameHeight}
                : besideNode(center) - Point{0, 16};
        Mark& mark = addMark(figure_, {"quorum", node.name}, Role::note, Layer::table, place,
                             count.description);
        mark.of = serverOf(node);
        mark.reveals = count.reveals;
        addPlatedText(mark, "count", count.text.in(layout_.isWide), {}, Ink::muted);
        if (!layout_.isStacked) return;
        const int total = graph_.voterCount;
        const double pitch = std::min(15.0, 0.8 * layout_.sideWidth / total);
        const double radius = std::min(pitch / 2 - 1.8, layout_.hasSmallDots ? 3 : 4.5);
        const auto placeOf = [&](double slot) {
            return Point{pitch * (slot - (total - 1) / 2.0), layout_.hasSmallDots ? -10.0 : -13.0};
        };
        claimTotal(figure_, mark.id, mark.id, "count");
        for (int i = 0; i < total; ++i) {
            if (i < count.heard) claimMember(figure_, mark.id, mark.id);
            mark.add("dot" + std::to_string(i), Circle{placeOf(i), radius},
                     i < count.heard ? outlined(node.ink, node.ink, 1.3)
                                     : outlined(Ink::ground, Ink::muted, 1.3));
        }
        const Point line = placeOf(count.needed - 0.5);
        const Point half{0, layout_.hasSmallDots ? radius : radius + 1.5};
        mark.add("threshold", segment(line - half, line + half), stroked(Ink::text, 1.3)).reveals =
            count.neededReveals;
    }

    Figure& figure_;
    const TierGraph& graph_;
    const TierLayout& layout_;
};

}  // namespace

void addTierNodes(Figure& figure, const TierGraph& graph, const TierLayout& layout) {
    TierNodes(figure, graph, layout).add();
}

}  // namespace lockstep::figures
