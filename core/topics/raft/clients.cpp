// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/clients.h"

#include <algorithm>

#include "raft/events.h"
#include "raft/narration.h"
#include "raft/replication.h"

namespace lockstep::raft {
namespace {

// Whoever does not lead names the leader it knows (§8).
void refuseRequest(const Server& node, Symbol command, Outbox& out) {
    if (node.transferTarget) {
        out.say(events.requestRefused,
                "{server} rejects {command}. It is transferring leadership to "
                "{target} [dissertation 3.10].",
                node.id, command, *node.transferTarget);
    } else if (node.knownLeader) {
        out.say(events.requestRefused,
                "{server} rejects {command}. It is not the leader, so it "
                "redirects the client to {leader} [§8].",
                node.id, command, *node.knownLeader);
    } else {
        out.say(events.requestRefused,
                "{server} rejects {command}. It is not the leader and does not "
                "know which server is [§8].",
                node.id, command);
    }
}

void answer(const Server& node, const PendingRead& read, bool confirmed,
            Outbox& out) {
    const Symbol value = valueOf(node.store, read.key);
    sayReadAnswered(node, read.key, value, confirmed, out);
    out.answer(read, value);
}

// The leader itself, and those of its configuration of which this holds.
template <class Holds>
ServerSet loyal(const Server& node, Holds holds) {
    ServerSet servers;
    for (ServerId id : node.configuration.all()) {
        if (holds(node.peers[id.index])) servers.insert(id);
    }
    servers.insert(node.id);
    return servers;
}

// [lease]
// After a majority acknowledges a heartbeat, those servers will not vote for
// the minimum election timeout, so no other leader can be elected. During this
// lease, the leader can serve reads without contacting them. The lease is
// divided by the maximum clock drift factor (dissertation 6.4.1).
bool leaseHolds(const Server& node, Outbox& out) {
    const bool leases = out.dials.reads == Reads::lease && !out.timeless;
    if (!leases || node.transferred) return false;
    const Duration lease =
        out.minElectionTimeout() * usualRate / out.dials.driftBound;
    const auto heard = [&](const Progress& peer) {
        return peer.heardAt >= Time{} && out.since(peer.heardAt) < lease;
    };
    const ServerSet agreed = loyal(node, heard);
    sayIfWrongQuorum(node, agreed, "rely on its lease", out);
    return out.isQuorum(node.configuration, agreed);
}
// [lease]

void refuseRead(const Server& node, Symbol key, Outbox& out) {
    if (node.knownLeader) {
        out.say(events.readRefused,
                "{server} rejects the read of {key}. It is not the leader, so "
                "it redirects the client to {leader} [§8].",
                node.id, key, *node.knownLeader);
    } else {
        out.say(events.readRefused,
                "{server} rejects the read of {key}. It is not the leader and "
                "does not know which server is [§8].",
                node.id, key);
    }
}

}  // namespace

// [client-request]
// The leader appends the command to its log and replicates it to the followers.
// If the command has already been executed, the leader responds immediately
// (§5.3, §8).
void request(Server& node, Symbol command, const Ticket& ticket, Outbox& out) {
    if (node.role != Role::leader || node.transferTarget) {
        refuseRequest(node, command, out);
        return;
    }
    const bool session = ticket.client != Symbol::none;
    if (session && executed(node.sessions, ticket) &&
        !out.has(Flaw::appliesTwice)) {
        out.say(events.requestAnswered,
                "{server} responds to {client} immediately. The session shows "
                "that command {serial} was already executed, so this request "
                "is a duplicate [§8].",
                node.id, ticket.client, ticket.serial);
        return;
    }
    Entry entry{node.currentTerm, command, false};
    entry.client = ticket.client;
    entry.serial = ticket.serial;
    node.log.append(entry);
    sayRequestAccepted(node, command, ticket, out);
    replicate(node, out);
    advanceCommit(node, out);
}
// [client-request]

// [read]
// ReadIndex: a read needs no log entry, but a newer leader may have committed a
// newer value. The leader records its commit index, which is reliable only once
// it has committed an entry from its own term. It then waits for a majority to
// acknowledge a round of heartbeats (dissertation 6.4, §8).
void read(Server& node, Symbol key, Outbox& out) {
    if (node.role != Role::leader) {
        refuseRead(node, key, out);
        return;
    }
    PendingRead asked{key, 0, 0, out.committed()};
    const bool certain = committedInOwnTerm(node);
    if (certain) asked.readIndex = node.commitIndex;
    const bool leased = certain && leaseHolds(node, out);
    if (leased || out.has(Flaw::readsAlone)) {
        answer(node, asked, leased, out);
        return;
    }
    node.round += 1;
    asked.round = node.round;
    node.reads.push_back(asked);
    out.say(
        events.readAsked,
        out.usesMajority()
            ? "{server} receives a read of {key}. Before it responds, it "
              "confirms that it is still the leader by exchanging heartbeats "
              "with a majority [dissertation 6.4]."
            : "{server} receives a read of {key} and sends a round of "
              "heartbeats [dissertation 6.4].",
        node.id, key);
    if (!certain) openTerm(node, out);
    heartbeat(node, out);
    advanceCommit(node, out);
    answerReads(node, out);
}

void answerReads(Server& node, Outbox& out) {
    if (node.reads.empty() || !committedInOwnTerm(node)) return;
    for (PendingRead& waiting : node.reads) {
        if (waiting.readIndex == 0) waiting.readIndex = node.commitIndex;
    }
    // Round numbers increase, so reads are confirmed in the order they arrived.
    const auto isUnsure = [&](const PendingRead& waiting) {
        const auto followed = [&](const Progress& peer) {
            return peer.round >= waiting.round;
        };
        if (node.lastApplied < waiting.readIndex) return true;
        const ServerSet agreed = loyal(node, followed);
        sayIfWrongQuorum(node, agreed, "answer the read", out);
        return !out.isQuorum(node.configuration, agreed);
    };
    const auto unsure =
        std::find_if(node.reads.begin(), node.reads.end(), isUnsure);
    for (auto ready = node.reads.begin(); ready != unsure; ++ready)
        answer(node, *ready, /*confirmed=*/true, out);
    node.reads.erase(node.reads.begin(), unsure);
}
// [read]

void hear(Progress& peer, std::uint32_t round, Time sentAt) {
    peer.round = std::max(peer.round, round);
    peer.heardAt = std::max(peer.heardAt, sentAt);
}

}  // namespace lockstep::raft
