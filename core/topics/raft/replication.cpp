// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/replication.h"

#include <algorithm>

#include "raft/clients.h"
#include "raft/disk.h"
#include "raft/election.h"
#include "raft/events.h"
#include "raft/install_snapshot.h"
#include "raft/membership.h"
#include "raft/narration.h"
#include "raft/quorum.h"

namespace lockstep::raft {
namespace {

// Only an impossible starting state or a flaw puts nextIndex out of range.
Progress& progressOf(Server& leader, ServerId follower) {
    Progress& peer = leader.peers[follower.index];
    peer.nextIndex = std::min(std::max(peer.nextIndex, peer.matchIndex + 1),
                              leader.log.lastIndex() + 1);
    return peer;
}

// [send-append]
// Sends the entries starting at nextIndex. The request includes the index and
// term of the preceding entry, for the follower's consistency check (§5.3).
void sendAppend(Server& node, ServerId follower, Outbox& out) {
    Progress& peer = progressOf(node, follower);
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
// The leader waits only for the reply to its latest AppendEntries to each
// follower. A heartbeat resends from nextIndex and supersedes the previous
// request, which may have been lost. Only the awaited reply, identified by its
// index, triggers the next request.
bool answersNewest(const Progress& peer, const AppendReply& reply) {
    const Index expected = reply.success ? peer.sentIndex : peer.nextIndex - 1;
    return peer.awaitingReply && reply.index == expected;
}
// [pair-reply]

// [fast-back-up]
// Fast backtracking skips a whole term per rejection. It resumes after the
// leader's last entry from the conflicting term or, if the leader has none, at
// the follower's first entry from that term.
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
        out.say(events.replyHeard,
                "{follower} acknowledges {server}'s heartbeat.", follower,
                node.id);
        return;
    }
    peer.matchIndex = reply.index;
    peer.nextIndex = std::max(peer.nextIndex, peer.matchIndex + 1);
    out.say(events.replicated,
            "{follower} acknowledges {server}'s entries up to index {index}. "
            "{server} updates its matchIndex for {follower} and checks whether "
            "it can commit more entries [§5.3].",
            follower, node.id, peer.matchIndex);
    sayIfCommitDelayed(node, peer.matchIndex, out);
    advanceCommit(node, out);
}

// [back-up]
// After a rejection, the leader decrements nextIndex, or skips the conflicting
// term with fast backtracking. It always stays above matchIndex (§5.3).
void backUp(Server& node, const AppendReply& reply, ServerId follower,
            Outbox& out) {
    Progress& peer = node.peers[follower.index];
    const Index back = out.dials.backsUpFast() ? afterConflict(node.log, reply)
                                               : peer.nextIndex - 1;
    peer.nextIndex = std::clamp(back, peer.matchIndex + 1, peer.nextIndex - 1);
    out.say(events.backedUp,
            "{server} lowers nextIndex to {index} for {follower}. It is "
            "searching for the last entry on which the two logs agree [§5.3].",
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
                "{server} switches to the joint configuration of {old} and "
                "{members}. A server always uses the latest configuration in "
                "its log, even if it is not committed [§6].",
                node.id, now.old(), now.members());
    } else {
        out.say(events.configurationTaken,
                "{server} switches to the configuration {members}. A server "
                "always uses the latest configuration in its log, even if it "
                "is not committed [§6].",
                node.id, now.members());
    }
}

