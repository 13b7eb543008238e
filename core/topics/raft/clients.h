// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raft/outbox.h"

// What clients ask: commands, and reads that see everything committed before
// they were asked. Section 8 of the paper, section 6.4 of Ongaro's
// dissertation.
namespace lockstep::raft {

// A client asks a server to run a command, in its session if it has one.
void request(Server& node, Symbol command, const Ticket& ticket, Outbox& out);

// A client asks a server for a key's value.
void read(Server& node, Symbol key, Outbox& out);

// A follower answered a message of this term: it followed this leader when
// the message reached it.
void hear(Progress& peer, std::uint32_t round, Time sentAt);

// Answers the reads whose heartbeats a majority has answered. Requires a
// leader.
void answerReads(Server& node, Outbox& out);

}  // namespace lockstep::raft
