// SPDX-License-Identifier: GPL-3.0-or-later
#include <fmt/format.h>

#include "figures/kit/legend.h"
#include "figures/kit/still_panel.h"
#include "figures/queue/scene.h"

namespace lockstep::figures::queue {
namespace {

Phrase descriptionOf(const core::World& world) {
    Phrase text = "Requests flow from left to right.";
    if (world.runsCalls()) {
        text += revealing("calls.done",
                          fmt::format(" Calls: {} answered, {} failed.", world.chain.answers.served,
                                      world.chain.answers.failed));
    }
    if (world.runsQueue()) {
        text += revealing("done", fmt::format(" Messages: {} accepted, {} processed, {} waiting.",
                                              world.queue.accepted, world.queue.done,
                                              core::waitingIn(world.queue)));
    }
    return text;
}

// Draws a panel of a world with the same settings, but without any work.
DrawPanel withoutWork(const core::World& world, Panel (*panelOf)(const Step&)) {
    return withoutFacts([&world, panelOf](Figure& figure, const Rect& area) {
        core::World empty = world;
        empty.asked = 0;
        empty.chain = {};
        empty.queue = {};
        empty.queue.consumers.resize(world.cluster.size());
        core::repartition(empty, {});
        panelOf(Step(empty)).draw(figure, area);
    });
}

ValueTable frameTotals(const core::World& world) {
    ValueTable table;
    const auto add = [&](const char* fact, const char* name, std::uint64_t count) {
        table.rows.push_back({{"total", fact}, name, text::grouped(count)});
    };
    if (world.runsCalls()) {
        add("calls.done", "Calls answered", world.chain.answers.served);
        add("calls.failed", "Calls failed", world.chain.answers.failed);
    }
    if (!world.runsQueue()) return table;
    add("waiting", "Waiting", core::waitingIn(world.queue));
    add("done", "Processed", world.queue.done);
    add("twice", "Duplicated", world.queue.twice);
    add("lost", "Lost", world.queue.lost);
    return table;
}

Panel framePanel(Panel panel, const core::World& world, const ViewState& view) {
    if (panel.name == "totals") return valuesPanel("totals", "", frameTotals(world), view);
    if (view.isBlank)
        panel.draw = panel.name == "log"
                         ? blankArea("log")
                         : withoutWork(world, panel.name == "calls" ? callsPanel : queuePanel);
    return stillPanel(std::move(panel));
}

Diagram diagram(const Moment& moment, const ViewState& view) {
    const Step step(moment);
    Diagram diagram{"No requests yet.", descriptionOf(step.after), {}};
    if (step.after.runsCalls()) diagram.panels.push_back(callsPanel(step));
    if (step.after.runsQueue()) diagram.panels.push_back(queuePanel(step));
    if (!step.after.runsCalls()) diagram.panels.push_back(logPanel(moment));
    diagram.panels.push_back(totalsPanel(step));
    if (!view.isFrame) return diagram;
    diagram.heading = "at " + shortTime(moment.time);
    for (Panel& panel : diagram.panels)
        panel = framePanel(std::move(panel), step.after, view);
    if (step.after.runsQueue()) diagram.panels.push_back(messagesPanel(step.after, view));
    return diagram;
}

Figure queueLegend(Size room) {
    const auto token = [](const char* text, Ink ink, bool isDashed = false, const char* key = "") {
        return [=](Mark& mark) {
            addTokenShape(mark, {{}, text, {}, ink, isDashed, key}, largeToken);
        };
    };
    return legendOf(
        "Message queues",
        {{"CALLS",
          {{"Busy thread", "working on call 7", token("7", Ink::request)},
           {"Blocked thread", "waiting for the next service", token("7", Ink::candidate, true)}}},
         {"MESSAGES",
          {{"Message", "numbered in the order it was sent", token("8", Ink::request)},
           {"Visibility timeout", "when it expires, the message is redelivered",
            timerIcon(Ink::candidate)},
           {"No longer held", "acknowledged early, or timed out", token("8", Ink::request, true)},
           {"Poison message", "fails on every attempt", token("7!", Ink::no)},
           {"Message with a key", "the key selects the partition",
            token("7", Ink::request, false, "ann")},
           {"Remapped key", "newer messages with its key can overtake it",
            token("7", Ink::request, true, "ann")}}}},
        room);
}

// Calls and messages share a scale in each chart.
std::vector<ChartSpec> charts() {
    return {{"waiting", "Backlog", {"calls-waiting", "queue-waiting"}},
            {"latency", "Latency for clients and producers", {"calls-latency", "queue-latency"}},
            {"done", "Completed work", {"calls-done", "queue-done"}},
            {"age", "Age of the oldest message", {"age"}},
            {"trouble", "Duplicates and dead letters", {"twice", "dead"}}};
}

// Messages wait in a row, and one is being done.
void emblem(Mark& mark) {
    mark.add("queue", Box{{-58, -15, 76, 30}, 8}, outlined(Ink::panel, Ink::muted, 2));
    for (const int place : {0, 1, 2})
        mark.add("message" + std::to_string(place), Circle{{-44.0 + 24 * place, 0}, 8},
                 outlined(Ink::candidate.soft(), Ink::candidate, 2.2));
    mark.add("way", segment({20, 0}, {27, 0}), stroked(Ink::muted, 2.2));
    mark.add("consumer", Box{{29, -15, 30, 30}, 6}, outlined(Ink::panel, Ink::request, 2.4));
    mark.add("work", Circle{{44, 0}, 8}, filled(Ink::request));
}

}  // namespace

Token messageToken(const core::World& world, core::Number number, ItemId id, Phrase description) {
    constexpr double maxKeyWidth = 64;
    Token token{std::move(id), std::to_string(number), std::move(description)};
    if (const Symbol key = core::messageOf(world, number).key; key != Symbol::none) {
        const Setup& setup = *world.setup;
        token.key = elided(setup.label(setup.symbols.text(key)), maxKeyWidth, size::small);
    }
    if (world.isPoisoned(number)) {
        token.text += '!';
        token.ink = Ink::no;
    }
    return token;
}

std::vector<Note> arrivalNotes(const core::World& world, const std::string& noun) {
    constexpr std::int64_t million = 1'000'000;
    const auto& rate = world.settings.arrivals;
    if (!rate) return {};
    return {{fmt::format("{} {} per second", text::fixedPoint(*rate, million),
                         text::noun(*rate == million ? 1 : 2, noun))}};
}

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "queue",
                 .diagram = diagram,
                 .legend = queueLegend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 0.5,
                 .stateFacts = {"waiting", "in-flight", "blocked", "dead", "calls.waiting",
                                "SERVER.message", "SERVER.threads"},
                 .editor = {.addLabel = "Add a consumer", .countSetting = "consumers"},
                 .framePanels = {"queue"},
                 .drawsBlanks = true});
}

}  // namespace lockstep::figures::queue
