// SPDX-License-Identifier: GPL-3.0-or-later
// Plans Raft runs for the search in explorer/reach. A server ignores messages
// from earlier terms, so a plan can finish each term before it starts the next.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "explorer/reach/planner.h"
#include "raft/world.h"

namespace lockstep::raft::planning {

const reach::Planner& planner();

using Terms = std::vector<Term>;  // a whole log, from index 1

// The state in which a server should end.
struct ServerGoal {
    std::optional<Terms> log;
    Terms contained;  // terms that an otherwise unknown log must have
    Term minTerm = 0;
    Term maxTerm = reach::Constraints::unlimited;
    std::optional<Role> role;
    bool isDown = false;
    bool hasVote = false;  // whether `vote` is required
    std::optional<ServerId> vote;
    ServerSet voters;    // whose votes it has received
    ServerSet sameTerm;  // the servers that end in its term
    Index minCommit = 0;
    Index maxCommit = reach::Constraints::unlimited;
    Index snapshot = 0;
    std::array<std::optional<Index>, mostServers> next{};
    std::array<std::optional<Index>, mostServers> match{};

    bool endsIn(Term term) const { return minTerm == term && maxTerm == term; }
};

inline constexpr Term anyTerm = 0;

struct Goal {
    std::vector<ServerGoal> servers;
    // By index and term. Symbol::none is a no-op.
    std::map<std::pair<Index, Term>, Symbol> commands;
    bool hasCommits = false;
};

// The name of one of a server's facts, such as S1.term.
std::string factOf(const World& world, ServerId id, const std::string& name);
Goal readGoal(const World& world, const reach::Constraints& constraints);
std::optional<reach::Exclusion> excludeState(
    const AnyWorld& first, const AnyWorld& last,
    const reach::Constraints& constraints);

// What one leader does in one term.
struct Leadership {
    Term term = 0;
    ServerId leader;
    Terms log;            // at the end of the term
    Index inherited = 0;  // the length of the log at the election
};

enum class Choice : std::uint8_t {
    finalTerm,
    log,
    leader,
    extraLeader,
    extraEntries,
    candidate,
    voter,
    length,
    commit,
    restart,
    order,
};

// One attempt's outline. Its goals fill in what the target leaves open.
struct Schedule {
    std::vector<ServerGoal> goals;
    std::vector<Leadership> leaderships;  // by term
    Term firstTerm = 1;
    Term lastTerm = 0;
    Terms committed;  // the longest prefix that some server should commit

    // How much of the leader's log a follower should get in this term.
    Index lengthFor(const World& world, const Leadership& now,
                    ServerId follower) const;
};

Schedule makeSchedule(const World& start, const Goal& goal,
                      reach::Decisions& decisions);

// What the moves of one attempt share.
struct Context {
    reach::Attempt& attempt;
    reach::Decisions& decisions;
    const World& world;  // of the attempt
    const Goal& goal;
    const Schedule& schedule;

    const ServerGoal& goalOf(ServerId id) const {
        return schedule.goals[id.index];
    }
    // The newest matching message in flight on a link, or 0.
    template <class Body, class Test>
    MessageId find(ServerId from, ServerId to, Test test) const {
        const auto& packets = world.cluster.packets;
        for (std::size_t i = packets.size(); i-- > 0;) {
            if (packets[i].from != from || packets[i].to != to) continue;
            const Body* body = std::get_if<Body>(&packets[i].body);
            if (body && test(*body)) return packets[i].id;
        }
        return 0;
    }
    bool deliver(MessageId id) const { return id != 0 && attempt.deliver(id); }
    // The format may use {server}, {number} and {others}.
    void note(const char* format, ServerId server, std::uint32_t number = 0,
              ServerSet others = {}) const;
    void reboot(ServerId id) const;
};

void playTerms(const Context& context);
// Requires that the leader has won its election.
void playReplication(const Context& context, const Leadership& leadership);

Terms termsOf(const Log& log);
Index lengthBefore(const Terms& log, Term term);
// A more up-to-date prefix compares higher (§5.4.1).
std::pair<Term, Index> rankOf(const Terms& log, Index length);
Index commonLength(const Terms& a, const Terms& b);
inline Index lengthOf(const Terms& log) {
    return static_cast<Index>(log.size());
}

}  // namespace lockstep::raft::planning
