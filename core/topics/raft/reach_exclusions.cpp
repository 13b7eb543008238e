// SPDX-License-Identifier: GPL-3.0-or-later
// Proves that no run of Raft satisfies a target's constraints.
#include <algorithm>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "raft/problems.h"
#include "raft/reach.h"

namespace lockstep::raft::planning {
namespace {

using reach::Constraints;

// Open values get the value that causes the fewest problems.
void fillServer(Server& server, const ServerGoal& goal, Unknowns& unknowns) {
    server.currentTerm = goal.minTerm;
    if (goal.minTerm != goal.maxTerm) {
        unknowns.terms.insert(server.id);
        unknowns.highestTerm = std::max(unknowns.highestTerm, goal.maxTerm);
    }
    server.votedFor = goal.vote;
    if (!goal.hasVote || goal.minTerm != goal.maxTerm)
        unknowns.votes.insert(server.id);
    server.role = goal.role.value_or(Role::follower);
    if (!goal.log) {
        unknowns.logs.insert(server.id);
        return;
    }
    for (const Term term : *goal.log)
        server.log.append({term});
    server.commitIndex = goal.minCommit;
    if (server.role != Role::leader) return;
    for (std::size_t i = 0; i < mostServers; ++i) {
        Progress peer;
        peer.matchIndex = goal.match[i].value_or(0);
        peer.nextIndex = goal.next[i].value_or(peer.matchIndex + 1);
        server.peers.push_back(peer);
    }
}

// Entries that outlive an election were on some server when it took place, and
// conflicting entries were on different servers. Returns one final holder for
// each such branch that is more up to date than the winner's log was.
std::vector<std::string> branchesAhead(const World& world, const Goal& goal,
                                       const Terms& winner, Term term) {
    const auto winnerRank = rankOf(winner, lengthBefore(winner, term));
    std::vector<Terms> logs;
    for (const ServerGoal& server : goal.servers) {
        Terms& log = logs.emplace_back(server.log.value_or(Terms{}));
        log.resize(lengthBefore(log, term));
    }
    std::vector<std::string> holders;
    for (const ServerId id : world.cluster.servers()) {
        const Terms& log = logs[id.index];
        bool isCovered = false;
        for (std::size_t i = 0; i < logs.size(); ++i) {
            isCovered |= commonLength(log, logs[i]) == log.size() &&
                         (logs[i].size() > log.size() || i < id.index);
        }
        if (!isCovered && rankOf(log, lengthOf(log)) > winnerRank)
            holders.push_back(world.setup->label(id));
    }
    return holders;
}

// Requires logs that satisfy Log Matching.
std::optional<reach::Exclusion> findLostElection(const World& world,
                                                 const Goal& goal) {
    const std::size_t minority = (goal.servers.size() - 1) / 2;
    for (const ServerGoal& server : goal.servers) {
        Term previous = 0;
        for (const Term term : server.log.value_or(Terms{})) {
            if (std::exchange(previous, term) == term) continue;
            const auto holders = branchesAhead(world, goal, *server.log, term);
            if (holders.size() <= minority) continue;
            return reach::Exclusion{
                Claim::leaderCompleteness,
                text::message(
                    "The leader of term {term} cannot have been elected. The "
                    "earlier entries on {holders} show that at least {count} "
                    "of {all} servers had a more up-to-date log, so the "
                    "election "
                    "restriction (§5.4.1) left it without a majority.",
                    {{"term", term},
                     {"holders", text::list(holders)},
                     {"count", holders.size()},
                     {"all", goal.servers.size()}})};
        }
    }
    return std::nullopt;
}

std::optional<reach::Exclusion> findCommandConflict(
    const World& world, const Constraints& constraints) {
    std::map<std::string, std::string> entries;  // by "index:term"
    for (const ServerId id : world.cluster.servers()) {
        for (const std::string& entry :
             constraints.elements(factOf(world, id, "log"))) {
            // An entry without a command is a mistake in notation.
            if (entry.find('=') == std::string::npos) continue;
            const std::string& first =
                entries.emplace(entry.substr(0, entry.find('=')), entry)
                    .first->second;
            if (first == entry) continue;
            return reach::Exclusion{
                Claim::logMatching,
                text::message(
                    "The entries {first} and {second} have the same index and "
                    "term, so they must have the same command.",
                    {{"first", first}, {"second", entry}})};
        }
    }
    return std::nullopt;
}

std::optional<reach::Exclusion> findLeaderConflict(
    const World& world, const Goal& goal, const Constraints& constraints) {
    const ServerSet all = world.cluster.servers();
    ServerSet leaders;
    for (const ServerId id : all) {
        const ServerGoal& server = goal.servers[id.index];
        if (server.role != Role::leader) continue;
        for (const ServerId other : leaders) {
            const bool isSameTerm =
                (server.endsIn(server.minTerm) &&
                 goal.servers[other.index].endsIn(server.minTerm)) ||
                constraints.areEqual(factOf(world, id, "term"),
                                     factOf(world, other, "term"));
            if (!isSameTerm) continue;
            return reach::Exclusion{
                Claim::electionSafety,
                text::message("{a} and {b} cannot lead the same term. Each "
                              "needs votes from a majority, and a server votes "
                              "only once per term.",
                              {{"a", world.setup->label(other)},
                               {"b", world.setup->label(id)}})};
        }
        leaders.insert(id);
    }
    const int most = all.size() - world.quorum(all) + 1;
    if (leaders.size() <= most) return std::nullopt;
    return reach::Exclusion{
        Claim::electionSafety,
        text::message("At most {most} of {all} servers can claim to lead at "
                      "once. The newest leader needs {needed} votes, and an "
                      "older leader steps down before it votes.",
                      {{"most", most},
                       {"all", all.size()},
                       {"needed", world.quorum(all)}})};
}

// Covers a server whose own log is open, which findProblems() skips.
std::optional<reach::Exclusion> findShortLogs(const World& world,
                                              const Goal& goal, ServerId id) {
    const Index index = goal.servers[id.index].minCommit;
    int replicas = 0;
    for (const ServerGoal& server : goal.servers)
        if (!server.log || server.log->size() >= index) ++replicas;
    if (replicas >= world.quorum(world.cluster.servers())) return std::nullopt;
    return reach::Exclusion{
        Claim::leaderCompleteness,
        text::message("{server} cannot have committed entry {index}. A "
                      "committed entry stays on a majority of the servers, and "
                      "too few logs are that long.",
                      {{"server", world.setup->label(id)}, {"index", index}})};
}

// Whether every leader from a starting state on has this entry. The servers
// without it get no vote from the others, and only a leader can change that.
bool isPermanent(const World& start, Index index, Term term) {
    int lacking = 0;
    for (const Server& server : start.servers) {
        if (server.log.has(index, term)) continue;
        if (server.role == Role::leader ||
            std::pair(server.log.lastTerm(), server.log.lastIndex()) >=
                std::pair(term, index))
            return false;
        ++lacking;
    }
    return lacking < start.quorum(start.cluster.servers());
}

std::optional<reach::Exclusion> findLostEntry(const World& start,
                                              const Goal& goal,
                                              const Log& log) {
    Index index = log.lastIndex();
    while (index > 0 && !isPermanent(start, index, log.termAt(index)))
        --index;
    if (index == 0) return std::nullopt;
    const Term term = log.termAt(index);
    for (const Server& server : start.servers) {
        const ServerGoal& wanted = goal.servers[server.id.index];
        const bool leads = wanted.role == Role::leader;
        if (!wanted.log || (!leads && !server.log.has(index, term))) continue;
        if (wanted.log->size() >= index && (*wanted.log)[index - 1] == term)
            continue;
        return reach::Exclusion{
            Claim::leaderCompleteness,
            text::message(
                "{server} cannot {verb} entry {index} from term {term}. The "
                "servers that start with that entry will not vote for a server "
                "without it (§5.4.1), and the rest are not a majority.",
                {{"server", start.setup->label(server.id)},
                 {"verb", leads ? "lead without" : "lose"},
                 {"index", index},
                 {"term", term}})};
    }
    return std::nullopt;
}

// These proofs do not need the given state to be reachable.
std::optional<reach::Exclusion> excludeFromGiven(
    const World& start, const Goal& goal, const Constraints& constraints) {
    for (const Problem& problem : findProblems(start))
        if (problem.kind != Problem::Kind::termWithoutMajority)
            return std::nullopt;
    for (const Server& server : start.servers)
        if (server.snapshot) return std::nullopt;
    for (const Server& server : start.servers)
        if (auto lost = findLostEntry(start, goal, server.log)) return lost;
    return findLeaderConflict(start, goal, constraints);
}

}  // namespace

std::optional<reach::Exclusion> excludeState(const AnyWorld& first,
                                             const AnyWorld&,
                                             const Constraints& constraints) {
    World world = first.as<World>();
    const Goal goal = readGoal(world, constraints);
    if (!world.setup->scenario.givens.empty())
        return excludeFromGiven(world, goal, constraints);
    Unknowns unknowns;
    unknowns.highestTerm = 0;
    for (Server& server : world.servers) {
        fillServer(server, goal.servers[server.id.index], unknowns);
        // A server that is down satisfies `commit != 0`.
        if (constraints.allows(factOf(world, server.id, "commit"), "none") &&
            constraints.allows(factOf(world, server.id, "applied"), "none")) {
            server.commitIndex = 0;
        } else if (unknowns.logs.contains(server.id)) {
            if (auto found = findShortLogs(world, goal, server.id))
                return found;
        }
    }
    if (auto conflict = findLeaderConflict(world, goal, constraints))
        return conflict;
    if (auto conflict = findCommandConflict(world, constraints))
        return conflict;
    const std::vector<Problem> problems = findProblems(world, unknowns);
    if (problems.empty()) return findLostElection(world, goal);
    return reach::Exclusion{problems[0].invariant,
                            toText(problems[0].explanation, *world.setup)};
}

}  // namespace lockstep::raft::planning
