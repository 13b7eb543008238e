// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a target's constraints as a Raft state.
#include "raft/reach.h"

#include <algorithm>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "kernel/number.h"
#include "raft/problems.h"

namespace lockstep::raft::planning {
namespace {

using reach::Constraints;
using reach::splitList;

// The most terms or entries that a plan covers.
constexpr std::uint32_t largestPlan = 500;

std::string factOf(const World& world, ServerId id, const std::string& name) {
    return quotedPart(world.setup->name(id)) + '.' + name;
}

// Keeps to what the constraints imply, because proofs rely on the result.
class GoalReader {
public:
    GoalReader(const World& world, const Constraints& constraints)
        : world_(world), constraints_(constraints) {}

    Goal read() {
        for (const ServerId id : world_.cluster.servers()) {
            id_ = id;
            ServerGoal& server = goal_.servers.emplace_back();
            server.minTerm = constraints_.lowest(fact("term"));
            server.maxTerm = constraints_.highest(fact("term"));
            if (const auto vote = constraints_.exact(fact("voted"))) {
                server.vote = world_.setup->find(*vote);
                server.hasVote =
                    !server.vote || server.vote->index < world_.servers.size();
                if (!server.hasVote) server.vote.reset();
            }
            readLog(server);
            readRole(server);
            readCommit(server);
        }
        return std::move(goal_);
    }

private:
    std::string fact(const std::string& name) const {
        return factOf(world_, id_, name);
    }

    // "2:1=x:7". Returns the index and the term, or zeros.
    std::pair<Index, Term> readEntry(std::string_view entry) {
        const auto parts = splitList(entry, ":=");
        if (parts.size() < 2) return {};
        const std::pair place(readNumber(parts[0], largestPlan).value_or(0),
                              readNumber(parts[1]).value_or(0));
        if (parts.size() == 3) goal_.commands[place] = Symbol::none;
        if (parts.size() == 4) {
            goal_.commands[place] = world_.setup->symbols.intern(
                std::string(parts[2]) + '=' + std::string(parts[3]));
        }
        return place;
    }

    void readLog(ServerGoal& server) {
        const auto snapshot =
            readEntry(constraints_.exact(fact("snapshot")).value_or(""));
        server.snapshot = snapshot.first;
        Terms fromLog;
        Terms fromTerms;
        for (const std::string& entry : constraints_.elements(fact("log")))
            fromLog.push_back(readEntry(entry).second);
        for (const std::string& term : constraints_.elements(fact("terms")))
            fromTerms.push_back(readNumber(term).value_or(0));
        const bool hasLog = constraints_.exact(fact("log")).has_value();
        const bool hasTerms = constraints_.exact(fact("terms")).has_value();
        const bool usesTerms = hasTerms || (!hasLog && fromLog.empty());
        Terms log(snapshot.first, snapshot.second);
        for (const Term term : usesTerms ? fromTerms : fromLog)
            log.push_back(term);
        if (std::count(log.begin(), log.end(), 0U) != 0) return;
        if (hasLog || hasTerms) {
            server.log = log;
        } else {
            server.contained = log;
        }
    }

    void readRole(ServerGoal& server) const {
        const auto role = constraints_.exact(fact("role"));
        server.isDown = role == "down";
        if (role == "follower") server.role = Role::follower;
        if (role == "precandidate") server.role = Role::precandidate;
        if (role == "candidate") server.role = Role::candidate;
        if (role == "leader") server.role = Role::leader;
        for (const std::string& name : constraints_.elements("leaders"))
            if (name == world_.setup->name(id_)) server.role = Role::leader;
        for (const ServerId other : world_.cluster.servers()) {
            const std::string name = quotedPart(world_.setup->name(other));
            const auto next = constraints_.exactNumber(fact("next." + name));
            const auto match = constraints_.exactNumber(fact("match." + name));
            server.next[other.index] = next;
            server.match[other.index] = match;
            if (next || match) server.role = Role::leader;
        }
    }

