// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/detector/scene.h"
#include "figures/kit/legend.h"

namespace lockstep::figures::detector {
namespace {

using core::Detector;

Phrase descriptionOf(const World& world) {
    Phrase text;
    for (const ServerId id : world.cluster.servers()) {
        const char* state = !world.cluster.up(id) ? "down" : world.paused(id) ? "paused" : "up";
        text += (text.empty() ? "" : " ") + world.setup->label(id) + " is ";
        text += revealing("SERVER.process", state, "a server");
        if (world.isHeartbeat() && id != core::watcher) {
            if (world.watch(id).by(Detector::timeout).suspects)
                text += revealing("SERVER.by-timeout", ", suspected by the timeout detector");
            if (world.watch(id).by(Detector::phi).suspects)
                text += revealing("SERVER.by-phi", ", suspected by the phi detector");
        }
        text += '.';
    }
    return text;
}

Diagram protocolDiagram(const Moment& moment, bool isBlank) {
    const World& world = moment.after->as<World>();
    const auto withOnePanel = [&](const char* caption, auto* add, double height,
                                  double extra) -> Diagram {
        const Placement place{Dock::center, {410, height}, {440, height + extra}};
        return {caption, descriptionOf(world), {{"cluster", {place}, drawWith(add, moment)}}};
    };
    if (world.isGenerals())
        return withOnePanel("The generals win only if they both attack.", addGeneralsLadder,
                            generalsHeight(world), 30);
    if (world.isLease())
        return withOnePanel("No client holds the lease yet.", addLeaseGraph, 350, 50);
    const auto graph = drawWith(world.isSwim() ? addSwimRing : addHeartbeatGraph, moment);
    const auto score = drawWith(addScore, std::cref(world));
    if (world.isSwim()) {
        const Size minimum = world.cluster.size() <= 4   ? Size{400, 300}
                             : world.cluster.size() <= 6 ? Size{400, 330}
                                                         : Size{680, 400};
        return {"The members are about to start pinging each other.",
                descriptionOf(world),
                {{"cluster", {{Dock::center, minimum, {560, 350}}}, graph},
                 {"score", {{Dock::bottom, {370, 45}}}, score, PanelKind::optional}}};
    }

    const auto card = [&moment, isBlank](Detector detector) {
        return [&moment, detector, isBlank](Figure& figure, const Rect& area) {
            addMonitorCard(figure, moment, area, detector, isBlank);
        };
    };
    const auto rows = static_cast<double>(world.cluster.size() - 1);
    const auto heightAt = [rows](double pitch) { return Rows::fixedHeight + rows * pitch; };
    const Placement graphPlace{Dock::center, {172, std::max(200.0, heightAt(32))}, {236, 330}};
    const Placement cardPlace{
        Dock::right, {236, heightAt(24)}, {366, heightAt(rows > 4 ? 24 : 70)}};
    const Size scoreSize{370, 66};
    return {"The first heartbeats are on their way.",
            descriptionOf(world),
            {{"cluster", {graphPlace}, graph},
             {"timeout", {cardPlace}, card(Detector::timeout)},
             {"phi", {cardPlace}, card(Detector::phi), PanelKind::optional},
             {"score",
              {{Dock::bottom, scoreSize}, {Dock::center, scoreSize}},
              score,
              PanelKind::optional}}};
}

Diagram detectorDiagram(const Moment& moment, const ViewState& view) {
    Diagram diagram = protocolDiagram(moment, view.isBlank);
    if (view.isFrame) makeFrame(diagram, moment, view);
    return diagram;
}

Figure detectorLegend(Size room) {
    const auto down = serverIcon("S2", false);
    const auto paused = [](Mark& mark) {
        serverIcon("S2", true)(mark);
        addPauseSign(mark, {14, -14});
    };
    const auto heart = [](const Style& style) { return shapeIcon(heartShape({}, 10), style); };
    const auto curve = [](Mark& mark) {
        Path path;
        path.moveTo({-34, 10})
            .curveTo({-6, 10}, {8, 6}, {16, -12})
            .lineTo({16, 10})
            .lineTo({34, 9});
        mark.add("curve", path, stroked(Ink::accent, 2));
        mark.add("threshold", segment({-36, -14}, {36, -14}), stroked(Ink::no, 1.4, Dash::dashed));
    };
    return legendOf(
        "failure detection",
        {{"ACTUAL STATE",
          {{"Crashed", "the server is down", down},
           {"Paused", "it has not crashed, but is not running", paused},
           {"Heartbeat", "tells the monitor that the sender is up", heart(filled(Ink::request))}}},
         {"WHAT THE DETECTOR SEES",
          {{"Missed heartbeat", "it was due, but did not arrive",
            heart(stroked(Ink::no, 1.3, Dash::dashed))},
           {"Phi", "rises until the next heartbeat", curve},
           {"Suspected", "in SWIM, it can still refute this",
            pillIcon("suspects S2", Ink::candidate)},
           {"Declared dead", "it did not refute the suspicion", pillIcon("S2 is dead", Ink::no)}}},
         {"GENERALS AND LEASES",
          {{"Open question", "a general cannot tell if its message arrived",
            pillIcon("Did B get it?", Ink::candidate)},
           {"Lease", "the ring shows the time until it expires", timerIcon(Ink::accent)},
           {"Stale write", "its token is lower than one already seen",
            pillIcon("token 1 < 2", Ink::no)}}}},
        room);
}

// Heartbeats, and then none.
void emblem(Mark& mark) {
    Path beats;
    beats.moveTo({-58, 8});
    for (const double x : {-42.0, -18.0, 6.0})
        beats.lineTo({x - 6, 8}).lineTo({x, -24}).lineTo({x + 6, 22}).lineTo({x + 10, 8});
    mark.add("beats", beats, stroked(Ink::yes, 3));
    mark.add("silence", segment({16, 8}, {58, 8}), stroked(Ink::no, 3, Dash::dashed));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "detector",
                 .diagram = detectorDiagram,
                 .legend = detectorLegend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 0.5,
                 .stateFacts = {"SERVER.process", "SERVER.by-timeout", "SERVER.by-phi",
                                "SERVER.phi", "SERVER.deviation", "SERVER.sees.SERVER", "holder",
                                "writer", "highest-token"},
                 .framePanels = {"timeout"},
                 .drawsBlanks = true});
}

}  // namespace lockstep::figures::detector
