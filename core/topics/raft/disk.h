// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raft/outbox.h"

// What a server has on disk, and how that is lost.
namespace lockstep::raft {

// Its disk is empty now. What remains is what it was set up with.
void wipe(Server& node);

// What a server had stored before it did something. Only where a rule is broken
// does anybody ask: the flaw answers-before-disk.
class BeforeDisk {
public:
    BeforeDisk(const World& world, const Server& node);

    // Notes what a crash would undo now.
    void note(Server& node, bool answered) const {
        if (stored_) noteOpen(node, answered);
    }

private:
    void noteOpen(Server& node, bool answered) const;

    SharedOrNone<Stored> stored_;
};

// What a crash takes of what the server had stored.
void loseUnsaved(Server& node, Outbox& out);

// A follower has another disk: the leader forgets what the old one stored.
void forgetDisk(Server& node, std::uint32_t disk, ServerId follower,
                Outbox& out);

}  // namespace lockstep::raft
