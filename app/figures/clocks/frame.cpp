// SPDX-License-Identifier: GPL-3.0-or-later
// The events as a frame or a worksheet. A timestamp takes the same space as its blank.
#include "figures/clocks/frame.h"

#include <algorithm>

#include "base/message.h"
#include "figures/clocks/diagram.h"
#include "figures/clocks/event_labels.h"
#include "figures/clocks/gestures.h"
#include "figures/clocks/log_overview.h"
#include "figures/clocks/process_labels.h"
#include "figures/kit/sequence_panel.h"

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

// A worksheet cannot be solved without the clocks that do not start at zero.
void addInitialClocks(std::vector<LegendItem>& legend, const Setup& setup,
                      const ShownClocks& clocks) {
    for (const Given& given : setup.scenario.givens) {
        for (const Setting& option : given.settings) {
            if (option.value.find_first_not_of("0,.") == std::string::npos) continue;
            const auto add = [&](const char* clock, const std::string& value) {
                legend.push_back({text::message(
                    "{process}'s {clock} clock starts at {value}.",
                    {{"process", setup.label(given.server)}, {"clock", clock}, {"value", value}})});
            };
            if (option.name == "lamport" && clocks.lamport) add("Lamport", option.value);
            if (option.name == "hybrid" && clocks.hybrid) add("hybrid", option.value);
            if (option.name == "clock" && (clocks.hybrid || clocks.physical))
                add("physical", option.value + (option.value.ends_with('s') ? "" : " ms"));
            if (option.name != "vector" || !clocks.vector) continue;
            std::string entries;
            for (const char c : option.value)
                entries += c == ',' ? ", " : std::string(1, c);
            add("vector", '[' + entries + ']');
        }
    }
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
    addInitialClocks(legend, *world.setup, clocks);
    return legend;
}

Panel eventsFrame(const std::string& name, const Moment& moment, const ViewState& state,
                  ShownClocks clocks, EventNumber skipped = 0) {
    const auto& world = moment.after->as<World>();
    const std::vector<LegendItem> legend = clockLegend(world, clocks);
    clocks.vector = clocks.vector && world.processes.size() <= maxFrameVector;
    Sequence sequence = bareSequence(moment, state, clocks.physical);
    sequence.eventRadius = clocks.lamport ? 11 : 5;
    std::erase_if(sequence.events, [&](const SequenceEvent& one) { return one.number <= skipped; });
    if (skipped > 0) sequence.columns = static_cast<double>(sequence.events.size() + 1);
    sequence.earlierEvents = world.eventCount - skipped - sequence.events.size();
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

Panel spaceTimeFrame(const Moment& moment, Step first, const ViewState& state) {
    EventNumber skipped = 0;
    if (moment.history && first > 1 && first <= moment.step + 1) {
        moment.history->visitSteps(
            first - 1, first - 1, [&](Step, const AnyWorld&, const AnyWorld& after, const Events&) {
                skipped = after.as<World>().eventCount;
            });
    }
    return eventsFrame("space-time", moment, state, {true, true}, skipped);
}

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
