// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/keys.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "figures/clocks/process_labels.h"

namespace lockstep::figures::clocks {
namespace {

namespace model = lockstep::clocks;

constexpr Size keySize{360, 14};

// The newest event, if it received a message, and the timestamps that went into its own.
struct Receipt {
    std::string name;
    model::Stamps own;
    model::Stamps message;
    model::Stamps result;
    std::size_t process = 0;
};

std::optional<Receipt> newestReceipt(const model::World& world) {
    for (const ServerId id : world.cluster.servers()) {
        const auto count = static_cast<std::uint32_t>(world.at(id).events.size());
        if (count == 0) continue;
        const model::Occurrence& event = world.event({id, count});
        if (event.place != world.eventCount || event.heard.size() != 1) continue;
        model::Stamps own{0, model::Counts(world.processes.size(), 0U), {}};
        if (count > 1) own = world.event({id, count - 1}).stamps;
        return Receipt{world.setup->label(id), own, world.event(event.heard.front().sent).stamps,
                       event.stamps, id.index};
    }
    return std::nullopt;
}

// The two calculations are empty if a flaw or a given timestamp led to another result.
std::string lamportCalculation(const std::optional<Receipt>& receipt) {
    if (!receipt) return {};
    const std::uint64_t result = std::max(receipt->own.lamport, receipt->message.lamport) + 1;
    if (result != receipt->result.lamport) return {};
    return fmt::format("{} takes max(own {}, message {}) + 1 = {}", receipt->name,
                       receipt->own.lamport, receipt->message.lamport, result);
}

std::string vectorCalculation(const model::World& world, const std::optional<Receipt>& receipt) {
    if (!receipt) return {};
    model::Counts result = model::maximumOf(receipt->own.vector, receipt->message.vector);
    ++result[receipt->process];
    if (result != receipt->result.vector) return {};
    return fmt::format("{} merges its own {} with the message's {}, then adds 1 to its own entry",
                       receipt->name, vectorText(world, receipt->own.vector),
                       vectorText(world, receipt->message.vector));
}

// What a panel says. Of the meanings it takes the first that fits.
struct ClockKey {
    const char* name;
    std::string title;
    std::vector<std::string> meanings;
    std::string calculation = {};  // of the newest event; it replaces the meaning
    const char* fact = "";         // that the calculation reveals
};

void addKey(Figure& figure, const ClockKey& key, const Rect& area) {
    const double titleWidth = textWidth(key.title + ":  ", size::label, Weight::bold);
    const auto fits = [&](const std::string& text) {
        return titleWidth + textWidth(text, size::label) <= area.width;
    };
    const auto meaning = std::find_if(key.meanings.begin(), key.meanings.end(), fits);
    Phrase text = meaning == key.meanings.end() ? key.meanings.back() : *meaning;
    if (!key.calculation.empty() && fits(key.calculation))
        text = revealing(key.fact, key.calculation, text.text);
    Mark& mark = addMark(figure, {"clock", key.name}, Role::note, {area.x, area.center().y},
                         key.title + ": " + text + '.');
    mark.label("title", key.title + ':', {}, size::label, Weight::bold, Ink::text, Anchor::start);
    mark.label("text", text, {titleWidth, 0}, size::label, Weight::regular, Ink::text,
               Anchor::start);
}

ClockKey lamportKey(const model::World& world, const std::optional<Receipt>& receipt) {
    if (world.flaws.has(model::Flaw::wallClockOrder))
        return {"lamport", "In each circle", {"physical time in ms, while the flaw is on"}};
    return {"lamport",
            "Lamport clock",
            {"the number in each circle"},
            lamportCalculation(receipt),
            "SERVER.lamport"};
}

ClockKey vectorKey(const model::World& world, const std::optional<Receipt>& receipt) {
    const std::string counted = world.isCausal() ? "messages" : "events";
    return {"vector",
            "Vector clock",
            {counted + " seen from [" + text::join(processLabels(*world.setup), "  ") + ']',
             counted + " seen from each process"},
            vectorCalculation(world, receipt),
            "SERVER.vector"};
}

}  // namespace

std::vector<Panel> clockPanels(const model::World& world, bool isLog) {
    const std::optional<Receipt> receipt = isLog ? std::nullopt : newestReceipt(world);
    std::vector<ClockKey> keys{lamportKey(world, receipt), vectorKey(world, receipt)};
    if (!isLog) keys.push_back({"hybrid", "Hybrid clock", {"40.2 means time 40 ms, counter 2"}});
    if (!isLog)
        keys.push_back(
            {"physical", "Physical clock", {"current reading, at the end of each line"}});
    std::vector<Panel> panels;
    panels.reserve(keys.size() + 1);
    for (const ClockKey& key : keys) {
        panels.push_back({key.name,
                          {{Dock::bottom, keySize}},
                          [key](Figure& figure, const Rect& area) { addKey(figure, key, area); },
                          PanelKind::optional});
    }
    return panels;
}

ShownClocks shownClocks(const Figure& figure, const model::World& world) {
    const auto has = [&](const char* name) {
        return findMark(figure, ItemId("clock", name).key()) != nullptr;
    };
    ShownClocks shown{has("lamport"), has("vector"), has("hybrid"), has("physical")};
    // Until a physical clock has left 0, hybrid clocks only count, like the others.
    const auto onlyCounts = [](const model::Process& one) {
        return one.stamps.hybrid.milliseconds == 0;
    };
    if (shown.lamport && std::all_of(world.processes.begin(), world.processes.end(), onlyCounts))
        shown.hybrid = false;
    return shown;
}

std::string vectorText(const model::World& world, const model::Counts& vector) {
    return '[' + textOf(world, vector) + ']';
}

}  // namespace lockstep::figures::clocks
