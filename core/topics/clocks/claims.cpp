// SPDX-License-Identifier: GPL-3.0-or-later
#include <map>

#include "clocks/history.h"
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

void reportCycles(const History& history, Broken broken) {
    for (const History::Message& message : history.messages) {
        if (message.cycle.empty()) continue;
        broken(
            "Event {first} at {a} is part of a causal cycle, so its timestamp "
            "would have to be less than itself.",
            message.cycle[0].number, message.cycle[0].process);
    }
}

void lamportFollows(const World& before, const World& after, Broken broken) {
    if (&before == &after && after.given.value)
        reportCycles(*after.given, broken);
    eachNewStep(before, after, [&](EventId cause, EventId effect) {
        const std::uint64_t first = after.event(cause).stamps.lamport;
        const std::uint64_t second = after.event(effect).stamps.lamport;
        if (first < second) return;
        broken(
            "Event {first} at {a} happened before event {second} at {b}, but "
            "its timestamp ({one}) is not less than the later event's "
            "({other}).",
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
            "Event {first} at {a} happened before event {second} at {b}, but "
            "its vector timestamp is not smaller.",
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
                "The vector timestamps show event {first} at {a} happening "
                "before event {second} at {b}, but the events are concurrent.",
                other.number, other.process, event.number, event.process);
        }
    });
}

const char* whyNoVector(const World&, const World& after) {
    if (after.isCausal())
        return "with causal delivery, the vectors count only broadcasts";
    for (const Given& given : after.setup->scenario.givens) {
        for (const Setting& setting : given.settings) {
            if (setting.name == "vector")
                return "the scenario sets an initial vector";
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
    // A starting state has already counted its given events.
    if (&before == &after) {
        for (const ServerId id : after.cluster.servers())
            delivered[id] = after.at(id).delivered;
        eachNew(before, after, [&](EventId event) {
            if (const auto sent = broadcastOf(after, event))
                --delivered[event.process][sent->process.index];
        });
    }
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
                "{process} delivers a broadcast from {sender} before a "
                "causally earlier broadcast from {a}.",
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
        {"lamport-follows-cause", "Clock condition",
         "If one event happened before another, it has the smaller timestamp.",
         "Lamport 1978, clock condition", lamportFollows},
        {"vector-tells-order", "Strong clock condition",
         "One event happened before another if and only if its vector "
         "timestamp is smaller.",
         "Fidge 1988, Mattern 1989", vectorTells, whyNoVector},
        {"causes-first", "Causal delivery",
         "No process delivers a broadcast before a causally earlier one.",
         "Birman, Schiper, and Stephenson 1991", causesFirst, whyNoCausalOrder},
    };
}

}  // namespace lockstep::clocks
