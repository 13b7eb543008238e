// SPDX-License-Identifier: GPL-3.0-or-later
// Two replicas of a list of items. Below them is how each one's last merge went, or a timeline of
// when they agreed.
#include <algorithm>
#include <array>
#include <map>
#include <memory>

#include "diagrams/kit/owner_ink.h"
#include "diagrams/model/cue_space.h"
#include "diagrams/topics/eventual/scene.h"
#include "eventual/events.h"

namespace lockstep::figures::eventual {
namespace {

// Each item, and whether only its tombstone is left.
using ItemList = std::map<std::string, bool>;

ItemList itemListOf(const core::World& world, const core::State& state) {
    ItemList list;
    if (world.settings.type == core::Type::reg) {
        for (const std::string& word :
             splitAtCommas(world.setup->label(core::valueOf(world, state))))
            list[word] = false;
    }
    for (const core::Item& item : state.items.toList()) {
        const std::string word = world.setup->label(world.setup->symbols.text(item.word));
        bool& isRemoved = list.try_emplace(word, true).first->second;
        isRemoved = isRemoved && item.removed;
    }
    return list;
}

struct PairHistory {
    using Merge = std::array<ItemList, 3>;  // its own list, the one it received, and the result
    using Lists = std::array<ItemList, 2>;

    std::map<std::string, Ink> inks;  // of each item's author; the first item is neutral
    std::map<core::UpdateId, Duration> writeTimes;
    std::array<std::optional<Merge>, 2> merges;  // of the latest exchange
    std::vector<Lists> phases;                   // in which the lists were the same, or different

    void record(const core::World& before, const core::World& after, const Events& events) {
        const Lists lists{itemListOf(after, after.stateOf({0})),
                          itemListOf(after, after.stateOf({1}))};
        const bool isUpdate = hasEvent(events, core::events.updated);
        if (isUpdate || (before.cluster.packets.empty() && !after.cluster.packets.empty()))
            merges = {};
        if (isUpdate) {
            writeTimes[after.newest] = Duration(after.cluster.now.count());
            const std::size_t author = after.newest.server.index;
            for (const auto& item : lists.at(author))
                inks.try_emplace(item.first, inks.empty() ? Ink::muted : ownerInk(author));
        }
        if (hasEvent(events, core::events.merged) || hasEvent(events, core::events.known)) {
            for (const auto& packet : before.cluster.packets) {
                if (after.cluster.find(packet.id)) continue;
                merges.at(packet.to.index) =
                    Merge{itemListOf(before, before.stateOf(packet.to)),
                          itemListOf(before, *packet.body.state), lists.at(packet.to.index)};
            }
        }
        const bool isSame = lists[0] == lists[1];
        if (phases.empty() ? isSame && !lists[0].empty()
                           : isSame != (phases.back()[0] == phases.back()[1]))
            phases.push_back(lists);
        else if (isUpdate && !phases.empty())
            phases.back() = lists;
    }

    CardItem chip(const std::string& word, bool isRemoved) const {
        CardItem item = itemChip(word, false, isRemoved);
        if (const auto ink = inks.find(word); ink != inks.end() && !isRemoved)
            item.ink = ink->second;
        return item;
    }
};

PairHistory pairHistoryOf(const Moment& moment) {
    constexpr std::uint32_t maxLookBack = 64;
    PairHistory past;
    if (!moment.history || moment.step == 0) return past;
    moment.history->visitSteps(
        moment.step > maxLookBack ? moment.step - maxLookBack : 1, moment.step,
        [&](std::uint32_t, const AnyWorld& before, const AnyWorld& after, const Events& events) {
            if (before.serverCount() == 2 && after.serverCount() == 2)
                past.record(before.as<core::World>(), after.as<core::World>(), events);
        });
    return past;
}

constexpr double rowsOffset = 46;  // from the middle of the cards
constexpr double minRowsHeight = 60;

// Three rows of chips.
struct ChipRows {
    Rect area;
    double padding = 0;

