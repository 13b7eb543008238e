// SPDX-License-Identifier: GPL-3.0-or-later
// The load balancer's diagram: clients, the load balancer with the reason for its pick, and the
// servers with their connections and requests.
#include <algorithm>

#include "figures/balance/editing.h"
#include "figures/balance/scene.h"
#include "figures/kit/legend.h"
#include "figures/kit/packets.h"

namespace lockstep::figures::balance {
namespace {

constexpr std::size_t maxServerRows = 16;
constexpr double minServerRow = 24;
constexpr double maxServerRow = 220;
constexpr double cardTail = 16;       // from the card to the load balancer
constexpr double ratePillSpace = 18;  // below the clients
constexpr double clientsInset = 46;
constexpr double tileHeadingHeight = 18;

void addLeftColumn(Figure& figure, Scene& scene, const Rect& area) {
    const double width = std::clamp(area.width * 0.35, 150.0, 280.0);
    const double radius = std::clamp(std::min(width * 0.18, area.height * 0.11), 29.0, 44.0);
    const double below = cardTail + 2 * radius + ratePillSpace;
    const Size available{width, area.height - below};
    const double cardHeight = decisionCardSize(scene, available).height;
    const double cardY = area.y + (available.height - cardHeight) * 0.35;
    const double y = cardY + cardHeight + cardTail + radius;
    scene.balancer = {{area.x + width - radius * 0.6, y}, radius, {}};
    scene.clients = {{area.x + clientsInset, y}, radius * 0.85, {}};
    addDecisionCard(figure, scene, {area.x, cardY}, available);
    addClientsAndBalancer(figure, scene);
}

void addGraph(Figure& figure, Scene scene, const Rect& area) {
    addLeftColumn(figure, scene, area);
    const double rim = scene.balancer.center.x + scene.balancer.radius;
    const double rest = area.right() - rim;
    const auto count = static_cast<double>(scene.size());
    if (scene.size() <= maxServerRows && area.height >= minServerRow * count) {
        const double left = rim + rest * (rest > 400 ? 0.36 : 0.2);
        scene.rowHeight = std::min(maxServerRow, area.height / count);
        const double height = scene.rowHeight * count;
        scene.servers = {left, area.center().y - height / 2, area.right() - left, height};
        scene.serverRadius =
            std::min({scene.rowHeight / 2 - 1, std::max(24.0, scene.servers.width * 0.135), 42.0});
        addServerRows(figure, scene);
    } else {
        const double left = rim + rest * 0.06;
        scene.servers = {left, area.y + tileHeadingHeight, area.right() - left,
                         area.height - tileHeadingHeight};
        placeField(scene);
        if (scene.hasCells()) {
            scene.servers = {left, area.y + tileHeadingHeight, area.right() - left - rowNameWidth,
                             area.height - tileHeadingHeight};
            placeField(scene);
        }
        addField(figure, scene);
    }
    addTraffic(figure, scene);
}

Diagram diagram(const Moment& moment, const ViewState& view) {
    const Scene scene(moment);
    const auto draw = [scene, controls = view.controls](Figure& figure, const Rect& area) {
        addGraph(figure, scene, area);
        if (controls) addRunControls(figure, scene, *controls);
    };
    // Up to twelve servers always get rows.
    const auto rows = static_cast<double>(std::min<std::size_t>(scene.size(), 12));
    Diagram result{scene.after.open > 0 ? "The run starts with " +
                                              text::count(scene.after.open, "open request") + '.'
                                        : "No requests have arrived yet.",
                   "A load balancer in front of " + text::count(scene.size(), "server") +
                       ". Algorithm: " + policyName(scene.after.settings.policy) + '.',
                   {{"servers",
                     {{Dock::center, {372, std::max(270.0, minServerRow * rows)}, {712, 400}}},
                     draw}}};
    if (view.isFrame) {
        result.panels = framePanels(moment, view);
        result.heading = text::count(scene.after.asked, "request");
        return result;
    }
    if (auto lookup = lookupPanel(scene)) result.panels.push_back(std::move(*lookup));
    result.panels.push_back(picksPanel(scene));
    result.panels.push_back(totalsPanel(scene));
    if (scene.size() > maxServerRows) {
        result.panels.push_back({"spread",
                                 {{Dock::right, {200, 110}}},
                                 drawWith(addSpread, scene),
                                 PanelKind::optional});
    }
    return result;
}

Diagram setUpDiagram(const Moment& moment, const ViewState& view) {
    Diagram result = diagram(moment, {});
    result.panels.resize(1);
    result.panels[0].kind = PanelKind::optional;
    result.panels[0].placements[0].preferred = {520, 320};
    result.panels.push_back(setUpPanel(Scene(moment), view));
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
    const auto request = [](Ink fill, Ink text) {
        return shapeIcon(Circle{{}, 12}, outlined(fill, Ink::request, 1.6), "7", text);
    };
    const Icon cell = shapeIcon(Box{around({}, {18, 18}), 0}, filled(Ink::request));
    return legendOf(
        "Load balancing",
        {{"LINKS",
          {{"Connection", "one line for each open request", lineIcon(Ink::follower, 1.8)},
           {"No connection", "the server has no open requests",
            lineIcon(Ink::muted, 1.8, Dash::dashed)},
           {"Out of rotation", "the server gets no new requests",
            lineIcon(Ink::no, 1.8, Dash::dotted)},
           {"Request", "on its way to a server", messageIcon(PacketLook::request)},
           {"Response", "the request succeeded", messageIcon(PacketLook::yes)},
           {"Error", "failed, timed out, or dropped", messageIcon(PacketLook::no)}}},
         {"SERVERS",
          {{"In service", "its ring shows the remaining work",
            request(Ink::request, Ink::request.on())},
           {"Waiting", "in the server's queue", request(Ink::panel, Ink::request)},
           {"One of many servers", "darker means more open requests", cell}}}},
        room);
}

// What belongs together stands together.
std::vector<ChartSpec> charts() {
    ChartSpec shares{"share", "Share of requests vs. share of weight", {"share", "weight"}};
    shares.bars = true;
    return {shares,
            {"shares", "Share of requests over time", {"share"}},
            {"latency", "Latency percentiles", {"p50", "p95", "p99"}},
            {"queue", "Waiting requests per server", {"queue"}},
            {"active", "Open requests per server", {"active"}},
            {"lost", "Failed and rejected requests", {"failed", "rejected"}},
            {"open", "Total open requests", {"open"}}};
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "balance",
                 .diagram = diagram,
                 .legend = legend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 1,
                 .stateFacts = {"active.SERVER", "queue.SERVER", "current.SERVER", "weight.SERVER",
                                "speed.SERVER", "health.SERVER", "state.SERVER", "requests"},
                 .editor = {.diagram = setUpDiagram,
                            .hint = "Click any name or value in the table to change it.",
                            .problems = findProblems,
                            .capture = captureState,
                            .target = reachTarget},
                 .drawsBlanks = true,
                 .measureFrame = measureFrame});
}

}  // namespace lockstep::figures::balance
