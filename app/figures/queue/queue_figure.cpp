// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/brief_board.h"
#include "figures/legend.h"
#include "figures/queue/scene.h"

namespace lockstep::figures::queue {
namespace {

constexpr double laneGap = 12;
constexpr double mostHeight = 330;  // of a lane alone

Rect alone(const Rect& area) {
    const double high = std::min(area.height, mostHeight);
    return {area.x, area.y + (area.height - high) / 3, area.width, high};
}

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

// A brief picture has a column for each stage, and a row for each consumer and partition.
BoardSizes sizesFor(const core::World& world, const FigureOptions& options) {
    if (!options.brief) return {};
    const core::Settings& settings = world.settings;
    Size room = wallRoom;
    if (world.runsCalls()) room.width = std::max(room.width, 72 + 104.0 * settings.stages);
    if (world.runsQueue()) {
        const auto lines = static_cast<double>(visiblePartitions(world).size());
        if (lines > 5 || settings.consumers > 6) return {};
        const double store = 25 + 25 * lines + (settings.receives ? 84 : 0);
        const double lane = laneHead + std::max(42.0 * settings.consumers, store);
        room.height = std::max(room.height, 12 + (world.runsCalls() ? 2 * lane + laneGap : lane));
    }
    return sizesToFill(options, room);
}

Figure queueFigure(const Moment& moment, const FigureOptions& options) {
    const Step step(moment);
    const auto draw = [&](Figure& figure, const Rect& area) {
        const core::World& world = step.after;
        if (world.settings.style == core::Style::calls) return addCalls(figure, step, alone(area));
        if (world.settings.style == core::Style::queue) return addQueue(figure, step, alone(area));
        const double high = (area.height - laneGap) / 2;
        addCalls(figure, step, {area.x, area.y, area.width, high});
        addQueue(figure, step, {area.x, area.y + high + laneGap, area.width, high});
    };
    return board(moment, options, {"Nobody has asked for anything yet.", descriptionOf(step.after)},
                 draw, sizesFor(step.after, options));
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
    TopicFigures figures{"queue", queueFigure, queueLegend, charts(), {}, {}, emblem};
    figures.pace = 0.5;
    figures.opening = "topic queue\narrivals 4\n";
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::queue
