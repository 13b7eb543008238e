// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/unsafe_start.h"

#include <algorithm>
#include <utility>

namespace lockstep::raft {
namespace {

class StartChecker {
public:
    using Result = std::optional<UnsafeStart>;

    explicit StartChecker(const World& world) : servers_(world.servers) {}

    Result check() const {
        if (Result found = checkLatestTerm()) return found;
        for (const Server& server : servers_) {
            if (Result found = checkCommit(server)) return found;
            if (Result found = checkSnapshot(server)) return found;
            if (server.role != Role::leader) continue;
            if (Result found = checkLeaderCommit(server)) return found;
            if (Result found = checkAcknowledged(server)) return found;
        }
        return std::nullopt;
    }

private:
    using Kind = UnsafeStart::Kind;

    template <class Test>
    bool isMajority(Test test) const {
        return 2 * std::count_if(servers_.begin(), servers_.end(), test) >
               std::ssize(servers_);
    }

    bool canWin(const Server& candidate, Term term) const {
        const bool isRunning =
            candidate.currentTerm == term && candidate.role == Role::candidate;
        if (candidate.currentTerm >= term && !isRunning) return false;
        return isMajority([&](const Server& voter) {
            if (voter.currentTerm != term) return voter.currentTerm < term;
            return voter.log.lastTerm() < term &&
                   voter.votedFor.value_or(candidate.id) == candidate.id;
        });
    }

    // If the latest entry's term cannot elect another leader, no earlier term
    // can.
    Result checkLatestTerm() const {
        const auto rank = [](const Server& server) {
            return std::pair(server.log.lastTerm(), server.log.lastIndex());
        };
        const Server& holder =
            *std::max_element(servers_.begin(), servers_.end(),
                              [&](const Server& a, const Server& b) {
                                  return rank(a) < rank(b);
                              });
        for (const Server& candidate : servers_) {
            if (canWin(candidate, holder.log.lastTerm()))
                return UnsafeStart{Kind::secondLeader, holder.id, candidate.id};
        }
        return std::nullopt;
    }

    // Whether every leader from the entry's term on had the entry, as far as
    // the state shows.
    bool isKeptByLaterLeaders(Index index, Term term) const {
        return std::all_of(
            servers_.begin(), servers_.end(), [&](const Server& server) {
                const bool leads =
                    server.role == Role::leader && server.currentTerm >= term;
                return server.log.has(index, term) ||
                       (!leads && server.log.lastTerm() <= term);
            });
    }

    // An entry is committed together with one that its leader has stored on a
    // majority (§5.4.2).
    Result checkCommit(const Server& server) const {
        const Index commit =
            std::max(server.commitIndex, server.log.snapshotIndex());
        for (const Server& holder : servers_) {
            const Log& log = holder.log;
            if (!log.has(commit, server.log.termAt(commit))) continue;
            for (Index i = std::max(commit, log.snapshotIndex());
                 i <= log.lastIndex(); ++i) {
                const Term term = log.termAt(i);
                if (isMajority([&](const Server& other) {
                        return other.log.has(i, term);
                    }) &&
                    (i == 0 || isKeptByLaterLeaders(i, term)))
                    return std::nullopt;
            }
        }
        return UnsafeStart{Kind::overwritableCommit, server.id, server.id,
                           commit};
    }

    // A header cannot say what a snapshot contains, so it starts with no keys.
    Result checkSnapshot(const Server& server) const {
        for (const Server& other : servers_) {
            const Log& log = other.log;
            const Index last =
                std::min(log.lastIndex(), server.log.snapshotIndex());
            for (Index i = log.firstIndex(); i <= last; ++i) {
                if (log[i].command != Symbol::none)
                    return UnsafeStart{Kind::emptySnapshot, server.id, other.id,
                                       i};
            }
        }
        return std::nullopt;
    }

    // A leader that can still reach a majority would serve stale reads.
    Result checkLeaderCommit(const Server& leader) const {
        const Term term = leader.currentTerm;
        if (!isMajority([&](const Server& server) {
                return server.currentTerm <= term;
            }))
            return std::nullopt;
        for (const Server& other : servers_) {
            const Index commit =
                std::max(other.commitIndex, other.log.snapshotIndex());
            if (commit > leader.commitIndex && other.log.termAt(commit) == term)
                return UnsafeStart{Kind::lowLeaderCommit, leader.id, other.id,
                                   commit};
        }
        return std::nullopt;
    }

    // The leader counts a matchIndex toward a majority even if the follower has
    // left its term.
    Result checkAcknowledged(const Server& leader) const {
        const Term term = leader.currentTerm;
        const Log& log = leader.log;
        for (Index i = log.lastIndex(); log.stores(i) && log.termAt(i) == term;
             --i) {
            const auto isCounted = [&](const Server& server) {
                return server.id != leader.id &&
                       leader.peers[server.id.index].matchIndex >= i;
            };
            const bool canCommit = isMajority([&](const Server& server) {
                return isCounted(server) || server.currentTerm <= term;
            });
            for (const Server& follower : servers_) {
                if (!canCommit || !isCounted(follower) ||
                    follower.currentTerm == term)
                    continue;
                if (!follower.log.has(i, term) ||
                    !isKeptByLaterLeaders(i, term))
                    return UnsafeStart{Kind::highMatchIndex, leader.id,
                                       follower.id, i};
            }
        }
        return std::nullopt;
    }

    const SmallVector<Server, 5>& servers_;
};

}  // namespace

std::optional<UnsafeStart> findUnsafeStart(const World& world) {
    return StartChecker(world).check();
}

}  // namespace lockstep::raft
