// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/tally.h"

#include <algorithm>

#include "drawing/bounds.h"
#include "figures/kit/claims.h"
#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

constexpr double slotPitch = 25;
constexpr double tallyPadding = 8;
constexpr double thresholdGap = 7;
constexpr double tallyTextHeight = 19;

bool includesNode(const std::vector<std::size_t>& nodes, std::size_t node) {
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

class TallyPainter {
public:
    TallyPainter(Figure& figure, const Quorum& quorum, const NodeGraph& graph)
        : figure_(figure),
          quorum_(quorum),
          graph_(graph),
          isCallout_(quorum.state == Quorum::State::decisive),
          ink_(isCallout_ ? quorum.ink.on() : quorum.ink) {}

    void draw(const Rect& card) {
        Mark mark = markAt(quorum_.id, Role::note, Layer::table, {}, quorum_.description);
        mark.reveals = quorum_.reveals;
        if (quorum_.counter) mark.of = {"server", graph_.nodes[*quorum_.counter].name};
        mark.add("card", Box{card, 9},
                 isCallout_ ? outlined(quorum_.ink, quorum_.ink, 1.2)
                            : outlined(Ink::panel, Ink::line, 1.2));
        Rect column = card;
        column.width /= static_cast<double>(quorum_.counts.size());
        for (std::size_t i = 0; i < quorum_.counts.size(); ++i, column.x += column.width)
            addCount(mark, i, column);
        figure_.marks.push_back(std::move(mark));
    }

private:
    void addCount(Mark& mark, std::size_t index, const Rect& area) {
        const Quorum::Count& count = quorum_.counts[index];
        const std::string key = index == 0 ? "" : "second-";
        const bool fits =
            textWidth(count.text.text, size::small, Weight::semibold) < area.width - 6;
        const Phrase& brief = count.brief.empty() ? quorum_.brief : count.brief;
        mark.label(key + "count", fits ? count.text : brief,
                   {area.center().x, area.bottom() - tallyTextHeight / 2 - 2}, size::small,
                   Weight::semibold, isCallout_ ? ink_ : Ink::text);
        claimTotal(figure_, quorum_.id, quorum_.id.child(key + "count"), key + "count");
        const auto slots = static_cast<double>(count.voters.size());
        const double pitch =
            std::min(slotPitch, (area.width - 2 * tallyPadding - thresholdGap) / slots);
        const Point first{area.center().x - (pitch * (slots - 1) + thresholdGap) / 2,
                          area.y + (area.height - tallyTextHeight) / 2 + 2};
        // Every slot has the same spacing, or the gap would give away the threshold.
        const auto placeOf = [&](double slot) {
            return first + Point{slot * (pitch + thresholdGap / std::max(1.0, slots - 1)), 0};
        };
        const double radius = pitch / 2 - 1.5;
        for (std::size_t slot = 0; slot < count.voters.size(); ++slot) {
            mark.add(key + "slot" + std::to_string(slot),
                     Circle{placeOf(static_cast<double>(slot)), radius - 0.5},
                     stroked(isCallout_ ? ink_ : Ink::muted, 1, Dash::dashed))
                .style.opacity = 0.7;
        }
        const Point line = placeOf(count.needed - 0.5);
        mark.add(key + "threshold", segment(line - Point{0, 13}, line + Point{0, 13}),
                 stroked(isCallout_ ? ink_ : Ink::text, 1.8))
            .reveals = quorum_.neededFact;
        double slot = 0;
        for (const std::size_t member : quorum_.members)
            if (includesNode(count.voters, member)) addMember(member, key, placeOf(slot++), radius);
        slot = slots;
        for (const std::size_t refuser : quorum_.refusers) {
            if (!includesNode(count.voters, refuser)) continue;
            mark.add(key + graph_.nodes[refuser].name + "-no", crossGlyph(placeOf(--slot), radius),
                     stroked(Ink::no, 2))
                .reveals = quorum_.membersFact;
        }
    }

    // A reply is in its slot as soon as the text counts it.
    void addMember(std::size_t member, const std::string& key, Point place, double radius) {
        const NodeGraph::Node& node = graph_.nodes[member];
        Mark& mark = addMark(figure_, quorum_.id.child(key + node.name), Role::decoration,
                             Layer::packets, place);
        mark.reveals = quorum_.reveals;
        if (quorum_.counter) mark.of = {"server", graph_.nodes[*quorum_.counter].name};
        claimMember(figure_, mark.id, quorum_.id.child(key + "count"));
        mark.add("token", Circle{{}, radius}, outlined(ink_, quorum_.ink, 1)).reveals =
            quorum_.membersFact;
        if (textWidth(node.label, size::small, Weight::bold) > 2 * radius - 3) return;
        mark.label("name", node.label, {}, size::small, Weight::bold,
                   isCallout_ ? quorum_.ink : ink_.on())
            .reveals = quorum_.membersFact;
    }

    Figure& figure_;
    const Quorum& quorum_;
    const NodeGraph& graph_;
    bool isCallout_;
    Ink ink_;
};

// Neighbors with nothing between them share one box.
void mergeNeighbors(NodeSet& set) {
    std::vector<Footprint> boxes;
    for (const Footprint& shape : set.inside) {
        const Rect both = boxes.empty() ? Rect() : united(boxes.back().rect, shape.rect);
        const auto isCovered = [&](const Footprint& other) { return overlap(both, other.rect); };
        if (boxes.empty() || std::any_of(set.outside.begin(), set.outside.end(), isCovered)) {
            boxes.push_back(shape);
        } else {
            boxes.back().rect = both;
        }
    }
    set.inside = std::move(boxes);
    for (std::size_t i = 1; i < set.inside.size(); ++i)
        set.bands.emplace_back(i - 1, i);
    set.bandWidth = 6;
}

NodeSet nodeSetOf(const Quorum& quorum, const std::vector<Footprint>& nodes) {
    NodeSet set{{}};
    std::optional<std::size_t> hub;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        const bool isMember = includesNode(quorum.members, i);
        if (isMember && i == quorum.counter) hub = set.inside.size();
        (isMember ? set.inside : set.outside).push_back(nodes[i]);
    }
    const Footprint& first = set.inside.front();
    const bool areBoxes = 2 * first.corner < first.rect.width;
    if (areBoxes && !hub) {
        mergeNeighbors(set);
        return set;
    }
    set.bandWidth =
        (nodes.size() > 6 ? 0.45 : 0.8) * (areBoxes ? first.rect.height / 2 : first.corner);
    for (std::size_t i = 0; i < set.inside.size(); ++i)
        if (i != hub.value_or(0)) set.bands.emplace_back(hub.value_or(i - 1), i);
    return set;
}

}  // namespace

