// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/election.h"

#include "raft/events.h"
#include "raft/membership.h"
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
// A candidate with votes from a majority leads its term. For each follower it
// guesses that the log matches to the end, and it announces itself at once,
// before anyone else times out (§5.2, §5.3).
void becomeLeader(Server& node, Outbox& out) {
    node.role = Role::leader;
    node.knownLeader = node.id;
    node.electionTimer.stop();
    Progress fresh;
    fresh.nextIndex = node.log.lastIndex() + 1;
    node.peers.assign(out.clusterSize(), fresh);
    const Tally tally(node.configuration, node.votesGranted);
    if (node.configuration.joint()) {
        out.say(events.leaderElected,
                "{server} leads term {term}. It has the votes of {votes} of "
                "{servers} new and {oldVotes} of {oldServers} old servers, a "
                "majority of each [§6].",
                node.id, node.currentTerm, tally.votes, tally.servers,
                tally.oldVotes, tally.oldServers);
    } else {
        out.say(events.leaderElected,
                "{server} leads term {term}. It has {votes} of {servers} votes "
                "and needs {needed} [§5.2].",
                node.id, node.currentTerm, tally.votes, tally.servers,
                out.quorum(node.configuration.members()));
    }

    // A joint configuration is left once an entry of this term is committed.
    if (out.dials.noop || node.configuration.joint()) {
        node.log.append({node.currentTerm, Symbol::none, true});
        advanceCommit(node, out);
    }
    if (node.role == Role::leader) heartbeat(node, out);
}
// [become-leader]

// [up-to-date]
// A log is up to date if its last term is later than the voter's, or the same
// and it is at least as long (§5.4.1).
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
// A server that hears from a leader takes no part in an election, so that one
// which was removed, or was away, cannot depose it. A leader that answers
// reads by its lease relies on that. It does not hold where the leader itself
// wants another (§6, dissertation 4.2.3, 6.4.1).
bool disregards(const Server& node, const RequestVote& request,
                const Outbox& out) {
    const bool leases = out.dials.reads == Reads::lease;
    if (request.transfer || !(out.dials.sticky || leases)) return false;
    // It may have heard a leader just before it crashed.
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
                "{voter} would not vote for {candidate}. It is in term {term} "
                "already, and {candidate} would begin term {asked} "
                "[dissertation 9.6].",
                node.id, candidate, node.currentTerm, request.term);
    } else if (hearsLeader(node, out)) {
        out.say(events.preVoteDenied,
                "{voter} would not vote for {candidate}. Term {term} has a "
                "leader from which it heard less than an election timeout ago "
                "[dissertation 9.6].",
                node.id, candidate, node.currentTerm);
    } else {
        out.say(events.preVoteDenied,
                "{voter} would not vote for {candidate}. Its own log is more "
                "up to date: it ends at index {index} of term {term} [§5.4.1].",
                node.id, candidate, node.log.lastIndex(), node.log.lastTerm());
    }
}

// [start-pre-vote]
// Before it begins a new term, a server asks whether the others would vote
// for it. Nobody's term or vote changes by that, not even its own
// (dissertation 9.6).
void startPreVote(Server& node, Outbox& out) {
    becomeFollower(node, out);
    node.role = Role::precandidate;
    node.votesGranted.insert(node.id);
    node.knownLeader.reset();
    out.restart(node.electionTimer, out.electionTimeout());
    out.say(events.preVoteStarted,
            "{server} asks whether it could win term {term}. Its election "
            "timeout ran out without a word from a leader, but it begins the "
            "term only if a majority would vote for it [dissertation 9.6].",
            node.id, node.currentTerm + 1);
    for (ServerId other : askedBy(node)) {
        out.send(other, RequestVote{node.currentTerm + 1, node.log.lastIndex(),
                                    node.log.lastTerm(), true, false});
    }
    const bool enough = out.isQuorum(node.configuration, node.votesGranted);
    if (enough || out.has(Flaw::countsNoVotes)) startElection(node, out);
}
// [start-pre-vote]

// [answer-pre-vote]
// A server would vote for a candidate of a newer term whose log is at least as
// up to date as its own, unless it hears from a leader (dissertation 9.6).
void answerPreVote(Server& node, const RequestVote& request, ServerId candidate,
                   Outbox& out) {
    const bool newer = request.term > node.currentTerm;
    const bool upToDate =
        isUpToDate(request, node.log, out) || out.has(Flaw::grantsStaleLog);
    const bool granted = newer && upToDate && !hearsLeader(node, out);
    if (granted) {
        out.say(events.preVoteGranted,
                "{voter} would vote for {candidate} in term {term}. It hears "
                "from no leader, and {candidate}'s log is at least as up to "
                "date as its own [dissertation 9.6].",
                node.id, candidate, request.term);
    } else {
        denyPreVote(node, request, candidate, out);
    }
    const Term term = granted ? request.term : node.currentTerm;
    out.send(candidate, VoteReply{term, granted, true});
}
// [answer-pre-vote]

