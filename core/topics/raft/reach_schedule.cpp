// SPDX-License-Identifier: GPL-3.0-or-later
// Decides who leads each term, and when each follower gets its entries.
#include <algorithm>

#include "raft/raft.h"
#include "raft/reach.h"

namespace lockstep::raft::planning {
namespace {

Terms prefixOf(Terms log, Index length) {
    log.resize(std::min(length, lengthOf(log)));
    return log;
}

class Scheduler {
public:
    Scheduler(const World& start, const Goal& goal, reach::Decisions& decisions)
        : start_(start), decisions_(decisions) {
        schedule_.goals = goal.servers;
    }

    Schedule make() {
        constexpr Term spareTerms = 3;
        const Term era = Raft::era(start_);
        schedule_.firstTerm = era > spareTerms ? era - spareTerms : 1;
        chooseLogs();
        chooseFinalTerms();
        Term limit = 0;
        for (const ServerGoal& goal : goals())
            limit = std::max(limit, goal.maxTerm);
        schedule_.lastTerm = std::min(limit, schedule_.lastTerm + spareTerms);
        for (Term term = schedule_.firstTerm; term <= schedule_.lastTerm;
             ++term)
            addLeaders(term);
        return std::move(schedule_);
    }

private:
    std::vector<ServerGoal>& goals() { return schedule_.goals; }

    // The server's final log if that is known, and otherwise its current one.
    Terms logOf(std::size_t server) {
        const auto& log = goals()[server].log;
        return log ? *log : termsOf(start_.servers[server].log);
    }

    std::uint32_t mostUpToDate(Term before) {
        std::uint32_t best = 0;
        std::pair<Term, Index> bestRank;
        for (std::uint32_t i = 0; i < goals().size(); ++i) {
            const Terms log = logOf(i);
            const auto rank = rankOf(log, lengthBefore(log, before));
            if (rank > bestRank) best = i;
            bestRank = std::max(bestRank, rank);
        }
        return best;
    }

    // Invents a log for a server whose other values call for entries.
    void chooseLog(std::uint32_t server) {
        ServerGoal& goal = goals()[server];
        Index length = goal.minCommit;
        for (std::size_t i = 0; i < goals().size(); ++i) {
            length = std::max({length, goal.match[i].value_or(0),
                               std::max(goal.next[i].value_or(1), 1U) - 1});
        }
        if (goal.log || (length == 0 && goal.contained.empty())) return;
        Terms log = logOf(decisions_.choose(
            Choice::log, 0, server, goals().size(), mostUpToDate(UINT32_MAX)));
        while (!log.empty() && log.back() > goal.maxTerm)
            log.pop_back();
        for (const Term term : goal.contained) {
            if (std::count(log.begin(), log.end(), term) != 0) continue;
            log.insert(std::upper_bound(log.begin(), log.end(), term), term);
        }
        if (log.size() < length) {
            const Term term = std::max(
                {rankOf(log, lengthOf(log)).first, Raft::era(start_), 1U});
            log.resize(length, term + decisions_.choose(Choice::extraEntries, 0,
                                                        server, 4));
        }
        goal.log = log;
    }

    void chooseLogs() {
        schedule_.lastTerm = Raft::era(start_);
        for (std::uint32_t i = 0; i < goals().size(); ++i) {
            chooseLog(i);
            const ServerGoal& goal = goals()[i];
            schedule_.lastTerm = std::max(schedule_.lastTerm, goal.minTerm);
            if (!goal.log) continue;
            for (const Term term : *goal.log)
                schedule_.lastTerm = std::max(schedule_.lastTerm, term);
            if (goal.minCommit > schedule_.committed.size())
                schedule_.committed = prefixOf(*goal.log, goal.minCommit);
        }
    }

    // The longest known log that ends with an entry from this term.
    Terms logEndingIn(Term term) {
        Terms longest;
        for (const ServerGoal& goal : goals()) {
            if (!goal.log) continue;
            const Index length = lengthBefore(*goal.log, term + 1);
            if (length > longest.size() && (*goal.log)[length - 1] == term)
                longest = prefixOf(*goal.log, length);
        }
        return longest;
    }

