// SPDX-License-Identifier: GPL-3.0-or-later
#include <fmt/format.h>

#include "figures/kit/legend.h"
#include "figures/kit/still_panel.h"
#include "figures/scale/scene.h"
#include "figures/scale/split_job.h"
#include "scale/topic.h"

namespace lockstep::figures::scale {
namespace {

Phrase descriptionOf(const World& world) {
    if (world.split.isLatest) return describeSplit(world.split);
    return fmt::format("{} of {} busy. {} waiting, and {} finished.", world.working,
                       text::count(world.settings.workers, "worker"),
                       text::count(world.waiting, "job"), world.totals.finished);
}

// Before any work starts, a serial part or an exchange suggests that a split job will follow.
bool showsSplitJob(const World& world) {
    const core::Settings& settings = world.settings;
    return world.split.isLatest || (world.arrived == 0 && !hasCurve(world) &&
                                    (settings.contention > 0 || settings.coherency > 0));
}

Placement queueGraphPlacement(const World& world) {
    const double rows = std::min<std::uint32_t>(world.settings.workers, 8);
    const double loop = world.settings.clients ? 24 : 0;
    return {Dock::center,
            {372, std::clamp(40 + 28 * rows, 110.0, 200.0) + loop},
            {590, std::clamp(40 + 60 * rows, 160.0, 340.0) + loop}};
}

Diagram liveDiagram(const Moment& moment) {
    const Step step(moment);
    const World& world = step.after;
    Diagram diagram{"No jobs have arrived yet.", descriptionOf(world), {}};
    if (showsSplitJob(world)) {
        diagram.panels.push_back({"workers",
                                  {{Dock::center, {372, 310}, {700, 430}}},
                                  drawWith(addSplitJob, std::cref(world))});
        return diagram;
    }
    const bool hasPoints = !core::pointsOf(world).empty();
    const bool hasJobs = !hasPoints || world.arrived > 0;
    if (hasJobs) {
        diagram.panels.push_back(
            {"workers", {queueGraphPlacement(world)}, drawWith(addQueueGraph, step)});
    }
    if (hasJobs || onlyCurve(world)) {
        diagram.panels.push_back({"metrics",
                                  {{hasJobs ? Dock::bottom : Dock::top, {372, metricCardHeight}}},
                                  drawWith(addTiles, std::cref(world)),
                                  hasJobs ? PanelKind::optional : PanelKind::essential});
    }
    if (hasCurve(world)) {
        std::vector<Placement> placements{{Dock::center, {372, 150}, {620, 220}}};
        if (hasJobs) placements.push_back({Dock::right, {230, 170}, {250, 220}});
        diagram.panels.push_back({"curve", std::move(placements),
                                  drawWith(addCurve, std::cref(world)),
                                  hasPoints ? PanelKind::essential : PanelKind::optional});
    }
    if (hasJobs) {
        diagram.panels.push_back({"timeline",
                                  {{Dock::center, {372, 104}, {590, 156}}},
                                  drawWith(addJobTimeline, moment),
                                  PanelKind::optional});
    }
    return diagram;
}

// The workers of a world with the same settings, but without any jobs.
void addEmptyWorkers(Figure& figure, const World& world, const Rect& area) {
    World empty;
    empty.flaws = world.flaws;
    empty.setup = world.setup;
    empty.settings = world.settings;
    empty.workers.resize(world.settings.workers);
    showsSplitJob(world) ? addSplitJob(figure, empty, area)
                         : addQueueGraph(figure, Step(empty), area);
}

void addCurveAxes(Figure& figure, const World& world, const Rect& area) {
    addCurve(figure, world, area);
    while (figure.marks.back().id != "axes")
        figure.marks.pop_back();
}

Panel framePanel(Panel panel, const World& world, const ViewState& view) {
    if (panel.name == "metrics") return metricsFramePanel(world, view, panel.kind);
    DrawPanel blank = blankArea("timeline");
    if (panel.name == "curve") {
        panel.placements = {{Dock::center, {220, 150}, {480, 230}}};
        blank = drawWith(addCurveAxes, std::cref(world));
    } else if (panel.name == "workers") {
        Size& minimum = panel.placements.front().minimum;
        minimum = showsSplitJob(world) ? Size{minimum.width, 260} : Size{335, minimum.height};
        blank = withoutFacts(drawWith(addEmptyWorkers, std::cref(world)));
    }
    if (view.isBlank) panel.draw = blank;
    return stillPanel(std::move(panel));
}

Diagram diagram(const Moment& moment, const ViewState& view) {
    Diagram result = liveDiagram(moment);
    if (!view.isFrame) return result;
    const World& world = moment.after->as<World>();
    result.heading = text::count(world.settings.workers, "worker");
    for (Panel& panel : result.panels)
        panel = framePanel(std::move(panel), world, view);
    return result;
}

Figure scaleLegend(Size room) {
    const auto job = [](Ink ink) { return boxIcon({34, 22}, ink, "12"); };
    const Icon idle =
        shapeIcon(Circle{{}, 15}, outlined(Ink::panel, Ink::muted, 1.6, Dash::dashed));
    const auto dots = [](Mark& mark) {
        for (const Point at : {Point{-24, 10}, {-8, 0}, {8, -6}, {24, -8}})
            mark.add("dot-" + text::decimal(at.x), Circle{at, 4.2},
                     outlined(Ink::candidate.soft(), Ink::candidate, 1.8));
    };
    const Icon curve = shapeIcon(Path{}.moveTo({-34, 14}).curveTo({-14, -6}, {6, -10}, {34, -6}),
                                 stroked(Ink::accent, 2.2));
    const auto task = [](Style style) { return shapeIcon(Box{around({}, {56, 22}), 5}, style); };
    return legendOf(
        "scalability",
        {{"JOBS",
          {{"Job", "waiting in a queue or in service", job(Ink::request)},
           {"Delayed job", "arrived over ten service times ago", job(Ink::no)},
           {"Busy worker", "the ring shows the remaining time", timerIcon(Ink::leader)},
           {"Idle worker", "has no job", idle}}},
         {"A SPLIT JOB",
          {{"Serial part", "only one worker can run it", task(taskStyle(core::Phase::serial))},
           {"Idle", "waiting for the serial part", task(idleStyle())},
           {"Piece", "one worker's share of the parallel part",
            task(taskStyle(core::Phase::parallel))},
           {"Message", "a worker sends its result to another",
            task(taskStyle(core::Phase::exchange))}}},
         {"CURVES",
          {{"Measured", "simulated or imported", dots},
           {"Predicted", "the USL or the Erlang C formula", curve}}}},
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
    TopicFigures figures{"scale"};
    figures.diagram = diagram;
    figures.legend = scaleLegend;
    figures.charts = charts();
    figures.emblem = emblem;
    figures.stateFacts = {"throughput", "busy",    "wait",     "p99",
                          "waiting",    "working", "finished", "rejected"};
    figures.pace = 0.2;
    figures.drawsBlanks = true;
    figures.isImported = [](const Moment& moment) {
        return beginsWith(moment, lockstep::scale::ScaleVerb::points);
    };
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::scale
