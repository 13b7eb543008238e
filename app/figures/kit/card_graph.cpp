// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/card_graph.h"

#include <cmath>
#include <numbers>

#include "figures/kit/channel_traffic.h"
#include "figures/kit/graph.h"
#include "figures/kit/widgets.h"

namespace lockstep::figures {
namespace {

// Positions from 0 to 1, clockwise. They use the corners, so that the channels are long.
std::vector<Point> cardPositions(std::size_t count) {
    switch (count) {
        case 2: return {{0, 0.5}, {1, 0.5}};
        case 3: return {{0.5, 0}, {1, 1}, {0, 1}};
        case 4: return {{0, 0}, {1, 0}, {1, 1}, {0, 1}};
        case 5: return {{0.5, 0}, {1, 0.42}, {0.83, 1}, {0.17, 1}, {0, 0.42}};
        case 6: return {{0.22, 0}, {0.78, 0}, {1, 0.5}, {0.78, 1}, {0.22, 1}, {0, 0.5}};
        case 7: return {{0.5, 0}, {1, 0.25}, {1, 0.63}, {0.8, 1}, {0.2, 1}, {0, 0.63}, {0, 0.25}};
        case 8:
            return {{0.28, 0}, {0.72, 0}, {1, 0.31}, {1, 0.69},
                    {0.72, 1}, {0.28, 1}, {0, 0.69}, {0, 0.31}};
        default: return ringPlaces(count, {0, 0, 1, 1});
    }
}

constexpr double fullTurn = 2 * std::numbers::pi;

// One end of a channel, as seen from the center of its card.
struct CardPort {
    double bearing = 0;  // of the other card
    double angle = 0;
    double radius = 0;
    bool isWanted = false;
};

void spreadPorts(std::vector<CardPort>& ports) {
    constexpr int rounds = 24;
    const double gap = ports.size() > 4 ? 10 : 20;
    std::sort(ports.begin(), ports.end(), [](const CardPort& a, const CardPort& b) {
        return std::pair(a.bearing, a.angle) < std::pair(b.bearing, b.angle);
    });
    for (int round = 0; round < rounds; ++round) {
        for (std::size_t i = 0; i < ports.size(); ++i) {
            CardPort& next = ports[(i + 1) % ports.size()];
            const double apart =
                next.angle - ports[i].angle + (i + 1 == ports.size() ? fullTurn : 0);
            const double lack = std::max(0.0, 2 * gap / (ports[i].radius + next.radius) - apart);
            ports[i].angle -= lack / 2;
            next.angle += lack / 2;
        }
    }
}

void addTokenAlert(Mark& token, std::string_view fact) {
    for (std::size_t i = 0, count = token.parts.size(); i < count; ++i) {
        Part red = token.parts[i];
        red.key += "-alert";
        red.reveals = token.parts[i].standsInFor = fact;
        red.style = filled(std::holds_alternative<Text>(red.shape) ? Ink::no.on() : Ink::no);
        token.add(std::move(red));
    }
}

class CardGraphPainter {
public:
    CardGraphPainter(CardGraph cluster, const Moment& moment, ViewState view)
        : cluster_(std::move(cluster)), moment_(moment), view_(std::move(view)) {
        double labelWidth = 0;
        std::size_t rows = 0;
        valueWidth_ = cluster_.minValueWidth;
        for (const NodeGraph::Node& node : cluster_.graph.nodes)
            labelWidth = std::max(labelWidth, textWidth(nameOn(node), size::heading, Weight::bold));
        for (const CardGraph::Card& card : cluster_.cards) {
            rows = std::max(rows, card.rows.size());
            valueWidth_ = std::max(valueWidth_, card.headline.width());
            for (const CardGraph::Row& row : card.rows) {
                labelWidth = std::max(labelWidth, textWidth(row.label, size::small));
                valueWidth_ = std::max(valueWidth_, row.value.width());
            }
        }
        card_ = around({}, {labelWidth + valueWidth_ + 3 * padding,
                            headerHeight + rowPitch * static_cast<double>(rows) + padding});
    }

