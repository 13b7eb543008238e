// SPDX-License-Identifier: GPL-3.0-or-later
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

Size minimumJobsSize(const World& world) {
    const double workers = world.settings.workers;
    const double width = workers > 10 ? 600 : 372;
    if (world.has(core::Flaw::ownQueues))
        return {width, std::clamp(34 + 28 * workers, 80.0, 160.0)};
    return {width, workers > 10 ? 140.0 : 80.0};
}

Diagram diagram(const Moment& moment, const ViewState& /*view*/) {
    const Step step(moment);
    const World& world = step.after;
    Diagram diagram{"No job has arrived yet.", descriptionOf(world), {}};
    const auto addPanel = [&](const char* name, const Placement& placement, auto* add,
                              const auto& state, PanelKind kind = PanelKind::essential) {
        const auto draw = [add, state = &state](Figure& figure, const Rect& area) {
            add(figure, *state, area);
        };
        diagram.panels.push_back({name, {placement}, draw, kind});
    };
    if (world.split.isLatest) {
        addPanel("timeline", {Dock::center, {372, 260}, {868, 476}}, addSplitJob, world.split);
        addPanel("summary", {Dock::bottom, {372, 50}}, addSummary, world.split);
        return diagram;
    }
    const bool hasPoints = !core::pointsOf(world).empty();
    const bool onlySweep = hasPoints && world.points.empty() && world.arrived == 0;
    if (!onlySweep && !onlyCurve(world)) {
        diagram.panels.push_back(
            {"jobs",
             {{Dock::center, minimumJobsSize(world), {868, 190}}},
             [step](Figure& figure, const Rect& area) { addJobs(figure, step, area); }});
    }
    // Panels in the center stretch, so the tiles go there only between the other two.
    const Dock tilesDock = onlyCurve(world)  ? Dock::top
                           : hasCurve(world) ? Dock::center
                                             : Dock::bottom;
    if (!onlySweep) addPanel("metrics", {tilesDock, {372, tileHeight}}, addTiles, world);
    if (hasCurve(world)) {
        addPanel("curve", {Dock::center, {372, 150}, {868, 260}}, addCurve, world,
                 hasPoints ? PanelKind::essential : PanelKind::optional);
    }
    return diagram;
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
    TopicFigures figures{"scale"};
    figures.diagram = diagram;
    figures.legend = scaleLegend;
    figures.charts = charts();
    figures.emblem = emblem;
    figures.pace = 0.2;
    figures.opening = "topic scale\nworkers 2\narrivals 18\n";
    figures.isImported = [](const Moment& moment) {
        return beginsWith(moment, lockstep::scale::ScaleVerb::points);
    };
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::scale
