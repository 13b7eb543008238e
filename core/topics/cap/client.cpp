// SPDX-License-Identifier: GPL-3.0-or-later
// What a client does to write and to read: whom it asks, how many answers it
// waits for, and what it makes of them.
#include "cap/client.h"

#include <algorithm>

#include "cap/events.h"
#include "cap/store.h"

namespace lockstep::cap {
namespace {

// [quorum]
// In mode local, a client needs only its own server's response. Otherwise it
// waits for a quorum. If R + W > N, every read quorum overlaps every write
// quorum. The read returns the highest version it finds, which is the latest
// completed write only if versions increase in real-time order.
ServerSet copiesAsked(const World& world, const Client& client) {
    if (world.settings.mode != Mode::local) return world.allServers();
    ServerSet own;
    own.insert(client.home);
    return own;
}

bool isEnough(const World& world, const Client& client) {
    if (world.settings.mode == Mode::local) return !client.answered.empty();
    if (world.flaws.has(Flaw::smallQuorums)) return !client.answered.empty();
    const std::uint32_t quorum = client.phase == Phase::asking
                                     ? world.readQuorum()
                                     : world.writeQuorum();
    return static_cast<std::uint32_t>(client.answered.size()) >= quorum;
}
// [quorum]

bool reaches(const World& world, ServerId client, ServerId server) {
    return world.cluster.up(server) && !world.cluster.blocked(client, server) &&
           !world.cluster.blocked(server, client);
}

// [sloppy-quorum]
// With handoff on, the next server that can be reached answers for one that
// cannot. So there is always a quorum, and it may be of other servers than the
// last one (DeCandia and others 2007).
ServerId whoAnswersFor(const World& world, ServerId client, ServerId copy) {
    const std::size_t count = world.servers.size();
    for (std::size_t i = 0; world.settings.handoff && i < count; ++i) {
        const ServerId next{
            static_cast<std::uint16_t>((copy.index + i) % count)};
        if (reaches(world, client, next)) return next;
    }
    return copy;
}
// [sloppy-quorum]

template <class Body>
void sendAll(const World& world, const Client& client, Body message,
             Outbox& out) {
    for (const ServerId copy : copiesAsked(world, client)) {
        message.copy = copy;
        out.send(whoAnswersFor(world, client.self, copy), message);
    }
}

void askAll(const World& world, Client& client, Outbox& out) {
    client.phase = Phase::asking;
    client.answered.clear();
    sendAll(world, client, Read{client.asked, {}, client.row.key}, out);
}

void tellAll(const World& world, Client& client, Outbox& out) {
    client.phase = Phase::telling;
    client.answered.clear();
    sendAll(world, client, Write{client.asked, {}, client.row}, out);
}

// --- Which version is the newest.

// [next-stamp]
// A write that asked a quorum counts on from the newest version there. So it
// comes after every write that finished before it began (Attiya 2010).
Stamp stampAfter(const Client& client, std::uint16_t number) {
    Stamp newest;
    for (const Version& version : client.row.versions)
        newest = std::max(newest, version.stamp);
    return {newest.clock, newest.count + 1, number, client.asked};
}
// [next-stamp]

// [clock-stamp]
// A write that asks nobody takes the time of its client's own server. Servers'
// clocks differ, so a later write may have the earlier time.
Stamp stampByClock(const World& world, const Client& client,
                   std::uint16_t number) {
    return {clockOf(world, client.home), client.asked, number, client.asked};
}
// [clock-stamp]

Known& knownOf(Client& client, Symbol key) {
    for (Knowledge& one : client.known) {
        if (one.key == key) return one.known;
    }
    client.known.push_back({key, {}});
    return client.known.back().known;
}

void learn(Known& known, const Versions& versions) {
    for (const Version& version : versions) {
        for (std::size_t i = 0; i < mostClients; ++i)
            known[i] = std::max(known[i], version.known[i]);
    }
}

// The version that a write makes.
void makeVersion(const World& world, Client& client, const Stamp& stamp) {
    Version version;
    version.value = world.history.at(client.asked).value;
    version.stamp = stamp;
    if (world.keepsSiblings()) {
        Known& known = knownOf(client, client.row.key);
        known[stamp.client] = ++client.writes;
        version.known = known;
    }
    client.row.versions = {version};
}

std::uint16_t numberOf(const World& world, const Client& client) {
    return static_cast<std::uint16_t>(client.self.index - world.servers.size());
}

bool asksFirst(const World& world) {
    return world.settings.mode == Mode::linearizable &&
           !world.flaws.has(Flaw::skewedClocks);
}

// --- The beginning and the end of an operation.

// Quorums that overlap, of servers that kept what they had written.
bool promisesOneOrder(const World& world) {
    return world.settings.mode == Mode::linearizable &&
           world.quorumsOverlap() && !world.settings.handoff && !world.diskLost;
}

Client& begin(World& world, Operation operation, Outbox& out) {
    Client& client = world.client(out.self());
    operation.client = client.name;
    operation.isPromised = promisesOneOrder(world);
    operation.asked = world.cluster.now;
    client.asked = ask(world.history, operation, world.setup->symbols,
                       world.cluster.exploring);
    client.row = {operation.key, {}};
    out.restart(client.timeout, world.settings.timeout);
    return client;
}

void becomeIdle(Client& client) {
    client.asked = 0;
    client.phase = Phase::idle;
    client.answered.clear();
    client.row = {};
    client.timeout.stop();
}

// The text of what was read; of siblings all, side by side.
Symbol valueOf(const World& world, const Versions& versions) {
    if (versions.empty()) return Symbol::none;
    if (versions.size() == 1) return versions.front().value;
    return world.setup->symbols.intern(textOf(world, versions));
}

void sayAnswer(const Client& client, const History& history, Outbox& out) {
    const Operation& one = history.at(client.asked);
    if (one.changes()) {
        out.say(events.answered,
                "{client} hears that {key}={value} is written.", client.self,
                one.key, one.value);
    } else if (one.value == Symbol::none) {
        out.say(events.answered, "{client} reads that {key} has no value.",
                client.self, one.key);
    } else {
        out.say(events.answered, "{client} reads {key}={value}.", client.self,
                one.key, one.value);
    }
    if (one.missed) {
        out.say(events.stale,
                "The answer to {client} is stale. A newer write had finished "
                "before it asked.",
                client.self);
    }
    if (history.misfit == client.asked) {
        out.say(events.impossible,
                "The history is no longer linearizable: no ordering of the "
                "operations explains the response to {client}.",
                client.self);
    } else if (history.undecided == client.asked) {
        out.say(events.undecided,
                "Linearizability is unknown after the response to {client}. "
                "The search used up its step budget.",
                client.self);
    }
}

void finish(World& world, Client& client, Outbox& out) {
    const std::uint32_t place = client.asked;
    const Operation before = world.history.at(place);
    Answer answer;
    if (!before.changes()) {
        answer.value = valueOf(world, client.row.versions);
        for (const Version& version : client.row.versions)
            answer.sources.push_back(version.stamp.write);
        if (world.keepsSiblings()) {
            learn(knownOf(client, before.key), client.row.versions);
        }
    }
    hear(world.history, place, answer, world.cluster.now, world.setup->symbols,
         world.cluster.exploring);
    ++world.answers;
    world.waited += (world.cluster.now - before.asked).count();
    sayAnswer(client, world.history, out);
    becomeIdle(client);
}

// [repair]
// Read repair: who finds an old copy sends it the newest version, and waits for
// nobody.
void repair(const World& world, const Client& client, Outbox& out) {
    if (!world.settings.repair || client.row.versions.empty()) return;
    out.say(events.repaired,
            "{client} sends {row} to all copies it asked, in case some are "
            "older.",
            client.self, client.row);
    sendAll(world, client, Write{client.asked, {}, client.row}, out);
}
// [repair]

// [write-back]
// Before a read answers, it makes sure that a quorum has what it found. So no
// later read can find anything older (Attiya, Bar-Noy and Dolev 1995).
void writeBack(World& world, Client& client, Outbox& out) {
    out.say(events.writtenBack,
            "{client} found {row}. Before it takes that for an answer, a "
            "quorum has to have it.",
            client.self, client.row);
    tellAll(world, client, out);
}
// [write-back]

void goOnAfterAsking(World& world, Client& client, Outbox& out) {
    const bool isWrite = world.history.at(client.asked).changes();
    if (isWrite) {
        makeVersion(world, client, stampAfter(client, numberOf(world, client)));
        out.say(events.stamped,
                "{client} knows the newest version, and writes a newer one: "
                "{row}.",
                client.self, client.row);
        tellAll(world, client, out);
        return;
    }
    const bool writesBack = world.settings.mode == Mode::linearizable &&
                            !world.flaws.has(Flaw::noWriteBack) &&
                            !client.row.versions.empty();
    if (writesBack) {
        writeBack(world, client, out);
        return;
    }
    repair(world, client, out);
    finish(world, client, out);
}

bool isAwaited(const Client& client, Phase phase, std::uint32_t asked,
               ServerId copy) {
    return client.phase == phase && client.asked == asked &&
           !client.answered.contains(copy);
}

}  // namespace

void write(World& world, ServerId id, Symbol key, Symbol value,
           const Playing& playing) {
    Outbox out(world, id, playing);
    Operation operation;
    operation.what = What::write;
    operation.key = key;
    operation.value = value;
    Client& client = begin(world, operation, out);
    if (asksFirst(world)) {
        out.say(events.asked,
                "{client} wants to write {key}={value}. First it asks which "
                "version is the newest.",
                id, key, value);
        askAll(world, client, out);
        return;
    }
    makeVersion(world, client,
                stampByClock(world, client, numberOf(world, client)));
    out.say(events.asked, "{client} writes {key}={value}.", id, key, value);
    tellAll(world, client, out);
}

void read(World& world, ServerId id, Symbol key, const Playing& playing) {
    Outbox out(world, id, playing);
    Operation operation;
    operation.key = key;
    Client& client = begin(world, operation, out);
    out.say(events.asked, "{client} asks for {key}.", id, key);
    askAll(world, client, out);
}

// [unavailable]
// After `timeout` a client stops waiting. It cannot know whether its write had
// an effect, or still will.
void giveUp(World& world, ServerId id, const Playing& playing) {
    Client& client = world.client(id);
    hear(world.history, client.asked, {Outcome::unavailable}, world.cluster.now,
         world.setup->symbols, world.cluster.exploring);
    Outbox(world, id, playing)
        .say(events.unavailable,
             "{client} gives up. Too few copies answered in time.", id);
    becomeIdle(client);
}
// [unavailable]

void receive(World& world, const Found& found, Outbox& out) {
    Client& client = world.client(out.self());
    if (!isAwaited(client, Phase::asking, found.asked, found.copy)) {
        out.say(events.late, "A late reply changes nothing for {client}.",
                client.self);
        return;
    }
    client.answered.insert(found.copy);
    client.row.versions =
        merged(world, client.row.versions, found.row.versions);
    out.say(events.counted, "{client} has answers from {copies}.", client.self,
            client.answered);
    if (isEnough(world, client)) goOnAfterAsking(world, client, out);
}

void receive(World& world, const Written& written, Outbox& out) {
    Client& client = world.client(out.self());
    if (!isAwaited(client, Phase::telling, written.asked, written.copy)) {
        out.say(events.late, "A late reply changes nothing for {client}.",
                client.self);
        return;
    }
    client.answered.insert(written.copy);
    out.say(events.counted, "{client} knows that it is stored at {copies}.",
            client.self, client.answered);
    if (isEnough(world, client)) finish(world, client, out);
}

namespace {

// Whether a copy would change by it.
bool isNews(const World& world, ServerId server, const Write& write) {
    if (write.copy != server) return true;
    const Versions* there = world.at(server).copy.find(write.row.key);
    return !there || merged(world, *there, write.row.versions) != *there;
}

}  // namespace

void stayBesideServers(World& world) {
    for (const Client& client : world.clients) {
        if (client.isPlaced || !world.cluster.partitioned) continue;
        world.cluster.machine(client.self).group =
            world.cluster.machine(client.home).group;
    }
}

void crashClient(World& world, ServerId id) {
    Client& client = world.client(id);
    if (client.asked != 0) {
        hear(world.history, client.asked, {Outcome::unknown}, world.cluster.now,
             world.setup->symbols, world.cluster.exploring);
    }
    becomeIdle(client);
    client.known.clear();
}

bool matters(const World& world, const Packet<Message>& packet) {
    const auto awaits = [&](ServerId id, Phase phase, const auto& message) {
        return isAwaited(world.client(id), phase, message.asked, message.copy);
    };
    const Message& body = packet.body;
    if (const auto* write = std::get_if<Write>(&body)) {
        return awaits(packet.from, Phase::telling, *write) ||
               isNews(world, packet.to, *write);
    }
    if (const auto* read = std::get_if<Read>(&body)) {
        return awaits(packet.from, Phase::asking, *read);
    }
    if (const auto* found = std::get_if<Found>(&body)) {
        return awaits(packet.to, Phase::asking, *found);
    }
    if (const auto* written = std::get_if<Written>(&body)) {
        return awaits(packet.to, Phase::telling, *written);
    }
    return true;
}

}  // namespace lockstep::cap
