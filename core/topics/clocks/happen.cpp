// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/happen.h"

#include <algorithm>

#include "clocks/events.h"
#include "clocks/stamps.h"

namespace lockstep::clocks {
namespace {

using Out = Outbox<Letter>;

// With this flaw, the Lamport field holds a physical time instead.
bool usesPhysicalTime(const World& world) {
    return world.flaws.has(Flaw::wallClockOrder);
}

// An event that hears nothing: it moves the clocks on by itself.
EventId record(World& world, ServerId id, What what, ServerId other) {
    advance(world, id, what, nullptr);
    Occurrence event;
    event.what = what;
    event.other = other;
    if (what == What::broadcast && world.isCausal()) {
        ++world.at(id).delivered[id.index];
        event.delivered = world.at(id).delivered;
    }
    return addEvent(world, id, event);
}

void take(World& world, ServerId id, const Letter& letter, MessageId message,
          const Playing& playing) {
    advance(world, id, What::receipt, &letter);
    const ServerId sender = letter.sent.process;
    if (letter.broadcast && world.isCausal())
        ++world.at(id).delivered[sender.index];
    Occurrence receipt;
    receipt.what = What::receipt;
    receipt.other = sender;
    receipt.heard.push_back({letter.sent, message});
    const EventId event = addEvent(world, id, receipt);
    Out out(world.cluster, id, playing);
    out.say(events.received,
            usesPhysicalTime(world)
                ? "{process} receives a message from {sender}. This is its "
                  "event {number}, with physical timestamp {lamport} (the "
                  "message carried {sent})."
                : "{process} receives a message from {sender}. This is its "
                  "event {number} [Lamport timestamp {lamport}; the message "
                  "carried {sent}].",
            id, sender, event.number, world.at(id).stamps.lamport,
            letter.stamps.lamport);
}

// [deliver-causally]
// A broadcast can be delivered if it is the next one from its sender, and this
// process has delivered every broadcast that the sender had delivered before
// sending it (Birman, Schiper, and Stephenson 1991).
bool isNext(const Process& process, const Letter& letter) {
    const Counts& known = process.stamps.vector;
    const std::size_t sender = letter.sent.process.index;
    for (std::size_t i = 0; i < known.size(); ++i) {
        const std::uint32_t wanted = known[i] + (i == sender ? 1 : 0);
        if (i == sender ? letter.stamps.vector[i] != wanted
                        : letter.stamps.vector[i] > wanted) {
            return false;
        }
    }
    return true;
}

void deliverHeld(World& world, ServerId id, const Playing& playing) {
    Process& process = world.at(id);
    const auto next = [&] {
        return std::find_if(
            process.held.begin(), process.held.end(),
            [&](const Held& held) { return isNext(process, held.letter); });
    };
    for (auto held = next(); held != process.held.end(); held = next()) {
        const Held due = *held;
        process.held.erase(held);
        take(world, id, due.letter, due.message, playing);
    }
}
// [deliver-causally]

}  // namespace

EventId addEvent(World& world, ServerId id, Occurrence event) {
    Process& process = world.at(id);
    event.stamps = process.stamps;
    event.place = ++world.eventCount;
    event.past = process.events.empty() ? Counts(world.processes.size(), 0U)
                                        : process.events.back().past;
    for (const Arrival& arrival : event.heard)
        event.past = maximumOf(event.past, world.event(arrival.sent).past);
    ++event.past[id.index];
    process.events.pushBack(event);
    return {id, static_cast<std::uint32_t>(process.events.size())};
}

void happen(World& world, ServerId process, const Playing& playing) {
    const EventId event = record(world, process, What::local, process);
    Out out(world.cluster, process, playing);
    out.say(events.local,
            usesPhysicalTime(world)
                ? "Event {number} occurs locally at {process}. Its physical "
                  "timestamp is {lamport}."
                : "Event {number} occurs locally at {process} [Lamport "
                  "timestamp {lamport}].",
            event.number, process, world.at(process).stamps.lamport);
}

void send(World& world, ServerId from, ServerId to, const Playing& playing) {
    const EventId event = record(world, from, What::send, to);
    const Stamps& stamps = world.at(from).stamps;
    Out out(world.cluster, from, playing);
    out.send(to, Letter{event, false, stamps});
    out.say(events.sent,
            usesPhysicalTime(world)
                ? "{sender} sends a message to {receiver}. This is the "
                  "sender's event {number}, and the message carries physical "
                  "timestamp {lamport}."
                : "{sender} sends a message to {receiver}. This is the "
                  "sender's event {number} [Lamport timestamp {lamport}].",
            from, to, event.number, stamps.lamport);
}

void broadcast(World& world, ServerId from, const Playing& playing) {
    const EventId event = record(world, from, What::broadcast, from);
    const Stamps& stamps = world.at(from).stamps;
    Out out(world.cluster, from, playing);
    for (const ServerId other : world.cluster.servers()) {
        if (other != from) out.send(other, Letter{event, true, stamps});
    }
    out.say(events.broadcast,
            usesPhysicalTime(world)
                ? "{sender} broadcasts a message to the other processes. This "
                  "is its event {number}, and every copy carries physical "
                  "timestamp {lamport}."
                : "{sender} broadcasts a message to the other processes. This "
                  "is its event {number} [Lamport timestamp {lamport}].",
            from, event.number, stamps.lamport);
}

void receive(World& world, const Packet<Letter>& packet,
             const Playing& playing) {
    const Letter& letter = packet.body;
    const ServerId id = packet.to;
    if (!world.isCausal() || !letter.broadcast) {
        take(world, id, letter, packet.id, playing);
        return;
    }
    Process& process = world.at(id);
    const std::size_t sender = letter.sent.process.index;
    const auto isSame = [&](const Held& held) {
        return held.letter.sent == letter.sent;
    };
    const bool isKnown =
        letter.stamps.vector[sender] <= process.stamps.vector[sender] ||
        std::any_of(process.held.begin(), process.held.end(), isSame);
    if (isKnown) {
        Out out(world.cluster, id, playing);
        out.say(events.repeated,
                "{process} ignores a duplicate message from {sender}.", id,
                letter.sent.process);
        return;
    }
    if (!isNext(process, letter)) {
        Out out(world.cluster, id, playing);
        out.say(events.held,
                "{process} holds back the message from {sender}. It depends on "
                "an earlier message that {process} has not delivered yet.",
                id, letter.sent.process);
    }
    process.held.push_back({packet.id, letter});
    deliverHeld(world, id, playing);
}

}  // namespace lockstep::clocks
