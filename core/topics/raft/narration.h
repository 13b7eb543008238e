// SPDX-License-Identifier: GPL-3.0-or-later
// Narrates the decisions that a flaw can change. Nothing here changes state.
#pragma once

#include "raft/outbox.h"

namespace lockstep::raft {

// Reports a decision for which the quorum in use and a majority disagree.
// `action` is a literal, such as "remain the leader".
void sayIfWrongQuorum(const Server& node, ServerSet agreed, const char* action,
                      Outbox& out);
void sayPreVoteStarted(const Server& node, Outbox& out);
void sayPreVoteGranted(const Server& node, const RequestVote& request,
                       ServerId candidate, Outbox& out);
void sayElectionStarted(const Server& node, bool transfer, Outbox& out);
void sayVoteGranted(const Server& node, const RequestVote& request,
                    ServerId candidate, Outbox& out);
void sayElected(const Server& node, Outbox& out);
void sayRequestAccepted(const Server& node, Symbol command,
                        const Ticket& ticket, Outbox& out);
void sayIfCheckSkipped(const Server& node, const AppendEntries& append,
                       ServerId leader, Outbox& out);
// A follower has just acknowledged the entries up to `index`.
void sayIfCommitDelayed(const Server& node, Index index, Outbox& out);
void sayCommitWithheld(const Server& node, Index stored, Outbox& out);
void sayCommitted(const Server& node, Outbox& out);
// Call this before the entry is executed.
void sayIfExecutedAgain(const Server& node, const Entry& entry, Outbox& out);
// A read is `confirmed` by a lease or by a round of heartbeats.
void sayReadAnswered(const Server& node, Symbol key, Symbol value,
                     bool confirmed, Outbox& out);
void sayIfChangedTooEarly(const Server& node, Outbox& out);

}  // namespace lockstep::raft
