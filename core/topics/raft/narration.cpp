// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/narration.h"

#include "raft/events.h"
#include "raft/replication.h"
#include "raft/votes.h"

namespace lockstep::raft {
namespace {

ServerSet replicasOf(const Server& leader, Index index) {
    ServerSet replicas;
    for (ServerId id : leader.configuration.voters()) {
        if (id == leader.id || leader.peers[id.index].matchIndex >= index)
            replicas.insert(id);
    }
    return replicas;
}

}  // namespace

void sayIfWrongQuorum(const Server& node, ServerSet agreed, const char* action,
                      Outbox& out) {
    if (!out.narrating || out.usesMajority()) return;
    const bool proceeds = out.isQuorum(node.configuration, agreed);
    if (proceeds == isTrueMajority(node, agreed)) return;
    if (proceeds) {
        // rule: raft/world#quorum
        out.say(
            events.wrongQuorum,
            {Flaw::halfQuorum,
             "{server} decides to {action} without hearing from a majority. A "
             "correct server would need more than half of the servers."},
            node.id, action);
    } else {
        // rule: raft/world#quorum
        out.say(
            events.wrongQuorum,
            {Flaw::allMustAgree,
             "{server} has a majority but does not {action}. It requires every "
             "server to agree, whereas a correct server would go ahead now."},
            node.id, action);
    }
}

void sayPreVoteStarted(const Server& node, Outbox& out) {
    if (!out.narrating) return;
    const bool enough = out.isQuorum(node.configuration, node.votesGranted);
    if (!enough && out.has(Flaw::countsNoVotes)) {
        out.say(events.preVoteStarted,
                {Flaw::countsNoVotes,
                 "{server} requests pre-votes for term {term} but does not "
                 "wait for them. A correct server would need a majority before "
                 "it starts an election [dissertation 9.6]."},
                node.id, node.currentTerm + 1);
    } else if (!out.usesMajority()) {
        out.say(events.preVoteStarted,
                "{server} requests pre-votes for term {term}. Its election "
                "timeout expired [dissertation 9.6].",
                node.id, node.currentTerm + 1);
        sayIfWrongQuorum(node, node.votesGranted, "start an election", out);
    } else {
        out.say(
            events.preVoteStarted,
            "{server} requests pre-votes for term {term}. Its election timeout "
            "expired, but it will increment its term only if a majority would "
            "vote for it [dissertation 9.6].",
            node.id, node.currentTerm + 1);
    }
}

void sayPreVoteGranted(const Server& node, const RequestVote& request,
                       ServerId candidate, Outbox& out) {
    if (!out.narrating) return;
    if (!hasStaleLog(request, node.log)) {
        out.say(
            events.preVoteGranted,
            "{voter} grants {candidate} a pre-vote for term {term}. {voter} "
            "has not heard from a leader recently, and {candidate}'s log is at "
            "least as up to date as its own [dissertation 9.6].",
            node.id, candidate, request.term);
        return;
    }
    const Flaw flaw = out.has(Flaw::grantsStaleLog) ? Flaw::grantsStaleLog
                                                    : Flaw::longestLogWins;
    out.say(events.preVoteGranted,
            {flaw,
             "{voter} grants {candidate} a pre-vote for term {term}, although "
             "{candidate}'s log is behind its own. A correct server would deny "
             "the request [§5.4.1]."},
            node.id, candidate, request.term);
}

void sayElectionStarted(const Server& node, bool transfer, Outbox& out) {
    if (!out.narrating) return;
    const DurationRange range = out.timeoutSetting(node.id);
    const bool shouldVary = range.low != range.high;
    if (transfer) {
        out.say(events.electionStarted,
                "{server} starts an election for term {term}. The leader sent "
                "it TimeoutNow to transfer leadership [dissertation 3.10].",
                node.id, node.currentTerm);
    } else if (shouldVary && out.has(Flaw::equalTimeouts)) {
        out.say(events.electionStarted,
                {Flaw::equalTimeouts,
                 "{server} starts an election for term {term}, with the same "
                 "timeout as every other server. A correct server would pick a "
                 "random timeout, which makes split votes rare [§5.2]."},
                node.id, node.currentTerm);
    } else if (shouldVary && out.has(Flaw::redrawsTimeouts)) {
        out.say(
            events.electionStarted,
            {Flaw::redrawsTimeouts,
             "{server} starts an election for term {term}. It picks a new "
             "random timeout on every tick, so long timeouts are rare. A "
             "correct server would pick one only when it resets its timer."},
            node.id, node.currentTerm);
    } else if (out.dials.preVote) {
        out.say(
            events.electionStarted,
            "{server} starts an election for term {term}. It has passed the "
            "pre-vote, so it becomes a candidate, votes for itself, and sends "
            "RequestVote to the other servers [dissertation 9.6].",
            node.id, node.currentTerm);
    } else {
        out.say(events.electionStarted,
                "{server} starts an election for term {term}. Its election "
                "timeout expired, so it becomes a candidate, votes for itself, "
                "and sends RequestVote to the other servers [§5.2].",
                node.id, node.currentTerm);
    }
}

void sayVoteGranted(const Server& node, const RequestVote& request,
                    ServerId candidate, Outbox& out) {
    if (!out.narrating) return;
    if (!hasStaleLog(request, node.log)) {
        out.say(events.voteGranted,
                "{voter} votes for {candidate} in term {term}. {voter} has not "
                "voted for anyone else in this term, and {candidate}'s log is "
                "at least as up to date as its own [§5.4.1].",
                node.id, candidate, node.currentTerm);
    } else if (out.has(Flaw::grantsStaleLog)) {
        out.say(events.voteGranted,
                {Flaw::grantsStaleLog,
                 "{voter} votes for {candidate} in term {term} without "
                 "comparing their logs. {candidate}'s log is behind {voter}'s, "
                 "so a correct server would deny the vote [§5.4.1]."},
                node.id, candidate, node.currentTerm);
    } else {
        out.say(
            events.voteGranted,
            {Flaw::longestLogWins,
             "{voter} votes for {candidate} in term {term} after comparing "
             "only the lengths of their logs. {candidate}'s log ends in an "
             "earlier term, so a correct server would deny the vote [§5.4.1]."},
            node.id, candidate, node.currentTerm);
    }
}

void sayElected(const Server& node, Outbox& out) {
    if (!out.narrating) return;
    const Tally tally(node.configuration, node.votesGranted);
    const bool counted = out.isQuorum(node.configuration, node.votesGranted);
    const Flaw flaw = counted ? Flaw::halfQuorum : Flaw::countsNoVotes;
    const bool won = isTrueMajority(node, node.votesGranted);
    if (node.configuration.joint()) {
        out.say(
            events.leaderElected,
            won ? Sentence("{server} becomes the leader of term {term}. It has "
                           "votes from {votes} of {servers} new and {oldVotes} "
                           "of {oldServers} old servers, a majority of each "
                           "configuration [§6].")
                : Sentence(
                      flaw,
                      "{server} becomes the leader of term {term} with votes "
                      "from only {votes} of {servers} new and {oldVotes} of "
                      "{oldServers} old servers. A correct candidate would "
                      "wait for a majority of each configuration [§6]."),
            node.id, node.currentTerm, tally.votes, tally.servers,
            tally.oldVotes, tally.oldServers);
    } else if (won) {
        out.say(
            events.leaderElected,
            !out.usesMajority()
                ? "{server} becomes the leader of term {term}. It has {votes} "
                  "of {servers} votes and needed {needed} [§5.2]."
                : "{server} becomes the leader of term {term}. It has {votes} "
                  "of {servers} votes, and {needed} is a majority [§5.2].",
            node.id, node.currentTerm, tally.votes, tally.servers,
            out.quorum(node.configuration.members()));
    } else {
        out.say(events.leaderElected,
                {flaw,
                 "{server} becomes the leader of term {term} with only {votes} "
                 "of {servers} votes. A correct candidate would wait for a "
                 "majority, which is {needed} votes [§5.2]."},
                node.id, node.currentTerm, tally.votes, tally.servers,
                tally.servers / 2 + 1);
    }
    out.decidedBy(node.votesGranted);
}

void sayRequestAccepted(const Server& node, Symbol command,
                        const Ticket& ticket, Outbox& out) {
    if (!out.narrating) return;
    if (ticket.client != Symbol::none && executed(node.sessions, ticket)) {
        out.say(
            events.requestAccepted,
            {Flaw::appliesTwice,
             "{server} appends {command} at index {index} in term {term}, "
             "although it has already executed this command. A correct leader "
             "would recognize the serial number and just respond [§8]."},
            node.id, command, node.log.lastIndex(), node.currentTerm);
    } else if (!out.usesMajority()) {
        out.say(events.requestAccepted,
                "{server} appends {command} at index {index} in term {term} "
                "[§5.3].",
                node.id, command, node.log.lastIndex(), node.currentTerm);
    } else {
        out.say(
            events.requestAccepted,
            "{server} appends {command} at index {index} in term {term}. The "
            "entry will be committed once a majority has stored it [§5.3].",
            node.id, command, node.log.lastIndex(), node.currentTerm);
    }
}

void sayIfCheckSkipped(const Server& node, const AppendEntries& append,
                       ServerId leader, Outbox& out) {
    if (!out.narrating) return;
    if (node.log.has(append.prevLogIndex, append.prevLogTerm)) return;
    out.say(events.consistencyCheckSkipped,
            {Flaw::skipsConsistencyCheck,
             "{server} accepts {leader}'s AppendEntries without the "
             "consistency check. It has no matching entry at index {index}, so "
             "a correct follower would reject the request [§5.3]."},
            node.id, leader, append.prevLogIndex);
}

void sayIfCommitDelayed(const Server& node, Index index, Outbox& out) {
    if (!out.narrating || !out.has(Flaw::allMustAgree)) return;
    for (; index > node.commitIndex && node.log.stores(index); --index) {
        if (node.log.termAt(index) != node.currentTerm) return;
        const ServerSet replicas = replicasOf(node, index);
        if (!isTrueMajority(node, replicas)) continue;
        sayIfWrongQuorum(node, replicas, "commit the entry", out);
        return;
    }
}

void sayCommitWithheld(const Server& node, Index stored, Outbox& out) {
    if (!out.narrating) return;
    if (isTrueMajority(node, replicasOf(node, stored))) {
        out.say(
            events.commitWithheld,
            "Index {index} is stored on a majority, but {server} cannot mark "
            "it committed yet. The entry is from term {old}, and a leader "
            "counts "
            "replicas only for entries from its current term, {term} [§5.4.2].",
            stored, node.id, node.log.termAt(stored), node.currentTerm);
    } else {
        out.say(events.commitWithheld,
                "Index {index} is not committed yet. {server} does not count "
                "replicas for an entry from term {old}, only for entries from "
                "its current term, {term} [§5.4.2].",
                stored, node.id, node.log.termAt(stored), node.currentTerm);
    }
    out.decidedBy(replicasOf(node, stored));
}

void sayCommitted(const Server& node, Outbox& out) {
    if (!out.narrating) return;
    const Index index = node.commitIndex;
    const ServerSet members = node.configuration.members();
    const bool onMajority = isTrueMajority(node, replicasOf(node, index));
    if (!committedInOwnTerm(node)) {
        out.say(events.committed,
                {Flaw::commitsOldTerm,
                 "Index {index} is committed, although the entry is from an "
                 "earlier term. {server} found it on at least {needed} of "
                 "{servers} servers, but a correct leader would wait to commit "
                 "an entry from its own term [§5.4.2]."},
                index, node.id, out.quorum(members), members.size());
    } else if (node.configuration.joint()) {
        out.say(
            events.committed,
            onMajority
                ? Sentence("Index {index} is committed. {server} knows that "
                           "majorities of both the old and the new "
                           "configuration have stored it [§6].")
                : Sentence(
                      Flaw::halfQuorum,
                      "Index {index} is committed too early. {server} settles "
                      "for half of each configuration, but a correct leader "
                      "would wait for a majority of each [§6]."),
            index, node.id);
    } else if (onMajority) {
        out.say(events.committed,
                "Index {index} is committed. {server} knows that the entry is "
                "stored on at least {needed} of {servers} servers [§5.3].",
                index, node.id, out.quorum(members), members.size());
    } else {
        out.say(events.committed,
                {Flaw::halfQuorum,
                 "Index {index} is committed without a majority. {server} "
                 "settles for {needed} of {servers} servers, but a correct "
                 "leader would wait for more than half [§5.3]."},
                index, node.id, out.quorum(members), members.size());
    }
    out.decidedBy(replicasOf(node, index));
}

void sayIfExecutedAgain(const Server& node, const Entry& entry, Outbox& out) {
    if (!out.narrating || !out.has(Flaw::appliesTwice)) return;
    if (!executed(node.sessions, {entry.client, entry.serial})) return;
    out.say(events.duplicateExecuted,
            {Flaw::appliesTwice,
             "{server} executes {client}'s command {serial} again, at index "
             "{index}. A correct server would recognize the serial number and "
             "skip the duplicate [§8]."},
            node.id, entry.client, entry.serial, node.lastApplied);
}

void sayReadAnswered(const Server& node, Symbol key, Symbol value,
                     bool confirmed, Outbox& out) {
    if (!out.narrating) return;
    ServerSet self;
    self.insert(node.id);
    const bool unsafe =
        !confirmed && !(isTrueMajority(node, self) && committedInOwnTerm(node));
    if (unsafe && value == Symbol::none) {
        out.say(events.readAnswered,
                {Flaw::readsAlone,
                 "{server} responds immediately that {key} has no value, as of "
                 "index {index}. A correct leader would first confirm with a "
                 "majority that it has not been replaced [dissertation 6.4]."},
                node.id, key, node.lastApplied);
    } else if (unsafe) {
        out.say(events.readAnswered,
                {Flaw::readsAlone,
                 "{server} responds immediately that {key} is {value}, as of "
                 "index {index}. A correct leader would first confirm with a "
                 "majority that it has not been replaced [dissertation 6.4]."},
                node.id, key, value, node.lastApplied);
    } else if (value == Symbol::none) {
        out.say(events.readAnswered,
                "{server} responds that {key} has no value. Its state machine "
                "has applied the log up to index {index} [dissertation 6.4].",
                node.id, key, node.lastApplied);
    } else {
        out.say(events.readAnswered,
                "{server} responds that {key} is {value}. Its state machine "
                "has applied the log up to index {index} [dissertation 6.4].",
                node.id, key, value, node.lastApplied);
    }
}

void sayIfChangedTooEarly(const Server& node, Outbox& out) {
    if (!out.narrating || committedInOwnTerm(node)) return;
    out.say(events.changedTooEarly,
            {Flaw::changesTooEarly,
             "{server} changes the configuration before it has committed an "
             "entry in term {term}. A correct leader would commit one first, "
             "in case an earlier leader left a change unfinished."},
            node.id, node.currentTerm);
}

}  // namespace lockstep::raft
