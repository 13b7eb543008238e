// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raft/outbox.h"

// Leader election: section 5.2 of "In Search of an Understandable Consensus
// Algorithm" (Ongaro and Ousterhout, 2014), with the restriction of §5.4.1.
namespace lockstep::raft {

// The election timer of a server ran out, or the user made it so.
void electionTimeout(Server& node, Outbox& out);

// Begins a new term as its candidate. `transfer`: its leader wants it to.
void startElection(Server& node, Outbox& out, bool transfer = false);

void receive(Server& node, const RequestVote& request, ServerId candidate,
             Outbox& out);
void receive(Server& node, const VoteReply& reply, ServerId voter, Outbox& out);

// A message or reply has a term newer than the server's own.
void adoptTerm(Server& node, Term term, Outbox& out);

// Gives up candidacy or leadership.
void becomeFollower(Server& node, Outbox& out);

// The state that Figure 2 calls volatile on leaders is gone.
void forgetLeadership(Server& node);

}  // namespace lockstep::raft
