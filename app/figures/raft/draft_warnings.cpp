// SPDX-License-Identifier: GPL-3.0-or-later
// The conditions that keep a run from a hand-built state safe. Each holds in every reachable state.
#include <algorithm>
#include <optional>
#include <utility>

#include "base/message.h"
#include "figures/raft/draft.h"
#include "raft/problems.h"

namespace lockstep::figures::raft {
namespace {

class StartChecker {
public:
    explicit StartChecker(const Draft& draft) : draft_(draft), servers_(draft.world().servers) {}

    std::optional<StateProblem> check() const {
        if (auto warning = checkLatestTerm()) return warning;
        for (const Server& server : servers_) {
            if (auto warning = checkCommit(server)) return warning;
            if (auto warning = checkSnapshot(server)) return warning;
            if (server.role != protocol::Role::leader) continue;
            if (auto warning = checkLeaderCommit(server)) return warning;
            if (auto warning = checkAcknowledged(server)) return warning;
        }
        return std::nullopt;
    }

private:
    using Server = protocol::Server;
    using Term = protocol::Term;
    using Index = protocol::Index;

    template <class Test>
    bool isMajority(Test test) const {
        return 2 * std::count_if(servers_.begin(), servers_.end(), test) > std::ssize(servers_);
    }

    std::string say(const char* format, const Server& server, std::uint32_t number) const {
        return text::message(format, {{"server", draft_.label(server.id)}, {"number", number}});
    }

    ItemId item(const char* kind, const Server& server) const {
        return {kind, draft_.name(server.id)};
    }

    static StateProblem warn(std::string title, std::string explanation, std::vector<ItemId> items,
                             std::vector<Edit> changes, std::string button) {
        Edit fix{{}, {}, std::move(button)};
        fix.change = [all = std::move(changes)](Scenario& scenario) {
            for (const Edit& one : all)
                one.change(scenario);
        };
        return {std::move(title), std::move(explanation), std::move(items), std::move(fix), true};
    }

    bool canWin(const Server& candidate, Term term) const {
        const bool isRunning =
            candidate.currentTerm == term && candidate.role == protocol::Role::candidate;
        if (candidate.currentTerm >= term && !isRunning) return false;
        return isMajority([&](const Server& voter) {
            if (voter.currentTerm != term) return voter.currentTerm < term;
            return voter.log.lastTerm() < term &&
                   voter.votedFor.value_or(candidate.id) == candidate.id;
        });
    }

    // If the latest entry's term cannot elect another leader, no earlier term can.
    std::optional<StateProblem> checkLatestTerm() const {
        const auto rank = [](const Server& server) {
            return std::pair(server.log.lastTerm(), server.log.lastIndex());
        };
        const Server& holder =
            *std::max_element(servers_.begin(), servers_.end(),
                              [&](const Server& a, const Server& b) { return rank(a) < rank(b); });
        const Term term = holder.log.lastTerm();
        for (const Server& candidate : servers_) {
            if (!canWin(candidate, term)) continue;
            if (auto warning = warnOfLowTerms(holder)) return warning;
            return warnOfSecondLeader(holder, candidate);
        }
        return std::nullopt;
    }

    std::optional<StateProblem> warnOfLowTerms(const Server& holder) const {
        const Term term = holder.log.lastTerm();
        const ServerSet unset = unknownsAtStart(draft_.world()).terms;
        std::vector<ItemId> items;
        std::vector<Edit> changes;
        for (const Server& server : servers_) {
            if (server.currentTerm >= term || !unset.contains(server.id)) continue;
            items.push_back(item("term", server));
            changes.push_back(draft_.set(server.id, "term", std::to_string(term)));
        }
        if (changes.empty()) return std::nullopt;
        return warn("The other servers' terms are too low",
                    say("{server}'s entry from term {number} means that a majority voted in that "
                        "term. Raise the terms before you run, or it could elect a second leader.",
                        holder, term),
                    std::move(items), std::move(changes),
                    say("Raise the unset terms to {number}", holder, term));
    }

    StateProblem warnOfSecondLeader(const Server& holder, const Server& candidate) const {
        const Term term = holder.log.lastTerm();
        std::vector<Edit> changes;
        for (const Server& voter : servers_) {
            if (voter.currentTerm == term && !voter.votedFor &&
                !isGiven(draft_.world(), voter.id, "voted"))
                changes.push_back(draft_.setVote(voter.id, draft_.name(holder.id)));
        }
        std::string button = say("Give the unset votes to {server}", holder, term);
        if (changes.empty() || holder.currentTerm != term ||
            holder.votedFor.value_or(holder.id) != holder.id) {
            changes = {draft_.set(candidate.id, "term", std::to_string(term + 1))};
            button = say("Change {server}'s term to {number}", candidate, term + 1);
        }
        return warn(say("Term {number} could elect a second leader", holder, term),
                    say("{server} has an entry from term {number}, so that term had a leader. ",
                        holder, term) +
                        say("But a majority is still free to vote for {server} in that term.",
                            candidate, term),
                    {item("term", candidate)}, std::move(changes), std::move(button));
    }

