// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a circuit breaker: the way of a call with the caller's threads and the switch, the
// states with the transition just taken, the window as a ring of outcomes, and the calls so far.
#include <algorithm>

#include "figures/breaker/scene.h"
#include "figures/brief_board.h"
#include "figures/hush.h"

namespace lockstep::figures::breaker {
namespace {

constexpr double pathHeight = 62;
constexpr double callsHeight = 114;
constexpr double briefCallsHeight = 84;

Scene sceneOf(const Moment& moment, const Rect& area) {
    const AnyWorld& before = moment.before ? *moment.before : *moment.after;
    const double top = area.y + pathHeight + 8;
    const double height = area.height - pathHeight - callsHeight - 16;
    const double side = std::clamp(area.width * 0.36, 200.0, std::max(200.0, height + 10));
    const double states = std::min(area.width - side - 20, 620.0);
    const double spare = area.width - side - 20 - states;
    return {moment,
            before.as<core::World>(),
            moment.after->as<core::World>(),
            {area.x, area.y, area.width, pathHeight},
            {area.x + spare / 3, top, states, height},
            {area.right() - side - spare / 3, top, side, height},
            {area.x, area.bottom() - callsHeight, area.width, callsHeight},
            failingHosts(moment)};
}

Scene briefSceneOf(const Moment& moment, const Rect& area) {
    Scene scene = sceneOf(moment, area);
    scene.brief = true;
    scene.calls = {area.x, area.bottom() - briefCallsHeight, area.width, briefCallsHeight};
    const double top = scene.path.bottom() + 10;
    scene.states = {area.x, top, area.width, scene.calls.y - top - 14};
    return scene;
}

std::string describe(const core::World& world) {
    std::string text;
    if (world.guards.size() == 1) {
        text = std::string("The breaker is ") + core::stateText(core::shownBreaker(world).state);
    } else {
        const auto open =
            std::count_if(world.guards.begin(), world.guards.end(),
                          [](const core::Guard& guard) { return isOpenLike(guard.breaker.state); });
        text = std::to_string(open) + " of " + std::to_string(world.guards.size()) +
               " breakers are open";
    }
    return text + "; " + std::to_string(world.passed) + " calls passed and " +
           std::to_string(world.rejected) + " were refused.";
}

void draw(Figure& figure, const Scene& scene) {
    addPath(figure, scene);
    if (scene.throttles()) {
        addThrottle(figure, scene);
    } else {
        addStates(figure, scene);
        if (!scene.brief) addWindow(figure, scene);
    }
    addCalls(figure, scene);
}

// The rates with their thresholds and the state behind them; what waits; and what comes of it for
// those who ask.
std::vector<ChartSpec> charts() {
    const std::vector<std::string> states{"closed", "open", "half-open", "forced open", "disabled"};
    const std::vector<Ink> inks{Ink::leader, Ink::no, Ink::candidate, Ink::no, Ink::follower};
    return {
        {"failure-rate",
         "Rates and state",
         {"failure-rate", "threshold", "slow-rate", "slow-threshold", "refusal"},
         "state",
         states,
         inks},
        {"threads",
         "The caller's threads, with and without the breaker",
         {"threads", "threads-without", "thread-limit"},
         "state",
         states,
         inks},
        {"passed", "Calls so far", {"passed", "rejected", "starved"}},
        {"answers", "Calls with and without an answer", {"answered", "unanswered"}},
    };
}

}  // namespace

Figure breakerFigure(const Moment& moment, const FigureOptions& options) {
    const auto& world = moment.after->as<core::World>();
    const bool brief = options.brief && world.guards.size() == 1 && !world.around.throttle;
    return board(
        moment, options, {"No call has been made yet.", describe(world)},
        [&](Figure& figure, const Rect& area) {
            draw(figure, brief ? briefSceneOf(moment, widened(area)) : sceneOf(moment, area));
        },
        brief ? briefBoard(options) : BoardSizes{});
}

namespace {

// When it opens is what one is asked for; what it counts can be seen in the ring.
void hush(Figure& figure) {
    dropParts(figure, "rate", {"opens", "slow"});
    dropParts(figure, "way/", {"words"});
    // "1 of 4 threads waits" makes no sense without its count.
    const Mark* threads = findMark(figure, "threads");
    if (threads && threads->description.text.find(" of ") != std::string::npos)
        dropParts(figure, "threads", {"words"});
    dropCounts(figure);
}

// A switch that is open.
void emblem(Mark& mark) {
    const Point hinge{-20, 12};
    const Point contact{24, 12};
    mark.add("from", segment({-58, 12}, hinge), stroked(Ink::muted, 3));
    mark.add("to", segment(contact, {58, 12}), stroked(Ink::muted, 3));
    mark.add("call", arrowHead({-40, 12}, {1, 0}, 16, 15), filled(Ink::request));
    mark.add("lever", segment(hinge, {16, -20}), stroked(Ink::no, 5));
    mark.add("hinge", Circle{hinge, 6}, filled(Ink::no));
    mark.add("contact", Circle{contact, 6}, outlined(Ink::ground, Ink::muted, 3));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"breaker", breakerFigure, legend, charts(), {}, hush, emblem};
    figures.pace = 0.5;
    figures.opening =
        "topic breaker\n"
        "trip consecutive 3\n"
        "wait 2 s\n"
        "arrivals 4\n"
        "service 200 ms\n"
        "errors 40 %\n";
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::breaker