    Placement placement() const {
        const std::size_t count = cluster_.cards.size();
        Size least{std::max(320.0, 2 * card_.width + 100), card_.height + 20};
        if (view_.isFrame) least.width = 2 * card_.width + 80;
        if (count > 2) least.height = 2 * card_.height + (count == 3 ? 84 : 110);
        if (count > 4) least = {least.width + 70, 3 * card_.height + 110};
        if (count > 5) least = {4.6 * card_.width, least.height + 60};
        if (cluster_.span.height > 0)
            least = {2 * card_.width + cluster_.span.width, cluster_.span.height};
        // A partition needs more room. The live diagram shrinks instead, so that its panels stay
        // put.
        while (view_.isFrame && arranged({0, 0, least.width, least.height}).scale < 1)
            least = {1.06 * least.width, 1.02 * least.height};
        const double growth = count > 4 ? 1.4 : 1.3;
        const double height =
            std::max(growth * least.height, view_.isFrame || count < 3 ? 0 : 300.0);
        return {Dock::center, least, {growth * least.width, height}};
    }

    void operator()(Figure& figure, const Rect& area) const {
        NodeGraph graph = arranged(area);
        graph.isFrame = view_.isFrame;
        graph.linkEnds = [&](std::size_t a, std::size_t b) { return route(graph, a, b, 0); };
        graph.linkKind = [&](std::size_t a, std::size_t b) {
            return find(a, b) || find(b, a) ? LinkKind::plain : LinkKind::none;
        };
        // The channels replace the link's line, which remains as a target for the pointer.
        graph.decorateLink = [&](std::size_t a, std::size_t b, Mark& mark) {
            for (Part& one : mark.parts)
                if (!one.key.starts_with("cross")) one.style.opacity = 0;
            addActions(mark.id, a, b);
        };
        GraphTraffic traffic = view_.isBlank ? GraphTraffic() : trafficOf(moment_, cluster_.style);
        drawGraph(figure, graph, {}, [&] {
            for (const CardGraph::Channel& channel : cluster_.channels) {
                addChannel(figure, graph, channel);
                addChannelNote(figure, graph, channel);
            }
            for (std::size_t i = 0; i < graph.nodes.size(); ++i)
                addNodeCard(figure, graph.nodes[i], cluster_.cards[i]);
            addChannelTraffic(figure, graph, traffic, cluster_.queues,
                              [&](std::size_t a, std::size_t b) { return lane(graph, a, b); });
        });
        for (const auto& [id, fact] : cluster_.alerts)
            for (Mark& mark : figure.marks)
                if (mark.id == id) addTokenAlert(mark, fact);
    }

private:
    static constexpr double padding = 6;
    static constexpr double headerHeight = 25;
    static constexpr double rowPitch = 19;
    static constexpr double maxNameWidth = 96;
    static constexpr std::size_t manyChannels = 12;

    std::string nameOn(const NodeGraph::Node& node) const {
        return Names(moment_.after->setup())
            .shortened(node.label, maxNameWidth, size::heading, Weight::bold);
    }

    const CardGraph::Channel* find(std::size_t from, std::size_t to) const {
        for (const CardGraph::Channel& channel : cluster_.channels)
            if (channel.from == from && channel.to == to) return &channel;
        return nullptr;
    }

    NodeGraph arranged(const Rect& panel) const {
        const Rect area = grown(panel, -4);
        NodeGraph graph = cluster_.graph;
        graph.area = area;
        const Rect centers =
            around(area.center(), {std::min(area.width, 500 + area.height / 3) - card_.width,
                                   std::min(area.height, area.width) - card_.height});
        const std::vector<Point> positions =
            cluster_.positions.empty() ? cardPositions(graph.nodes.size()) : cluster_.positions;
        for (std::size_t i = 0; i < positions.size(); ++i) {
            NodeGraph::Node& node = graph.nodes[i];
            node.radius = card_.height / 2;
            node.extent = grown(card_, 12);
            node.plate = card_;
            node.center = centers.corner() +
                          Point{positions[i].x * centers.width, positions[i].y * centers.height};
        }
        separateGroups(graph);
        return graph;
    }

    // From the edge of one card to the edge of another, to the right of the line between them.
    Flight route(const NodeGraph& graph, std::size_t from, std::size_t to, double offset) const {
        const Point along = unit(graph.nodes[to].center - graph.nodes[from].center);
        const Point side = Point{-along.y, along.x} * offset;
        const auto edge = [&](Point direction) {
            const auto reach = [](double half, double start, double speed) {
                return (half + 3 - (speed < 0 ? -start : start)) / std::max(1e-6, std::abs(speed));
            };
            return side + direction * std::min(reach(card_.right(), side.x, direction.x),
                                               reach(card_.bottom(), side.y, direction.y));
        };
        return {graph.nodes[from].center + edge(along), graph.nodes[to].center + edge(along * -1)};
    }

