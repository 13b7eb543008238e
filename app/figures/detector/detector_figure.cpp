// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/detector/scene.h"
#include "figures/legend.h"

namespace lockstep::figures::detector {
namespace {

std::string descriptionOf(const World& world) {
    std::string text;
    for (const ServerId id : world.cluster.servers()) {
        text += (text.empty() ? "" : " ") + world.setup->name(id);
        text += !world.cluster.up(id) ? " is down" : world.paused(id) ? " is paused" : " is up";
        if (!world.isSwim() && id != core::watcher) {
            const bool timeout = world.watch(id).by(core::Detector::timeout).suspects;
            const bool phi = world.watch(id).by(core::Detector::phi).suspects;
            text += timeout && phi ? ", and suspected by both"
                    : timeout      ? ", and suspected by the timeout"
                    : phi          ? ", and suspected by phi"
                                   : ", and trusted";
        }
        text += '.';
    }
    return text;
}

Diagram detectorDiagram(const Moment& moment, const ViewState&) {
    const World& world = moment.after->as<World>();
    const auto drawnBy = [&moment](auto add) {
        return [&moment, add](Figure& figure, const Rect& area) { add(figure, moment, area); };
    };
    const Panel score{"score",
                      {{Dock::bottom, {370, world.isSwim() ? 45.0 : 66.0}}},
                      drawnBy(addScore),
                      PanelKind::optional};
    if (world.isSwim()) {
        const Size minimum = world.cluster.size() <= 6 ? Size{360, 260} : Size{620, 320};
        return {"No server is suspected. The servers start to ping each other.",
                descriptionOf(world),
                {{"cluster", {{Dock::center, minimum, {868, 480}}}, drawnBy(addSwimRing)}, score}};
    }
    const double height = std::max(160.0, 32 * static_cast<double>(world.cluster.size()));
    return {"The first heartbeats are on their way.",
            descriptionOf(world),
            {{"cluster", {{Dock::center, {400, height}, {490, 460}}}, drawnBy(addHeartbeats)},
             score,
             {"phi",
              {{Dock::right, {250, height}, {360, 460}}},
              drawnBy(addPhi),
              PanelKind::optional}}};
}

std::function<void(Mark&)> opinion(bool dead) {
    return [=](Mark& mark) {
        const Ink ink = dead ? Ink::no : Ink::candidate;
        mark.add("disc", Circle{{}, 8}, outlined(ink.soft(), ink, 1.5));
        if (dead) {
            mark.add("sign", crossGlyph({}, 8), stroked(ink, 1.8));
        } else {
            mark.label("sign", "?", {}, size::body, Weight::bold, ink);
        }
    };
}

Figure detectorLegend(Size room) {
    const auto down = [](Mark& mark) { addServerShape(mark, false, 17, "S2"); };
    const auto paused = [](Mark& mark) {
        addServerShape(mark, true, 17, "S2");
        addPauseSign(mark, {14, -14});
    };
    const auto curve = [](Mark& mark) {
        Path path;
        path.moveTo({-34, 10})
            .curveTo({-6, 10}, {8, 6}, {16, -12})
            .lineTo({16, 10})
            .lineTo({34, 9});
        mark.add("curve", path, stroked(Ink::accent, 2));
        mark.add("threshold", segment({-36, -14}, {36, -14}), stroked(Ink::no, 1.4, Dash::dashed));
        mark.add("beat", Circle{{16, 10}, 3.6}, filled(Ink::text));
    };
    return legendOf("failure detectors",
                    {{"SERVERS",
                      {{"Down", "it has crashed", down},
                       {"Paused", "it is up, and does nothing", paused},
                       {"Heartbeat", "it says: I am here",
                        packetIcon(PacketLook::beat, inkOfPacket(PacketLook::beat))}}},
                     {"WHAT OTHERS THINK",
                      {{"Silence and phi", "rise until the next heartbeat (a dot)", curve},
                       {"Suspected", "with SWIM, it may still defend itself", opinion(false)},
                       {"Dead", "with SWIM, it did not", opinion(true)}}}},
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
                 .pace = 0.5});
}

}  // namespace lockstep::figures::detector
