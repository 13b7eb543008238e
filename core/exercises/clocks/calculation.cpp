// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/clocks/calculation.h"

#include <algorithm>
#include <charconv>

#include "base/message.h"
#include "clocks/stamps.h"

namespace lockstep::exercises::clocks {
namespace {

using protocol::Stamps;

Stamps zeroStamps(const Calculation& event) {
    return {0, protocol::Counts(event.processCount, 0U), {}};
}

// Raises `stamps` to the timestamp in the text. False if it is not one.
bool mergeText(Clock clock, const std::string& text, Stamps& stamps) {
    std::vector<std::uint64_t> numbers;
    const char* const end = text.data() + text.size();
    for (const char* at = text.data(); at < end; ++at) {
        const auto read = std::from_chars(at, end, numbers.emplace_back());
        if (read.ec != std::errc()) return false;
        at = read.ptr;
        if (at != end && *at != (clock == Clock::hybrid ? '.' : ' '))
            return false;
    }
    if (clock == Clock::lamport && numbers.size() == 1) {
        stamps.lamport = std::max(stamps.lamport, numbers[0]);
    } else if (clock == Clock::hybrid && numbers.size() == 2) {
        stamps.hybrid =
            std::max(stamps.hybrid,
                     {numbers[0], static_cast<std::uint32_t>(numbers[1])});
    } else if (clock == Clock::vector &&
               numbers.size() == stamps.vector.size()) {
        for (std::size_t i = 0; i < numbers.size(); ++i)
            stamps.vector[i] = std::max(stamps.vector[i],
                                        static_cast<std::uint32_t>(numbers[i]));
    } else {
        return false;
    }
    return true;
}

bool countsBroadcasts(const Calculation& event) {
    return event.clock == Clock::vector &&
           event.settings.order == protocol::Order::causal;
}

bool readsPhysicalClock(const Calculation& event) {
    return event.clock == Clock::lamport &&
           event.flaws.has(protocol::Flaw::wallClockOrder);
}

bool ignoresMessages(const Calculation& event) {
    return event.clock != Clock::hybrid &&
           event.flaws.has(event.clock == Clock::vector
                               ? protocol::Flaw::noMerge
                               : protocol::Flaw::noMaximum);
}

std::string formatHint(const Calculation& event) {
    if (event.clock == Clock::lamport) return "Enter one whole number.";
    if (event.clock == Clock::hybrid)
        return "Enter the time and the counter, as in 10.0.";
    return text::message(
        "Enter {count} counters, one per process, separated by spaces.",
        {{"count", event.processCount}});
}

// Recognizes a mistake by making it.
Explanation diagnose(const Calculation& event, const std::string& typed,
                     const std::string& maximum, const Values& values) {
    Stamps parsed = zeroStamps(event);
    if (typed.empty()) return {"This timestamp is missing", event.rule()};
    if (!mergeText(event.clock, typed, parsed))
        return {"Check the format", formatHint(event)};
    const bool isReceive = !event.sends.empty();
    if (readsPhysicalClock(event) || (isReceive && ignoresMessages(event)))
        return {"This clock has a bug", event.rule()};
    if (countsBroadcasts(event))
        return {"Only broadcasts are counted", event.rule()};
    if (typed == maximum && event.clock != Clock::hybrid) {
        return isReceive
                   ? Explanation{"The receive is an event too",
                                 "You took the maximum but did not add 1."}
                   : Explanation{"Every event counts", event.rule()};
    }
    Calculation mistaken = event;
    mistaken.sends.clear();
    if (typed == mistaken.result(values))
        return {"The message carries a timestamp",
                "You treated the receive as a local event."};
    mistaken = event;
    mistaken.previous.reset();
    if (typed == mistaken.result(values) ||
        (isReceive && typed != maximum && typed == values[event.sends[0]]))
        return {"A logical clock never goes backward",
                "You left out the previous timestamp on this line."};
    if (event.clock == Clock::hybrid)
        return {"Find the time first, then the counter", event.rule()};
    return {isReceive ? "Take the maximum, then add 1"
                      : "Continue from the same process",
            event.rule()};
}

}  // namespace

std::string timestampText(Clock clock, const Stamps& stamps) {
    if (clock == Clock::lamport) return std::to_string(stamps.lamport);
    const protocol::World world;
    return clock == Clock::vector ? textOf(world, stamps.vector)
                                  : textOf(world, stamps.hybrid);
}

std::string Calculation::result(const Values& values) const {
    protocol::World world;
    world.flaws = flaws;
    world.settings = settings;
    world.processes.resize(processCount);
    protocol::Process& own = world.at(process);
    own.stamps = zeroStamps(*this);
    own.shown = physicalTime;
    protocol::Letter message{{}, receivesBroadcast, own.stamps};
    if (previous && !mergeText(clock, values[*previous], own.stamps)) return {};
    for (const std::size_t send : sends)
        if (!mergeText(clock, values[send], message.stamps)) return {};
    advance(world, process, kind, sends.empty() ? nullptr : &message);
    return timestampText(clock, own.stamps);
}

std::string Calculation::rule() const {
    if (clock == Clock::hybrid)
        return "The time is the largest one seen so far. The counter is 0 if "
               "that time is new, or else 1 more than its largest counter.";
    if (readsPhysicalClock(*this))
        return "With this bug, the timestamp is the physical clock's reading.";
    if (!sends.empty() && ignoresMessages(*this))
        return "With this bug, a process ignores the message's timestamp.";
    if (countsBroadcasts(*this))
        return "A broadcast adds 1 to the sender's counter. Delivering it "
               "takes the maximum of each counter and adds nothing.";
    if (sends.empty())
        return "A local event or a send adds 1 to the process's own counter "
               "and changes nothing else.";
    return clock == Clock::vector
               ? "A receive takes the maximum of each counter, and then adds 1 "
                 "to the receiver's own."
               : "A receive takes the larger of the two timestamps, and then "
                 "adds 1.";
}

Explanation Calculation::explain(const std::string& typed,
                                 const Values& values) const {
    const auto shown = [&](const std::string& text) {
        return clock == Clock::vector ? '[' + text + ']' : text;
    };
    Stamps merged = zeroStamps(*this);
    if (previous) mergeText(clock, values[*previous], merged);
    std::vector<Explanation::Line> lines{
        {processName + "'s clock before", shown(timestampText(clock, merged))}};
    for (const std::size_t send : sends) {
        mergeText(clock, values[send], merged);
        lines.push_back({"Timestamp in the message", shown(values[send])});
    }
    const std::string maximum = timestampText(clock, merged);
    Explanation explanation = diagnose(*this, typed, maximum, values);
    if (clock == Clock::hybrid || readsPhysicalClock(*this)) {
        lines.push_back(
            {"Physical clock", std::to_string(physicalTime.count() / 1000)});
    } else if (!countsBroadcasts(*this)) {
        const bool merges = !sends.empty() && !ignoresMessages(*this);
        const bool missesMerge = merges && typed != maximum;
        if (merges)
            lines.push_back(
                {clock == Clock::vector ? "Maximum of each counter" : "Maximum",
                 missesMerge ? "?" : shown(maximum), missesMerge});
        lines.push_back(
            {"Add 1 to " + processName + "'s own counter", "?", !missesMerge});
    }
    explanation.lines = std::move(lines);
    return explanation;
}

}  // namespace lockstep::exercises::clocks
