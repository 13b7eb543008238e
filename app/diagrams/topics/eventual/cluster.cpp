// SPDX-License-Identifier: GPL-3.0-or-later
// A few replicas, each with what it stores, and the messages between them.
#include <algorithm>
#include <bit>
#include <tuple>

#include "base/stable_sort.h"
#include "diagrams/topics/eventual/scene.h"
#include "eventual/links.h"
#include "eventual/text.h"

namespace lockstep::figures::eventual {
namespace {

constexpr const char* valueFact = "SERVER.value";

// A set shows its tombstones, unless the word was added again. A list underlines each word in the
// style of its writer.
std::vector<CardItem> chipsOf(const Step& step, ServerId id) {
    constexpr Dash dashes[] = {Dash::solid, Dash::dotted, Dash::dashed};
    const bool isList = step.after.settings.type == core::Type::list;
    std::vector<CardItem> chips;
    for (const core::Item* item : core::inOrder(step.after.stateOf(id))) {
        if (isList && item->removed) continue;
        const bool isNew = !step.before.stateOf(id).items.find(*item);
        chips.push_back(
            itemChip(step.label(step.after.setup->symbols.text(item->word)), isNew, item->removed));
        const ServerId writer = item->id.server;
        // With an id, a chip slides aside when a merge inserts another.
        chips.back().id = isList ? ItemId("word", step.name(id), writer.index, item->id.number)
                                 : ItemId("item", step.name(id), chips.back().wordings[0].text);
        if (item->removed)
            chips.back().description =
                step.label(id) + " has a tombstone for " + chips.back().wordings[0] + '.';
        if (isList)
            chips.back().underline =
                stroked(Ink::series(writer.index), 2, dashes[writer.index % 3]);
    }
    if (isList) return chips;
    stableSort(chips, [](const CardItem& a, const CardItem& b) {
        return std::tie(a.wordings[0].text, a.isStruck, a.isLit) <
               std::tie(b.wordings[0].text, b.isStruck, b.isLit);
    });
    const auto isSame = [](const CardItem& a, const CardItem& b) {
        return a.wordings == b.wordings;
    };
    chips.erase(std::unique(chips.begin(), chips.end(), isSame), chips.end());
    return chips;
}

// What a merge compares: "S1: 3, S2: 1" or "timestamp 2, by S1".
std::vector<Phrase> metadataOf(const core::World& world, ServerId id) {
    const core::State& state = world.stateOf(id);
    if (state.write.id.number > 0) {
        const std::string time = timestampText(world, state);
        return {time + ", by " + world.setup->label(state.write.id.server), time};
    }
    if (state.counts.empty()) return {"no updates yet", "no updates"};
    const std::string counts = listOf(state.counts, ", ", [&](const core::Count& count) {
        return world.setup->label(count.server) + ": " + std::to_string(count.plus) +
               (count.minus > 0 ? " − " + std::to_string(count.minus) : "");
    });
    return {counts, countsText(world, state),
            "sum of " + text::count(state.counts.size(), "count")};
}

bool hasItems(const core::World& world) {
    return world.settings.type == core::Type::set || world.settings.type == core::Type::list;
}

// The cards of many counters have no room for their counts, and show the update's progress instead.
bool isBrief(const core::World& world) { return world.isCounter() && world.cluster.size() > 3; }

NodeCard replicaCard(const Step& step, ServerId id) {
    const core::World& world = step.after;
    const core::State& state = world.stateOf(id);
    const std::string value = valueText(world, id);
    const bool isUp = world.cluster.up(id);
    NodeCard card{.isLit = step.before.stateOf(id) != state || step.before.cluster.up(id) != isUp,
                  .role = {{isUp ? "replica" : "down"}},
                  .noun = "item",
                  .entriesFact = valueFact};
    card.description = step.label(id) + (isUp ? "" : " is down. It") + " has " +
                       revealing(valueFact, value.empty() ? "no data" : value, "a hidden value") +
                       '.';
    card.tip = step.label(id) + revealing("SERVER.state", '\n' + core::partsOf(world, state)) +
               revealing("SERVER.seen", "\nhas seen " + text::count(state.seen.size(), "update"));
    if (hasItems(world)) {
        card.entries = chipsOf(step, id);
        if (card.entries.empty()) card.notes = {{{"empty"}, valueFact}};
        card.listing = NodeCard::Listing::chips;
        return card;
    }
    card.entries = {{{value.empty() ? "–" : value}}};
    card.notes = {{metadataOf(world, id), valueFact}};
    if (!isBrief(world)) return card;
    card.role = {};
    if (isReached(world, id)) card.status = {"", valueFact, Ink::request};
    return card;
}

void noteLostWrite(NodeCard& card, const Step& step, ServerId id) {
    const Symbol lost = core::lostWriteOf(step.after, id);
    if (lost == Symbol::none || !step.after.cluster.up(id)) return;
    const std::string value = step.label(step.after.setup->symbols.text(lost));
    card.role = {{"lost write: " + value, "lost: " + value, "lost write"}, valueFact, Ink::no};
    card.description += revealing(valueFact, " Its write of " + value + " was lost.");
}

// Without its timestamp, a register is drawn like a set, so that the two can be compared. A value
// such as "eggs, milk" is a list of items, and those of a lost write are struck out.
void listRegisterItems(NodeCard& card, const Step& step, ServerId id) {
    const core::World& world = step.after;
    const std::vector<std::string> items = splitAtCommas(valueText(world, id));
    card.listing = NodeCard::Listing::chips;
    card.entries.clear();
    card.notes.clear();
    for (const std::string& item : items)
        card.entries.push_back(itemChip(item, false, false));
    if (items.empty()) card.notes = {{{"empty"}, valueFact}};
    const Symbol lost = core::lostWriteOf(world, id);
    if (lost == Symbol::none || !world.cluster.up(id)) return;
    std::vector<std::string> missing = splitAtCommas(step.label(world.setup->symbols.text(lost)));
    std::erase_if(missing, [&](const auto& item) { return std::ranges::count(items, item) > 0; });
    if (missing.empty()) return;
    for (const std::string& item : missing) {
        card.entries.push_back(itemChip(item, false, true));
        card.entries.back().ink = Ink::no;
    }
    card.role = {{"lost " + text::join(missing, ", "), "lost write"}, valueFact, Ink::no};
    card.status = {"", valueFact, Ink::no};
}

// A grid or a tree is drawn in rows, so that neighbors are next to each other.
std::vector<Point> positionsOf(const core::World& world) {
    constexpr double treeSixths[mostCopies] = {3, 1, 5, 0, 2, 4, 6, 0, 2};
    const std::size_t count = world.cluster.size();
    const bool isGrid = world.settings.links == core::Links::grid;
    if (count <= 3 || (!isGrid && world.settings.links != core::Links::tree)) return {};
    const std::size_t columns = core::gridWidth(count);
    const auto rowOf = [&](std::size_t i) {
        const std::size_t row = isGrid ? i / columns : std::bit_width(i + 1) - 1;
        return static_cast<double>(row);
    };
    std::vector<Point> positions(count);
    for (std::size_t i = 0; i < count; ++i) {
        positions[i] = {isGrid ? static_cast<double>(i % columns) / static_cast<double>(columns - 1)
                               : treeSixths[i] / 6,
                        rowOf(i) / rowOf(count - 1)};
    }
    return positions;
}

// Few replicas need little room, so they are enlarged sooner.
Placement placementOf(const core::World& world) {
    const std::size_t servers = world.cluster.size();
    const bool hasFourRows = servers > 7 && world.settings.links == core::Links::tree;
    if (isBrief(world))
        return {
            Dock::center, {410, hasFourRows ? 370.0 : 320.0}, {540, hasFourRows ? 380.0 : 330.0}};
    if (hasFourRows) return {Dock::center, {640, 480}, {720, 500}};
    if (servers <= 2) return {Dock::center, {372, 150}, {440, 170}};
    if (servers <= 4) return {Dock::center, {400, 288}, {540, 320}};
    return {Dock::center, servers <= 7 ? Size{560, 370} : Size{640, 418}, {720, 460}};
}

void styleMessage(const AnyWorld& any, const MessageView& view, GraphMessage& message) {
    constexpr double maxLabelWidth = 130;
    const bool isState = std::string_view(view.kind) == core::News::kinds[0];
    const std::string kind = any.setup().label(isState ? "state" : "update");
    message.briefLabel = kind;
    message.label = kind + ": " + any.setup().label(view.fields.front().second);
    // A message without a value can still carry removals.
    const auto items = any.as<core::World>().cluster.find(view.id)->body.state->items.byId();
    if (!items.empty() && std::ranges::all_of(items, &core::Item::removed))
        message.label = kind + ": " + text::count(items.size(), "tombstone");
    if (textWidth(message.label.text, size::small, Weight::medium) > maxLabelWidth)
        message.label = isState ? "full " + kind : kind;
}

}  // namespace

std::vector<std::string> splitAtCommas(std::string_view list) {
    std::vector<std::string> items;
    while (!list.empty()) {
        const std::size_t end = std::min(list.find(", "), list.size());
        items.emplace_back(list.substr(0, end));
        list.remove_prefix(std::min(end + 2, list.size()));
    }
    return items;
}

CardItem itemChip(const std::string& word, bool isNew, bool isRemoved) {
    return {.wordings = {word},
            .ink = isRemoved ? Ink::muted : Ink::follower,
            .isLit = isNew && !isRemoved,
            .isPending = isRemoved,
            .isStruck = isRemoved};
}

std::string valueText(const core::World& world, ServerId id) {
    return world.setup->label(core::valueOf(world, world.stateOf(id)));
}

std::string timestampText(const core::World& world, const core::State& state) {
    const auto stamp = static_cast<std::int64_t>(state.write.stamp);
    return "timestamp " + (world.has(core::Flaw::latestClock) ? shortTime(Duration(stamp - 1))
                                                              : std::to_string(stamp));
}

std::string countsText(const core::World& world, const core::State& state) {
    const auto vector = [&](std::int64_t core::Count::*field) {
        std::vector<std::string> counts(world.cluster.size(), "0");
        for (const core::Count& count : state.counts)
            counts[count.server.index] = std::to_string(count.*field);
        return '[' + text::join(counts, ", ") + ']';
    };
    const bool onlyGrows = world.settings.type == core::Type::counter;
    return vector(&core::Count::plus) + (onlyGrows ? "" : " − " + vector(&core::Count::minus));
}

CardGraph clusterOf(const Moment& moment, const ViewState& view) {
    const Step step(moment);
    const core::World& world = step.after;
    CardGraph cluster{
        .graph = graphOf(world, {}, 0),
        .style = styleMessage,
        .legend = {{"cards", world.isCounter()
                                 ? "Each card shows the value and the counts behind it."
                                 : "Each card shows a replica's state."}},
        .positions = positionsOf(world),
        .placement = placementOf(world)};
    cluster.graph.countedNoun = "replica";
    cluster.graph.linkKind = [&world](std::size_t a, std::size_t b) {
        const core::Neighbours neighbors(world, serverAt(a));
        for (std::size_t i = 0; i < neighbors.size(); ++i)
            if (neighbors[i] == serverAt(b)) return LinkKind::plain;
        return LinkKind::none;
    };
    const bool listsRegister =
        world.settings.type == core::Type::reg && view.hides(timestampsNotation);
    for (const ServerId id : world.cluster.servers()) {
        NodeCard& card = cluster.cards.emplace_back(replicaCard(step, id));
        noteLostWrite(card, step, id);
        if (listsRegister) listRegisterItems(card, step, id);
    }
    cluster.tiers = {{104, 184, cardBodyHeight(1, 1), cardBodyHeight(1, 1) + 6}};
    if (hasItems(world) || listsRegister)
        cluster.tiers = {{112, 184, cardBodyHeight(2), cardBodyHeight(3)}};
    if (isBrief(world)) cluster.tiers = {{.minWidth = 56, .maxWidth = 64}};
    return cluster;
}

}  // namespace lockstep::figures::eventual
