// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a balancer: requests come from the left, the balancer picks, and each server has
// a lane with what the policy saw of it, what it has in hand, and what became of the rest.
#include <algorithm>
#include <cmath>

#include "figures/balance/scene.h"
#include "figures/legend.h"

namespace lockstep::figures::balance {
namespace {

constexpr double headingHeight = 18;
constexpr double footerHeight = 14;  // for a note below the lanes
constexpr double minLane = 22;
constexpr double maxLane = 116;
constexpr Size balancerSize{92, 76};
constexpr double clientsHeight = 68;  // above the balancer
constexpr double minFanWidth = 22;    // of the links from the balancer to the lanes
constexpr double minBoxWidth = 80;
constexpr double minDotsWidth = 68;
constexpr double columnGap = 8;
constexpr Size spreadSize{200, 110};

// Turns and counts are short; other policies compare more.
double minScoreWidth(const core::Settings& settings) {
    using core::Policy;
    if (settings.policy == Policy::smoothWeightedRoundRobin) return 128;
    const bool isShort =
        settings.policy == Policy::random || settings.policy == Policy::roundRobin ||
        settings.policy == Policy::leastConnections || settings.policy == Policy::twoChoices;
    return isShort && !settings.slowStart ? 80 : 104;
}

double minWidth(const core::Settings& settings) {
    return balancerSize.width + minFanWidth + minScoreWidth(settings) + minBoxWidth + minDotsWidth +
           2 * columnGap;
}

// Spare width goes to the shares, then to the counts, and the rest to the links and the requests.
Columns columnsIn(const Rect& area, const core::Settings& settings) {
    double spare = area.width - minWidth(settings);
    const bool hasCounts = spare >= 400;
    Columns c;
    c.countWidth = hasCounts ? 50 : 0;
    c.shareWidth = hasCounts ? 140 : spare >= 150 ? 112 : 0;
    c.counts = hasCounts ? area.right() - 3 * c.countWidth : 0;
    c.share = area.right() - 3 * c.countWidth - c.shareWidth;
    const double dotsEnd = c.share - (c.shareWidth > 0 ? columnGap : 0);
    spare -= area.right() - dotsEnd;
    c.score = area.x + balancerSize.width + minFanWidth + spare * 0.35;
    c.scoreWidth = minScoreWidth(settings) + std::min(spare * 0.12, 24.0);
    c.box = c.score + c.scoreWidth + columnGap;
    c.boxWidth = minBoxWidth + std::min(spare * 0.04, 8.0);
    c.dots = c.box + c.boxWidth + columnGap;
    c.dotsWidth = dotsEnd - c.dots;
    return c;
}

void placeBalancer(Scene& scene, const Rect& area, double middle) {
    const double top = std::max(area.y + clientsHeight, middle - balancerSize.height / 2);
    scene.box = {area.x, top, balancerSize.width, balancerSize.height};
}

// Each server has a lane if there is room, and a tile otherwise.
void addServers(Figure& figure, Scene scene, const Rect& area) {
    const auto count = static_cast<double>(scene.size());
    scene.servers = {area.x, area.y + headingHeight, area.width,
                     area.height - headingHeight - footerHeight};
    scene.bottom = area.bottom();
    if (scene.servers.height >= minLane * count) {
        scene.lane = std::min(maxLane, std::floor(scene.servers.height / count));
        scene.servers.y += std::floor((scene.servers.height - scene.lane * count) * 0.4);
        scene.columns = columnsIn(area, scene.after.settings);
        placeBalancer(scene, area, scene.servers.y + scene.lane * count / 2);
        addBalancer(figure, scene);
        addLanes(figure, scene);
        addScores(figure, scene);
        addUsers(figure, scene);
    } else {
        const double spreadTop = clientsHeight + balancerSize.height + 28;
        const bool hasSpread =
            area.width >= 3 * spreadSize.width && area.height >= spreadTop + spreadSize.height;
        const double left = (hasSpread ? spreadSize.width : balancerSize.width) + 30;
        scene.servers.x += left;
        scene.servers.width -= left + rowNameWidth;
        placeField(scene);
        placeBalancer(scene, area, hasSpread ? area.y : scene.servers.center().y);
        addBalancer(figure, scene);
        addField(figure, scene);
        if (hasSpread)
            addSpread(figure, scene,
                      {area.x, area.y + spreadTop, spreadSize.width, area.height - spreadTop});
    }
    addRequests(figure, scene);
}

Panel serversPanel(const Scene& scene) {
    // Up to twelve servers always get lanes, and up to five get lanes with two lines of text.
    const auto count = static_cast<double>(std::min<std::size_t>(scene.size(), 12));
    const double height = headingHeight + footerHeight + std::max(180.0, minLane * count);
    return {"servers",
            {{Dock::center, {minWidth(scene.after.settings), height}, {860, 400}}},
            [scene](Figure& figure, const Rect& area) { addServers(figure, scene, area); }};
}

Diagram diagram(const Moment& moment, const ViewState&) {
    const Scene scene(moment);
    Diagram result{"No request has arrived yet.",
                   "A load balancer that uses " + policyName(scene.after.settings.policy) +
                       ", with " + text::count(scene.size(), "server") + " and " +
                       text::count(scene.after.open, "open request") + '.',
                   {serversPanel(scene)}};
    if (auto lookup = lookupPanel(scene)) result.panels.push_back(std::move(*lookup));
    result.panels.push_back(picksPanel(scene));
    return result;
}

// Three queues, and one of them is long.
void emblem(Mark& mark) {
    const Point door{-30, 0};
    const int waiting[] = {1, 4, 0};
    for (int lane = 0; lane < 3; ++lane) {
        const std::string key = std::to_string(lane);
        const double y = 26.0 * (lane - 1);
        Path way;
        way.moveTo(door).lineTo({-14, y}).lineTo({38, y});
        mark.add("way" + key, way, stroked(Ink::line, 2));
        for (int i = 0; i < waiting[lane]; ++i)
            mark.add("request" + key + std::to_string(i), Circle{{29.0 - 12 * i, y}, 5},
                     filled(Ink::request));
        const Ink ink = Ink::series(static_cast<unsigned>(lane));
        mark.add("server" + key, Box{{38, y - 10, 20, 20}, 4}, outlined(ink.soft(), ink, 2.4));
    }
    mark.add("balancer", Box{{-56, -15, 26, 30}, 6},
             outlined(Ink::leader.soft(), Ink::leader, 2.4));
}

Figure legend(Size room) {
    return legendOfCells(
        {{"✓ 3 open", Ink::text, Ink::accent, "The pick", "who was picked, and why"},
         {"2 open", Ink::muted, Ink::none, "A score", "what the policy saw at another server"},
         {"12", Ink::request.on(), Ink::request, "A request",
          "at work; the larger, the more work, and its ring shows how much is left"},
         {"13", Ink::request, Ink::none, "Hollow", "waiting in a queue, or next to come"},
         {"✓", Ink::yes, Ink::yes, "Done", "on its way back, which takes no time in the run"},
         {"✕", Ink::no, Ink::no, "Lost", "failed, timed out, dropped or rejected"},
         {"▬▬│", Ink::text, Ink::none, "Share", "of the picks; the line is its share by weight"},
         {"a", Ink::text, Ink::series(0), "A server", "looks the same in lane, strip and chart"},
         {"5", Ink::text, Ink::none, "People",
          "each waits for an answer of the server in whose ink they are; solid: for long"},
         {"▪ 9", Ink::request.on(), Ink::request, "A cell",
          "one of very many servers; the darker, the more requests"},
         {"× failed", Ink::no, Ink::none, "Dashed", "broken, or it gets no requests, and why"},
         {"┈┈", Ink::muted, Ink::none, "Dotted link", "the balancer does not pick this server"}},
        room);
}

// What belongs together stands together.
std::vector<ChartSpec> charts() {
    ChartSpec shares{"share", "Share of picks against weight", {"share", "weight"}};
    shares.bars = true;
    return {shares,
            {"shares", "Share of picks over time", {"share"}},
            {"latency", "Latency: p50, p95 and p99", {"p50", "p95", "p99"}},
            {"queue", "Waiting requests", {"queue"}},
            {"active", "Open requests", {"active"}},
            {"lost", "Requests failed and rejected", {"failed", "rejected"}},
            {"open", "All open requests", {"open"}}};
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "balance",
                 .diagram = diagram,
                 .legend = legend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 1,
                 .opening = "topic balance\n"
                            "servers a b c\n"
                            "arrivals 12\n"
                            "service 50..250 ms\n"
                            "\n"
                            "slow b x4\n"});
}

}  // namespace lockstep::figures::balance