Rect addQuorumOutline(Figure& figure, const Quorum& quorum, const std::vector<Footprint>& nodes,
                      double padding, const Rect& bounds) {
    if (quorum.members.empty() || quorum.state == Quorum::State::settled) return {};
    NodeSet set = nodeSetOf(quorum, nodes);
    set.padding = padding;
    set.bounds = bounds;
    Mark& mark = addMark(figure, quorum.id.child("outline"), Role::decoration, Layer::links);
    mark.reveals = quorum.reveals;
    // Another set of members is another part, so that the old outline fades instead of warping.
    std::string key;
    for (const std::size_t member : quorum.members)
        key += std::to_string(member) + '-';
    const Path path = outlineOf(set);
    const bool isCounting = quorum.state == Quorum::State::counting;
    Part& tint = mark.add(key + "tint", path, filled(quorum.ink));
    tint.style.opacity = quorum.isDashed ? 0.08 : 0.15;
    tint.reveals = quorum.membersFact;
    Part& edge = mark.add(key + "edge", path,
                          stroked(quorum.ink,
                                  isCounting                                ? 1.1
                                  : quorum.state == Quorum::State::decisive ? 2.4
                                                                            : 1.5,
                                  quorum.isDashed ? Dash::dashed : Dash::solid));
    edge.style.opacity = isCounting && !quorum.isDashed ? 0.5 : 1;
    edge.reveals = quorum.membersFact;
    return boundsOf(mark);
}

void addQuorumLegend(std::vector<LegendItem>& legend, const std::vector<Quorum>& quorums) {
    for (const Quorum& quorum : quorums) {
        const auto isSame = [&](const LegendItem& item) { return item.text == quorum.legend; };
        if (quorum.state == Quorum::State::settled || quorum.members.empty() ||
            std::any_of(legend.begin(), legend.end(), isSame))
            continue;
        const Style style = outlined(quorum.ink.soft(), quorum.ink, 1.2,
                                     quorum.isDashed ? Dash::dashed : Dash::solid);
        legend.push_back({quorum.legend, [style](Mark& mark) {
                              mark.add("outline", Box{around({}, {18, 12}), 6}, style);
                          }});
    }
}

Label titleOf(const Quorum& quorum, const Rect& outline) {
    Label label;
    label.rank = -1;
    label.wish.size = pillSize(quorum.title.text);
    label.wish.anchors = {outline.center()};
    // A dashed outline prefers its lower edge, so that two titles do not compete.
    for (const double away : {0, 6, 14}) {
        const double y = (outline.height / 2 + away) * (quorum.isDashed ? 1 : -1);
        label.wish.spots.insert(label.wish.spots.end(), {{0, y}, {0, -y}});
    }
    const double x = (outline.width + label.wish.size.width) / 2;
    for (const double y : {-1, 1}) {
        const double edge = y * (outline.height / 2 - label.wish.size.height / 2);
        label.wish.spots.insert(label.wish.spots.end(), {{x, edge}, {-x, edge}});
    }
    label.mark =
        markAt(quorum.id.child("title"), Role::note, Layer::labels, {}, quorum.description);
    label.mark.reveals = quorum.reveals;
    addPill(label.mark, "title", quorum.title, {}, quorum.ink, quorum.membersFact);
    if (quorum.state == Quorum::State::decisive) {
        label.mark.parts.front().style.fill = quorum.ink;
        label.mark.parts.back().style.fill = quorum.ink.on();
    }
    return label;
}

Size tallySize(std::size_t servers) {
    constexpr double textRoom = 178;
    const double slots = slotPitch * static_cast<double>(servers) + thresholdGap + 2 * tallyPadding;
    return {std::max(textRoom, slots), slotPitch + tallyTextHeight + 8};
}

void addTally(Figure& figure, const Quorum& quorum, const NodeGraph& graph, const Rect& card) {
    TallyPainter(figure, quorum, graph).draw(card);
}

}  // namespace lockstep::figures
