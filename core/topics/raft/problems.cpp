// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/problems.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "kernel/invariant.h"

namespace lockstep::raft {
namespace {

Term highestPossibleTerm(const Server& server, const Unknowns& unknowns) {
    return unknowns.terms.contains(server.id) ? unknowns.highestTerm
                                              : server.currentTerm;
}

// A more up-to-date log compares higher (§5.4.1).
std::pair<Term, Index> lastEntryOf(const Log& log) {
    return {log.lastTerm(), log.lastIndex()};
}

// Whether two logs certainly differ at an index that both reach. Inside a
// snapshot, an entry's term is known only to be at most the snapshot's.
bool differAt(const Log& a, const Log& b, Index index) {
    if (index < a.snapshotIndex()) return b.termAt(index) > a.snapshotTerm();
    if (index < b.snapshotIndex()) return a.termAt(index) > b.snapshotTerm();
    if (a.stores(index) && b.stores(index)) return a[index] != b[index];
    return a.termAt(index) != b.termAt(index);
}

// A server that is down has forgotten its commit index, but not its snapshot.
Index knownCommitted(const Server& server) {
    return std::clamp(server.commitIndex, server.log.snapshotIndex(),
                      server.log.lastIndex());
}

class ProblemFinder {
public:
    ProblemFinder(const World& world, const Unknowns& unknowns)
        : world_(world),
          unknowns_(unknowns),
          majority_(static_cast<int>(world.servers.size() / 2 + 1)) {}

    std::vector<Problem> find() {
        for (const Server& server : world_.servers)
            if (hasLog(server)) checkOwnLog(server);
        for (const Server& a : world_.servers) {
            for (const Server& b : world_.servers)
                if (a.id < b.id) compareLogs(a, b);
        }
        const bool areLogsValid = problems_.empty();
        for (const Server& server : world_.servers) {
            if (unknowns_.terms.contains(server.id)) continue;
            checkRole(server);
            checkVote(server);
            if (server.role == Role::leader) checkLeader(server);
        }
        // One cause would otherwise be reported for every server.
        const std::size_t count = problems_.size();
        for (const Server& server : world_.servers)
            if (areLogsValid && problems_.size() == count) checkCommit(server);
        for (const Server& server : world_.servers)
            if (problems_.empty()) checkLastTerm(server);
        return std::move(problems_);
    }

private:
    using Kind = Problem::Kind;
    struct Where {
        ServerId server;
        ServerId other = server;
        Index index = 0;
        Index laterIndex = 0;
    };

    void add(Kind kind, Claim invariant, const Where& where, Sentence sentence,
             std::initializer_list<Field> fields) {
        Events said;
        addEvent(said, Verdicts::kind, sentence, fields, nullptr, 0);
        problems_.push_back({kind, invariant, where.server, where.other,
                             where.index, said.front(), where.laterIndex});
    }

    Term maxTerm(const Server& server) const {
        return highestPossibleTerm(server, unknowns_);
    }
    bool hasLog(const Server& server) const {
        return !unknowns_.logs.contains(server.id);
    }
    bool lacks(const Server& server, Index index, Term term) const {
        return hasLog(server) && !server.log.has(index, term);
    }
    // "S1, S2 and S3"
    Symbol listed(ServerSet servers) const {
        std::vector<std::string> names;
        for (ServerId id : servers)
            names.push_back(world_.setup->name(id));
        return world_.setup->symbols.intern(text::list(names));
    }
    template <class Test>
    ServerSet serversWhere(Test test) const {
        ServerSet found;
        for (const Server& server : world_.servers)
            if (test(server)) found.insert(server.id);
        return found;
    }

