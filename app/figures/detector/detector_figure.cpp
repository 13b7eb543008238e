// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/detector/scene.h"
#include "figures/legend.h"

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

Diagram generalsDiagram(const Moment& moment, const World& world) {
    const auto draw = [&moment](Figure& figure, const Rect& area) {
        addGeneralsLadder(figure, moment, area);
    };
    const double height = generalsHeight(world);
    return {"The generals win only if they both attack.",
            descriptionOf(world),
            {{"cluster", {{Dock::center, {410, height}, {440, height + 30}}}, draw}}};
}

Diagram leaseDiagram(const Moment& moment, const World& world) {
    const auto draw = [&moment](Figure& figure, const Rect& area) {
        addLeaseGraph(figure, moment, area);
    };
    return {"No client holds the lease yet.",
            descriptionOf(world),
            {{"cluster", {{Dock::center, {410, 350}, {440, 400}}}, draw}}};
}

Diagram detectorDiagram(const Moment& moment, const ViewState&) {
    const World& world = moment.after->as<World>();
    if (world.isGenerals()) return generalsDiagram(moment, world);
    if (world.isLease()) return leaseDiagram(moment, world);
    const auto graph = [&moment, &world](Figure& figure, const Rect& area) {
        (world.isSwim() ? addSwimRing : addHeartbeatGraph)(figure, moment, area);
    };
    const auto score = [&world](Figure& figure, const Rect& area) {
        addScore(figure, world, area);
    };
    if (world.isSwim()) {
        const Size minimum = world.cluster.size() <= 4   ? Size{400, 300}
                             : world.cluster.size() <= 6 ? Size{400, 330}
                                                         : Size{680, 400};
        return {"The members are about to start pinging each other.",
                descriptionOf(world),
                {{"cluster", {{Dock::center, minimum, {560, 350}}}, graph},
                 {"score", {{Dock::bottom, {370, 45}}}, score, PanelKind::optional}}};
    }

    const auto card = [&moment](Detector detector) {
        return [&moment, detector](Figure& figure, const Rect& area) {
            addMonitorCard(figure, moment, area, detector);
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

Figure detectorLegend(Size room) {
    const auto down = [](Mark& mark) { addServerShape(mark, false, 17, "S2"); };
    const auto paused = [](Mark& mark) {
        addServerShape(mark, true, 17, "S2");
        addPauseSign(mark, {14, -14});
    };
    const auto heart = [](const Style& style) {
        return [style](Mark& mark) { mark.add("heart", heartShape({}, 10), style); };
    };
    const auto pill = [](const char* text, Ink ink) {
        return [text, ink](Mark& mark) { addPill(mark, "pill", text, {}, ink); };
    };
    const auto curve = [](Mark& mark) {
        Path path;
        path.moveTo({-34, 10})
            .curveTo({-6, 10}, {8, 6}, {16, -12})
            .lineTo({16, 10})
            .lineTo({34, 9});
        mark.add("curve", path, stroked(Ink::accent, 2));
        mark.add("threshold", segment({-36, -14}, {36, -14}), stroked(Ink::no, 1.4, Dash::dashed));
    };
    const auto lease = [](Mark& mark) {
        addServerShape(mark, true, 15, "S1");
        mark.add("left", Arc{{}, 19, 0, 250}, stroked(Ink::accent, 3));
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
           {"Suspected", "in SWIM, it can still refute this", pill("suspects S2", Ink::candidate)},
           {"Declared dead", "it did not refute the suspicion", pill("S2 is dead", Ink::no)}}},
         {"GENERALS AND LEASES",
          {{"Open question", "a general cannot tell if its message arrived",
            pill("Did B get it?", Ink::candidate)},
           {"Lease", "the ring shows the time until it expires", lease},
           {"Stale write", "its token is lower than one already seen",
            pill("token 1 < 2", Ink::no)}}}},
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
                                "writer", "highest-token"}});
}

}  // namespace lockstep::figures::detector
