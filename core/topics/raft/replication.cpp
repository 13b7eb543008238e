// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/replication.h"

#include <algorithm>

#include "raft/clients.h"
#include "raft/disk.h"
#include "raft/election.h"
#include "raft/events.h"
#include "raft/install_snapshot.h"
#include "raft/membership.h"
#include "raft/quorum.h"

namespace lockstep::raft {
namespace {

// [send-append]
// Entries from nextIndex on, after the index and term of the entry before
// them, so that the follower can check that its log agrees (§5.3).
void sendAppend(Server& node, ServerId follower, Outbox& out) {
    Progress& peer = node.peers[follower.index];
    if (peer.nextIndex <= node.log.snapshotIndex()) {
        sendSnapshot(node, follower, out);
        return;
    }
    AppendEntries append;
    append.term = node.currentTerm;
    append.round = node.round;
    append.sentAt = stamp(out);
    append.prevLogIndex = peer.nextIndex - 1;
    append.prevLogTerm = node.log.termAt(append.prevLogIndex);
    append.leaderCommit = node.commitIndex;
    const Index end =
        std::min(node.log.lastIndex(), append.prevLogIndex + out.dials.batch);
    for (Index index = peer.nextIndex; index <= end; ++index) {
        append.entries.push_back(node.log[index]);
    }
    peer.awaitingReply = true;
    peer.sentIndex = end;
    out.send(follower, append);
}
// [send-append]

// Sends what a follower lacks, unless it still has to answer.
void sendDue(Server& node, ServerId follower, Outbox& out) {
    const Progress& peer = node.peers[follower.index];
    const bool due = peer.nextIndex <= node.log.lastIndex();
    if (due && !peer.awaitingReply) sendAppend(node, follower, out);
}

// [pair-reply]
// At most one AppendEntries a follower is unanswered: the newest. A heartbeat
// repeats from nextIndex and takes the place of the one before, which may be
// lost; so of two replies only one is awaited, and only that one may have the
// next message sent. A reply is known by the index that it names.
bool answersNewest(const Progress& peer, const AppendReply& reply) {
    const Index expected = reply.success ? peer.sentIndex : peer.nextIndex - 1;
    return peer.awaitingReply && reply.index == expected;
}
// [pair-reply]

// [fast-back-up]
// One refusal for each conflicting term rather than for each entry: past the
// leader's own last entry of that term, or to the follower's first one.
Index afterConflict(const Log& log, const AppendReply& reply) {
    Index index = log.lastIndex();
    while (log.stores(index) && log.termAt(index) > reply.conflictTerm)
        --index;
    const bool shared =
        reply.conflictTerm > 0 && log.has(index, reply.conflictTerm);
    return shared ? index + 1 : reply.conflictIndex;
}
// [fast-back-up]

// What a follower stores it keeps, so even an old success is good news.
void learnMatch(Server& node, const AppendReply& reply, ServerId follower,
                Outbox& out) {
    Progress& peer = node.peers[follower.index];
    if (reply.index <= peer.matchIndex) {
        out.say(events.replyHeard, "{follower} answers {server}'s heartbeat.",
                follower, node.id);
        return;
    }
    peer.matchIndex = reply.index;
    peer.nextIndex = std::max(peer.nextIndex, peer.matchIndex + 1);
    out.say(events.replicated,
            "{follower} stores {server}'s log up to index {index}. {server} "
            "counts that when it commits [§5.3].",
            follower, node.id, peer.matchIndex);
    advanceCommit(node, out);
}

// [back-up]
// After a refusal nextIndex falls by one, or with the fast back-up past the
// term in conflict, but never to what is known to match (§5.3).
void backUp(Server& node, const AppendReply& reply, ServerId follower,
            Outbox& out) {
    Progress& peer = node.peers[follower.index];
    const Index back = out.dials.backsUpFast() ? afterConflict(node.log, reply)
                                               : peer.nextIndex - 1;
    peer.nextIndex = std::clamp(back, peer.matchIndex + 1, peer.nextIndex);
    out.say(events.backedUp,
            "{server} goes back to index {index} for {follower}. It is looking "
            "for the last entry on which the two logs agree [§5.3].",
            node.id, peer.nextIndex, follower);
}
// [back-up]

// What a follower's answer lets the leader do next.
void goOn(Server& node, ServerId follower, Outbox& out) {
    if (node.change && node.change->newcomers.contains(follower)) {
        continueChange(node, out);
    }
    if (node.transferTarget == follower) continueTransfer(node, out);
    if (node.role != Role::leader) return;
    answerReads(node, out);
    if (followersOf(node).contains(follower)) sendDue(node, follower, out);
}

void sayConfiguration(const Server& node, Outbox& out) {
    const Configuration& now = node.configuration;
    if (now.joint()) {
        out.say(events.configurationTaken,
                "{server} uses the joint configuration of {old} and {members} "
                "from now on. A server always uses the latest one in its log, "
                "committed or not [§6].",
                node.id, now.old(), now.members());
    } else {
        out.say(
            events.configurationTaken,
            "{server} uses the configuration {members} from now on. A server "
            "always uses the latest one in its log, committed or not [§6].",
            node.id, now.members());
    }
}

// [resolve-conflict]
// An entry that differs from the leader's at the same index is deleted, with
// all that follow it; entries that are there already stay (§5.3).
void store(Server& node, const AppendEntries& append, Outbox& out) {
    Index index = append.prevLogIndex;
    for (const Entry& entry : append.entries) {
        ++index;
        const bool replaced = index <= node.log.snapshotIndex();
        if (replaced || node.log.has(index, entry.term)) continue;
        if (index <= node.log.lastIndex()) {
            out.say(events.entriesDeleted,
                    "{server} deletes its entries from index {index} on. Its "
                    "entry there is from term {own}, and the leader's is from "
                    "term {term} [§5.3].",
                    node.id, index, node.log.termAt(index), entry.term);
            node.log.deleteFrom(index);
            if (index <= node.configurationIndex) useLatestConfiguration(node);
        }
        node.log.append(entry);
        if (entry.configuration.empty()) continue;
        node.configuration = entry.configuration;
        node.configurationIndex = index;
        sayConfiguration(node, out);
    }
    if (out.has(Flaw::cutsToMessage) && index < node.log.lastIndex() &&
        node.log.stores(index + 1)) {
        out.say(
            events.entriesDeleted,
            "{server} deletes its entries from index {index} on. The message "
            "does not have them. That rule is broken on purpose: it may be an "
            "old message [§5.3].",
            node.id, index + 1);
        node.log.deleteFrom(index + 1);
        if (index < node.configurationIndex) useLatestConfiguration(node);
    }
}
// [resolve-conflict]

// Where the logs may part, for the fast back-up at the end of §5.3: the term
// of the conflicting entry and the first index it stores for that term.
void nameConflict(const Log& log, AppendReply& reply) {
    if (reply.index > log.lastIndex()) {
        reply.conflictIndex = log.lastIndex() + 1;
        return;
    }
    reply.conflictTerm = log.termAt(reply.index);
    reply.conflictIndex = reply.index;
    while (reply.conflictIndex > log.firstIndex() &&
           log.termAt(reply.conflictIndex - 1) == reply.conflictTerm) {
        --reply.conflictIndex;
    }
}

// [learn-commit]
// A follower learns from the leader how far the log is committed, but counts
// only what it knows to match: up to the last new entry (§5.3).
void learnCommit(Server& node, const AppendEntries& append, Outbox& out) {
    const Index known = std::min(
        {append.leaderCommit, append.lastIndex(), node.log.lastIndex()});
    if (known <= node.commitIndex) return;
    node.commitIndex = known;
    out.say(events.commitLearned,
            "{server} learns that index {index} is committed. It applies what "
            "it had not applied yet [§5.3].",
            node.id, node.commitIndex);
    applyCommitted(node, out);
}
// [learn-commit]

void refuse(Server& node, AppendReply reply, ServerId leader, Outbox& out) {
    nameConflict(node.log, reply);
    out.say(events.appendRefused,
            "{server} refuses {leader}'s entries. Its log does not have the "
            "leader's entry at index {index}, which comes right before them "
            "[§5.3].",
            node.id, leader, reply.index);
    out.send(leader, reply);
}

}  // namespace

// [heartbeat]
// Heartbeats keep followers from starting elections, and repeat what may have
// been lost (§5.2, §5.3).
void heartbeat(Server& node, Outbox& out) {
    out.restart(node.heartbeatTimer,
                {out.dials.heartbeat, out.dials.heartbeat});
    if (out.dials.checkQuorum && !node.electionTimer.running) {
        out.restart(node.electionTimer, out.electionTimeout());
    }
    out.say(events.heartbeatSent,
            "{server} sends its followers a heartbeat, with the entries that "
            "each of them still lacks [§5.2].",
            node.id);
    for (ServerId other : followersOf(node))
        sendAppend(node, other, out);
}
// [heartbeat]

void replicate(Server& node, Outbox& out) {
    for (ServerId other : followersOf(node))
        sendDue(node, other, out);
}

ServerSet followersOf(const Server& node) {
    ServerSet others = node.configuration.all();
    if (node.change) {
        others = ServerSet(others.bits() | node.change->newcomers.bits());
    }
    others.erase(node.id);
    return others;
}

Time stamp(const Outbox& out) {
    return out.dials.reads == Reads::lease ? out.now() : Time{-1};
}

// [append-reply]
// The leader learns how far a follower's log matches, or that it must go back
// to find where they agree (§5.3).
void receive(Server& node, const AppendReply& reply, ServerId follower,
             Outbox& out) {
    if (reply.term > node.currentTerm) {
        adoptTerm(node, reply.term, out);
        return;
    }
    if (node.role != Role::leader || reply.term != node.currentTerm) {
        out.say(events.replyIgnored,
                "{server} ignores {follower}'s reply. It is about term {term}, "
                "and {server} no longer leads that term.",
                node.id, follower, reply.term);
        return;
    }
    Progress& peer = node.peers[follower.index];
    if (reply.disk < peer.disk) {
        out.say(events.replyIgnored,
                "{server} ignores {follower}'s reply. It is about a disk that "
                "has been lost since then.",
                node.id, follower);
        return;
    }
    hear(peer, reply.round, reply.sentAt);
    if (out.dials.checkQuorum) node.answered.insert(follower);
    if (reply.disk > peer.disk) forgetDisk(node, reply.disk, follower, out);
    const bool awaited = answersNewest(peer, reply);
    const bool tooFar =
        !reply.success && awaited && reply.index > peer.matchIndex;
    // Who refuses what it is known to store is asked again with a heartbeat.
    if (awaited && (reply.success || tooFar)) peer.awaitingReply = false;
    if (reply.success) {
        learnMatch(node, reply, follower, out);
    } else if (tooFar) {
        backUp(node, reply, follower, out);
        sendAppend(node, follower, out);
    } else {
        out.say(events.replyIgnored,
                "{server} ignores {follower}'s refusal. It answers an older "
                "message, not the newest one.",
                node.id, follower);
    }
    if (node.role == Role::leader) goOn(node, follower, out);
}
// [append-reply]

void followLeader(Server& node, ServerId leader, Outbox& out) {
    const bool stood =
        node.role == Role::candidate || node.role == Role::precandidate;
    if (stood) {
        out.say(events.steppedDown,
                "{server} gives up its election: {leader} leads term {term} "
                "[§5.2].",
                node.id, leader, node.currentTerm);
        becomeFollower(node, out);
    }
    node.knownLeader = leader;
    out.restart(node.electionTimer, out.electionTimeout());
}

// [append-entries]
// A follower appends what the leader sends only if its own log has the entry
// just before, with the same term: the consistency check (§5.3).
void receive(Server& node, const AppendEntries& append, ServerId leader,
             Outbox& out) {
    if (append.term > node.currentTerm) adoptTerm(node, append.term, out);

    AppendReply reply{
        node.currentTerm, false,    append.prevLogIndex, 0, 0, append.round,
        append.sentAt,    node.disk};
    if (append.term < node.currentTerm) {
        out.say(events.appendRefused,
                "{server} refuses {leader}'s message. It is from the older "
                "term {old}, and {server} is in term {term} [§5.1].",
                node.id, leader, append.term, node.currentTerm);
        out.send(leader, reply);
        return;
    }
    followLeader(node, leader, out);

    const bool matches = node.log.has(append.prevLogIndex, append.prevLogTerm);
    if (!matches && !out.has(Flaw::skipsConsistencyCheck)) {
        refuse(node, reply, leader, out);
        return;
    }
    const Index before = node.log.lastIndex();
    store(node, append, out);
    if (append.entries.empty()) {
        out.say(events.heartbeatHeard,
                "{server} hears {leader}'s heartbeat. Its election timer "
                "starts again [§5.2].",
                node.id, leader);
    } else if (node.log.lastIndex() != before) {
        out.say(events.entriesAppended,
                "{server} stores the leader's log up to index {index}. Its log "
                "agrees with {leader}'s up to there [§5.3].",
                node.id, node.log.lastIndex(), leader);
    }
    learnCommit(node, append, out);
    reply.success = true;
    reply.index = append.lastIndex();
    out.send(leader, reply);
}
// [append-entries]

// [commit-rule]
// An entry is committed once a majority stores it, but only entries of the
// leader's own term are committed by counting; older ones are committed with
// them, by the Log Matching Property (§5.4.2, Figure 8).
void advanceCommit(Server& node, Outbox& out) {
    const Index stored = highestOnQuorum(node, out);
    if (stored <= node.commitIndex) return;
    const bool ownTerm = node.log.termAt(stored) == node.currentTerm;
    if (!ownTerm && !out.has(Flaw::commitsOldTerm)) {
        out.say(events.commitWithheld,
                "Index {index} is stored by a majority, but {server} does not "
                "commit it. It is from term {old}, and only entries of the "
                "leader's own term {term} are committed by counting [§5.4.2].",
                stored, node.id, node.log.termAt(stored), node.currentTerm);
        return;
    }
    node.commitIndex = stored;
    const ServerSet members = node.configuration.members();
    if (node.configuration.joint()) {
        out.say(events.committed,
                "Index {index} is committed. {server} leads, and majorities of "
                "both the old servers and the new ones store it [§6].",
                node.commitIndex, node.id);
    } else {
        out.say(events.committed,
                "Index {index} is committed. {server} leads, and at least "
                "{needed} of {servers} servers store it [§5.3].",
                node.commitIndex, node.id, out.quorum(members), members.size());
    }
    applyCommitted(node, out);
    continueChange(node, out);
    answerReads(node, out);
}
// [commit-rule]

bool committedInOwnTerm(const Server& node) {
    return node.log.termAt(node.commitIndex) == node.currentTerm;
}

void openTerm(Server& node, Outbox& out) {
    if (node.log.lastTerm() == node.currentTerm) return;
    node.log.append({node.currentTerm, Symbol::none, true});
    out.say(events.termOpened,
            "{server} appends a no-op at index {index}. Until an entry of its "
            "own term is committed, it does not know how far the log is "
            "committed [dissertation 6.4].",
            node.id, node.log.lastIndex());
}

// [apply]
void applyCommitted(Server& node, Outbox& out) {
    const bool heedSerials = !out.has(Flaw::appliesTwice);
    while (node.lastApplied < node.commitIndex) {
        ++node.lastApplied;
        const Entry& entry = node.log[node.lastApplied];
        if (execute(entry, node.lastApplied, node.store, node.sessions,
                    out.symbols, heedSerials)) {
            continue;
        }
        out.say(events.duplicateSkipped,
                "{server} does not execute index {index} again. The command is "
                "{client}'s number {serial}, which was executed before [§8].",
                node.id, node.lastApplied, entry.client, entry.serial);
    }
}
// [apply]

}  // namespace lockstep::raft
