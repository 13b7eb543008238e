// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/observe/scene.h"
#include "observe/skew.h"

namespace lockstep::figures::observe {
namespace {

shop::RequestNumber slowestRequest(const shop::World& world) {
    shop::RequestNumber slowest = 0;
    Duration longest = Duration::min();
    for (shop::RequestNumber number = 1; number <= world.requests.size(); ++number) {
        const shop::Request& request = world.request(number);
        if (request.firstSpan == 0 || request.ended - request.began <= longest) continue;
        longest = request.ended - request.began;
        slowest = number;
    }
    return slowest;
}

// The waterfall follows the newest sampled trace. At the end of a file it shows the slowest.
shop::RequestNumber shownRequest(const shop::World& world) {
    if (isPlayedThrough(world)) return slowestRequest(world);
    for (std::size_t i = world.requests.size(); i > 0; --i) {
        if (world.requests[i - 1].firstSpan != 0) return static_cast<shop::RequestNumber>(i);
    }
    return 0;
}

std::string descriptionOf(const shop::World& world) {
    if (world.isRecorded()) return recordedSummary(world) + '.';
    const shop::Count total = world.tally.total();
    return std::to_string(world.requests.size()) + " requests so far, of which " +
           std::to_string(total.bad) + " failed. The page is " +
           (world.alerts.page.firing ? "firing." : "quiet.");
}

double bucketCount(const shop::World& world) {
    return static_cast<double>(world.services[0].shown.buckets().size());
}

Rect stripIn(const Rect& area) {
    return {area.x, area.bottom() - stripHeight, area.width, stripHeight};
}

// With `hasStrip` the log stands below the trace, or the score once the alert was tried out.
void addTrace(Figure& figure, const Step& step, const FigureOptions& options, Rect area,
              bool hasStrip) {
    const shop::World& world = step.after;
    const shop::RequestNumber request = shownRequest(world);
    if (hasStrip) {
        if (world.score.incidents > 0) {
            addScore(figure, world, stripIn(area));
        } else if (request != 0) {
            addLog(figure, world, request, stripIn(area));
        }
        area.height -= stripHeight + 12;
    }
    if (request != 0 && world.isRecorded()) area = addOverview(figure, step, request, area);
    if (request != 0) return addWaterfall(figure, step, request, area, options.tableFirst);
    addMark(figure, "trace", Role::note, area.center())
        .write("quiet",
               world.isRecorded() ? "Step forward to play the first span."
                                  : "Buy something, and its trace is here.",
               {}, size::body, Weight::regular, Ink::muted, Anchor::middle);
}

void drawWhole(Figure& figure, const Moment& moment, const FigureOptions& options,
               const Rect& area) {
    const Step step(moment);
    const double height = std::clamp(area.height * 0.3, 120.0, 230.0);
    addShop(figure, step, moment, {area.x, area.y, area.width, height});
    const double width = std::clamp(area.width * 0.27, 204.0, 250.0);
    const double top = area.y + height + 22;
    Rect right{area.right() - width, top, width, area.bottom() - top};
    addTrace(figure, step, options, {area.x, top, area.width - width - 26, right.height}, true);
    const double pitch = std::clamp((right.height - 130) / bucketCount(step.after), 13.0, 24.0);
    right.y = addLatencies(figure, step.after, right, pitch) + 6;
    addAlerts(figure, step.after, right);
}

// Below the shop there is room for one thing: the alert or the buckets if the run sets them, and
// else the trace.
void drawBrief(Figure& figure, const Moment& moment, const FigureOptions& options,
               const Rect& area) {
    const Step step(moment);
    const shop::World& world = step.after;
    addShop(figure, step, moment, {area.x, area.y + 6, area.width, 88});
    const Rect below{area.x, area.y + 102, area.width, area.height - 104};
    if (world.alerting != shop::AlertSettings{} || world.score.incidents > 0) {
        addRule(figure, world, {below.x, below.y + 16});
        addAlerts(figure, world, {below.x, below.y + 56, below.width, 60});
        addScore(figure, world, stripIn(below));
    } else if (world.settings.buckets != Symbol::none) {
        addLatencies(figure, world, below,
                     std::min(32.0, (below.height - 48) / bucketCount(world)));
    } else {
        addTrace(figure, step, options, below, shop::hasClockOffset(world));
    }
}

Figure observeFigure(const Moment& moment, const FigureOptions& options) {
    const auto& world = moment.after->as<shop::World>();
    const auto draw = [&](Figure& figure, const Rect& area) {
        if (world.isRecorded()) return addTrace(figure, moment, options, area, false);
        (options.brief ? drawBrief : drawWhole)(figure, moment, options, area);
    };
    BoardSizes sizes = options.brief ? sizesToFill(options) : BoardSizes{};
    sizes.least.height += 18 * std::max(0.0, bucketCount(world) - (options.brief ? 12 : 7));
    sizes.usual.height = std::max(sizes.usual.height, sizes.least.height);
    const char* quiet =
        world.isRecorded() ? "No span has started yet." : "Nobody has bought anything yet.";
    return board(moment, options, {quiet, descriptionOf(world)}, draw, sizes);
}

Figure legend(Size room) {
    const auto bar = [](Ink ink, bool waited, bool failed) {
        return [=](Mark& mark) {
            mark.add("bar", Box{{-32, -6, 64, 12}, 3}, outlined(ink.soft(), ink, 1.2));
            if (waited) mark.add("waited", segment({-20, 0}, {20, 0}), stroked(Ink::accent, 4));
            if (failed) mark.add("cross", crossGlyph({-22, 0}, 4), stroked(Ink::no, 1.8));
        };
    };
    return legendList(
        {{"A span", "what one service did for the request", bar(Ink::follower, false, false)},
         {"The critical path", "what the user had to wait for", bar(Ink::follower, true, false)},
         {"It failed", "which need not be why the request did", bar(Ink::no, false, true)},
         {"Torn off", "it got no header, and is in another trace",
          bar(Ink::candidate, false, false)},
         {"Adjusted", "shifted by this much to correct clock skew",
          [](Mark& mark) {
              mark.label("shift", "+40 ms", {}, size::small, Weight::semibold, Ink::candidate);
          }},
         {"A call", "with the header traceparent", packetIcon(PacketLook::request, Ink::request)},
         {"An answer", "the caller goes on", packetIcon(PacketLook::yes, Ink::yes)},
         {"An error", "the caller fails as well", packetIcon(PacketLook::no, Ink::no)}},
        room);
}

// People are asked which span is to blame, and what the buckets make of a percentile.
void hush(Figure& figure) {
    dropParts(figure, "span/", {"waited"});
    dropParts(figure, "server/", {"slow", "slow-ground"});
    dropParts(figure, "p95", {"shown"});
    dropSentences(figure, {"shown as"});
}

std::vector<ChartSpec> charts() {
    return {{"latency", "Latency of the front: true, and from buckets", {"p95", "shown-p95"}},
            {"rate", "Requests", {"rate"}},
            {"errors", "Errors in the last minute", {"errors"}},
            {"burn", "How fast the error budget is spent", {"burn"}},
            {"budget", "Error budget left", {"budget"}}};
}

// Spans below each other, and the one that took so long.
void emblem(Mark& mark) {
    mark.add("front", Box{{-58, -26, 116, 12}, 4},
             outlined(Ink::follower.soft(), Ink::follower, 2));
    mark.add("cart", Box{{-44, -7, 88, 12}, 4}, outlined(Ink::follower.soft(), Ink::follower, 2));
    mark.add("stock", Box{{-24, 12, 60, 12}, 4}, filled(Ink::accent));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"observe", observeFigure, legend, charts(), {}, hush, emblem};
    figures.pace = 0.1;
    figures.opening = "topic observe\narrivals 2\n";
    figures.isImported = [](const Moment& moment) {
        return moment.after->as<lockstep::observe::World>().isRecorded();
    };
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::observe