// [resolve-conflict]
// If an existing entry conflicts with a new one (same index, different term),
// the follower deletes it and all later entries. Matching entries stay (§5.3).
void store(Server& node, const AppendEntries& append, Outbox& out) {
    Index index = append.prevLogIndex;
    for (const Entry& entry : append.entries) {
        ++index;
        const bool replaced = index <= node.log.snapshotIndex();
        if (replaced || node.log.has(index, entry.term)) continue;
        if (index <= node.log.lastIndex()) {
            out.say(events.entriesDeleted,
                    "{server} truncates its log, starting at index {index}. "
                    "Its entry at that index is from term {own} and conflicts "
                    "with the leader's entry from term {term} [§5.3].",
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
        out.say(events.entriesDeleted,
                {Flaw::cutsToMessage,
                 "{server} truncates its log, starting at index {index}, just "
                 "because the request ends before that index. A correct "
                 "follower would delete only entries that conflict with the "
                 "request [§5.3]."},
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
// A follower advances its commit index to the leader's, but never past the last
// entry that this request has shown to match (§5.3).
void learnCommit(Server& node, const AppendEntries& append, Outbox& out) {
    const Index known = std::min(
        {append.leaderCommit, append.lastIndex(), node.log.lastIndex()});
    if (known <= node.commitIndex) return;
    node.commitIndex = known;
    out.say(events.commitLearned,
            "{server} learns that index {index} is committed. It applies the "
            "newly committed entries to its state machine [§5.3].",
            node.id, node.commitIndex);
    applyCommitted(node, out);
}
// [learn-commit]

void refuse(Server& node, AppendReply reply, ServerId leader, Outbox& out) {
    nameConflict(node.log, reply);
    out.say(events.appendRefused,
            "{server} rejects {leader}'s AppendEntries. The consistency check "
            "failed: {server} has no matching entry at index {index} [§5.3].",
            node.id, leader, reply.index);
    out.send(leader, reply);
}

}  // namespace

// [heartbeat]
// Heartbeats stop followers from starting elections. They also resend entries
// that may have been lost (§5.2, §5.3).
void heartbeat(Server& node, Outbox& out) {
    out.restart(node.heartbeatTimer,
                {out.dials.heartbeat, out.dials.heartbeat});
    if (out.dials.checkQuorum && !node.electionTimer.running) {
        out.restart(node.electionTimer, out.electionTimeout());
    }
    out.say(events.heartbeatSent,
            "{server} sends its followers a heartbeat, which can also carry "
            "log entries [§5.2].",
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
// A successful reply tells the leader how much of the follower's log matches
// its own. After a rejection, it retries from an earlier index (§5.3).
void receive(Server& node, const AppendReply& reply, ServerId follower,
             Outbox& out) {
    if (reply.term > node.currentTerm) {
        adoptTerm(node, reply.term, out);
        return;
    }
    if (node.role != Role::leader || reply.term != node.currentTerm) {
        out.say(events.replyIgnored,
                "{server} ignores {follower}'s reply. The reply is for term "
                "{term}, and {server} is not leading that term.",
                node.id, follower, reply.term);
        return;
    }
    Progress& peer = node.peers[follower.index];
    if (reply.disk < peer.disk) {
        out.say(events.replyIgnored,
                "{server} ignores {follower}'s reply. It was sent before "
                "{follower} lost its disk.",
                node.id, follower);
        return;
    }
    hear(peer, reply.round, reply.sentAt);
    if (out.dials.checkQuorum) node.answered.insert(follower);
    if (reply.disk > peer.disk) forgetDisk(node, reply.disk, follower, out);
    const bool awaited = answersNewest(peer, reply);
    const bool tooFar =
        !reply.success && awaited && reply.index > peer.matchIndex;
    // If a follower rejects an entry it has acknowledged, wait for a heartbeat.
    if (awaited && (reply.success || tooFar)) peer.awaitingReply = false;
    if (reply.success) {
        learnMatch(node, reply, follower, out);
    } else if (tooFar) {
        backUp(node, reply, follower, out);
        sendAppend(node, follower, out);
    } else {
        out.say(events.replyIgnored,
                "{server} ignores {follower}'s rejection. It refers to an "
                "earlier request.",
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
                "{server} steps down because {leader} is the leader of term "
                "{term} [§5.2].",
                node.id, leader, node.currentTerm);
        becomeFollower(node, out);
    }
    // A second leader of this term may be about to hear of new members.
    if (node.role == Role::leader) node.peers.resize(out.clusterSize());
    node.knownLeader = leader;
    out.restart(node.electionTimer, out.electionTimeout());
}

// [append-entries]
// The consistency check: a follower accepts new entries only if its log has an
// entry at prevLogIndex whose term is prevLogTerm (§5.3).
void receive(Server& node, const AppendEntries& append, ServerId leader,
             Outbox& out) {
    if (append.term > node.currentTerm) adoptTerm(node, append.term, out);

    AppendReply reply{
        node.currentTerm, false,    append.prevLogIndex, 0, 0, append.round,
        append.sentAt,    node.disk};
    if (append.term < node.currentTerm) {
        out.say(
            events.appendRefused,
            "{server} rejects {leader}'s AppendEntries. The request is from "
            "term {old}, and {server} is already in term {term} [§5.1].",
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
    sayIfCheckSkipped(node, append, leader, out);
    const Index before = node.log.lastIndex();
    store(node, append, out);
    if (append.entries.empty() && node.role == Role::leader) {
        out.say(events.heartbeatHeard,
                "{server} receives {leader}'s heartbeat. Both servers are "
                "leaders of the same term.",
                node.id, leader);
    } else if (append.entries.empty()) {
        out.say(events.heartbeatHeard,
                "{server} receives {leader}'s heartbeat. It resets its "
                "election timer [§5.2].",
                node.id, leader);
    } else if (node.log.lastIndex() != before) {
        out.say(events.entriesAppended,
                "{server} appends entries up to index {index}. It then "
                "acknowledges them to {leader} [§5.3].",
                node.id, node.log.lastIndex(), leader);
    }
    learnCommit(node, append, out);
    reply.success = true;
    reply.index = append.lastIndex();
    out.send(leader, reply);
}
// [append-entries]

// [commit-rule]
// The leader commits an entry from its current term once a majority has stored
// it. Entries from earlier terms are never committed by counting replicas. They
// are committed indirectly, along with a later entry (§5.4.2, Figure 8).
void advanceCommit(Server& node, Outbox& out) {
    const Index stored = highestOnQuorum(node, out);
    if (stored <= node.commitIndex) return;
    const bool ownTerm = node.log.termAt(stored) == node.currentTerm;
    if (!ownTerm && !out.has(Flaw::commitsOldTerm)) {
        sayCommitWithheld(node, stored, out);
        return;
    }
    node.commitIndex = stored;
    sayCommitted(node, out);
    applyCommitted(node, out);
    continueChange(node, out);
    answerReads(node, out);
}
// [commit-rule]

bool committedInOwnTerm(const Server& node) {
    return node.log.has(node.commitIndex, node.currentTerm);
}

void openTerm(Server& node, Outbox& out) {
    if (node.log.lastTerm() == node.currentTerm) return;
    node.log.append({node.currentTerm, Symbol::none, true});
    out.say(events.termOpened,
            "{server} appends a no-op at index {index}. A new leader cannot be "
            "sure which entries are committed until it commits one from its "
            "own term [dissertation 6.4].",
            node.id, node.log.lastIndex());
}

// [apply]
void applyCommitted(Server& node, Outbox& out) {
    const bool heedSerials = !out.has(Flaw::appliesTwice);
    const Index last = std::min(node.commitIndex, node.log.lastIndex());
    while (node.lastApplied < last) {
        ++node.lastApplied;
        const Entry& entry = node.log[node.lastApplied];
        sayIfExecutedAgain(node, entry, out);
        if (execute(entry, node.lastApplied, node.store, node.sessions,
                    out.symbols, heedSerials)) {
            continue;
        }
        out.say(events.duplicateSkipped,
                "{server} skips the duplicate command at index {index}. It has "
                "already executed {client}'s command {serial} [§8].",
                node.id, node.lastApplied, entry.client, entry.serial);
    }
}
// [apply]

}  // namespace lockstep::raft
