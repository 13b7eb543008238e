// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raft/outbox.h"

// How votes are counted, and what is said of them.
namespace lockstep::raft {

// Of those whose votes count, how many agree. While there are two sets they are
// counted in each (§6).
struct Tally {
    Tally(const Configuration& voters, ServerSet agreed)
        : votes((voters.members() & agreed).size()),
          servers(voters.members().size()),
          oldVotes((voters.old() & agreed).size()),
          oldServers(voters.old().size()) {}

    int votes;
    int servers;
    int oldVotes;
    int oldServers;
};

// What Outbox::isQuorum returns when no flaw is on.
inline bool isTrueMajority(const Server& node, ServerSet agreed) {
    const Tally tally(node.configuration, agreed);
    return 2 * tally.votes > tally.servers &&
           (!node.configuration.joint() ||
            2 * tally.oldVotes > tally.oldServers);
}

// Whether the election restriction rules out this candidate, ignoring flaws.
bool hasStaleLog(const RequestVote& request, const Log& log);

// Says that a vote came in, or did not.
void sayCount(const Server& node, ServerId voter, bool granted, Outbox& out);

// Says why a server does not vote for a candidate.
void denyVote(const Server& node, const RequestVote& request,
              ServerId candidate, Outbox& out);

}  // namespace lockstep::raft
