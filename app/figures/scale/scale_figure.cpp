// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/scale/scene.h"
#include "figures/scale/split_job.h"
#include "scale/topic.h"

namespace lockstep::figures::scale {
namespace {

std::string descriptionOf(const World& world) {
    if (world.split.isLatest) return describeSplit(world.split);
    return std::to_string(world.working) + " of " + std::to_string(world.settings.workers) +
           " workers are at work, and " + std::to_string(world.waiting) + " jobs wait. " +
           std::to_string(world.totals.finished) + " are done.";
}

bool isSwept(const World& world) { return world.points.empty() && !core::pointsOf(world).empty(); }

bool fitsBriefly(const World& world) {
    return world.split.isLatest || isSwept(world) ||
           world.settings.workers <= (world.has(core::Flaw::ownQueues) ? 1U : 10U);
}

Figure scaleFigure(const Moment& moment, const FigureOptions& options) {
    const Step step(moment);
    const World& world = step.after;
    const bool brief = options.brief && fitsBriefly(world);
    const auto draw = [&](Figure& figure, const Rect& area) {
        if (world.split.isLatest) return addSplitJob(figure, world.split, area, brief);
        if (isSwept(world) && (brief || world.arrived == 0)) return addCurve(figure, world, area);
        // Without a pace, clients measure the truth: their curve has little to say.
        const bool matters =
            world.settings.arrivals || world.settings.pace || !world.points.empty();
        const bool curve = hasCurve(world) && (!brief || matters);
        const double rest = area.height - tileHeight;
        const bool only = onlyCurve(world);
        const double jobs = only ? -12 : curve ? (brief ? 0.32 : 0.44) * rest : rest - 12;
        if (!only) addJobs(figure, step, {area.x, area.y, area.width, jobs});
        addTiles(figure, world, {area.x, area.y + jobs + 12, area.width, tileHeight - 4}, brief);
        if (!curve) return;
        const double top = area.y + jobs + tileHeight + 18;
        addCurve(figure, world, {area.x, top, area.width, area.bottom() - top});
    };
    return board(moment, options, {"No job has come yet.", descriptionOf(world)}, draw,
                 brief ? sizesToFill(options) : BoardSizes{});
}

// What was measured stays. What theory foretells is what people are asked.
void hush(Figure& figure) {
    dropParts(figure, "measure/", {"beside"});
    dropParts(figure, "peak", {"words"});
    dropParts(figure, "measure/peak", {"value"});
    std::erase_if(figure.marks, [](const Mark& mark) { return mark.id == "erlang"; });
    for (Mark& mark : figure.marks) {
        if (mark.id == "peak") mark.description = "Here the curve is highest.";
        if (!mark.id.key().starts_with("measure/") || mark.id == "measure/p99") continue;
        const std::size_t end = mark.description.text.find(mark.id == "measure/peak" ? ": " : ", ");
        if (end != std::string::npos) mark.description = mark.description.text.substr(0, end) + '.';
    }
}

Figure scaleLegend(Size room) {
    const auto job = [](Ink ink) {
        return [=](Mark& mark) {
            mark.add("box", Box{around({}, {34, 22}), 4}, outlined(ink.soft(), ink, 1.4));
            mark.label("number", "12", {}, size::small, Weight::semibold, Ink::text);
        };
    };
    const auto busy = [](Mark& mark) {
        mark.add("body", Circle{{}, 17}, outlined(Ink::leader.soft(), Ink::leader, 1.6));
        mark.add("left", Arc{{}, 17, 0, 230}, stroked(Ink::leader, 4));
    };
    const auto idle = [](Mark& mark) {
        mark.add("body", Circle{{}, 17}, outlined(Ink::panel, Ink::follower, 1.6, Dash::dashed));
    };
    const auto dots = [](Mark& mark) {
        for (const Point at : {Point{-24, 10}, {-8, 0}, {8, -6}, {24, -8}})
            mark.add("dot-" + text::decimal(at.x), Circle{at, 4.2},
                     outlined(Ink::candidate.soft(), Ink::candidate, 1.8));
    };
    const auto curve = [](Mark& mark) {
        Path path;
        path.moveTo({-34, 14}).curveTo({-14, -6}, {6, -10}, {34, -6});
        mark.add("curve", path, stroked(Ink::accent, 2.2));
    };
    const auto task = [](Style style) {
        return [=](Mark& mark) { mark.add("box", Box{around({}, {56, 22}), 5}, style); };
    };
    return legendOf(
        "scaling",
        {{"JOBS",
          {{"Job", "it waits, or is worked on", job(Ink::request)},
           {"Old job", "it came ten times as long ago as work takes", job(Ink::no)},
           {"At work", "the ring runs out when the job is done", busy},
           {"Free", "nothing to do", idle}}},
         {"A SPLIT JOB",
          {{"Serial part", "only one worker can run it", task(taskStyle(core::Phase::serial))},
           {"Idle", "waiting for the serial part", task(idleStyle())},
           {"Piece", "one worker's share of the parallel part",
            task(taskStyle(core::Phase::parallel))},
           {"Message", "a worker sends its result to another",
            task(taskStyle(core::Phase::exchange))}}},
         {"CURVES",
          {{"Measured", "by running, or elsewhere", dots},
           {"Theory", "the law of scaling, or Erlang C", curve}}}},
        room);
}

// More workers bring less and less more.
void emblem(Mark& mark) {
    Path axes;
    axes.moveTo({-50, -34}).lineTo({-50, 30}).lineTo({54, 30});
    mark.add("axes", axes, stroked(Ink::muted, 2.4));
    mark.add("even", segment({-50, 30}, {10, -32}), stroked(Ink::line, 2.2, Dash::dashed));
    Path curve;
    curve.moveTo({-50, 30}).curveTo({-22, -4}, {8, -18}, {50, -12});
    mark.add("curve", curve, stroked(Ink::accent, 4));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"scale", scaleFigure, scaleLegend, charts(), {}, hush, emblem};
    figures.pace = 0.2;
    figures.opening = "topic scale\nworkers 2\narrivals 18\n";
    figures.isImported = [](const Moment& moment) {
        return beginsWith(moment, lockstep::scale::ScaleVerb::points);
    };
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::scale
