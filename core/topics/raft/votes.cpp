// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/votes.h"

#include "raft/events.h"

namespace lockstep::raft {

void sayCount(const Server& node, ServerId voter, bool granted, Outbox& out) {
    const Tally tally(node.configuration, node.votesGranted);
    const int needed = out.quorum(node.configuration.members());
    if (node.configuration.joint()) {
        out.say(
            events.voteCounted,
            granted
                ? "{server} gets a yes from {voter}. It has the votes of "
                  "{votes} of {servers} new and {oldVotes} of {oldServers} old "
                  "servers, and needs a majority of each [§6]."
                : "{server} gets a no from {voter}. It still has the votes of "
                  "{votes} of {servers} new and {oldVotes} of {oldServers} old "
                  "servers, and needs a majority of each [§6].",
            node.id, voter, tally.votes, tally.servers, tally.oldVotes,
            tally.oldServers);
    } else {
        out.say(events.voteCounted,
                granted ? "{server} gets a yes from {voter}. It has {votes} of "
                          "the {needed} votes it needs."
                        : "{server} gets a no from {voter}. It still has "
                          "{votes} of the {needed} votes it needs.",
                node.id, voter, tally.votes, needed);
    }
}

void denyVote(const Server& node, const RequestVote& request,
              ServerId candidate, Outbox& out) {
    if (request.term < node.currentTerm) {
        out.say(
            events.voteDenied,
            "{voter} denies {candidate} its vote. It is in term {term} "
            "already, and {candidate} asks for the older term {asked} [§5.1].",
            node.id, candidate, node.currentTerm, request.term);
    } else if (node.votedFor == node.id) {
        out.say(events.voteDenied,
                "{voter} denies {candidate} its vote. It was a candidate too, "
                "and voted for itself in term {term} [§5.2].",
                node.id, candidate, node.currentTerm);
    } else if (node.votedFor && node.votedFor != candidate) {
        out.say(events.voteDenied,
                "{voter} denies {candidate} its vote. It voted for {voted} in "
                "term {term}, and a server has one vote a term [§5.2].",
                node.id, candidate, *node.votedFor, node.currentTerm);
    } else {
        out.say(events.voteDenied,
                "{voter} denies {candidate} its vote. Its own log is more up "
                "to date: it ends at index {index} of term {term} [§5.4.1].",
                node.id, candidate, node.log.lastIndex(), node.log.lastTerm());
    }
}

}  // namespace lockstep::raft
