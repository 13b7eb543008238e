// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/topic.h"

#include <algorithm>

#include "catalog/catalog.h"
#include "clocks/cut.h"
#include "clocks/events.h"
#include "clocks/happen.h"
#include "clocks/log.h"
#include "clocks/shiviz.h"
#include "explorer/explorer.h"
#include "kernel/number.h"

namespace lockstep::clocks {
namespace {

constexpr const char* wrongVector =
    "a vector has a number for each process, such as 3,0,1";

// [physical-clock]
// A physical clock that is set or made to run faster goes on from what it
// shows.
void setClock(World& world, ServerId id, Time shown) {
    Process& process = world.at(id);
    process.shown = shown;
    process.readAt = world.cluster.now;
}
// [physical-clock]

void playClock(World& world, const Action& action, const Playing& playing) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    const Time shown = parseDuration(text).value_or(Time{});
    const Time before = world.at(action.a).clockAt(world.cluster.now);
    setClock(world, action.a, shown);
    Outbox<Letter> out(world.cluster, action.a, playing);
    out.say(
        events.clockSet,
        shown < before
            ? "{process}'s physical clock jumps back to {shown}. Its logical "
              "clocks do not follow."
            : "{process}'s physical clock is set to {shown}. That is no event.",
        action.a, shown);
}

void playSnapshot(World& world, const Action& action, const Playing& playing) {
    std::string why;
    world.cut =
        readCut(world, world.setup->symbols.text(symbolOf(action.n)), why);
    if (isConsistent(world, *world.cut)) {
        say(playing, events.cutConsistent,
            "The cut is consistent. Whatever was received inside was sent "
            "inside, so all could have been in this state together.");
        return;
    }
    const auto spoilers =
        static_cast<std::uint32_t>(spoilersOf(world, *world.cut).size());
    say(playing, events.cutInconsistent,
        "The cut is not consistent. Of the messages received inside it, "
        "{count} came from outside: an effect without its cause.",
        spoilers);
}

std::string cannotCut(const World& world, const Action& action) {
    std::string why;
    readCut(world, world.setup->symbols.text(symbolOf(action.n)), why);
    return why;
}

// Its arguments as they are written: a vector, and perhaps a text.
void playLogged(World& world, const Action& action, const Playing& playing) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    if (const auto vector = readVector(world, text))
        addLogged(world, action.a, *vector, symbolOf(action.m), playing);
}

std::string cannotLog(const World& world, const Action& action) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    const auto vector = readVector(world, text);
    return vector ? whyNotNext(world, action.a, *vector) : wrongVector;
}

std::string isDown(const World& world, const Action& action) {
    return world.cluster.up(action.a)
               ? ""
               : world.setup->name(action.a) + " is down";
}

std::string cannotSend(const World& world, const Action& action) {
    if (action.a == action.b) return "a process does not write to itself";
    return isDown(world, action);
}

// One `given` line: clock=5 lamport=3 vector=3,0,1 hybrid=10.4.
std::string readGiven(World& world, Process& process, const Setting& setting) {
    const std::string_view text = setting.value;
    constexpr std::uint32_t most = 1'000'000'000;
    if (setting.name == "clock") {
        const auto shown = parseDuration(std::string(text) + " ms");
        if (!shown) return "clock must be a time in ms, such as 5";
        process.shown = *shown;
        return {};
    }
    if (setting.name == "lamport") {
        const auto number = readNumber(text, most);
        if (!number) return "lamport must be a whole number, such as 3";
        process.stamps.lamport = *number;
        return {};
    }
    if (setting.name == "vector") {
        const auto vector = readVector(world, text);
        if (!vector) return wrongVector;
        process.stamps.vector = process.delivered = *vector;
        return {};
    }
    if (setting.name == "hybrid") {
        const std::size_t point = std::min(text.find('.'), text.size());
        const auto time = readNumber(text.substr(0, point), most);
        const auto counter =
            readNumber(text.substr(std::min(point + 1, text.size())), most);
        if (!time || !counter) {
            return "hybrid must be milliseconds and a counter, such as 10.4";
        }
        process.stamps.hybrid = {*time, *counter};
        return {};
    }
    return "given has no '" + setting.name +
           "'; it takes clock=, lamport=, vector= and hybrid=";
}