    bool canEndAsLeader(std::uint32_t server, Term term) {
        for (const ServerGoal& other : goals())
            if (other.role == Role::leader && other.endsIn(term)) return false;
        const Terms log = logEndingIn(term);
        return log.empty() || goals()[server].log.value_or(log) == log;
    }

    // A role or a vote belongs to a particular term.
    void chooseFinalTerm(std::uint32_t server) {
        ServerGoal& goal = goals()[server];
        Term term = std::max(schedule_.lastTerm, 1U);
        if (goal.role == Role::candidate ||
            (goal.role == Role::leader && !canEndAsLeader(server, term)))
            term = schedule_.lastTerm + 1;
        if (goal.vote && goals()[goal.vote->index].minTerm > 0)
            term = goals()[goal.vote->index].minTerm;
        const Term low = std::max(goal.minTerm, schedule_.firstTerm);
        const Term high = std::min(goal.maxTerm, schedule_.lastTerm + 3);
        if (low > high) return;
        term = low + decisions_.choose(Choice::finalTerm, 0, server,
                                       high - low + 1,
                                       std::clamp(term, low, high) - low);
        goal.minTerm = goal.maxTerm = term;
        for (const ServerId other : goal.sameTerm)
            goals()[other.index].minTerm = goals()[other.index].maxTerm = term;
        schedule_.lastTerm = std::max(schedule_.lastTerm, term);
    }

    void chooseFinalTerms() {
        for (std::uint32_t i = 0; i < goals().size(); ++i)
            if (goals()[i].role == Role::leader) chooseFinalTerm(i);
        for (std::uint32_t i = 0; i < goals().size(); ++i) {
            const ServerGoal& goal = goals()[i];
            if (goal.role == Role::candidate || goal.vote) chooseFinalTerm(i);
        }
    }

    // Negative if the server cannot lead the term. The likeliest leader still
    // has all of the term's entries.
    int fitness(ServerId id, Term term, const Terms& log) {
        const ServerGoal& goal = goals()[id.index];
        const Server& server = start_.server(id);
        if (server.currentTerm >= term) {
            const bool runs = server.role != Role::follower;
            return runs && server.currentTerm == term ? 100 : -1;
        }
        if (goal.maxTerm < term) return -1;
        if (goal.maxTerm == term &&
            ((goal.hasVote && goal.vote != id) || goal.role == Role::candidate))
            return -1;
        int points = 8;
        if (goal.log) {
            const Index shared = commonLength(*goal.log, log);
            const bool isOverwritten = shared < goal.log->size();
            points = shared == log.size() ? 12 : isOverwritten ? 4 : 0;
        }
        for (const ServerGoal& voter : goals())
            if (voter.endsIn(term) && voter.vote == id) points += 2;
        return points + (goal.minCommit >= log.size() ? 1 : 0);
    }

    void addLeaders(Term term) {
        const Terms log = logEndingIn(term);
        const std::size_t before = schedule_.leaderships.size();
        std::vector<ServerId> eligible;
        std::uint32_t best = 0;
        int mostPoints = -1;
        for (const ServerId id : start_.cluster.servers()) {
            const ServerGoal& goal = goals()[id.index];
            if (goal.role == Role::leader && goal.endsIn(term))
                addLeader(id, term, log);
            const int points = fitness(id, term, log);
            if (points < 0) continue;
            if (points > mostPoints)
                best = static_cast<std::uint32_t>(eligible.size());
            mostPoints = std::max(mostPoints, points);
            eligible.push_back(id);
        }
        if (schedule_.leaderships.size() > before || eligible.empty()) return;
        if (!log.empty()) {
            addLeader(eligible[decisions_.choose(Choice::leader, term, 0,
                                                 eligible.size(), best)],
                      term, log);
        } else if (const auto extra = decisions_.choose(
                       Choice::extraLeader, term, 0, eligible.size() + 1)) {
            // A leader without surviving entries can still spread older ones.
            addLeader(eligible[extra - 1], term, log);
        }
    }