    void readCommit(ServerGoal& server) {
        for (const char* name : {"commit", "applied"}) {
            if (constraints_.exact(fact(name)) == "none") server.isDown = true;
            server.minCommit =
                std::max(server.minCommit, constraints_.lowest(fact(name)));
            server.maxCommit =
                std::min(server.maxCommit, constraints_.highest(fact(name)));
        }
        server.minCommit = std::max(server.minCommit, server.snapshot);
        if (server.minCommit > 0) goal_.hasCommits = true;
    }

    const World& world_;
    const Constraints& constraints_;
    Goal goal_;
    ServerId id_;
};

// Other logs may show the entries that a snapshot hides.
void fillSnapshots(Goal& goal) {
    for (ServerGoal& server : goal.servers) {
        for (const ServerGoal& other : goal.servers) {
            if (!server.log || !other.log || other.snapshot >= server.snapshot)
                continue;
            const Index known =
                lengthOf(*other.log) >= server.snapshot &&
                        (*other.log)[server.snapshot - 1] ==
                            (*server.log)[server.snapshot - 1]
                    ? server.snapshot
                    : std::min({other.minCommit, server.snapshot - 1,
                                lengthOf(*other.log)});
            std::copy_n(other.log->begin(), known, server.log->begin());
        }
    }
}

reach::Plan planRun(const AnyWorld& start, const Constraints& constraints) {
    Goal goal = GoalReader(start.as<World>(), constraints).read();
    fillSnapshots(goal);
    for (const ServerGoal& server : goal.servers) {
        Term term = server.minTerm;
        for (const Term entry : server.log.value_or(server.contained))
            term = std::max(term, entry);
        Index index = server.minCommit;
        for (std::size_t i = 0; i < mostServers; ++i) {
            index = std::max({index, server.next[i].value_or(0),
                              server.match[i].value_or(0)});
        }
        if (term > start.era() + largestPlan || index > largestPlan) return {};
    }
    for (const Server& server : start.as<World>().servers)
        if (server.log.lastIndex() > largestPlan) return {};
    return [goal](reach::Attempt& attempt, reach::Decisions& decisions) {
        const auto& world = attempt.world().as<World>();
        const Schedule schedule = makeSchedule(world, goal, decisions);
        playTerms({attempt, decisions, world, goal, schedule});
    };
}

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
                    "of "
                    "{all} servers had a more up-to-date log, so the election "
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

std::optional<reach::Exclusion> excludeState(const AnyWorld& empty,
                                             const Constraints& constraints) {
    World world = empty.as<World>();
    const Goal goal = GoalReader(world, constraints).read();
    Unknowns unknowns;
    unknowns.highestTerm = 0;
    for (Server& server : world.servers) {
        fillServer(server, goal.servers[server.id.index], unknowns);
        // A server that is down satisfies `commit != 0`.
        if (constraints.allows(factOf(world, server.id, "commit"), "none") &&
            constraints.allows(factOf(world, server.id, "applied"), "none"))
            server.commitIndex = 0;
    }
    for (const Server& a : world.servers) {
        for (const Server& b : world.servers) {
            if (a.id == b.id || a.role != Role::leader || b.role != a.role ||
                !constraints.areEqual(factOf(world, a.id, "term"),
                                      factOf(world, b.id, "term")))
                continue;
            return reach::Exclusion{
                Claim::electionSafety,
                text::message("{a} and {b} cannot lead the same term. Each "
                              "needs votes from a majority, and a server votes "
                              "only once per term.",
                              {{"a", world.setup->label(a.id)},
                               {"b", world.setup->label(b.id)}})};
        }
    }
    if (auto conflict = findCommandConflict(world, constraints))
        return conflict;
    const std::vector<Problem> problems = findProblems(world, unknowns);
    if (problems.empty()) return findLostElection(world, goal);
    return reach::Exclusion{problems[0].invariant,
                            toText(problems[0].explanation, *world.setup)};
}

}  // namespace

const reach::Planner& planner() {
    static const reach::Planner instance{
        planRun,
        excludeState,
        {{"add", "*.config"},
         {"remove", "*.config"},
         {"snapshot", "*.snapshot"}},
        "This assumes no snapshots, membership changes or lost disks.",
        "batch 1000"};
    return instance;
}

}  // namespace lockstep::raft::planning
