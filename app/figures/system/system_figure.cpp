// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "balance/events.h"
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/system/scene.h"
#include "system/events.h"

namespace lockstep::figures::system {
namespace {

Scene sceneOf(const Moment& moment) {
    const auto& world = moment.after->as<core::World>();
    const auto& before = moment.before ? moment.before->as<core::World>() : world;
    Scene scene{moment, before, world};
    scene.picked.resize(world.pool.servers.size());
    if (!moment.events) return scene;
    for (const Event& event : *moment.events) {
        const bool refused = event.kind == &core::events.attemptRefused ||
                             event.kind == &core::events.callRefused ||
                             event.kind == &core::events.noThread;
        scene.refused = scene.refused || refused;
        if (event.kind == &balance::events.picked)
            scene.picked[static_cast<std::size_t>(event.fields[1].value)] = true;
    }
    return scene;
}

std::string descriptionOf(const core::World& world) {
    std::string text = std::to_string(world.calls()) + " calls became " +
                       std::to_string(world.pool.asked) + " requests; " +
                       std::to_string(world.clients.succeeded) + " calls succeeded. ";
    if (world.settings.guarded)
        text += std::string("The breaker is ") +
                breaker::stateText(breaker::shownBreaker(world.guard).state) + " and refused " +
                std::to_string(world.refused) + ". ";
    for (std::uint16_t i = 0; i < world.pool.servers.size(); ++i)
        text += world.setup->name({i}) + " has " + std::to_string(world.pool.servers[i].conns) +
                " open. ";
    if (world.hasShards())
        text += std::to_string(core::openOrders(world)) + " orders are open, and " +
                std::to_string(core::storedOrders(world)) + " are stored. ";
    return text;
}

void drawScene(Figure& figure, const Scene& scene) {
    const Plan& plan = scene.plan;
    const double middle = plan.outer.center().y;
    const auto& picked = scene.picked;
    const bool any = std::find(picked.begin(), picked.end(), true) != picked.end();
    const bool shutFirst = scene.refused && !scene.retryFirst();
    const bool shutSecond = scene.refused && scene.retryFirst();
    addWay(figure, "way/first", {plan.clients.right(), middle}, {plan.outer.x, middle},
           any || scene.refused, shutFirst);
    if (scene.world.settings.guarded)
        addWay(figure, "way/second", {plan.outer.right(), middle}, {plan.inner.x, middle},
               any || shutSecond, shutSecond);
    const Rect& last = scene.world.settings.guarded ? plan.inner : plan.outer;
    if (plan.balancer.x > last.x) {
        addWay(figure, "way/third", {last.right(), middle}, {plan.balancer.x, middle}, any, false);
    } else {
        const Point turn{plan.balancer.center().x, last.bottom() + 11};
        addWay(figure, "way/third", turn, {turn.x, plan.balancer.y}, any, false);
        Mark& way = figure.marks.back();
        const Point start{last.center().x, last.bottom()};
        way.add("bend", segment(start, {start.x, turn.y}).lineTo(turn), way.parts.front().style);
    }
    addClients(figure, scene);
    addRetry(figure, scene);
    addBreaker(figure, scene);
    addServers(figure, scene);
    addBalancer(figure, scene);
    addTokens(figure, scene);
    if (plan.load.isEmpty()) return;
    if (!scene.world.hasShards()) return addLoad(figure, scene);
    addOrders(figure, scene);
    addDashboard(figure, scene);
}

Figure systemFigure(const Moment& moment, const FigureOptions& options) {
    Scene scene = sceneOf(moment);
    BoardSizes sizes;
    const double caption = options.caption ? captionHeight : 0;
    const bool isBrief = options.brief && scene.world.cluster.size() <= 3;
    if (isBrief) sizes = briefBoard(options);
    if (scene.world.hasShards()) sizes = {{760, 490 + caption}, {860, 490 + caption}, 12};
    return board(
        moment, options, {"No client has called yet.", descriptionOf(scene.world)},
        [&](Figure& figure, const Rect& area) {
            scene.plan = (isBrief ? briefPlanOf : planOf)(scene.world, area);
            drawScene(figure, scene);
        },
        sizes);
}

Figure legend(Size room) {
    return legendOfCells(
        {{"7", Ink::request, Ink::request, "An open call", "at a server, or on its way there"},
         {"7", Ink::candidate, Ink::candidate, "It waits", "for its next attempt"},
         {"×", Ink::down, Ink::down, "In vain", "its client has given up, but the server works"},
         {"closed", Ink::leader, Ink::leader, "The breaker is closed", "attempts pass"},
         {"open", Ink::no, Ink::no, "The breaker is open", "attempts are refused at once"},
         {"half-open", Ink::candidate, Ink::candidate, "It is half-open", "a few probes pass"},
         {" ", Ink::request, Ink::request, "An order", "in the queue, or at a consumer"},
         {"!", Ink::no, Ink::no, "A poisoned order", "no consumer can do it"},
         {"★ D1", Ink::leader, Ink::leader, "A primary", "it leads its shard; the others follow"}},
        room);
}

// Offered load against goodput against retries, on one scale; and what the breaker makes of it.
std::vector<ChartSpec> charts() {
    const std::vector<std::string> names{"closed", "open", "half-open", "open by hand", "disabled"};
    const std::vector<Ink> inks{Ink::leader, Ink::no, Ink::candidate, Ink::no, Ink::leader};
    return {{"load",
             "Load, goodput and retries",
             {"load", "calls-rate", "goodput-rate", "retries-rate"},
             "state",
             names,
             inks},
            {"queue", "Requests waiting at each server", {"queue"}},
            {"failure-rate",
             "Failure rate at the breaker",
             {"failure-rate", "threshold"},
             "state",
             names,
             inks},
            {"latency", "Time at the servers", {"p50", "p99"}},
            {"open", "Open calls", {"open"}},
            {"amplification", "Requests per call", {"amplification"}},
            {"wasted", "Served in vain", {"wasted"}},
            {"orders", "Open orders", {"orders-open"}}};
}

// What the breaker is about to do: that its wait is over, or that nothing passes.
void hush(Figure& figure) {
    dropParts(figure, "breaker", {"line-62", "gauge", "quiet-0", "quiet-1"});
}

// A client, a breaker and the servers behind it.
void emblem(Mark& mark) {
    mark.add("way", segment({-44, 0}, {-6, 0}), stroked(Ink::line, 2.2));
    for (int i = -1; i <= 1; ++i) {
        const std::string key = std::to_string(i + 1);
        const double y = 26.0 * i;
        mark.add("way" + key, segment({-6, 0}, {40, y}), stroked(Ink::line, 2.2));
        const Ink ink = i == 1 ? Ink::no : Ink::follower;
        mark.add("server" + key, Box{{36, y - 10, 20, 20}, 4}, outlined(ink.soft(), ink, 2.4));
    }
    mark.add("call", arrowHead({-25, 0}, {1, 0}, 12, 12), filled(Ink::request));
    mark.add("client", Circle{{-46, 0}, 11}, outlined(Ink::accent.soft(), Ink::accent, 2.4));
    mark.add("breaker", hexagon({-4, 0}, 13), outlined(Ink::candidate.soft(), Ink::candidate, 2.4));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"system", systemFigure, legend, charts(), {}, hush, emblem};
    figures.pace = 0.5;
    figures.opening =
        "topic system\n"
        "servers a b c\n"
        "arrivals 6\n"
        "service 200 ms\n"
        "timeout 600 ms\n"
        "shards 3\n"
        "replicas 2\n"
        "\n"
        "hang b\n";
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::system