    // Tokens are wider than they are high, so steep channels are farther apart.
    Flight parallelLane(const NodeGraph& graph, std::size_t a, std::size_t b) const {
        const double steepness = std::abs(unit(graph.nodes[b].center - graph.nodes[a].center).y);
        const double offset = graph.nodes.size() > 3 ? 8 + 4 * steepness : 12 + 10 * steepness;
        return route(graph, a, b, find(b, a) ? offset : 0);
    }

    // Where a channel to or from `peer` meets a card. Ends that would touch or cross move apart.
    Point port(const NodeGraph& graph, std::size_t node, std::size_t peer, bool isOutgoing) const {
        const Point center = graph.nodes[node].center;
        std::vector<CardPort> ports;
        for (const CardGraph::Channel& one : cluster_.channels) {
            if (one.from != node && one.to != node) continue;
            const bool leaves = one.from == node;
            const std::size_t other = leaves ? one.to : one.from;
            const Flight line = parallelLane(graph, one.from, one.to);
            const Point end = (leaves ? line.from : line.to) - center;
            const Point toward = graph.nodes[other].center - center;
            const double bearing = std::atan2(toward.y, toward.x);
            const double turn = std::remainder(std::atan2(end.y, end.x) - bearing, fullTurn);
            ports.push_back({bearing, bearing + turn, distance({}, end),
                             other == peer && leaves == isOutgoing});
        }
        spreadPorts(ports);
        for (const CardPort& one : ports) {
            if (!one.isWanted) continue;
            const Point ray{std::cos(one.angle), std::sin(one.angle)};
            return center + ray * (1 / std::max(std::abs(ray.x) / (card_.right() + 3),
                                                std::abs(ray.y) / (card_.bottom() + 3)));
        }
        return center;
    }

    Flight lane(const NodeGraph& graph, std::size_t a, std::size_t b) const {
        return {port(graph, a, b, true), port(graph, b, a, false)};
    }

    void addActions(const ItemId& link, std::size_t a, std::size_t b) const {
        if (!view_.controls) return;
        std::vector<Edit> edits;
        for (const CardGraph::Channel* channel : {find(a, b), find(b, a)})
            if (channel)
                edits.insert(edits.end(), channel->actions.begin(), channel->actions.end());
        (*view_.controls)[link].extendMenu = [edits](Form& menu) {
            for (const Edit& edit : edits)
                menu.buttons.push_back(editButton(edit, &edit == edits.data()));
        };
    }

    void addChannel(Figure& figure, const NodeGraph& graph, const CardGraph::Channel& one) const {
        const NodeGraph::Node& from = graph.nodes[one.from];
        const NodeGraph::Node& to = graph.nodes[one.to];
        const StateValue status = view_.isBlank ? StateValue() : one.status;
        Mark& mark =
            addMark(figure, {"channel", from.name + '-' + to.name}, Role::decoration, Layer::links,
                    {}, "The channel from " + from.label + " to " + to.label);
        mark.description += status.text.empty() ? "." : ": " + status.phrase() + '.';
        addChannelArrow(mark, lane(graph, one.from, one.to), status);
        if (cluster_.channels.size() > manyChannels) {
            for (Part& piece : mark.parts)
                piece.style.width *= 0.6;
        }
        for (Part& piece : mark.parts)
            piece.style.opacity = one.isFaint ? 0.25 : 1;
        const bool isSeparated = graph.isSeparated(one.from, one.to);
        if (!isSeparated) {
            mark.of = one.from < one.to ? ItemId::link(from.name, to.name)
                                        : ItemId::link(to.name, from.name);
        }
        if (!isSeparated && !graph.isCut(one.from, one.to)) return;
        for (Part& piece : mark.parts) {
            piece.style.dash = Dash::dotted;
            piece.style.opacity = 0.4;
        }
    }

