// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/election.h"

#include "raft/events.h"
#include "raft/membership.h"
#include "raft/narration.h"
#include "raft/replication.h"
#include "raft/votes.h"

namespace lockstep::raft {
namespace {

// All other servers that vote.
ServerSet askedBy(const Server& node) {
    ServerSet voters = node.configuration.voters();
    voters.erase(node.id);
    return voters;
}

// [become-leader]
// A candidate that has votes from a majority becomes the leader. It starts by
// assuming that every follower's log matches its own, and sends heartbeats
// immediately so that no other server times out (§5.2, §5.3).
void becomeLeader(Server& node, Outbox& out) {
    node.role = Role::leader;
    node.knownLeader = node.id;
    node.electionTimer.stop();
    Progress fresh;
    fresh.nextIndex = node.log.lastIndex() + 1;
    node.peers.assign(out.clusterSize(), fresh);
    sayElected(node, out);

    // Leaving a joint configuration requires a committed entry from this term.
    if (out.dials.noop || node.configuration.joint()) {
        node.log.append({node.currentTerm, Symbol::none, true});
        advanceCommit(node, out);
    }
    if (node.role == Role::leader) heartbeat(node, out);
}
// [become-leader]

// [up-to-date]
// The election restriction: the candidate's last entry must have a higher term
// than the voter's, or the same term and an index at least as high (§5.4.1).
bool isUpToDate(const RequestVote& request, const Log& log, const Outbox& out) {
    if (request.lastLogTerm != log.lastTerm() &&
        !out.has(Flaw::longestLogWins)) {
        return request.lastLogTerm > log.lastTerm();
    }
    return request.lastLogIndex >= log.lastIndex();
}
// [up-to-date]

// Whether the server heard from its leader less than the least election
// timeout ago, or is the leader. By hand no time goes by; while exploring
// none is known, and nobody counts as heard.
bool hearsLeader(const Server& node, const Outbox& out) {
    if (node.role == Role::leader) return true;
    if (!node.knownLeader || out.timeless) return false;
    return out.since(node.electionTimer.started) < out.electionTimeout().low;
}

// [disregard]
// A server that has recently heard from a leader ignores vote requests, so a
// removed or disconnected server cannot disrupt the cluster. Leader leases
// depend on this rule. Leadership transfer is exempt (§6, dissertation 4.2.3,
// 6.4.1).
bool disregards(const Server& node, const RequestVote& request,
                const Outbox& out) {
    const bool leases = out.dials.reads == Reads::lease;
    if (request.transfer || !(out.dials.sticky || leases)) return false;
    // It may have heard from a leader just before it crashed.
    const bool mayHaveHeard =
        node.restarted && !out.timeless &&
        out.since(node.electionTimer.started) < out.electionTimeout().low;
    return hearsLeader(node, out) || (leases && mayHaveHeard);
}
// [disregard]

// Pre-vote (dissertation 9.6): a server that was away asks whether it could win
// before it begins a term, so that it does not depose a healthy leader.

void denyPreVote(const Server& node, const RequestVote& request,
                 ServerId candidate, Outbox& out) {
    if (request.term <= node.currentTerm) {
        out.say(events.preVoteDenied,
                "{voter} denies {candidate} a pre-vote. {voter} is already in "
                "term {term}, so the proposed term {asked} is not new "
                "[dissertation 9.6].",
                node.id, candidate, node.currentTerm, request.term);
    } else if (hearsLeader(node, out)) {
        out.say(events.preVoteDenied,
                "{voter} denies {candidate} a pre-vote. As far as {voter} "
                "knows, term {term} has a leader that was active within the "
                "minimum election timeout [dissertation 9.6].",
                node.id, candidate, node.currentTerm);
    } else if (!hasStaleLog(request, node.log)) {
        out.say(events.preVoteDenied,
                {Flaw::longestLogWins,
                 "{voter} denies {candidate} a pre-vote just because its own "
                 "log is longer. That log ends at index {index} in term "
                 "{term}, so a correct server would prefer {candidate}'s, "
                 "which ends in a later term [§5.4.1]."},
                node.id, candidate, node.log.lastIndex(), node.log.lastTerm());
    } else {
        out.say(events.preVoteDenied,
                "{voter} denies {candidate} a pre-vote. {voter}'s log is more "
                "up to date: its last entry has index {index} and term {term} "
                "[§5.4.1].",
                node.id, candidate, node.log.lastIndex(), node.log.lastTerm());
    }
}

// [start-pre-vote]
// Before it starts a new term, a server asks whether the others would vote for
// it. This does not change any server's term or vote, including its own
// (dissertation 9.6).
void startPreVote(Server& node, Outbox& out) {
    becomeFollower(node, out);
    node.role = Role::precandidate;
    node.votesGranted.insert(node.id);
    node.knownLeader.reset();
    out.restart(node.electionTimer, out.electionTimeout());
    sayPreVoteStarted(node, out);
    for (ServerId other : askedBy(node)) {
        out.send(other, RequestVote{node.currentTerm + 1, node.log.lastIndex(),
                                    node.log.lastTerm(), true, false});
    }
    const bool enough = out.isQuorum(node.configuration, node.votesGranted);
    if (enough || out.has(Flaw::countsNoVotes)) startElection(node, out);
}
// [start-pre-vote]

// [answer-pre-vote]
// A server grants a pre-vote if the proposed term is higher than its own, the
// candidate's log is at least as up to date, and it has not heard from a leader
// recently (dissertation 9.6).
void answerPreVote(Server& node, const RequestVote& request, ServerId candidate,
                   Outbox& out) {
    const bool newer = request.term > node.currentTerm;
    const bool upToDate =
        isUpToDate(request, node.log, out) || out.has(Flaw::grantsStaleLog);
    const bool granted = newer && upToDate && !hearsLeader(node, out);
    if (granted) {
        sayPreVoteGranted(node, request, candidate, out);
    } else {
        denyPreVote(node, request, candidate, out);
    }
    const Term term = granted ? request.term : node.currentTerm;
    out.send(candidate, VoteReply{term, granted, true});
}
// [answer-pre-vote]

// [count-pre-votes]
// A server starts a real election once it has pre-votes from a majority.
void countPreVote(Server& node, const VoteReply& reply, ServerId voter,
                  Outbox& out) {
    if (!reply.granted && reply.term > node.currentTerm) {
        adoptTerm(node, reply.term, out);
        return;
    }
    const bool asked = !reply.granted || reply.term == node.currentTerm + 1;
    if (node.role != Role::precandidate || !asked) {
        out.say(events.voteIgnored,
                "{server} ignores {voter}'s reply. That round of pre-votes is "
                "over.",
                node.id, voter);
        return;
    }
    if (!reply.granted) {
        node.votesDenied.insert(voter);
        out.say(events.preVoteCounted,
                "{server} learns that {voter} denied it a pre-vote.", node.id,
                voter);
        return;
    }
    node.votesGranted.insert(voter);
    const Tally tally(node.configuration, node.votesGranted);
    if (node.configuration.joint()) {
        out.say(events.preVoteCounted,
                "{server} receives a pre-vote from {voter}. It has pre-votes "
                "from {votes} of {servers} new and {oldVotes} of {oldServers} "
                "old servers, and needs a quorum of each configuration [§6].",
                node.id, voter, tally.votes, tally.servers, tally.oldVotes,
                tally.oldServers);
    } else {
        out.say(events.preVoteCounted,
                "{server} receives a pre-vote from {voter}. It now has {votes} "
                "and needs {needed}.",
                node.id, voter, tally.votes,
                out.quorum(node.configuration.members()));
    }
    sayIfWrongQuorum(node, node.votesGranted, "start an election", out);
    if (out.isQuorum(node.configuration, node.votesGranted)) {
        out.decidedBy(node.votesGranted);
        startElection(node, out);
    }
}
// [count-pre-votes]

}  // namespace

// [check-quorum]
// A leader that can reach only a minority cannot commit anything, yet its
// heartbeats stop those followers from helping to elect a replacement. It
// therefore steps down if a majority has not replied within an election timeout
// (dissertation 6.2).
void checkQuorum(Server& node, Outbox& out) {
    ServerSet heard = node.answered;
    heard.insert(node.id);
    node.answered.clear();
    sayIfWrongQuorum(node, heard, "remain the leader", out);
    if (out.isQuorum(node.configuration, heard)) {
        out.restart(node.electionTimer, out.electionTimeout());
        return;
    }
    const Tally tally(node.configuration, heard);
    if (node.configuration.joint()) {
        out.say(events.steppedDown,
                "{server} steps down. Counting itself, it heard from {heard} "
                "of {servers} new and {oldHeard} of {oldServers} old servers "
                "during the last election timeout, and CheckQuorum requires "
                "a quorum of each [dissertation 6.2].",
                node.id, tally.votes, tally.servers, tally.oldVotes,
                tally.oldServers);
    } else {
        out.say(events.steppedDown,
                "{server} steps down. Counting itself, it heard from {heard} "
                "of {servers} servers during the last election timeout, and "
                "CheckQuorum requires {needed} [dissertation 6.2].",
                node.id, tally.votes, tally.servers,
                out.quorum(node.configuration.members()));
    }
    becomeFollower(node, out);
    node.knownLeader.reset();
}
// [check-quorum]

// [start-election]
// A server that does not hear from a leader for a full election timeout becomes
// a candidate. It increments its term, votes for itself, and sends RequestVote
// to every other server (§5.2).
void startElection(Server& node, Outbox& out, bool transfer) {
    becomeFollower(node, out);
    node.currentTerm += 1;
    node.role = Role::candidate;
    node.votedFor = node.id;
    node.votesGranted.insert(node.id);
    node.knownLeader.reset();
    out.restart(node.electionTimer, out.electionTimeout());
    sayElectionStarted(node, transfer, out);
    for (ServerId other : askedBy(node)) {
        out.send(other, RequestVote{node.currentTerm, node.log.lastIndex(),
                                    node.log.lastTerm(), false, transfer});
    }
    const bool enough = out.isQuorum(node.configuration, node.votesGranted);
    if (enough || out.has(Flaw::countsNoVotes)) becomeLeader(node, out);
}
// [start-election]

void electionTimeout(Server& node, Outbox& out) {
    node.restarted = false;
    if (node.transferTarget) {
        abandonTransfer(node, out);
        return;
    }
    if (node.role == Role::leader && out.dials.checkQuorum) {
        checkQuorum(node, out);
        return;
    }
    if (node.role == Role::leader) {
        node.electionTimer.stop();
        out.say(
            events.timeoutIgnored,
            "{server} ignores the timeout. A leader does not start elections.",
            node.id);
        return;
    }
    if (!mayStand(node)) {
        node.electionTimer.stop();
        out.say(events.timeoutIgnored,
                "{server} does not start an election. It is not a voting "
                "member of the cluster [dissertation 4.2.2].",
                node.id);
        return;
    }
    if (out.dials.preVote) {
        startPreVote(node, out);
    } else {
        startElection(node, out);
    }
}

// [grant-vote]
// A server votes for at most one candidate per term: the first one to ask whose
// log is at least as up to date as its own (§5.2, §5.4.1).
void receive(Server& node, const RequestVote& request, ServerId candidate,
             Outbox& out) {
    if (request.preVote) {
        answerPreVote(node, request, candidate, out);
        return;
    }
    if (request.term > node.currentTerm && disregards(node, request, out)) {
        out.say(events.voteDenied,
                "{voter} ignores {candidate}'s vote request. {voter} has "
                "recent reason to believe that the current leader is still "
                "active [dissertation 4.2.3].",
                node.id, candidate);
        return;
    }
    if (request.term > node.currentTerm) adoptTerm(node, request.term, out);

    const bool sameTerm = request.term == node.currentTerm;
    const bool voteFree = !node.votedFor || node.votedFor == candidate;
    const bool upToDate =
        isUpToDate(request, node.log, out) || out.has(Flaw::grantsStaleLog);
    const bool granted = sameTerm && voteFree && upToDate;

    if (granted) {
        node.votedFor = candidate;
        out.restart(node.electionTimer, out.electionTimeout());
        sayVoteGranted(node, request, candidate, out);
    } else {
        denyVote(node, request, candidate, out);
    }
    out.send(candidate, VoteReply{node.currentTerm, granted});
}
// [grant-vote]

// [count-votes]
// A candidate wins as soon as a majority of the whole cluster has voted for it
// in this term. Any two majorities overlap, so two candidates cannot win the
// same term (§5.2).
void receive(Server& node, const VoteReply& reply, ServerId voter,
             Outbox& out) {
    if (reply.preVote) {
        countPreVote(node, reply, voter, out);
        return;
    }
    if (reply.term > node.currentTerm) {
        adoptTerm(node, reply.term, out);
        return;
    }
    const bool counts =
        node.role == Role::candidate && reply.term == node.currentTerm;
    if (!counts) {
        out.say(events.voteIgnored,
                "{server} ignores {voter}'s reply for term {term}. {server} is "
                "no longer a candidate in that election.",
                node.id, voter, reply.term);
        return;
    }
    (reply.granted ? node.votesGranted : node.votesDenied).insert(voter);
    sayCount(node, voter, reply.granted, out);
    if (!reply.granted) return;
    if (out.isQuorum(node.configuration, node.votesGranted)) {
        becomeLeader(node, out);
    }
}
// [count-votes]

// [adopt-term]
// Terms act as a logical clock. A server that sees a higher term adopts it and
// can vote again. A candidate or leader also steps down (§5.1).
void adoptTerm(Server& node, Term term, Outbox& out) {
    const bool stays =
        node.role == Role::leader && out.has(Flaw::ignoresNewerTerm);
    node.currentTerm = term;
    node.votedFor.reset();
    if (stays) {
        out.say(events.stepDownSkipped,
                {Flaw::ignoresNewerTerm,
                 "{server} adopts term {term} but remains the leader. It has "
                 "not won that term's election, so a correct server would step "
                 "down [§5.1]."},
                node.id, term);
        return;
    }
    node.knownLeader.reset();
    if (node.role == Role::follower) {
        out.say(events.termAdopted,
                "{server} advances to term {term}. A server always adopts a "
                "higher term when it sees one in a message [§5.1].",
                node.id, term);
        return;
    }
    out.say(events.steppedDown,
            "{server} sees term {term} and steps down. A server that sees a "
            "higher term than its own becomes a follower [§5.1].",
            node.id, term);
    becomeFollower(node, out);
}
// [adopt-term]

void becomeFollower(Server& node, Outbox& out) {
    const bool led = node.role == Role::leader;
    node.role = Role::follower;
    node.votesGranted.clear();
    node.votesDenied.clear();
    if (!node.reads.empty()) {
        out.say(events.readAbandoned,
                "{server} abandons its pending reads. It is no longer the "
                "leader, so the clients must retry [dissertation 6.4].",
                node.id);
    }
    forgetLeadership(node);
    if (led) out.restart(node.electionTimer, out.electionTimeout());
}

void forgetLeadership(Server& node) {
    node.peers.clear();
    node.heartbeatTimer.stop();
    node.round = 0;
    node.reads.clear();
    node.change.reset();
    node.transferTarget.reset();
    node.transferred = false;
    node.answered.clear();
}

}  // namespace lockstep::raft