    // Whether every leader from the entry's term on had the entry, as far as the state shows.
    bool isKeptByLaterLeaders(Index index, Term term) const {
        return std::all_of(servers_.begin(), servers_.end(), [&](const Server& server) {
            const bool leads = server.role == protocol::Role::leader && server.currentTerm >= term;
            return server.log.has(index, term) || (!leads && server.log.lastTerm() <= term);
        });
    }

    // An entry is committed together with one that its leader has stored on a majority (§5.4.2).
    std::optional<StateProblem> checkCommit(const Server& server) const {
        const Index commit = std::max(server.commitIndex, server.log.snapshotIndex());
        for (const Server& holder : servers_) {
            const protocol::Log& log = holder.log;
            if (!log.has(commit, server.log.termAt(commit))) continue;
            for (Index i = std::max(commit, log.snapshotIndex()); i <= log.lastIndex(); ++i) {
                const Term term = log.termAt(i);
                if (isMajority([&](const Server& other) { return other.log.has(i, term); }) &&
                    (i == 0 || isKeptByLaterLeaders(i, term)))
                    return std::nullopt;
            }
        }
        StateProblem warning = warn(
            say("Entry {number} may not stay committed", server, commit),
            say("{server} has committed entry {number}, but a leader of a later term did not have "
                "it. That leader, or a server with its entries, could overwrite it.",
                server, commit),
            {item("commit", server)}, {draft_.set(server.id, "commit", std::to_string(commit - 1))},
            say("Change {server}'s commit index to {number}", server, commit - 1));
        if (commit == server.log.snapshotIndex()) warning.fix = {};
        return warning;
    }

    // A header cannot say what a snapshot contains, so it starts with no keys.
    std::optional<StateProblem> checkSnapshot(const Server& server) const {
        for (const Server& other : servers_) {
            const protocol::Log& log = other.log;
            const Index last = std::min(log.lastIndex(), server.log.snapshotIndex());
            for (Index i = log.firstIndex(); i <= last; ++i) {
                if (log[i].command == Symbol::none) continue;
                const Edit copy = draft_.copyLog(other.id, server.id);
                return warn(say("{server}'s snapshot has no keys", server, i),
                            say("The snapshot covers entry {number}, which has a command in "
                                "{server}'s log. The two state machines could differ.",
                                other, i),
                            {{"entry", draft_.name(other.id), i}}, {copy}, copy.summary);
            }
        }
        return std::nullopt;
    }

    // A leader that can still reach a majority would serve stale reads.
    std::optional<StateProblem> checkLeaderCommit(const Server& leader) const {
        const Term term = leader.currentTerm;
        if (!isMajority([&](const Server& server) { return server.currentTerm <= term; }))
            return std::nullopt;
        for (const Server& other : servers_) {
            const Index commit = std::max(other.commitIndex, other.log.snapshotIndex());
            if (commit <= leader.commitIndex || other.log.termAt(commit) != term) continue;
            return warn(say("{server}'s commit index is too low", leader, commit),
                        say("{server} has committed entry {number}. A follower learns that only "
                            "from the leader, which could otherwise answer reads without it.",
                            other, commit),
                        {item("commit", leader)},
                        {draft_.set(leader.id, "commit", std::to_string(commit))},
                        say("Change {server}'s commit index to {number}", leader, commit));
        }
        return std::nullopt;
    }

    // The leader counts a matchIndex toward a majority even if the follower has left its term.
    std::optional<StateProblem> checkAcknowledged(const Server& leader) const {
        const Term term = leader.currentTerm;
        const protocol::Log& log = leader.log;
        for (Index i = log.lastIndex(); log.stores(i) && log.termAt(i) == term; --i) {
            const auto isCounted = [&](const Server& server) {
                return server.id != leader.id && leader.peers[server.id.index].matchIndex >= i;
            };
            const bool canCommit = isMajority([&](const Server& server) {
                return isCounted(server) || server.currentTerm <= term;
            });
            for (const Server& follower : servers_) {
                if (!canCommit || !isCounted(follower) || follower.currentTerm == term) continue;
                if (follower.log.has(i, term) && isKeptByLaterLeaders(i, term)) continue;
                return warn(say("The matchIndex for {server} is too high", follower, i),
                            say("{server} could commit entry {number} with that acknowledgment, "
                                "but the leader of a later term did not have the entry.",
                                leader, i),
                            {item("match", follower)},
                            {draft_.set(leader.id, "match." + draft_.name(follower.id), "")},
                            "Reset this matchIndex");
            }
        }
        return std::nullopt;
    }

    const Draft& draft_;
    const SmallVector<Server, 5>& servers_;
};

}  // namespace

std::optional<StateProblem> findUnsafeStart(const Draft& draft) {
    return StartChecker(draft).check();
}

}  // namespace lockstep::figures::raft
