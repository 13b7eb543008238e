// SPDX-License-Identifier: GPL-3.0-or-later
// A few servers, below each what its copy says, and what they tell each other.
#include <algorithm>
#include <bit>

#include "eventual/links.h"
#include "eventual/text.h"
#include "figures/eventual/scene.h"
#include "figures/kit/graph.h"
#include "figures/kit/node_graph.h"

namespace lockstep::figures::eventual {
namespace {

constexpr double radius = 26;
constexpr double plateOffset = radius + 6;
constexpr double chipHeight = 19;
constexpr double chipGap = 4;
constexpr double plateTitleHeight = 16;
constexpr double maxLabelWidth = 130;

bool hasItems(const core::World& world) {
    return world.settings.type == core::Type::set || world.settings.type == core::Type::list;
}

struct Chip {
    std::string word;
    ChipLook look = ChipLook::here;
    // By whom; of a list only, where the words of several people stand together.
    std::optional<ServerId> writer = {};
};

double widthOf(const std::string& word) {
    return textWidth(word, size::small, Weight::medium) + 12;
}

// What a copy has, in the order in which it is shown. A set shows what it remembers as removed,
// unless the word was added again.
std::vector<Chip> chipsOf(const Step& step, ServerId id) {
    const core::World& world = step.after;
    const core::State& state = world.stateOf(id);
    const core::State& before = step.before.stateOf(id);
    const bool isList = world.settings.type == core::Type::list;
    std::vector<Chip> chips;
    for (const core::Item* item : core::inOrder(state)) {
        if (isList && item->removed) continue;
        const core::Item* was = core::itemOf(before, item->id);
        const bool isFresh = !was || was->removed != item->removed;
        Chip chip{step.label(world.setup->symbols.text(item->word)),
                  item->removed ? ChipLook::removed
                  : isFresh     ? ChipLook::fresh
                                : ChipLook::here,
                  {}};
        if (isList) chip.writer = item->id.server;
        chips.push_back(std::move(chip));
    }
    if (isList) return chips;
    // Each word once: as it is in the set's value.
    std::stable_sort(chips.begin(), chips.end(), [](const Chip& a, const Chip& b) {
        return a.word != b.word ? a.word < b.word : a.look < b.look;
    });
    const auto isSame = [](const Chip& a, const Chip& b) { return a.word == b.word; };
    chips.erase(std::unique(chips.begin(), chips.end(), isSame), chips.end());
    return chips;
}

class Copies {
public:
    Copies(Figure& figure, const Moment& moment, const Rect& area)
        : figure_(figure),
          moment_(moment),
          step_(moment),
          world_(step_.after),
          graph_(graphOf(world_, area, radius + 2)) {
        graph_.countedNoun = "replica";
        graph_.linkKind = [this](std::size_t a, std::size_t b) {
            const core::Neighbours neighbors(world_, serverAt(a));
            for (std::size_t i = 0; i < neighbors.size(); ++i)
                if (neighbors[i] == serverAt(b)) return LinkKind::plain;
            return LinkKind::none;
        };
        followTopology();
        for (NodeGraph::Node& node : graph_.nodes) {
            if (hasPlates(world_)) node.plate = plateOf(node.server.index);
            // A long value goes in a pill below the node.
            node.extent = hasPlates(world_) ? node.plate : Rect{-36, 0, 72, radius + 20};
        }
        layOut(graph_);
    }

    void draw() {
        const auto style = [&](const AnyWorld&, const MessageView& view, GraphMessage& message) {
            const bool isState = std::string_view(view.kind) == core::News::kinds[0];
            const std::string kind = isState ? "state" : "update";
            if (isState) message.look = PacketLook::row;
            message.label = kind + ": " + step_.label(view.fields.front().second);
            if (textWidth(message.label.text, size::small, Weight::medium) > maxLabelWidth)
                message.label = isState ? "full state" : kind;
        };
        drawGraph(figure_, graph_, trafficOf(moment_, style), [&] {
            for (const NodeGraph::Node& node : graph_.nodes)
                addCopy(node.server);
        });
    }

private:
    // Only two replicas have the room for a title above their items.
    double titleHeight() const { return world_.cluster.size() == 2 ? plateTitleHeight : 0; }