    void addLeader(ServerId id, Term term, Terms log) {
        if (log.empty()) {
            const bool isKnown = goals()[id.index].log.has_value();
            log = logOf(
                decisions_.choose(Choice::log, term, 0, goals().size(),
                                  isKnown ? id.index : mostUpToDate(term)));
            const Index length = lengthBefore(log, term);
            log.resize(
                decisions_.choose(Choice::log, term, 1, length + 1, length));
            if (start_.dials.noop) log.push_back(term);
        }
        log.resize(
            log.size() + decisions_.choose(Choice::extraEntries, term, 0, 3),
            term);
        const Index inherited = lengthBefore(log, term);
        schedule_.leaderships.push_back({term, id, std::move(log), inherited});
    }

    const World& start_;
    reach::Decisions& decisions_;
    Schedule schedule_;
};

// How many entries a follower may have when a leader takes over, if that
// leader is to end with a lower nextIndex than it starts with.
Index lengthForBacktracking(const ServerGoal& leader, const Leadership& term,
                            ServerId follower) {
    const auto match = leader.match[follower.index];
    Index next = leader.next[follower.index].value_or(0);
    if (match > 0U) next = *match < term.inherited ? *match : 0;
    const bool backtracks =
        leader.endsIn(term.term) && next > 0 && next <= term.inherited;
    return backtracks ? next - 1 : UINT32_MAX;
}

}  // namespace

Index lengthBefore(const Terms& log, Term term) {
    Index length = 0;
    while (length < log.size() && log[length] < term)
        ++length;
    return length;
}

std::pair<Term, Index> rankOf(const Terms& log, Index length) {
    return {length == 0 ? 0 : log[length - 1], length};
}

Terms termsOf(const Log& log) {
    Terms all(log.snapshotIndex(), log.snapshotTerm());
    all.reserve(log.lastIndex());
    for (Index index = log.firstIndex(); index <= log.lastIndex(); ++index)
        all.push_back(log.termAt(index));
    return all;
}

// By Log Matching, the last common entry decides. This also sees past the terms
// that a snapshot hides.
Index commonLength(const Terms& a, const Terms& b) {
    Index length = std::min(lengthOf(a), lengthOf(b));
    while (length > 0 && a[length - 1] != b[length - 1])
        --length;
    return length;
}

Schedule makeSchedule(const World& start, const Goal& goal,
                      reach::Decisions& decisions) {
    return Scheduler(start, goal, decisions).make();
}

// A follower works toward the log that it needs for its next election, or else
// toward its final log. It waits for a later leader if the entries would stop
// it from voting in between, as S3 does in Figure 8.
Index Schedule::lengthFor(const World& world, const Leadership& now,
                          ServerId follower) const {
    const ServerGoal& goal = goals[follower.index];
    std::size_t end = 0;
    while (end < leaderships.size() && leaderships[end].term <= goal.maxTerm &&
           (leaderships[end].term <= now.term ||
            leaderships[end].leader != follower))
        ++end;
    const bool leads =
        end < leaderships.size() && leaderships[end].leader == follower;
    const Terms wanted =
        leads ? prefixOf(leaderships[end].log, leaderships[end].inherited)
              : goal.log.value_or(committed);
    const Index needed = commonLength(wanted, now.log);
    Index length = needed;
    bool comesLater = false;
    while (end-- > 0 && leaderships[end].term > now.term) {
        const Leadership& later = leaderships[end];
        const Index offered = commonLength(wanted, later.log);
        // A batch cannot stop in the middle of the inherited entries.
        if (offered >= needed &&
            (world.dials.batch == 1 || offered >= later.inherited))
            comesLater = true;
        if (!comesLater) continue;
        length = std::min(
            length,
            lengthForBacktracking(goals[later.leader.index], later, follower));
        while (rankOf(wanted, length) > rankOf(later.log, later.inherited))
            --length;
    }
    return length;
}

}  // namespace lockstep::raft::planning
