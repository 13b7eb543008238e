// SPDX-License-Identifier: GPL-3.0-or-later
// The clocks topic has one panel, the space-time diagram.
#include <algorithm>

#include "figures/clocks/diagram.h"
#include "figures/clocks/gestures.h"
#include "figures/clocks/icons.h"
#include "figures/clocks/log_overview.h"

namespace lockstep::figures::clocks {
namespace {

using lockstep::clocks::World;

std::string describe(const World& world) {
    std::vector<std::string> sentences;
    for (const ServerId id : world.cluster.servers()) {
        const auto& process = world.at(id);
        sentences.push_back(world.setup->name(id) + " has " +
                            text::count(process.events.size(), "event") + ", Lamport clock " +
                            std::to_string(process.stamps.lamport) + ", vector " +
                            textOf(world, process.stamps.vector) + '.');
    }
    return text::join(sentences, " ");
}

Diagram clocksDiagram(const Moment& moment, const ViewState& state) {
    const auto& world = moment.after->as<World>();
    // Up to four processes keep room for their timestamps. Even the largest minimum fits a slide.
    const auto processes = static_cast<double>(world.processes.size());
    const Size minimum{world.eventCount > 5 ? 420.0 : 372.0,
                       std::min(processes * (stampsPitch + 1), 356.0)};
    const auto draw = [&moment, state](Figure& figure, const Rect& area) {
        drawDiagram(figure, moment, state, area);
    };
    return {"No events yet. Click a line to add an event, or drag between lines to send a message.",
            describe(world),
            {{"events", {{Dock::center, minimum, {868, 544}}}, draw}}};
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "clocks",
                 .diagram = clocksDiagram,
                 .legend = clocksLegend,
                 .emblem = emblem,
                 .act = actionOf,
                 .isImported = isImportedLog});
}

}  // namespace lockstep::figures::clocks