// What the dial shows is the first process' clock; each has its own.
DeclaredDial<World> driftDial() {
    return {{"drift",
             DialKind::factor,
             "A 1",
             {0, 100'000},
             {0, 10'000'000},
             {},
             "How fast a process' physical clock runs, as a factor."},
            [](const World& world) {
                return DialValue{0, world.processes.empty()
                                        ? usualRate
                                        : world.processes[0].rate};
            },
            [](World& world, DialValue value) {
                const ServerId id{static_cast<std::uint16_t>(value.low)};
                // In the head it is turned before the processes begin.
                world.processes.resize(world.cluster.size());
                setClock(world, id, world.at(id).clockAt(world.cluster.now));
                world.at(id).rate = value.high;
            }};
}

const std::vector<ProtocolRule> protocol{
    {"Happened before",
     "Earlier at the same process, or connected by messages: nothing else "
     "orders two events.",
     "Lamport 1978", "clocks/world#happened-before", "clocks.received"},
    {"Count on",
     "A Lamport clock grows by one at each event, and past what a message "
     "says.",
     "Lamport 1978", "clocks/stamps#lamport", "clocks.received"},
    {"Remember whom you heard of",
     "A vector clock has an entry for each process and takes over the larger "
     "ones.",
     "Fidge 1988, Mattern 1989", "clocks/stamps#vector", "clocks.received"},
    {"Stay near the physical clock",
     "A hybrid clock is the largest time heard of, and a counter.",
     "Kulkarni and others 2014", "clocks/stamps#hybrid", "clocks.event"},
    {"Deliver causes first",
     "A broadcast waits until all that its sender had delivered is here.",
     "Birman, Schiper and Stephenson 1991", "clocks/happen#deliver-causally",
     "clocks.held"},
    {"Cut consistently",
     "No message is received inside the cut and sent outside of it.",
     "Chandy and Lamport 1985", "clocks/cut#consistent-cut",
     "clocks.cut_consistent"},
};

using Arguments = std::vector<VerbArgument>;
const Arguments ofProcess{{"A", Argument::server}};

std::vector<DeclaredVerb<World>> verbs() {
    return {
        {ClockVerb::event, "event", ofProcess, "Something happens here",
         "An event of this process alone.",
         [](World& world, const Action& action, const Playing& playing) {
             happen(world, action.a, playing);
         },
         isDown},
        {ClockVerb::send,
         "send",
         {{"A", Argument::server}, {"B", Argument::server}},
         "Send a message …",
         "A message from one process to another.",
         [](World& world, const Action& action, const Playing& playing) {
             send(world, action.a, action.b, playing);
         },
         cannotSend},
        {ClockVerb::broadcast, "broadcast", ofProcess, "Send to all others",
         "The same message to all others; one event.",
         [](World& world, const Action& action, const Playing& playing) {
             broadcast(world, action.a, playing);
         },
         isDown},
        {ClockVerb::clock,
         "clock",
         {{"A", Argument::server}, {"7 ms", Argument::duration}},
         "Set the physical clock …",
         "Its physical clock shows another time, an earlier one too.",
         playClock},
        {ClockVerb::snapshot,
         "snapshot",
         {{"A=2 B=5 C=0", Argument::words}},
         "Cut through the run …",
         "So many events of each process: is that a state that could have "
         "been?",
         playSnapshot,
         cannotCut},
        DeclaredVerb<World>(ClockVerb::logged, "logged",
                            {{"A", Argument::server},
                             {"3,0,1", Argument::word},
                             {"TEXT", Argument::optionalWord}},
                            "An event of a log …",
                            "The next event of a process as a log has it: its "
                            "vector clock, and what happened.",
                            playLogged, cannotLog)
            .unlisted(),
    };
}

}  // namespace

void Topic::prepare(Scenario& scenario, std::vector<Fault>&) {
    if (!scenario.servers.empty()) return;
    scenario.derivedServers = true;
    for (const char* name : {"A", "B", "C"})
        scenario.servers.push_back({name});
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    const Counts none(world.cluster.size(), 0U);
    world.processes.resize(world.cluster.size());
    for (Process& process : world.processes)
        process.stamps.vector = process.delivered = none;
    for (const Given& given : world.setup->scenario.givens) {
        Process& process = world.at(*world.setup->find(given.server));
        for (const Setting& setting : given.settings) {
            const std::string why = readGiven(world, process, setting);
            if (!why.empty()) faults.push_back({setting.valuePlace, why});
        }
    }
}

void Topic::receive(World& world, const Packet<Letter>& packet,
                    const Playing& playing) {
    clocks::receive(world, packet, playing);
}

// Its clocks are on disk; what it held back was in memory.
void Topic::crash(World& world, ServerId process) {
    world.at(process).held.clear();
}

std::string Topic::dialRefusal(const World& world, std::size_t index,
                               DialValue value) {
    const auto& turned = declared().dials[index];
    const bool isOther = !(turned.valueIn(world) == value);
    if (turned.info().name == "order" && isOther && world.eventCount > 0)
        return "order can be set only before the first event";
    return DeclaredTopic::dialRefusal(world, index, value);
}

Declaration<World> Topic::declare() {
    using Dial = DialOf<&World::settings>;
    TopicInfo about{"clocks", "Clocks", "Fundamentals",
                    "Who did what first, where nobody has the same time."};
    about.usualServers = 3;
    about.mostServers = static_cast<int>(mostProcesses);
    about.flaws = {
        {"no-maximum", "A receipt does not look at the message's number",
         "An effect can have a smaller Lamport number than its cause."},
        {"no-merge", "A receipt does not take over the message's vector",
         "The vectors no longer tell what happened before what."},
        {"wall-clock-order", "Events are numbered by the physical clock",
         "Clocks differ, so an effect can seem older than its cause."},
    };
    about.eventKinds = eventsIn(events);
    about.eventKinds.push_back(&network::inferred);
    about.protocol = protocol;
    about.givens = {
        {"clock=5", "What its physical clock shows, in ms."},
        {"lamport=3", "Its Lamport clock."},
        {"vector=3,0,1", "Its vector clock, an entry for each process."},
        {"hybrid=10.4", "Its hybrid clock: milliseconds and a counter."},
    };
    about.notes = {
        "The n-th event of A is A-1, A-2 and so on: an event of its own, a "
        "sending or a receipt. order.A-1.B-2 and past.A-1 are answered when "
        "asked for, and no star finds them.",
        "logged is for files that lockstep import has read: their clocks stay "
        "as they are, and the messages between the events follow from them.",
    };
    return {
        about,
        verbs(),
        {driftDial(),
         Dial("order", &Settings::order, "none causal",
              "Whether a broadcast waits until what caused it has arrived.")},
        facts(),
        claims()};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>(
                    {3, {{"event", 1}, {"broadcast", 2}, {"crash", 0}}}));
    catalog.add(shivizLogs);
}

}  // namespace lockstep::clocks