    void checkOwnLog(const Server& server) {
        const Log& log = server.log;
        const ServerId id = server.id;
        for (Index i = log.firstIndex(); i <= log.lastIndex(); ++i) {
            if (log.termAt(i) >= log.termAt(i - 1)) continue;
            add(Kind::decreasingTerms, termsNeverFall, {id, id, i},
                "{server}'s entry {index} has term {term} but follows an entry "
                "from term {previous}. A leader's term is never lower than "
                "that of an entry it already has.",
                {id, i, log.termAt(i), log.termAt(i - 1)});
            break;
        }
        if (maxTerm(server) < log.lastTerm()) {
            add(Kind::termBelowLog, termsNeverFall, {id, id, log.lastIndex()},
                "{server} is in term {term} but has an entry from term {last}. "
                "A server adopts a leader's term before it stores that "
                "leader's entries.",
                {id, maxTerm(server), log.lastTerm()});
        }
        if (server.commitIndex > log.lastIndex()) {
            add(Kind::commitBeyondLog, stateMachineSafety, {id},
                "{server}'s commit index is {commit}, but its log ends at "
                "index {last}. A server commits only entries that it stores.",
                {id, server.commitIndex, log.lastIndex()});
        }
    }

    void compareLogs(const Server& a, const Server& b) {
        const Index last = std::min(a.log.lastIndex(), b.log.lastIndex());
        Index index = std::min(a.log.snapshotIndex(), b.log.snapshotIndex());
        while (index <= last && !differAt(a.log, b.log, index))
            ++index;
        if (index > last) return;
        checkAfterDifference(a, b, index);
        if (index > std::min(knownCommitted(a), knownCommitted(b))) return;
        add(Kind::committedEntriesDiffer, stateMachineSafety,
            {a.id, b.id, index},
            "{a} and {b} have applied different entries at index {index}. Only "
            "one entry can ever be committed at an index.",
            {a.id, b.id, index});
    }

    // Up to an entry, a log is a copy of the log of that term's leader. Logs
    // therefore have no term in common from their first difference on.
    void checkAfterDifference(const Server& a, const Server& b, Index first) {
        Index i = std::max(first, a.log.snapshotIndex());
        Index j = std::max(first, b.log.snapshotIndex());
        const Index last = std::min(a.log.lastIndex(), b.log.lastIndex());
        for (Index index = std::max(i, j); index <= last; ++index) {
            if (a.log.termAt(index) != b.log.termAt(index)) continue;
            add(Kind::logsDiffer, logMatching, {a.id, b.id, first, index},
                "{a} and {b} both have an entry from term {term} at index "
                "{index}, but their logs are not identical up to that index. "
                "They differ at index {first}.",
                {a.id, b.id, a.log.termAt(index), index, first});
            return;
        }
        while (i <= a.log.lastIndex() && j <= b.log.lastIndex()) {
            if (a.log.termAt(i) != b.log.termAt(j)) {
                ++(a.log.termAt(i) < b.log.termAt(j) ? i : j);
                continue;
            }
            add(Kind::logsDiffer, logMatching, {a.id, b.id, first, j},
                "{a} and {b} both have entries from term {term}, so both logs "
                "must match that term's leader up to those entries. But they "
                "differ at index {first}.",
                {a.id, b.id, a.log.termAt(i), first});
            return;
        }
    }

    void checkRole(const Server& server) {
        const ServerId id = server.id;
        const bool isCandidate = server.role == Role::candidate;
        const bool ran = isCandidate || server.role == Role::leader;
        const bool hasVote = !unknowns_.votes.contains(id);
        if (server.currentTerm == 0 && (ran || (hasVote && server.votedFor))) {
            add(Kind::termTooLowForRole, electionSafety, {id},
                "{server} cannot take part in an election in term 0. The first "
                "election is in term 1.",
                {id});
        } else if (isCandidate && server.log.lastTerm() == server.currentTerm) {
            add(Kind::termTooLowForRole, electionSafety, {id},
                "{server} is a candidate in term {term} but has an entry from "
                "that term. A candidate steps down when it hears from the "
                "term's leader.",
                {id, server.currentTerm});
        }
        if (ran && hasVote && server.votedFor != id) {
            add(Kind::noOwnVote, oneVoteATerm, {id},
                "{server} started an election in term {term}, so it must have "
                "voted for itself. It cannot change that vote.",
                {id, server.currentTerm});
        }
    }