    // Past the middle, where opposite channels meet and diagonals cross.
    void addChannelNote(Figure& figure, const NodeGraph& graph,
                        const CardGraph::Channel& one) const {
        if (one.note.text.empty() || view_.isBlank || !graph.groups.empty()) return;
        const NodeGraph::Node& from = graph.nodes[one.from];
        const NodeGraph::Node& to = graph.nodes[one.to];
        const Flight line = lane(graph, one.from, one.to);
        const bool isDiagonal = graph.nodes.size() == 4 && (one.from + one.to) % 2 == 0;
        const double share = isDiagonal ? 0.75 : find(one.to, one.from) ? 0.63 : 0.5;
        Mark& mark =
            addMark(figure, {"note", from.name + '-' + to.name}, Role::note, Layer::table,
                    between(line.from, line.to, share),
                    "From " + from.label + " to " + to.label + ": " + one.note.phrase() + '.');
        // It moves aside, so that it touches only its own arrow.
        if (find(one.to, one.from)) mark.place.x -= 12 * unit(line.to - line.from).y;
        mark.tip = one.note.tip;
        addStateValue(mark, "value", one.note, around({}, {one.note.width(), 17}), false);
    }

    void addNodeCard(Figure& figure, const NodeGraph::Node& node,
                     const CardGraph::Card& card) const {
        const bool isUp = node.machine.up;
        Mark& mark = addMark(figure, {"server", node.name}, Role::node, Layer::nodes, node.center,
                             node.label + (isUp ? "" : " (down)"));
        mark.lit = card.isLit && !view_.isFrame;
        Part& body =
            addNodeBody(mark, {card_.width, card_.height}, {.isDown = !isUp, .width = 1.5});
        if (isUp) body.style.fill = Ink::panel;
        if (isUp && card.status.ink && !view_.isBlank)
            mark.add("status", Box{card_, 9}, stroked(card.status.ink, 2.6)).reveals =
                card.status.reveals;
        if (isUp && !card.headline.alert.empty())
            mark.add("alert", Box{card_, 9}, outlined(Ink::no.soft(), Ink::no, 2.8)).reveals =
                card.headline.alert;
        const double left = card_.x + padding + 1;
        Rect cell{card_.right() - padding - valueWidth_, card_.y + 5, valueWidth_, rowPitch - 2};
        mark.label("name", nameOn(node), {left, cell.center().y}, size::heading, Weight::bold,
                   Ink::text, Anchor::start);
        addStateValue(mark, "headline", card.headline, cell, view_.isBlank);
        cell.y = card_.y + headerHeight;
        mark.add("rule", segment({left, cell.y - 1}, {cell.right(), cell.y - 1}),
                 stroked(Ink::line, 1));
        cell.y += 2;
        Phrase details;
        const auto describe = [&](const Phrase& text) {
            if (!text.empty()) details += (details.empty() ? ": " : "; ") + text;
        };
        describe(card.headline.phrase());
        describe(card.status.phrase());
        for (std::size_t i = 0; i < card.rows.size(); ++i, cell.y += rowPitch) {
            const CardGraph::Row& row = card.rows[i];
            const std::string key = "row" + std::to_string(i);
            const Phrase label = StateValue{row.label, row.labelReveals}.phrase();
            if (!view_.isBlank || row.labelReveals.empty())
                addMuted(mark, key + "-label", label, {left, cell.center().y}, Anchor::start);
            addStateValue(mark, key, row.value, cell, view_.isBlank);
            describe(label + ": " + row.value.phrase());
        }
        if (!view_.isBlank) mark.description += details + '.';
        if (!isUp) addCrashBadge(mark, {card_.right() - 3, card_.y + 3}, 7);
    }

    CardGraph cluster_;
    Moment moment_;
    ViewState view_;
    Rect card_;  // relative to a node's center
    double valueWidth_ = 0;
};

}  // namespace

void addChannelArrow(Mark& mark, const Flight& route, const StateValue& status) {
    const Point along = unit(route.to - route.from);
    const auto add = [&](const std::string& key, Ink ink, double width, std::string_view fact) {
        const double head = 7 + width;
        mark.add(key, segment(route.from, route.to - along * (head - 2)), stroked(ink, width))
            .reveals = fact;
        mark.add(key + "-head", arrowHead(route.to - along * (head / 2), along, head, head),
                 filled(ink))
            .reveals = fact;
    };
    add("line", Ink::muted, 1, {});
    if (status.ink) add("status", status.ink, status.isPending ? 3.4 : 1.6, status.reveals);
}

Panel cardGraphPanel(CardGraph cluster, const Moment& moment, const ViewState& view) {
    FrameParts frame;
    if (!view.isBlank) frame.legend = cluster.legend;
    const CardGraphPainter painter(std::move(cluster), moment, view);
    return {"cluster", {painter.placement()}, painter, PanelKind::essential, std::move(frame)};
}

}  // namespace lockstep::figures
