// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a balancer: requests come from the left, the balancer picks, and each server has
// a lane with what the policy saw of it, what it has in hand, and what became of the rest.
#include "figures/balance/balance_figure.h"

#include <algorithm>
#include <cmath>

#include "figures/balance/scene.h"
#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"

namespace lockstep::figures::balance {
namespace {

constexpr double headings = 18;
constexpr double totals = 92;
constexpr double leastLane = 22;
constexpr double mostLane = 116;
constexpr double leftPart = 184;  // clients and balancer
constexpr double gap = 60;        // between these and the servers
constexpr double leastForSpread = 250;
constexpr double wideFrom = 860;
constexpr double usual = 620;
// Beside charts the room is narrow: shares are left to them, and words stay readable.
constexpr Size narrowBoard{476, 470};

void placeLanes(Scene& scene, const Rect& area) {
    const bool smooth = scene.after.settings.policy == core::Policy::smoothWeightedRoundRobin;
    Columns& c = scene.columns;
    // What is left over goes to the way that requests fly, and to their dots.
    const double spare = std::max(0.0, area.width - (area.width >= wideFrom ? wideFrom : usual));
    const bool roomy = area.width >= wideFrom;
    const bool narrow = area.width < usual - 1;
    c.score = area.x + leftPart + (roomy ? 42 : narrow ? 18 : 32) + spare * 0.25;
    c.scoreWidth = smooth ? (roomy ? 150 : narrow ? 120 : 136) : (roomy ? 110 : 98);
    c.box = c.score + c.scoreWidth + 10;
    c.boxWidth = roomy ? 84 : narrow ? 68 : 76;
    c.dots = c.box + c.boxWidth + 10;
    c.countWidth = 50;
    c.counts = roomy ? area.right() - 3 * c.countWidth : 0;
    c.shareWidth = roomy ? 140 : narrow ? 0 : smooth ? 96 : 112;
    c.share = (roomy ? c.counts - 4 : area.right()) - c.shareWidth;
    c.dotsWidth = c.share - (narrow ? 0 : 12) - c.dots;
}

constexpr std::size_t mostBriefLanes = 8;
constexpr double shortScore = 76;

// Turns and counts are short; other policies compare more.
double briefScoreWidth(core::Policy policy) {
    if (policy == core::Policy::smoothWeightedRoundRobin) return 124;
    const bool isShort = policy == core::Policy::random || policy == core::Policy::roundRobin ||
                         policy == core::Policy::leastConnections ||
                         policy == core::Policy::twoChoices;
    return isShort ? shortScore : 98;
}

// Requires: the lanes are placed.
void narrowToBrief(Scene& scene, const Rect& area) {
    Columns& c = scene.columns;
    c = {area.x + 114, briefScoreWidth(scene.after.settings.policy)};
    c.box = c.score + c.scoreWidth + 8;
    c.boxWidth = 72;
    c.dots = c.box + c.boxWidth + 8;
    c.dotsWidth = area.right() - c.dots;
    scene.box = {area.x, scene.box.center().y - 38, 90, 76};
    scene.bottom += 12;
}

void place(Scene& scene, const Rect& area) {
    const double count = static_cast<double>(scene.size());
    const double fit = (area.height - headings) / count;
    const Rect below{area.x, area.y + headings, area.width, area.height - headings};
    scene.servers = below;
    scene.bottom = below.bottom();
    double used = 0;
    double share = 0.5;
    if (fit >= leastLane) {
        scene.lane = std::min(mostLane, std::floor(fit));
        used = scene.lane * count;
        scene.servers.y += std::floor((below.height - used) * 0.4);
        placeLanes(scene, area);
    } else {
        scene.servers.x += leftPart + gap;
        scene.servers.width -= leftPart + gap + rowNameWidth;
        placeField(scene);
        used = scene.servers.height;
        share = used > leastForSpread ? 0.28 : 0.5;
    }
    const double height = 84;
    const double middle = scene.servers.y + used * share;
    scene.box = {area.x + leftPart - 104, std::max(area.y, middle - height / 2), 104, height};
}

void draw(Figure& figure, Scene& scene, const Rect& area) {
    const double lookup = lookupHeight(scene);
    const double high = area.height - totals - lookup + (scene.brief ? 22 : 0);
    place(scene, {area.x, area.y, area.width, high - 16});
    if (scene.brief) narrowToBrief(scene, area);
    addBalancer(figure, scene);
    if (scene.lane > 0) {
        addLanes(figure, scene);
        addScores(figure, scene);
        addUsers(figure, scene);
    } else {
        addField(figure, scene);
        const double low = scene.box.bottom() + 28;
        if (scene.servers.height > leastForSpread)
            addSpread(figure, scene, {area.x, low, leftPart + 16, scene.servers.bottom() - low});
    }
    addRequests(figure, scene);
    addLookup(figure, scene, {area.x, area.y + high, area.width, lookup});
    addTotals(figure, scene, {area.x, area.bottom() - totals, area.width, totals});
}

bool isNarrow(Size size) { return size.width < 600 && size.width < size.height * 1.1; }

std::string description(const core::World& world) {
    return "A balancer that picks by " + policyName(world.settings.policy) + " among " +
           std::to_string(world.servers.size()) + " servers; " + std::to_string(world.open) +
           " requests are open.";
}

}  // namespace

Figure balanceFigure(const Moment& moment, const FigureOptions& options) {
    Scene scene(moment);
    scene.brief = options.brief && scene.size() <= mostBriefLanes;
    BoardSizes sizes = isNarrow(options.size) ? BoardSizes{narrowBoard} : BoardSizes{};
    if (scene.brief) {
        const double wider = briefScoreWidth(scene.after.settings.policy) - shortScore;
        sizes = briefBoard(options,
                           {leastBrief.width + wider, leastBrief.height + lookupHeight(scene)});
    }
    return board(
        moment, options, {"No request has come yet.", description(scene.after)},
        [&](Figure& figure, const Rect& area) {
            draw(figure, scene, scene.brief ? widened(area) : area);
        },
        sizes);
}

namespace {

// Whose turn is next is not said, nor a share in numbers that its bar shows.
void hush(Figure& figure) {
    std::erase_if(figure.marks, [](const Mark& mark) {
        return mark.id.key().rfind("score/", 0) == 0 &&
               std::any_of(mark.parts.begin(), mark.parts.end(), [](const Part& part) {
                   const Text* text = std::get_if<Text>(&part.shape);
                   return text && text->words == "next";
               });
    });
    dropParts(figure, "server/", {"percent"});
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

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"balance", balanceFigure, legend, charts(), {}, hush, emblem};
    figures.pace = 1;
    figures.opening =
        "topic balance\n"
        "servers a b c\n"
        "arrivals 12\n"
        "service 50..250 ms\n"
        "\n"
        "slow b x4\n";
    catalog.add(std::move(figures));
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
         {"5 wait", Ink::text, Ink::none, "People",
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

}  // namespace lockstep::figures::balance
