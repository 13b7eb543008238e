// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/clients.h"

#include <algorithm>

#include "raft/events.h"
#include "raft/replication.h"

namespace lockstep::raft {
namespace {

// Whoever does not lead names the leader it knows (§8).
void refuseRequest(const Server& node, Symbol command, Outbox& out) {
    if (node.transferTarget) {
        out.say(events.requestRefused,
                "{server} refuses {command}. It is handing over to {target} "
                "[dissertation 3.10].",
                node.id, command, *node.transferTarget);
    } else if (node.knownLeader) {
        out.say(events.requestRefused,
                "{server} refuses {command}. It does not lead; {leader} does, "
                "as far as it knows [§8].",
                node.id, command, *node.knownLeader);
    } else {
        out.say(events.requestRefused,
                "{server} refuses {command}. It does not lead, and knows of no "
                "leader [§8].",
                node.id, command);
    }
}

void answer(const Server& node, const PendingRead& read, Outbox& out) {
    const Symbol value = valueOf(node.store, read.key);
    if (value == Symbol::none) {
        out.say(events.readAnswered,
                "{server} answers that {key} has no value. Its state machine "
                "has applied the log up to index {index} [dissertation 6.4].",
                node.id, read.key, node.lastApplied);
    } else {
        out.say(events.readAnswered,
                "{server} answers that {key} is {value}. Its state machine has "
                "applied the log up to index {index} [dissertation 6.4].",
                node.id, read.key, value, node.lastApplied);
    }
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
// Nobody else can be elected within the least election timeout of a message
// that a majority answered, for they would not vote so soon. Until then the
// leader need not ask whether it still leads. Clocks drift, so it counts on
// that time only divided by how many times as fast as its own clock another may
// run (dissertation 6.4.1).
bool leaseHolds(const Server& node, const Outbox& out) {
    const bool leases = out.dials.reads == Reads::lease && !out.timeless;
    if (!leases || node.transferred) return false;
    const Duration lease =
        out.electionTimeout().low * usualRate / out.dials.driftBound;
    const auto heard = [&](const Progress& peer) {
        return peer.heardAt >= Time{} && out.since(peer.heardAt) < lease;
    };
    return out.isQuorum(node.configuration, loyal(node, heard));
}
// [lease]

void refuseRead(const Server& node, Symbol key, Outbox& out) {
    if (node.knownLeader) {
        out.say(events.readRefused,
                "{server} does not answer what {key} is. It does not lead; "
                "{leader} does, as far as it knows [§8].",
                node.id, key, *node.knownLeader);
    } else {
        out.say(events.readRefused,
                "{server} does not answer what {key} is. It does not lead, and "
                "knows of no leader [§8].",
                node.id, key);
    }
}

}  // namespace

// [client-request]
// The leader appends the command to its log and has the followers store it too.
// A command that was executed before is answered at once (§5.3, §8).
void request(Server& node, Symbol command, const Ticket& ticket, Outbox& out) {
    if (node.role != Role::leader || node.transferTarget) {
        refuseRequest(node, command, out);
        return;
    }
    const bool session = ticket.client != Symbol::none;
    if (session && executed(node.sessions, ticket) &&
        !out.has(Flaw::appliesTwice)) {
        out.say(events.requestAnswered,
                "{server} answers {client} at once. Its command {serial} was "
                "executed before, and must not be executed twice [§8].",
                node.id, ticket.client, ticket.serial);
        return;
    }
    Entry entry{node.currentTerm, command, false};
    entry.client = ticket.client;
    entry.serial = ticket.serial;
    node.log.append(entry);
    out.say(events.requestAccepted,
            "{server} appends {command} at index {index} in term {term}. It is "
            "committed once a majority stores it [§5.3].",
            node.id, command, node.log.lastIndex(), node.currentTerm);
    replicate(node, out);
    advanceCommit(node, out);
}
// [client-request]

// [read]
// A read needs no entry in the log, but the leader must know that it still
// leads: another may have been elected, and have committed a newer value. It
// notes how far the log is committed, which it knows only once an entry of its
// own term is committed, and waits until a majority has answered a round of
// heartbeats (dissertation 6.4, §8).
void read(Server& node, Symbol key, Outbox& out) {
    if (node.role != Role::leader) {
        refuseRead(node, key, out);
        return;
    }
    PendingRead asked{key, 0, 0, out.committed()};
    const bool certain = committedInOwnTerm(node);
    if (certain) asked.readIndex = node.commitIndex;
    if ((certain && leaseHolds(node, out)) || out.has(Flaw::readsAlone)) {
        answer(node, asked, out);
        return;
    }
    node.round += 1;
    asked.round = node.round;
    node.reads.push_back(asked);
    out.say(events.readAsked,
            "{server} is asked what {key} is. It leads, but another may have "
            "been elected since, so it first waits until its followers have "
            "answered a heartbeat [dissertation 6.4].",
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
    // Rounds rise, so the first in the list are confirmed first.
    const auto isUnsure = [&](const PendingRead& waiting) {
        const auto followed = [&](const Progress& peer) {
            return peer.round >= waiting.round;
        };
        return node.lastApplied < waiting.readIndex ||
               !out.isQuorum(node.configuration, loyal(node, followed));
    };
    const auto unsure =
        std::find_if(node.reads.begin(), node.reads.end(), isUnsure);
    for (auto ready = node.reads.begin(); ready != unsure; ++ready)
        answer(node, *ready, out);
    node.reads.erase(node.reads.begin(), unsure);
}
// [read]

void hear(Progress& peer, std::uint32_t round, Time sentAt) {
    peer.round = std::max(peer.round, round);
    peer.heardAt = std::max(peer.heardAt, sentAt);
}

}  // namespace lockstep::raft
