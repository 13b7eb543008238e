// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/legend.h"
#include "figures/retry/scene.h"

namespace lockstep::figures::retry {
namespace {

// Above this rate, in millionths of a call per second, the timeline shows rates instead of calls.
constexpr std::int64_t maxDrawnArrivals = 10'000'000;

Phrase descriptionOf(const core::World& world) {
    return revealing("calls", text::count(world.made, "call") + ". ") +
           revealing("attempts", text::count(world.tried, "attempt") + ". ") +
           revealing("goodput", std::to_string(world.succeeded) + " succeeded. ") +
           revealing("gaveup", std::to_string(world.gaveUp) + " gave up.");
}

Diagram retryDiagram(const Moment& moment, const ViewState&) {
    const auto scene = std::make_shared<const Scene>(sceneOf(moment));
    const auto drawTimeline = [scene](Figure& figure, const Rect& area) {
        if (scene->world.settings.arrivals.value_or(0) > maxDrawnArrivals) {
            addLoadChart(figure, *scene, area);
        } else {
            addTimeline(figure, *scene, area);
        }
    };
    Diagram diagram{
        "No calls have been made yet.",
        descriptionOf(scene->world),
        {graphPanel(scene), {"timeline", {{Dock::center, {370, 180}, {600, 215}}}, drawTimeline}}};
    if (scene->world.settings.layers > 1) diagram.panels.push_back(layerTreePanel(scene));
    return diagram;
}

Figure legend(Size room) {
    const auto icon = [](Result result) {
        return [result](Mark& mark) { addResult(mark, "result", result, {}, 11); };
    };
    const Icon backoff = pillIcon("wait 100 ms", Ink::candidate);
    const Icon abandoned = boxIcon({9, 26}, Ink::no, "", Dash::dashed);
    return legendOf("retries",
                    {{"",
                      {{"Pending", "the attempt has no response yet", icon(Result::pending)},
                       {"Success", "the call is complete", icon(Result::success)},
                       {"Error", "the client backs off or gives up", icon(Result::error)},
                       {"Timeout", "the service may still be working on it", icon(Result::timeout)},
                       {"No response", "the service may have done the work", icon(Result::lost)},
                       {"Backoff", "the wait before the next attempt", backoff},
                       {"Abandoned", "still queued, but its client timed out", abandoned}}}},
                    room, {.mostColumns = 2});
}

// Offered load against goodput against retries, on one scale, and behind them how the dependency
// is. Attempts over time: stairs where clients come together, a slope where jitter has scattered
// them.
std::vector<ChartSpec> charts() {
    const std::vector<std::string> names{"manual", "up", "down", "paused"};
    const std::vector<Ink> inks{Ink::follower, Ink::leader, Ink::no, Ink::candidate};
    return {{"load",
             "Load, goodput, and retries",
             {"load", "calls-rate", "goodput-rate", "retries-rate"},
             "health",
             names,
             inks},
            {"attempts", "Attempts over time", {"attempts", "calls", "goodput"}},
            {"amplification", "Attempts per call", {"amplification"}},
            {"queue", "Queue length", {"queue"}, "health", names, inks},
            {"wasted", "Wasted work and failed calls", {"wasted", "gaveup"}},
            {"effects", "Executions and successful calls", {"effects", "goodput"}}};
}

// Two attempts fail, each wait is longer, and the last one succeeds.
void emblem(Mark& mark) {
    const double places[] = {-50, -25, 2, 49};
    constexpr double low = 20;
    for (int i = 0; i < 4; ++i) {
        const std::string key = std::to_string(i);
        const double x = places[i];
        if (i > 0) {
            const double from = places[i - 1];
            const double high = low - 10 - 1.05 * (x - from);
            Path wait;
            wait.moveTo({from, low - 10}).curveTo({from, high}, {x, high}, {x, low - 10});
            mark.add("wait" + key, wait, stroked(Ink::muted, 2.2));
        }
        addVerdictDisc(mark, {x, low}, 10, i == 3 ? Ink::yes : Ink::no, key);
    }
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add(
        {.topic = "retry",
         .diagram = retryDiagram,
         .legend = legend,
         .charts = charts(),
         .emblem = emblem,
         .pace = 0.5,
         .stateFacts = {"attempts", "delays", "open", "queue", "load", "tokens", "budget-left"}});
}

}  // namespace lockstep::figures::retry
