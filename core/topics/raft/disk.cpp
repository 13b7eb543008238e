// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/disk.h"

#include "raft/events.h"
#include "raft/membership.h"

namespace lockstep::raft {
namespace {

bool sameVote(const Stored& before, const Server& node) {
    return before.currentTerm == node.currentTerm &&
           before.votedFor == node.votedFor;
}

bool sameLog(const Stored& before, const Server& node) {
    return before.log == node.log && before.snapshot == node.snapshot;
}

}  // namespace

void wipe(Server& node) {
    node.currentTerm = 0;
    node.votedFor.reset();
    node.log = {};
    node.snapshot = {};
    node.unsaved = {};
    ++node.disk;
    useLatestConfiguration(node);
}

BeforeDisk::BeforeDisk(const World& world, const Server& node) {
    if (!world.has(Flaw::answersBeforeDisk)) return;
    stored_ = SharedOrNone<Stored>(
        {node.currentTerm, node.votedFor, node.log, node.snapshot, true, true});
}

// What an earlier answer left open is on disk by the next one. What is written
// besides is there at once, and with it all that it follows on.
void BeforeDisk::noteOpen(Server& node, bool answered) const {
    Stored open = *stored_;
    open.voteIsOpen = !sameVote(open, node);
    open.logIsOpen = !sameLog(open, node);
    if (!answered) {
        if (!node.unsaved) return;
        const Stored& before = *node.unsaved;
        const bool vote = before.voteIsOpen && !open.voteIsOpen;
        const bool log = before.logIsOpen && !open.logIsOpen;
        open = before;
        open.voteIsOpen = vote;
        open.logIsOpen = log;
    }
    node.unsaved = {};
    if (open.voteIsOpen || open.logIsOpen) {
        node.unsaved = SharedOrNone<Stored>(open);
    }
}

void loseUnsaved(Server& node, Outbox& out) {
    if (!node.unsaved) return;
    const Stored before = *node.unsaved;
    node.unsaved = {};
    if (before.voteIsOpen) {
        node.currentTerm = before.currentTerm;
        node.votedFor = before.votedFor;
    }
    if (before.logIsOpen) {
        node.log = before.log;
        node.snapshot = before.snapshot;
        useLatestConfiguration(node);
    }
    out.say(events.answerForgotten,
            {Flaw::answersBeforeDisk,
             "{server} loses a write that it had already acknowledged. A "
             "correct server would have saved its term, vote, and log to disk "
             "before replying [Figure 2]."},
            node.id);
}

void forgetDisk(Server& node, std::uint32_t disk, ServerId follower,
                Outbox& out) {
    Progress& peer = node.peers[follower.index];
    out.say(events.diskReplaced,
            "{server} resets its matchIndex for {follower}. {follower} lost "
            "its disk and restarted with an empty log.",
            node.id, follower);
    peer.matchIndex = 0;
    peer.disk = disk;
}

}  // namespace lockstep::raft