    double widthOf(const std::string& word) const {
        return textWidth(word, size::small, Weight::semibold) + padding;
    }
    double widthOf(const ItemList& list) const {
        double width = 0;
        for (const auto& item : list)
            width += widthOf(item.first) + 3;
        return width;
    }
    double middle(std::size_t row) const {
        return area.y + area.height * (static_cast<double>(row) + 0.5) / 3;
    }
    Rect cell(const std::string& word, double x, std::size_t row) const {
        return {x, middle(row) - 8.5, widthOf(word), 17};
    }
};

// Laid out like a sum, with a column for each item.
void addMergeSum(Figure& figure, const core::World& world, const PairHistory& past, ServerId id,
                 const ChipRows& rows) {
    const Mark* card = findMark(figure, ItemId("server", world.setup->name(id)).key());
    if (!card || !past.merges.at(id.index)) return;
    const PairHistory::Merge& merge = *past.merges.at(id.index);
    ItemList all = merge[0];
    all.insert(merge[1].begin(), merge[1].end());
    const bool isUnion = world.settings.type == core::Type::set;
    const std::array<const char*, 3> titles{"had", isUnion ? "+ received" : "received",
                                            isUnion ? "= merged" : "kept"};
    const double gutter = textWidth(titles[1], size::small, Weight::medium) + 6;
    const double width = gutter + rows.widthOf(all);
    if (2 * width > rows.area.width) return;
    const double left =
        std::clamp(card->place.x - width / 2, rows.area.x, rows.area.right() - width);
    Mark& mark =
        addMark(figure, {"merge", world.setup->name(id)}, Role::note, Layer::table, {},
                "The last list that " + world.setup->label(id) + " received, and the result.");
    for (std::size_t row = 0; row < merge.size(); ++row) {
        const std::string key = std::to_string(row) + '-';
        mark.label("title" + key, titles.at(row), {left + gutter - 6, rows.middle(row)},
                   size::small, Weight::medium, Ink::text, Anchor::end);
        double x = left + gutter;
        for (const auto& column : all) {
            const std::string& word = column.first;
            const Rect cell = rows.cell(word, x, row);
            if (const auto item = merge.at(row).find(word); item != merge.at(row).end())
                addCardEntry(mark, key + word, past.chip(word, item->second), cell,
                             NodeCard::Listing::chips);
            else if (row == 2)
                addVerdictDisc(mark, cell.center(), 7, Ink::no, key + word);
            x = cell.right() + 3;
        }
    }
    const double y = (rows.middle(1) + rows.middle(2)) / 2;
    mark.add("line", segment({left, y}, {left + width, y}), stroked(Ink::text, 1));
}

void addAgreementTimeline(Figure& figure, const core::World& world, const PairHistory& past,
                          const ChipRows& rows) {
    const double gap = 2 * rows.padding;
    const auto columnWidth = [&](const PairHistory::Lists& lists) {
        return std::max({rows.widthOf(lists[0]), rows.widthOf(lists[1]), 60.0});
    };
    double gutter = 0;
    for (std::size_t i = 0; i < 2; ++i)
        gutter = std::max(gutter, textWidth(world.setup->label(serverAt(i)), size::label) + 10);
    double width = gutter - gap;
    std::size_t first = past.phases.size();
    while (first > 0 && width + gap + columnWidth(past.phases[first - 1]) <= rows.area.width)
        width += gap + columnWidth(past.phases[--first]);
    if (first == past.phases.size()) return;
    Mark& mark = addMark(figure, "agreement", Role::note, Layer::table, {},
                         "When the two lists were the same, and when they were different.");
    double x = rows.area.center().x - width / 2;
    for (std::size_t i = 0; i < 2; ++i)
        mark.label("name" + std::to_string(i), world.setup->label(serverAt(i)),
                   {x, rows.middle(i + 1)}, size::label, Weight::bold, Ink::text, Anchor::start);
    x += gutter;
    for (std::size_t phase = first; phase < past.phases.size(); ++phase) {
        const PairHistory::Lists& lists = past.phases[phase];
        const std::string key = std::to_string(phase) + '-';
        const bool isSame = lists[0] == lists[1];
        const Ink ink = isSame ? Ink::yes : Ink::candidate;
        const Rect band{x, rows.middle(0) - 9, columnWidth(lists) - 3, 18};
        mark.add(key + "band", Box{band, 9}, filled(ink));
        mark.label(key + "verdict", isSame ? "same" : "different", band.center(), size::small,
                   Weight::bold, ink.on());
        if (phase > first)
            mark.add(key + "then", arrowHead({x - gap / 2 - 1, rows.middle(0)}, {1, 0}, 9, 9),
                     filled(Ink::text));
        for (std::size_t i = 0; i < 2; ++i) {
            double at = x;
            for (const auto& [word, isRemoved] : lists.at(i)) {
                addCardEntry(mark, key + std::to_string(i) + word, past.chip(word, isRemoved),
                             rows.cell(word, at, i + 1), NodeCard::Listing::chips);
                at += rows.widthOf(word) + 3;
            }
        }
        x += columnWidth(lists) + gap;
    }
}

// Items take their author's color, and two registers that differ say when they were written.
void annotatePair(CardGraph& cluster, const core::World& world, const PairHistory& past) {
    for (std::size_t i = 0; i < 2; ++i) {
        NodeCard& card = cluster.cards[i];
        card.ink = ownerInk(i);
        for (CardItem& item : card.entries) {
            item.isLit = false;
            if (!item.isStruck) item.ink = past.chip(item.wordings.front().text, false).ink;
        }
        const auto written = past.writeTimes.find(world.stateOf(serverAt(i)).write.id);
        if (written == past.writeTimes.end() || card.role.ink || !world.cluster.up(serverAt(i)) ||
            world.stateOf({0}).write == world.stateOf({1}).write)
            continue;
        card.role = {
            {world.setup->label("edited at " + shortTime(written->second))}, {}, Ink::text};
    }
    cluster.graph.decorateLink = [](std::size_t, std::size_t, Mark& mark) {
        if (Part* line = mark.find("line")) line->style.stroke = Ink::muted;
    };
}

void explainPair(CardGraph& cluster, const Moment& moment, const ViewState& view) {
    const auto& world = moment.after->as<core::World>();
    const auto past = std::make_shared<const PairHistory>(pairHistoryOf(moment));
    annotatePair(cluster, world, *past);
    const bool showsMerges = !view.hides(mergesNotation);
    const bool showsAgreement = !showsMerges && !view.hides(agreementNotation);
    // The merge shows which items were lost.
    for (NodeCard& card : cluster.cards)
        if (showsMerges && world.settings.type == core::Type::reg)
            std::erase_if(card.entries, [](const CardItem& item) { return item.isStruck; });
    cluster.decorate = [&world, past, showsMerges, showsAgreement](Figure& figure,
                                                                   const NodeGraph& graph) {
        const Rect& area = graph.area;
        const double top = area.center().y + rowsOffset;
        const ChipRows rows{
            {area.x, top, area.width, std::clamp(area.bottom() - top, minRowsHeight, 80.0)},
            area.width > 480 ? 17.0 : 6.0};
        for (std::size_t i = 0; showsMerges && i < 2; ++i)
            addMergeSum(figure, world, *past, serverAt(i), rows);
        if (showsAgreement) addAgreementTimeline(figure, world, *past, rows);
    };
}

}  // namespace

bool isListPair(const core::World& world, const ViewState& view) {
    return (view.hides(timestampsNotation) || view.hides(commentaryNotation)) &&
           !view.needs.still && world.cluster.size() == 2 &&
           (world.settings.type == core::Type::reg || world.settings.type == core::Type::set);
}

Panel listPairPanel(const Moment& moment, const ViewState& view) {
    CardGraph cluster = clusterOf(moment, view);
    cluster.tiers = {{112, 184, cardBodyHeight(2), cardBodyHeight(2)}};
    if (view.hides(timestampsNotation)) explainPair(cluster, moment, view);
    Panel panel = cardGraphPanel(std::move(cluster), moment, view);
    // The cards move up only if the rows would not fit below them.
    panel.draw = [draw = std::move(panel.draw)](Figure& figure, const Rect& area) {
        draw(figure, {area.x, area.y, area.width,
                      std::min(area.height, 2 * (area.height - rowsOffset - minRowsHeight))});
    };
    return panel;
}

}  // namespace lockstep::figures::eventual
