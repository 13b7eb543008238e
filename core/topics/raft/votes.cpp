// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/votes.h"

#include <utility>

#include "raft/events.h"
#include "raft/narration.h"

namespace lockstep::raft {

bool hasStaleLog(const RequestVote& request, const Log& log) {
    return std::pair(request.lastLogTerm, request.lastLogIndex) <
           std::pair(log.lastTerm(), log.lastIndex());
}

void sayCount(const Server& node, ServerId voter, bool granted, Outbox& out) {
    const Tally tally(node.configuration, node.votesGranted);
    const int needed = out.quorum(node.configuration.members());
    if (node.configuration.joint()) {
        out.say(events.voteCounted,
                granted
                    ? "{server} receives {voter}'s vote. It has votes from "
                      "{votes} of {servers} new and {oldVotes} of {oldServers} "
                      "old servers, and needs a quorum of each [§6]."
                    : "{server} learns that {voter} denied its vote request. "
                      "It still has votes from {votes} of {servers} new and "
                      "{oldVotes} of {oldServers} old servers, and needs "
                      "a quorum of each [§6].",
                node.id, voter, tally.votes, tally.servers, tally.oldVotes,
                tally.oldServers);
    } else {
        out.say(events.voteCounted,
                granted
                    ? "{server} receives {voter}'s vote. It now has {votes} of "
                      "the {needed} votes it needs."
                    : "{server} learns that {voter} denied its vote request. "
                      "It still has {votes} of the {needed} votes it needs.",
                node.id, voter, tally.votes, needed);
    }
    if (granted && out.has(Flaw::allMustAgree))
        sayIfWrongQuorum(node, node.votesGranted, "become the leader", out);
}

void denyVote(const Server& node, const RequestVote& request,
              ServerId candidate, Outbox& out) {
    if (request.term < node.currentTerm) {
        out.say(events.voteDenied,
                "{voter} denies {candidate}'s vote request. {voter} is already "
                "in term {term}, and the request is from the earlier term "
                "{asked} [§5.1].",
                node.id, candidate, node.currentTerm, request.term);
    } else if (node.votedFor == node.id) {
        out.say(events.voteDenied,
                "{voter} denies {candidate}'s vote request. {voter} already "
                "voted for itself in term {term} [§5.2].",
                node.id, candidate, node.currentTerm);
    } else if (node.votedFor && node.votedFor != candidate) {
        out.say(events.voteDenied,
                "{voter} denies {candidate}'s vote request. {voter} already "
                "voted for {voted} in term {term}, and a server votes only "
                "once per term [§5.2].",
                node.id, candidate, *node.votedFor, node.currentTerm);
    } else if (!hasStaleLog(request, node.log)) {
        out.say(events.voteDenied,
                {Flaw::longestLogWins,
                 "{voter} denies {candidate}'s vote request just because its "
                 "own log is longer. That log ends at index {index} in term "
                 "{term}, so a correct server would vote for {candidate}, "
                 "whose log ends in a later term [§5.4.1]."},
                node.id, candidate, node.log.lastIndex(), node.log.lastTerm());
    } else {
        out.say(events.voteDenied,
                "{voter} denies {candidate}'s vote request. {voter}'s log is "
                "more up to date: its last entry has index {index} and term "
                "{term} [§5.4.1].",
                node.id, candidate, node.log.lastIndex(), node.log.lastTerm());
    }
}

}  // namespace lockstep::raft
