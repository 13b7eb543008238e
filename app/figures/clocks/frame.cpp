// SPDX-License-Identifier: GPL-3.0-or-later
// The events as a frame or a worksheet. A timestamp takes the same space as its blank.
#include <algorithm>

#include "figures/clocks/diagram.h"
#include "figures/clocks/event_labels.h"
#include "figures/clocks/gestures.h"
#include "figures/clocks/log_overview.h"
#include "figures/clocks/process_labels.h"
#include "figures/sequence_panel.h"

namespace lockstep::figures::clocks {
namespace {

using lockstep::clocks::World;

constexpr std::size_t maxFrameVector = 12;

void addFrameTimestamps(SequenceEvent& event, const World& world, const ShownClocks& clocks,
                        bool isBlank) {
    const auto id = eventOf(world, event.id);
    if (!id) return;
    const lockstep::clocks::Stamps& stamps = world.event(*id).stamps;
    event.labels = eventLabels(world, *id, {}, size::small);
    const auto addLine = [&](const std::string& text, double width) {
        event.labels.insert(event.labels.begin(),
                            {isBlank ? "" : text, Ink::request, size::label, width});
    };
    if (clocks.hybrid) addLine(textOf(world, stamps.hybrid), 40);
    std::vector<std::string> counts(world.processes.size(), "0");
    for (std::size_t i = 0; i < std::min(counts.size(), stamps.vector.size()); ++i)
        counts[i] = std::to_string(stamps.vector[i]);
    if (clocks.vector)
        addLine('[' + text::join(counts, ", ") + ']',
                4 + 15.5 * static_cast<double>(world.processes.size()));
    if (clocks.lamport && !isBlank)
        event.state = {{std::to_string(stamps.lamport), Ink::text, size::label}};
    event.changesState = !(clocks.lamport && isBlank);
    event.description = describeEvent(world, *id, isBlank ? ShownClocks() : clocks);
    event.tip = {};
}

std::vector<LegendItem> clockLegend(const World& world, const ShownClocks& clocks) {
    std::vector<LegendItem> legend;
    if (clocks.lamport) {
        legend.push_back({world.flaws.has(lockstep::clocks::Flaw::wallClockOrder)
                              ? "Each circle holds the physical time in ms."
                              : "Each circle holds a Lamport timestamp."});
    }
    if (clocks.vector) {
        legend.push_back({world.processes.size() > maxFrameVector
                              ? "The vector timestamps are too long to show."
                              : "Vector entries are in the order " +
                                    text::join(processLabels(*world.setup), ", ") + '.'});
    }
    if (clocks.hybrid) legend.push_back({"A hybrid timestamp is a time in ms and a counter."});
    return legend;
}

Panel eventsFrame(const std::string& name, const Moment& moment, const ViewState& state,
                  ShownClocks clocks) {
    const auto& world = moment.after->as<World>();
    const std::vector<LegendItem> legend = clockLegend(world, clocks);
    clocks.vector = clocks.vector && world.processes.size() <= maxFrameVector;
    Sequence sequence = bareSequence(moment, state, clocks.physical);
    sequence.eventRadius = clocks.lamport ? 11 : 5;
    sequence.earlierEvents = world.eventCount - sequence.events.size();
    sequence.hidesCutVerdict = state.isBlank;
    for (SequenceEvent& event : sequence.events)
        addFrameTimestamps(event, world, clocks, state.isBlank);
    // The legend explains a dotted arrow.
    for (SequenceMessage& message : sequence.messages)
        if (message.status == SequenceMessage::Status::inFlight && message.isLabeledAtEnd)
            message.name = {};
    for (SequenceLane& lane : sequence.lanes) {
        lane.tip = {};
        if (!state.isBlank || lane.card.empty()) continue;
        lane.card.back() = {{}, Ink::text, size::label, 40};
        lane.description = lane.label;
    }
    Panel panel = stillSequencePanel(name, std::move(sequence));
    panel.frame.legend.insert(panel.frame.legend.end(), legend.begin(), legend.end());
    return panel;
}

}  // namespace

std::vector<Panel> framePanels(const Moment& moment, const ViewState& state) {
    std::vector<std::string> names{"events", "lamport", "vector"};
    const std::vector<std::string> shown = state.framePanels.empty() ? names : state.framePanels;
    if (!isImportedLog(moment)) names.insert(names.end(), {"hybrid", "physical"});
    const auto isShown = [&](const std::string& name) {
        return std::find(shown.begin(), shown.end(), name) != shown.end();
    };
    const ShownClocks clocks{isShown("lamport"), isShown("vector"), isShown("hybrid"),
                             isShown("physical")};
    std::vector<Panel> panels;
    bool hasEvents = false;
    for (const std::string& name : names) {
        const bool drawsEvents = isShown(name) && !hasEvents;
        hasEvents = hasEvents || drawsEvents;
        panels.push_back(drawsEvents ? eventsFrame(name, moment, state, clocks)
                                     : Panel{name, {}, {}});
        panels.back().kind = isShown(name) ? PanelKind::essential : PanelKind::extra;
    }
    return panels;
}

}  // namespace lockstep::figures::clocks
