// SPDX-License-Identifier: GPL-3.0-or-later
#include "detector/lease.h"

#include <algorithm>

#include "detector/events.h"

namespace lockstep::detector {

void requestLease(World& world, ServerId id, const Playing& playing) {
    world.at(id).client.status = ClientStatus::requesting;
    Outbox<Message> out(world.cluster, id, playing);
    out.say(events.requested, "{client} asks the lock service for the lease.",
            id);
    out.send(lockServer, LeaseRequest{world.cluster.now});
}

// [grant]
// Each new lease gets a higher fencing token. A renewal keeps its token.
void receive(World& world, const Packet<Message>& packet,
             const LeaseRequest& request, const Playing& playing) {
    LockService& lock = world.lock;
    Outbox<Message> out(world.cluster, lockServer, playing);
    if (lock.holder && *lock.holder != packet.from) {
        out.say(events.denied,
                "The lock service denies {client}'s request. The lease of "
                "{holder} has not expired yet.",
                packet.from, *lock.holder);
        out.send(packet.from, LeaseDenial{});
        return;
    }
    // A renewal never shortens a lease, even if the setting was lowered.
    const Duration length = world.settings.lease;
    if (!lock.holder || lock.expiry.due < world.cluster.now + length)
        out.restart(lock.expiry, length);
    if (lock.holder) {
        out.say(events.renewed,
                "The lock service renews {client}'s lease for {time}. The "
                "fencing token is still {token}.",
                packet.from, length, lock.token);
    } else {
        lock.holder = packet.from;
        ++lock.token;
        out.say(events.granted,
                "The lock service grants {client} the lease, with token "
                "{token}. It expires in {time} unless the client renews it.",
                packet.from, lock.token, length);
    }
    out.send(packet.from, LeaseGrant{lock.token, request.requested, length});
}
// [grant]

// [expire]
// The lock service does not need the holder's consent, and does not tell it.
void expireLease(World& world, const Playing& playing) {
    LockService& lock = world.lock;
    Outbox<Message>(world.cluster, lockServer, playing)
        .say(events.expired,
             "{client}'s lease expires. The lock service cannot tell whether "
             "the client has crashed or is only slow.",
             lock.holder.value_or(lockServer));
    lock.holder.reset();
    lock.expiry.stop();
}
// [expire]

// The client counts from when it sent the request, so that its estimate runs
// out no later than the lease does.
void receive(World& world, const Packet<Message>& packet,
             const LeaseGrant& grant, const Playing& playing) {
    Client& client = world.at(packet.to).client;
    Outbox<Message> out(world.cluster, packet.to, playing);
    const Time end = grant.requested + grant.length;
    if (client.status == ClientStatus::requesting)
        client.status = ClientStatus::idle;
    if (grant.token < client.token || end <= world.cluster.now) {
        out.say(events.ignored, "{client} ignores a grant that is out of date.",
                packet.to);
        return;
    }
    client.token = grant.token;
    client.lease = {true, grant.requested, end, 0};
    out.say(events.answerReceived,
            "{client} receives the lease and token {token}.", packet.to,
            grant.token);
}

void receive(World& world, const Packet<Message>& packet, const LeaseDenial&,
             const Playing& playing) {
    world.at(packet.to).client.status = ClientStatus::denied;
    Outbox<Message>(world.cluster, packet.to, playing)
        .say(events.answerReceived,
             "{client} learns that another client holds the lease.", packet.to);
}

// [check-then-write]
// The client has just checked that its lease is valid. However short the time
// until the write is sent, the process can pause during it.
void beginWrite(World& world, ServerId id, const Playing& playing) {
    Client& client = world.at(id).client;
    client.writeToken = client.token;
    Outbox<Message> out(world.cluster, id, playing);
    out.restart(client.write, writePreparation);
    out.say(events.checked,
            "{client} checks its lease and prepares a write. According to its "
            "clock, the lease is still valid.",
            id);
}

void sendWrite(World& world, ServerId id, const Playing& playing) {
    Client& client = world.at(id).client;
    client.write.stop();
    client.status = ClientStatus::writing;
    Outbox<Message> out(world.cluster, id, playing);
    out.say(events.writeSent,
            "{client} sends its write with token {token}. It relies on its "
            "earlier check of the lease.",
            id, client.writeToken);
    out.send(storageServer, WriteRequest{client.writeToken});
}
// [check-then-write]

// [fence]
// Storage remembers the highest token that it has accepted, and rejects any
// write with a lower one. It needs no clock and never asks the lock service.
void receive(World& world, const Packet<Message>& packet,
             const WriteRequest& write, const Playing& playing) {
    Storage& storage = world.storage;
    const std::uint32_t highest = storage.highestToken;
    const bool isStale = write.token < highest;
    const bool accepts = !isStale || world.flaws.has(Flaw::noFencing);
    storage.previous = storage.latest;
    storage.latest = StoredWrite{packet.from, write.token, highest, accepts};
    ++(accepts ? storage.accepted : storage.rejected);
    if (accepts) {
        storage.writer = packet.from;
        storage.highestToken = std::max(highest, write.token);
    }
    Outbox<Message> out(world.cluster, storageServer, playing);
    if (!accepts) {
        out.say(events.fenced,
                "Storage rejects {client}'s write. Its token, {token}, is "
                "lower than {highest}, the highest that storage has seen.",
                packet.from, write.token, highest);
    } else if (isStale) {
        ++storage.stale;
        out.say(events.overwritten,
                {Flaw::noFencing,
                 "Storage accepts {client}'s stale write, which overwrites "
                 "newer data. Token {token} is lower than {highest}, so "
                 "storage that checked fencing tokens would reject it."},
                packet.from, write.token, highest);
    } else {
        out.say(events.written,
                "Storage accepts {client}'s write with token {token}.",
                packet.from, write.token);
    }
    out.send(packet.from, WriteResponse{write.token, accepts});
}
// [fence]

void receive(World& world, const Packet<Message>& packet,
             const WriteResponse& response, const Playing& playing) {
    Client& client = world.at(packet.to).client;
    Outbox<Message> out(world.cluster, packet.to, playing);
    if (response.accepted) {
        client.status = ClientStatus::accepted;
        out.say(events.answerReceived,
                "{client} learns that its write was accepted.", packet.to);
        return;
    }
    client.status = ClientStatus::rejected;
    if (response.token == client.token) client.lease.stop();
    out.say(events.answerReceived,
            "{client} learns that its write was rejected. A newer lease has "
            "replaced the one with token {token}.",
            packet.to, response.token);
}

}  // namespace lockstep::detector
