// SPDX-License-Identifier: GPL-3.0-or-later
#include <map>

#include "clocks/topic.h"

namespace lockstep::clocks {
namespace {

using Broken = const Breach&;

// Calls `visit` with each event that the step added.
template <class Visit>
void eachNew(const World& before, const World& after, Visit visit) {
    for (const ServerId id : after.cluster.servers()) {
        const std::size_t was =
            &before == &after ? 0 : before.at(id).events.size();
        const std::size_t is = after.at(id).events.size();
        for (std::size_t i = was; i < is; ++i)
            visit(EventId{id, static_cast<std::uint32_t>(i + 1)});
    }
}

// And with what directly precedes it: the event before at its process, and the
// sending of what it received.
template <class Visit>
void eachNewStep(const World& before, const World& after, Visit visit) {
    eachNew(before, after, [&](EventId event) {
        if (event.number > 1) {
            visit(EventId{event.process, event.number - 1}, event);
        }
        for (const Arrival& arrival : after.event(event).heard)
            visit(arrival.sent, event);
    });
}

void lamportFollows(const World& before, const World& after, Broken broken) {
    eachNewStep(before, after, [&](EventId cause, EventId effect) {
        const std::uint64_t first = after.event(cause).stamps.lamport;
        const std::uint64_t second = after.event(effect).stamps.lamport;
        if (first < second) return;
        broken(
            "Event {first} of {a} happened before event {second} of {b}, and "
            "has the Lamport number {one}, not below {other}.",
            cause.number, cause.process, effect.number, effect.process, first,
            second);
    });
}

bool isLess(const Counts& a, const Counts& b) { return a != b && within(a, b); }

// As long as each vector is the event's past, comparing vectors is comparing
// pasts.
void vectorTells(const World& before, const World& after, Broken broken) {
    eachNewStep(before, after, [&](EventId cause, EventId effect) {
        if (isLess(after.event(cause).stamps.vector,
                   after.event(effect).stamps.vector)) {
            return;
        }
        broken(
            "Event {first} of {a} happened before event {second} of {b}, and "
            "their vectors do not say so.",
            cause.number, cause.process, effect.number, effect.process);
    });
    eachNew(before, after, [&](EventId event) {
        const Counts& vector = after.event(event).stamps.vector;
        if (vector == after.event(event).past) return;
        for (const ServerId id : after.cluster.servers()) {
            const std::uint32_t last = vector[id.index];
            const EventId other{id, last};
            if (!after.has(other) || other == event) continue;
            const bool says = isLess(after.event(other).stamps.vector, vector);
            if (!says ||
                relationOf(after, other, event) != Relation::concurrent)
                continue;
            broken(
                "By their vectors event {first} of {a} happened before event "
                "{second} of {b}; in truth neither did.",
                other.number, other.process, event.number, event.process);
        }
    });
}

const char* whyNoVector(const World&, const World& after) {
    if (after.isCausal()) return "under causal order only broadcasts count";
    for (const Given& given : after.setup->scenario.givens) {
        for (const Setting& setting : given.settings) {
            if (setting.name == "vector") return "a vector is given";
        }
    }
    return nullptr;
}

// The broadcast that an event delivers; nothing if it is no such event.
std::optional<EventId> broadcastOf(const World& world, EventId event) {
    for (const Arrival& arrival : world.event(event).heard) {
        if (world.event(arrival.sent).what == What::broadcast)
            return arrival.sent;
    }
    return std::nullopt;
}

// Nobody delivers a broadcast before those that its sender had delivered, or
// sent, before.
void causesFirst(const World& before, const World& after, Broken broken) {
    std::map<ServerId, Counts> delivered;  // up to the event looked at
    eachNew(before, after, [&](EventId event) {
        const auto sent = broadcastOf(after, event);
        if (!sent) return;
        Counts& here =
            delivered
                .try_emplace(event.process, before.at(event.process).delivered)
                .first->second;
        const Counts& wanted = after.event(*sent).delivered;
        ++here[sent->process.index];
        for (const ServerId id : after.cluster.servers()) {
            if (id == event.process || here[id.index] >= wanted[id.index])
                continue;
            broken(
                "{process} delivers a broadcast of {sender} before one of {a} "
                "that had caused it.",
                event.process, sent->process, id);
            return;
        }
    });
}

const char* whyNoCausalOrder(const World& before, const World& after) {
    if (after.isCausal() && before.isCausal()) return nullptr;
    return "messages are delivered as they arrive";
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"lamport-follows-cause", "Lamport numbers",
         "What happened before has the smaller Lamport number.",
         "Lamport 1978, clock condition", lamportFollows},
        {"vector-tells-order", "Vectors",
         "One event happened before another exactly when its vector is "
         "smaller.",
         "Fidge 1988, Mattern 1989", vectorTells, whyNoVector},
        {"causes-first", "Causes first",
         "Nobody delivers a broadcast before another that caused it.",
         "Birman, Schiper and Stephenson 1991", causesFirst, whyNoCausalOrder},
    };
}

}  // namespace lockstep::clocks
