// SPDX-License-Identifier: GPL-3.0-or-later
// Filling in Lamport, vector and hybrid timestamps.
#include "base/text.h"
#include "clocks/history.h"
#include "exercises/clocks/calculation.h"
#include "exercises/runs.h"

namespace lockstep::exercises::clocks {
namespace {

// `world` is the state just after the step that added the event.
Calculation calculationOf(Clock clock, const protocol::World& world,
                          const Lanes& lanes, std::size_t item) {
    const protocol::EventId id = lanes.events[item];
    Calculation event;
    event.clock = clock;
    event.flaws = world.flaws;
    event.settings = world.settings;
    event.processCount = world.processes.size();
    event.process = id.process;
    event.processName = world.setup->label(id.process);
    event.kind = world.event(id).what;
    event.physicalTime = world.at(id.process).clockAt(world.cluster.now);
    if (world.given.value && item < world.given->events.size()) {
        for (std::size_t at = 0; at <= item; ++at) {
            const auto& given = world.given->events[at];
            if (given.id.process == id.process)
                event.physicalTime = given.time.value_or(event.physicalTime);
        }
    }
    if (id.number > 1)
        event.previous = lanes.itemOf({id.process, id.number - 1});
    for (const protocol::Arrival& arrival : world.event(id).heard) {
        event.sends.push_back(lanes.itemOf(arrival.sent));
        event.receivesBroadcast =
            world.event(arrival.sent).what == protocol::What::broadcast;
    }
    return event;
}

void addAnswer(Item& item, const Calculation& event, const Values& answers) {
    item.answer = answers.back();
    item.reason = event.rule();
    item.caption = item.label;
    // A starting value or an imported timestamp cannot be worked out.
    item.isGiven = event.result(answers) != item.answer;
    if (event.clock == Clock::vector) {
        item.format = Item::Format::vector;
        return;
    }
    if (event.clock == Clock::lamport) item.format = Item::Format::number;
    if (event.clock == Clock::hybrid ||
        event.flaws.has(protocol::Flaw::wallClockOrder))
        item.caption +=
            " at " + std::to_string(event.physicalTime.count() / 1000) + " ms";
}

std::string notationOf(Clock clock, const Sheet& sheet) {
    if (clock == Clock::lamport) return "Sends and receives count as events.";
    if (clock == Clock::hybrid)
        return "Write time.counter. Each event shows its physical clock.";
    return "The counters are in the order [" + text::join(sheet.rows, " ") +
           "].";
}

std::optional<Sheet> fillTimestamps(const Request& request, Clock clock,
                                    std::string& error) {
    auto lanes = drawLanes(request.run.world().as<protocol::World>(), error);
    if (!lanes) return {};
    const auto replay = copyRun(request.run, request.run.step());
    if (!replay || !request.arguments.empty()) {
        error = replay ? "this exercise takes no arguments; use 'given:' to "
                         "show some timestamps"
                       : "start the page with its own scenario";
        return {};
    }
    Sheet& sheet = lanes->sheet;
    sheet.note = notationOf(clock, sheet);
    std::vector<Calculation> events;
    Values answers;
    for (Step step = 0; step <= request.run.step(); ++step) {
        replay->seek(step);
        const auto& world = replay->world().as<protocol::World>();
        for (std::size_t at = events.size(); at < world.eventCount; ++at) {
            events.push_back(calculationOf(clock, world, *lanes, at));
            answers.push_back(
                timestampText(clock, world.event(lanes->events[at]).stamps));
            addAnswer(sheet.items[at], events[at], answers);
        }
        // A prediction asks only about the events that are still to come.
        if (step == request.start && events.size() < sheet.items.size())
            for (std::size_t at = 0; at < events.size(); ++at)
                sheet.items[at].isGiven = true;
    }
    sheet.follows = [events](std::size_t at, const Values& values) {
        return events[at].result(values) == values[at];
    };
    sheet.explain = [events](std::size_t at, const Values& values) {
        return events[at].explain(values[at], values);
    };
    return sheet;
}

template <Clock clock>
std::optional<Sheet> buildTimestamps(const Request& request,
                                     std::string& error) {
    return fillTimestamps(request, clock, error);
}

}  // namespace

void addTimestampExercises(Registry& registry) {
    registry.exercises.insert(
        registry.exercises.end(),
        {{"clocks", "lamport", "", "Fill in the missing Lamport timestamps.",
          false, buildTimestamps<Clock::lamport>},
         {"clocks", "vector", "", "Fill in the missing vector timestamps.",
          false, buildTimestamps<Clock::vector>},
         {"clocks", "hybrid", "", "Fill in the missing hybrid timestamps.",
          false, buildTimestamps<Clock::hybrid>}});
}

}  // namespace lockstep::exercises::clocks
