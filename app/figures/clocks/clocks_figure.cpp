// SPDX-License-Identifier: GPL-3.0-or-later
// The space-time diagram, and a panel for each kind of clock.
#include <algorithm>

#include "figures/clocks/diagram.h"
#include "figures/clocks/editor.h"
#include "figures/clocks/gestures.h"
#include "figures/clocks/icons.h"
#include "figures/clocks/keys.h"
#include "figures/clocks/log_overview.h"

namespace lockstep::figures::clocks {
namespace {

using lockstep::clocks::World;

std::string describe(const World& world) {
    std::vector<std::string> sentences;
    for (const ServerId id : world.cluster.servers()) {
        sentences.push_back(world.setup->label(id) + " has " +
                            text::count(world.at(id).events.size(), "event") + '.');
    }
    return text::join(sentences, " ");
}

Diagram clocksDiagram(const Moment& moment, const ViewState& state) {
    const auto& world = moment.after->as<World>();
    if (state.isFrame) return {"", describe(world), framePanels(moment, state)};
    // Up to four processes keep room for their timestamps. Even the largest minimum fits a slide.
    const auto processes = static_cast<double>(world.processes.size());
    const Size minimum{world.eventCount > 5 ? 420.0 : 372.0,
                       std::min(processes * (stampsPitch + 1) + timeLabelHeight, 334.0)};
    const bool isLog = isImportedLog(moment);
    const Size preferred = isLog || processes > 3 ? Size{868, 544} : Size{600, 310};
    const auto draw = [&moment, state](Figure& figure, const Rect& area) {
        drawDiagram(figure, moment, state, area);
        if (state.controls) addRunGestures(figure, *moment.after, *state.controls);
    };
    // The events come last, because they depend on which clocks are shown.
    std::vector<Panel> panels = clockPanels(world, isLog);
    panels.push_back({"events", {{Dock::center, minimum, preferred}}, draw});
    return {
        world.eventCount > 0
            ? "These events have already happened. Point at one to see its causal past and future."
            : "No events yet. Select a line to add an event, or drag between lines to send a "
              "message.",
        describe(world), std::move(panels)};
}

std::vector<double> measure(const AnyWorld& world) {
    return {static_cast<double>(columnsNeeded(world.as<World>()))};
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "clocks",
                 .diagram = clocksDiagram,
                 .legend = clocksLegend,
                 .measure = measure,
                 .emblem = emblem,

                 .isImported = isImportedLog,
                 .stateFacts = {"lamport.EVENT", "vector.EVENT", "hybrid.EVENT", "SERVER.clock"},
                 .editor = clocksEditor(),
                 .drawsBlanks = true});
}

}  // namespace lockstep::figures::clocks
