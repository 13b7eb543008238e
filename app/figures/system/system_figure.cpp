// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "balance/events.h"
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

Diagram diagram(const Moment& moment, const ViewState& /*view*/) {
    const Scene scene = sceneOf(moment);
    const auto drawWith = [&scene](auto* add) {
        return [scene, add](Figure& figure, const Rect& area) { add(figure, scene, area); };
    };
    const std::size_t servers = scene.world.pool.servers.size();
    const auto rows = static_cast<double>(serverRows(servers));
    const bool hasShards = scene.world.hasShards();
    const double width =
        (hasShards ? 190 : 110) + 140 * static_cast<double>(serverColumns(servers));
    const double height = hasShards ? 200 : 430;
    std::vector<Panel> panels{
        {"caller", {{Dock::center, {350, 185}, {450, height}}}, drawWith(addCaller)},
        {"servers",
         {{Dock::right, {width, std::max(100.0, 28 * rows)}, {std::max(width, 380.0), height}},
          {Dock::center, {width, std::max(120.0, 42 * rows)}, {width, height}}},
         drawWith(addBackend)}};
    if (hasShards) {
        panels.push_back({"orders", {{Dock::bottom, {730, 155}, {830, 170}}}, drawWith(addOrders)});
        panels.push_back({"dashboard",
                          {{Dock::bottom, {730, 92}}},
                          drawWith(addDashboard),
                          PanelKind::optional});
    } else {
        panels.push_back(
            {"load", {{Dock::bottom, {350, 92}}}, drawWith(addLoad), PanelKind::optional});
    }
    return {"No client has called yet.", descriptionOf(scene.world), std::move(panels)};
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
    catalog.add({.topic = "system",
                 .diagram = diagram,
                 .legend = legend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 0.5,
                 .opening = "topic system\n"
                            "servers a b c\n"
                            "arrivals 6\n"
                            "service 200 ms\n"
                            "timeout 600 ms\n"
                            "shards 3\n"
                            "replicas 2\n"
                            "\n"
                            "hang b\n"});
}

}  // namespace lockstep::figures::system