    // A grid or a tree is drawn in rows, so that neighbors are next to each other.
    void followTopology() {
        const std::size_t count = graph_.nodes.size();
        const bool isGrid = world_.settings.links == core::Links::grid;
        if (count <= 3 || (!isGrid && world_.settings.links != core::Links::tree)) return;
        graph_.shape = GraphShape::rows;
        const std::size_t columns = core::gridWidth(count);
        constexpr double treeSixths[mostCopies] = {3, 1, 5, 0, 2, 4, 6, 0, 2};
        for (std::size_t i = 0; i < count; ++i) {
            NodeGraph::Node& node = graph_.nodes[i];
            node.tier =
                isGrid ? static_cast<int>(i / columns) : std::countr_zero(std::bit_floor(i + 1));
            node.position =
                isGrid ? static_cast<double>(i % columns) / static_cast<double>(columns - 1)
                       : treeSixths[i] / 6;
        }
    }

    // A plate is on the side of its node that faces away from the rest of its group.
    bool isPlateAbove(std::size_t index) const {
        if (graph_.shape == GraphShape::rows)
            return graph_.nodes[index].tier <= (world_.settings.links == core::Links::tree ? 1 : 0);
        std::size_t earlier = 0;
        std::size_t members = 0;
        for (std::size_t i = 0; i < graph_.nodes.size(); ++i) {
            if (graph_.isSeparated(i, index)) continue;
            ++members;
            if (i < index) ++earlier;
        }
        if (members <= 4 && members < graph_.nodes.size()) return earlier < members / 2;
        return members > 2 && 4 * std::min(earlier, members - earlier) < members;
    }

    Rect plateOf(std::size_t index) const {
        const std::size_t count = graph_.nodes.size();
        const double rows = count <= 2 || graph_.area.height >= 520 ? 3 : 2;
        const double height =
            hasItems(world_) ? 10 + rows * (chipHeight + chipGap) + titleHeight() : 48;
        const double width = std::min(count <= 4   ? 184.0
                                      : count <= 6 ? 150.0
                                                   : 118.0,
                                      graph_.area.width * (count <= 2   ? 0.44
                                                           : count == 3 ? 0.36
                                                                        : 0.32));
        return {-width / 2, isPlateAbove(index) ? -plateOffset - height : plateOffset, width,
                height};
    }

    void addCopy(ServerId id) {
        const auto& server = graph_.nodes[id.index];
        const std::string label = step_.label(id);
        const std::string value = valueText(world_, id);
        GraphNode node{server.center, radius,
                       step_.names.shortened(label, 2 * radius - 8, size::small, Weight::bold)};
        node.isDown = !server.machine.up;
        if (hasPlates(world_)) {
            node.state = server.machine.up ? "replica" : "down";
        } else {
            node.state = revealing("SERVER.value", "value " + value);
            if (isReached(world_, id)) node.ink = Ink::request;
        }
        Mark& mark = addNode(
            figure_, {"server", server.name}, node,
            label + (server.machine.up ? "" : " is down. It") + " has " +
                revealing("SERVER.value", value.empty() ? "no data" : value, "a hidden value") +
                '.');
        mark.tip = label +
                   revealing("SERVER.state", '\n' + core::partsOf(world_, world_.stateOf(id))) +
                   revealing("SERVER.seen",
                             "\nhas seen " + text::count(world_.stateOf(id).seen.size(), "update"));
        const bool isLit = step_.before.stateOf(id) != world_.stateOf(id) ||
                           step_.before.cluster.up(id) != server.machine.up;
        mark.lit = isLit;
        if (!hasPlates(world_)) return;

        const Rect plate = server.plate;
        mark.add("plate", Box{plate, 7},
                 outlined(Ink::panel, isLit ? Ink::accent : Ink::line, isLit ? 2.2 : 1.2));
        Rect contents = plate;
        if (hasItems(world_) && titleHeight() > 0) {
            const bool isList = world_.settings.type == core::Type::list;
            mark.label("title", node.name + (isList ? "'s text" : "'s items"),
                       plate.corner() + Point{8, 12}, size::small, Weight::semibold, Ink::muted,
                       Anchor::start);
            contents.y += titleHeight();
            contents.height -= titleHeight();
        }
        const std::size_t firstOfValue = mark.parts.size();
        hasItems(world_) ? addItems(mark, id, contents) : addValue(mark, id, value, contents);
        for (std::size_t i = firstOfValue; i < mark.parts.size(); ++i)
            mark.parts[i].reveals = "SERVER.value";
        mark.label("hidden", "?", plate.center(), size::title, Weight::bold, Ink::muted)
            .standsInFor = "SERVER.value";
    }

    void addValue(Mark& mark, ServerId id, const std::string& value, const Rect& plate) {
        const double room = plate.width - 8;
        const Point middle = plate.center();
        mark.label("value", elided(value.empty() ? "–" : value, room, size::title, Weight::bold),
                   {middle.x, plate.y + 17}, size::title, Weight::bold,
                   value.empty() ? Ink::muted : Ink::text);
        addMuted(mark, "parts", metadataOf(id, room), {middle.x, plate.bottom() - 10});
    }