// [count-pre-votes]
// With a majority behind it a server begins the term it asked about.
void countPreVote(Server& node, const VoteReply& reply, ServerId voter,
                  Outbox& out) {
    if (!reply.granted && reply.term > node.currentTerm) {
        adoptTerm(node, reply.term, out);
        return;
    }
    const bool asked = !reply.granted || reply.term == node.currentTerm + 1;
    if (node.role != Role::precandidate || !asked) {
        out.say(events.voteIgnored,
                "{server} ignores {voter}'s answer. It is no longer asking.",
                node.id, voter);
        return;
    }
    if (!reply.granted) {
        node.votesDenied.insert(voter);
        out.say(events.preVoteCounted,
                "{server} hears that {voter} would not vote for it.", node.id,
                voter);
        return;
    }
    node.votesGranted.insert(voter);
    const Tally tally(node.configuration, node.votesGranted);
    if (node.configuration.joint()) {
        out.say(events.preVoteCounted,
                "{server} hears that {voter} would vote for it. That makes "
                "{votes} of {servers} new and {oldVotes} of {oldServers} old "
                "servers, and it needs a majority of each [§6].",
                node.id, voter, tally.votes, tally.servers, tally.oldVotes,
                tally.oldServers);
    } else {
        out.say(events.preVoteCounted,
                "{server} hears that {voter} would vote for it. That makes "
                "{votes} of the {needed} that it needs.",
                node.id, voter, tally.votes,
                out.quorum(node.configuration.members()));
    }
    if (out.isQuorum(node.configuration, node.votesGranted)) {
        startElection(node, out);
    }
}
// [count-pre-votes]

}  // namespace

// [check-quorum]
// A leader that reaches only a minority can commit nothing, and its heartbeats
// keep that minority from electing another. So it steps down when no majority
// answers it for an election timeout (dissertation 6.2).
void checkQuorum(Server& node, Outbox& out) {
    ServerSet heard = node.answered;
    heard.insert(node.id);
    node.answered.clear();
    if (out.isQuorum(node.configuration, heard)) {
        out.restart(node.electionTimer, out.electionTimeout());
        return;
    }
    const Tally tally(node.configuration, heard);
    if (node.configuration.joint()) {
        out.say(events.steppedDown,
                "{server} steps down. Counting itself, it was in touch with "
                "{heard} of {servers} new and {oldHeard} of {oldServers} old "
                "servers during the last election timeout, and a leader needs "
                "a majority of each [dissertation 6.2].",
                node.id, tally.votes, tally.servers, tally.oldVotes,
                tally.oldServers);
    } else {
        out.say(events.steppedDown,
                "{server} steps down. Counting itself, it was in touch with "
                "{heard} of {servers} servers during the last election "
                "timeout, and a leader needs {needed} [dissertation 6.2].",
                node.id, tally.votes, tally.servers,
                out.quorum(node.configuration.members()));
    }
    becomeFollower(node, out);
    node.knownLeader.reset();
}
// [check-quorum]

// [start-election]
// A server that hears from no leader for a whole election timeout assumes
// there is none. It begins a new term, votes for itself and asks every other
// server for its vote (§5.2).
void startElection(Server& node, Outbox& out, bool transfer) {
    becomeFollower(node, out);
    node.currentTerm += 1;
    node.role = Role::candidate;
    node.votedFor = node.id;
    node.votesGranted.insert(node.id);
    node.knownLeader.reset();
    out.restart(node.electionTimer, out.electionTimeout());
    if (transfer) {
        out.say(events.electionStarted,
                "{server} starts an election for term {term}. Its leader told "
                "it to take over [dissertation 3.10].",
                node.id, node.currentTerm);
    } else {
        out.say(events.electionStarted,
                "{server} starts an election for term {term}. Its election "
                "timeout ran out without a word from a leader, so it votes for "
                "itself and asks the others [§5.2].",
                node.id, node.currentTerm);
    }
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
            "{server} leads, so it has no election timeout. Nothing changes.",
            node.id);
        return;
    }
    if (!mayStand(node)) {
        node.electionTimer.stop();
        out.say(events.timeoutIgnored,
                "{server} does not start an election. It is not one of the "
                "servers that vote [dissertation 4.2.2].",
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
// A server gives one vote in each term, first come, first served, and only to
// a candidate whose log is at least as up to date as its own (§5.2, §5.4.1).
void receive(Server& node, const RequestVote& request, ServerId candidate,
             Outbox& out) {
    if (request.preVote) {
        answerPreVote(node, request, candidate, out);
        return;
    }
    if (request.term > node.currentTerm && disregards(node, request, out)) {
        out.say(events.voteDenied,
                "{voter} ignores {candidate}'s request for a vote. It heard "
                "from its leader less than an election timeout ago "
                "[dissertation 4.2.3].",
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
        out.say(events.voteGranted,
                "{voter} votes for {candidate} in term {term}. Its vote was "
                "free, and {candidate}'s log is at least as up to date as its "
                "own [§5.4.1].",
                node.id, candidate, node.currentTerm);
    } else {
        denyVote(node, request, candidate, out);
    }
    out.send(candidate, VoteReply{node.currentTerm, granted});
}
// [grant-vote]

// [count-votes]
// A candidate wins as soon as a majority of all servers voted for it in this
// term; a majority, so that two cannot win the same term (§5.2).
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
                "{server} ignores {voter}'s answer about term {term}. That "
                "election is over for it.",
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
// Terms are a logical clock. A server that sees a newer one adopts it and may
// vote again, and a candidate or leader steps down (§5.1).
void adoptTerm(Server& node, Term term, Outbox& out) {
    const bool stays =
        node.role == Role::leader && out.has(Flaw::ignoresNewerTerm);
    node.currentTerm = term;
    node.votedFor.reset();
    if (stays) return;
    node.knownLeader.reset();
    if (node.role == Role::follower) {
        out.say(events.termAdopted,
                "{server} adopts term {term}. The message has a newer term "
                "than its own, and in a new term it may vote again [§5.1].",
                node.id, term);
        return;
    }
    out.say(events.steppedDown,
            "{server} steps down: term {term} has begun. A server that sees a "
            "newer term than its own becomes a follower [§5.1].",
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
                "{server} leaves reads unanswered. It no longer leads, so "
                "their clients must ask again [dissertation 6.4].",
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