    void checkVote(const Server& voter) {
        if (!voter.votedFor || unknowns_.votes.contains(voter.id)) return;
        const Server& candidate = world_.server(*voter.votedFor);
        const bool mayHaveRun = unknowns_.votes.contains(candidate.id) ||
                                candidate.votedFor == candidate.id;
        if (maxTerm(candidate) > voter.currentTerm) return;
        if (maxTerm(candidate) == voter.currentTerm && mayHaveRun) return;
        add(Kind::voteWithoutCandidate, oneVoteATerm, {voter.id, candidate.id},
            "{voter} voted for {candidate} in term {term}, but {candidate} was "
            "not a candidate then. A candidate enters the term and votes for "
            "itself before it requests votes.",
            {voter.id, candidate.id, voter.currentTerm});
    }

    void checkLeader(const Server& leader) {
        const Term term = leader.currentTerm;
        for (const Server& other : world_.servers) {
            if (other.id == leader.id) continue;
            if (other.role == Role::leader && other.currentTerm == term &&
                leader.id < other.id && !unknowns_.terms.contains(other.id)) {
                add(Kind::twoLeaders, electionSafety, {leader.id, other.id},
                    "{first} and {second} are both leaders of term {term}. "
                    "Each needs votes from a majority, and a server votes only "
                    "once per term.",
                    {leader.id, other.id, term});
            }
            if (!hasLog(leader)) continue;
            checkOwnEntries(leader, other);
            if (other.id.index < leader.peers.size())
                checkProgress(leader, other);
        }
        const ServerSet voters = serversWhere([&](const Server& voter) {
            return canHaveVoted(voter, leader, unknowns_);
        });
        if (voters.size() >= majority_) return;
        add(Kind::leaderWithoutMajority, electionSafety, {leader.id},
            "{leader} needs {needed} votes in term {term}, but only {voters} "
            "can have voted for it. Every other server has a lower term, a "
            "different vote or a more up-to-date log.",
            {leader.id, majority_, term, listed(voters)});
    }

    void checkOwnEntries(const Server& leader, const Server& other) {
        const Term term = leader.currentTerm;
        const Log& log = other.log;
        for (Index i = log.snapshotIndex(); i <= log.lastIndex(); ++i) {
            if (log.termAt(i) != term || !lacks(leader, i, term)) continue;
            add(Kind::leaderLacksOwnEntry, leaderAppendOnly,
                {leader.id, other.id, i},
                "{server} has an entry from term {term} at index {index}, but "
                "{leader} does not. Only the leader of that term can create "
                "the entry, and a leader never deletes its entries.",
                {other.id, term, i, leader.id});
            return;
        }
    }

    void checkProgress(const Server& leader, const Server& follower) {
        const Progress& peer = leader.peers[follower.id.index];
        const Index match = peer.matchIndex;
        const Log& log = leader.log;
        // A later leader may have replaced what the follower acknowledged.
        const bool isMissing = maxTerm(follower) == leader.currentTerm &&
                               log.stores(match) &&
                               lacks(follower, match, log.termAt(match));
        if (match > log.lastIndex() || isMissing ||
            (match > 0 && maxTerm(follower) < leader.currentTerm)) {
            add(Kind::matchNotStored, logMatching, {leader.id, follower.id},
                "{leader}'s matchIndex for {follower} is {index}. That "
                "requires {follower} to have reached term {term}, and both "
                "logs to have the same entry at that index.",
                {leader.id, follower.id, match, leader.currentTerm});
        } else if (peer.nextIndex > log.lastIndex() + 1) {
            add(Kind::nextOutOfRange, leaderAppendOnly,
                {leader.id, follower.id},
                "{leader}'s nextIndex for {follower} is {next}, but {leader}'s "
                "log ends at index {last}. A leader's log never shrinks, so "
                "nextIndex is at most one past its end.",
                {leader.id, follower.id, peer.nextIndex, log.lastIndex()});
        } else if (peer.nextIndex <= match) {
            add(Kind::nextOutOfRange, logMatching, {leader.id, follower.id},
                "{leader}'s nextIndex for {follower} is {next}, but it must be "
                "above the matchIndex of {match}. The logs already match up to "
                "that index.",
                {leader.id, follower.id, peer.nextIndex, match});
        }
    }