    // What a merge compares: "S1: 3, S2: 1" or "timestamp 2, by S1".
    std::string metadataOf(ServerId id, double room) const {
        const core::State& state = world_.stateOf(id);
        if (state.write.id.number > 0) {
            const auto stamp = static_cast<std::int64_t>(state.write.stamp);
            const std::string time = world_.has(core::Flaw::latestClock)
                                         ? shortTime(Duration(stamp - 1))
                                         : std::to_string(stamp);
            const std::string full =
                "timestamp " + time + ", by " + step_.label(state.write.id.server);
            return textWidth(full, size::small) <= room ? full : "timestamp " + time;
        }
        std::vector<std::string> counts;
        counts.reserve(state.counts.size());
        for (const core::Count& count : state.counts) {
            const std::string minus = count.minus > 0 ? " − " + std::to_string(count.minus) : "";
            counts.push_back(step_.label(count.server) + ": " + std::to_string(count.plus) + minus);
        }
        if (counts.empty()) return "no updates yet";
        const std::string full = text::join(counts, ", ");
        return textWidth(full, size::small) <= room
                   ? full
                   : "sum of " + text::count(counts.size(), "count");
    }

    // In rows from left to right, as one reads.
    void addItems(Mark& mark, ServerId id, const Rect& plate) {
        const std::vector<Chip> chips = chipsOf(step_, id);
        if (chips.empty()) {
            addMuted(mark, "none", "empty", plate.center());
            return;
        }
        const auto rows = static_cast<std::size_t>((plate.height - 6) / (chipHeight + chipGap));
        Point at{plate.x + 7, plate.y + 7 + chipHeight / 2};
        std::size_t row = 1;
        for (std::size_t i = 0; i < chips.size(); ++i) {
            const std::string word =
                elided(chips[i].word, plate.width - 28, size::small, Weight::medium);
            const double width = widthOf(word);
            // So that how many more there are finds room too.
            const double rest = i + 1 < chips.size() && row == rows ? 30 : 0;
            if (at.x + width + rest > plate.right() - 6 && at.x > plate.x + 7) {
                if (row == rows) {
                    mark.label("more", "+" + std::to_string(chips.size() - i), at, size::small,
                               Weight::semibold, Ink::muted, Anchor::start);
                    return;
                }
                ++row;
                at = {plate.x + 7, at.y + chipHeight + chipGap};
            }
            const std::string key = "item-" + std::to_string(i);
            addChip(mark, key, word, chips[i].look, {at.x + width / 2, at.y});
            if (chips[i].writer) addWriter(mark, key, *chips[i].writer, at, width);
            at.x += width + chipGap;
        }
    }

    // A line below a word, another for each who wrote.
    static void addWriter(Mark& mark, const std::string& key, ServerId writer, Point at,
                          double width) {
        constexpr Dash dashes[] = {Dash::solid, Dash::dotted, Dash::dashed};
        const double y = at.y + chipHeight / 2 - 3;
        mark.add(key + "-writer", segment({at.x + 5, y}, {at.x + width - 5, y}),
                 stroked(Ink::series(writer.index), 2, dashes[writer.index % 3]));
    }

    Figure& figure_;
    const Moment& moment_;
    Step step_;
    const core::World& world_;
    NodeGraph graph_;
};

}  // namespace

void addChip(Mark& mark, const std::string& key, const std::string& word, ChipLook look,
             Point middle) {
    const double width = widthOf(word);
    const bool isRemoved = look == ChipLook::removed;
    const Ink ground = look == ChipLook::fresh ? Ink::lit : Ink::follower.soft();
    mark.add(key + "-ground", Box{around(middle, {width, chipHeight}), 5},
             isRemoved ? stroked(Ink::line, 1, Dash::dashed) : outlined(ground, Ink::follower, 1));
    mark.label(key, word, middle, size::small, Weight::medium, isRemoved ? Ink::muted : Ink::text);
    if (isRemoved)
        mark.add(
            key + "-struck",
            segment({middle.x - width / 2 + 4, middle.y}, {middle.x + width / 2 - 4, middle.y}),
            stroked(Ink::muted, 1.4));
}

std::string valueText(const core::World& world, ServerId id) {
    return world.setup->label(core::valueOf(world, world.stateOf(id)));
}

void addCopies(Figure& figure, const Moment& moment, const Rect& area) {
    Copies(figure, moment, area).draw();
}

}  // namespace lockstep::figures::eventual
