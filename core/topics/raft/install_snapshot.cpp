// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/install_snapshot.h"

#include "raft/clients.h"
#include "raft/election.h"
#include "raft/events.h"
#include "raft/membership.h"
#include "raft/replication.h"

namespace lockstep::raft {

// [take-snapshot]
// Each server takes snapshots independently, covering only the entries it has
// applied. A snapshot contains the state machine, the index and term of the
// last entry it replaces, and the configuration at that index (§7).
void takeSnapshot(Server& node, Outbox& out) {
    const Index last = node.lastApplied;
    if (!node.log.stores(last)) {
        out.say(events.snapshotRefused,
                "{server} does not take a snapshot. It has not applied any "
                "entries after index {index}.",
                node.id, last);
        return;
    }
    const Term term = node.log.termAt(last);
    const auto latest = configurationAt(node, last);
    node.snapshot = SnapshotLink({last, term, latest.configuration,
                                  latest.index, node.store, node.sessions});
    node.log.discardUpTo(last, term);
    out.say(events.snapshotTaken,
            "{server} takes a snapshot up to index {index}. The snapshot "
            "contains the result of those entries, so {server} discards them "
            "from its log [§7].",
            node.id, last);
}
// [take-snapshot]

// [send-snapshot]
// If the leader has already discarded the next entry that a follower needs, it
// sends its snapshot instead (§7).
void sendSnapshot(Server& node, ServerId follower, Outbox& out) {
    Progress& peer = node.peers[follower.index];
    peer.awaitingReply = true;
    peer.sentIndex = node.snapshot->lastIncludedIndex;
    out.say(
        events.snapshotSent,
        "{server} sends {follower} its snapshot up to index {index}. It has "
        "already discarded the entries that {follower} needs next [§7].",
        node.id, follower, peer.sentIndex);
    out.send(follower, InstallSnapshot{node.currentTerm, node.snapshot,
                                       node.round, stamp(out)});
}
// [send-snapshot]

void restoreSnapshot(Server& node) {
    if (!node.snapshot) return;
    node.commitIndex = node.snapshot->lastIncludedIndex;
    node.lastApplied = node.snapshot->lastIncludedIndex;
    node.store = node.snapshot->store;
    node.sessions = node.snapshot->sessions;
}

// [install-snapshot]
// The snapshot replaces the follower's log. If the log contains the snapshot's
// last entry, the entries after it are kept. A snapshot that contains nothing
// new is only acknowledged (§7, Figure 13).
void receive(Server& node, const InstallSnapshot& install, ServerId leader,
             Outbox& out) {
    if (install.term > node.currentTerm) adoptTerm(node, install.term, out);
    const Snapshot& snapshot = *install.snapshot;
    const Index last = snapshot.lastIncludedIndex;
    if (install.term < node.currentTerm) {
        out.say(events.appendRefused,
                "{server} rejects {leader}'s snapshot. The request is from "
                "term {old}, and {server} is already in term {term} [§5.1].",
                node.id, leader, install.term, node.currentTerm);
        out.send(leader, SnapshotReply{node.currentTerm, 0, install.round,
                                       install.sentAt, node.disk});
        return;
    }
    followLeader(node, leader, out);
    if (last > node.commitIndex) {
        node.log.discardUpTo(last, snapshot.lastIncludedTerm);
        node.snapshot = install.snapshot;
        restoreSnapshot(node);
        useLatestConfiguration(node);
        out.say(events.snapshotInstalled,
                "{server} installs {leader}'s snapshot up to index {index}. "
                "The snapshot replaces its state machine and all entries up to "
                "that index [§7].",
                node.id, leader, last);
    } else {
        out.say(events.snapshotOld,
                "{server} does not need {leader}'s snapshot. Its own commit "
                "index is already {index} [§7].",
                node.id, leader, node.commitIndex);
    }
    out.send(leader, SnapshotReply{node.currentTerm, last, install.round,
                                   install.sentAt, node.disk});
}
// [install-snapshot]

// To the leader an installed snapshot is as good as the entries themselves.
void receive(Server& node, const SnapshotReply& reply, ServerId follower,
             Outbox& out) {
    AppendReply stored;
    stored.term = reply.term;
    stored.success = true;
    stored.index = reply.index;
    stored.round = reply.round;
    stored.sentAt = reply.sentAt;
    stored.disk = reply.disk;
    receive(node, stored, follower, out);
}

}  // namespace lockstep::raft