    void checkCommit(const Server& server) {
        const Index index = knownCommitted(server);
        const Term term = server.log.termAt(index);
        const ServerSet replicas = serversWhere(
            [&](const Server& other) { return !lacks(other, index, term); });
        if (replicas.size() < majority_) {
            add(Kind::commitWithoutMajority, leaderCompleteness,
                {server.id, server.id, index},
                "{server} has committed entry {index}, which is stored only on "
                "{replicas}. A committed entry must be on at least {needed} "
                "servers, or a new leader could be elected without it.",
                {server.id, index, listed(replicas), majority_});
            return;
        }
        for (const Server& other : world_.servers) {
            if (!replicas.contains(other.id) && reportLoss(server, other))
                return;
        }
    }

    // `other` lacks the last entry that `server` has committed.
    bool reportLoss(const Server& server, const Server& other) {
        const Where where{server.id, other.id, knownCommitted(server)};
        if (other.role == Role::leader && !unknowns_.terms.contains(other.id) &&
            other.currentTerm >= maxTerm(server)) {
            add(Kind::leaderLacksCommitted, leaderCompleteness, where,
                "{leader} is the leader of term {term} but is missing entry "
                "{index}, which {server} has committed. A leader has every "
                "entry that was committed up to its term.",
                {other.id, other.currentTerm, where.index, server.id});
            return true;
        }
        const ServerSet voters = serversWhere([&](const Server& voter) {
            return hasLog(voter) &&
                   lastEntryOf(voter.log) <= lastEntryOf(other.log);
        });
        if (voters.size() < majority_) return false;
        add(Kind::commitCanBeLost, leaderCompleteness, where,
            "{server} has committed entry {index}, but {other} does not have "
            "it. {other} could win an election with votes from {voters}, and "
            "then overwrite the entry.",
            {server.id, where.index, other.id, listed(voters)});
        return true;
    }

    void checkLastTerm(const Server& server) {
        const Term term = server.log.lastTerm();
        const ServerSet voters = serversWhere(
            [&](const Server& voter) { return maxTerm(voter) >= term; });
        if (voters.size() >= majority_) return;
        add(Kind::termWithoutMajority, electionSafety,
            {server.id, server.id, server.log.lastIndex()},
            "{server} has an entry from term {term}, so that term had a leader "
            "with {needed} votes. But only {voters} reached term {term}.",
            {server.id, term, majority_, listed(voters)});
    }

    const World& world_;
    const Unknowns& unknowns_;
    int majority_;
    std::vector<Problem> problems_;
};

}  // namespace

bool canHaveVoted(const Server& voter, const Server& leader,
                  const Unknowns& unknowns) {
    const Term term = leader.currentTerm;
    const Term voterTerm = highestPossibleTerm(voter, unknowns);
    if (voter.id == leader.id || voterTerm > term) return true;
    const bool isVoteFree =
        unknowns.votes.contains(voter.id) || voter.votedFor == leader.id;
    if (voterTerm < term || !isVoteFree) return false;
    if (unknowns.logs.contains(leader.id) || voter.log.lastTerm() >= term)
        return true;
    // Since the vote, only this leader can have changed the voter's log.
    Index last = leader.log.lastIndex();
    while (leader.log.stores(last) && leader.log.termAt(last) >= term)
        --last;
    return lastEntryOf(voter.log) <= std::pair(leader.log.termAt(last), last);
}

std::vector<Problem> findProblems(const World& world,
                                  const Unknowns& unknowns) {
    return ProblemFinder(world, unknowns).find();
}

}  // namespace lockstep::raft
