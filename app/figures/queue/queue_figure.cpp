// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/legend.h"
#include "figures/queue/scene.h"

namespace lockstep::figures::queue {
namespace {

std::string descriptionOf(const core::World& world) {
    std::string text;
    if (world.runsCalls())
        text += std::to_string(world.chain.asked) + " calls; " +
                std::to_string(world.chain.answers.served) + " were answered and " +
                std::to_string(world.chain.answers.failed) + " failed. ";
    if (world.runsQueue())
        text += std::to_string(world.queue.accepted) + " messages were accepted; " +
                std::to_string(world.queue.done) + " are done and " +
                std::to_string(core::waitingIn(world.queue)) + " wait.";
    return text;
}

// A row for each consumer and each partition. More than six consumers take several columns.
Size minimumQueueSize(const core::World& world) {
    const core::Settings& settings = world.settings;
    const double partitions = std::min(5.0, static_cast<double>(visiblePartitions(world).size()));
    const double store = 25 + 25 * partitions + (settings.receives ? 84 : 0);
    if (settings.consumers > 6) return {620, laneHead + std::max(160.0, store)};
    return {372, laneHead + std::max({124.0, 42.0 * settings.consumers, store})};
}

Diagram diagram(const Moment& moment, const ViewState& /*view*/) {
    const Step step(moment);
    Diagram diagram{"No requests yet.", descriptionOf(step.after), {}};
    const auto addLane = [&](const char* name, Size minimum, auto* add) {
        const auto draw = [step, add](Figure& figure, const Rect& area) {
            constexpr double maxHeight = 330;
            add(figure, step,
                around(area.center(), {area.width, std::min(area.height, maxHeight)}));
        };
        diagram.panels.push_back({name, {{Dock::center, minimum, {868, 264}}}, draw});
    };
    if (step.after.runsCalls())
        addLane("calls", {std::clamp(60 + 104.0 * step.after.settings.stages, 372.0, 620.0), 150},
                addCalls);
    if (step.after.runsQueue()) addLane("queue", minimumQueueSize(step.after), addQueue);
    return diagram;
}

Figure queueLegend(Size room) {
    const auto token = [](const char* text, Look look) {
        return [=](Mark& mark) { addToken(mark, text, look); };
    };
    return legendOf(
        "Calls and queues",
        {{"CALLS",
          {{"At work", "a stage does its part", token("7", Look::works)},
           {"Waits", "for a free thread", token("8", Look::waits)},
           {"Held up", "a thread that waits for the next stage", token("7", Look::holds)}}},
         {"MESSAGES",
          {{"Waits", "in the queue", token("8", Look::waits)},
           {"At work", "hidden from others until it is acknowledged", token("7", Look::works)},
           {"Acknowledged first", "a crash loses it now", token("7", Look::settled)},
           {"Hidden", "its consumer is gone, and nobody knows yet", token("7", Look::hidden)},
           {"Dead letter", "taken too often, and never done", token("7", Look::dead)},
           {"Poisoned", "it always fails", token("7!", Look::waits)},
           {"With a key", "the key selects the partition", token("7 ann", Look::waits)},
           {"Key remapped", "newer messages with its key can overtake it",
            token("7 ann", Look::remapped)}}}},
        room);
}

// What each way comes to, on one scale.
std::vector<ChartSpec> charts() {
    return {{"waiting", "What waits", {"calls-waiting", "queue-waiting"}},
            {"latency", "How long those wait who ask", {"calls-latency", "queue-latency"}},
            {"done", "What is done", {"calls-done", "queue-done"}},
            {"age", "Age of the oldest message", {"age"}},
            {"trouble", "Done twice, and dead letters", {"twice", "dead"}}};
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

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "queue",
                 .diagram = diagram,
                 .legend = queueLegend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 0.5,
                 .opening = "topic queue\narrivals 4\n"});
}

}  // namespace lockstep::figures::queue
