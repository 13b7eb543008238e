// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/restated_facts.h"

#include <array>

namespace lockstep::figures {
namespace {

// Only facts that say the same thing belong here. Evidence from which a student can work out the
// answer, such as the requests behind a server's share, stays visible.
struct Restatement {
    std::string_view topic;  // empty for every topic that has these facts
    std::string_view fact;
    std::array<std::string_view, 3> restatedBy;
};

constexpr Restatement restatements[] = {
    {"", "overall.p50", {"p50"}},
    {"", "overall.p95", {"p95"}},
    {"", "overall.p99", {"p99"}},
    {"", "overall.requests", {"requests"}},
    {"", "overall.open", {"open"}},
    {"", "overall.failed", {"failed"}},
    {"", "rate", {"failures"}},

    {"balance", "failed", {"failed.SERVER"}},
    {"balance", "failed.SERVER", {"failed"}},

    {"breaker", "dependency", {"dependency.HOST"}},
    {"breaker", "state", {"state.BREAKER"}},
    {"breaker", "state.BREAKER", {"state"}},
    {"breaker", "failures.BREAKER", {"failures"}},
    {"breaker", "rate.BREAKER", {"failures"}},
    {"breaker", "slow-rate.BREAKER", {"slow-rate"}},
    {"breaker", "window.BREAKER", {"window"}},
    {"breaker", "probes.BREAKER", {"probes"}},
    {"breaker", "until.BREAKER", {"until"}},
    {"breaker", "refusal.BREAKER", {"refusal"}},

    {"broadcast", "SERVER.deliveries", {"SERVER.delivered"}},
    {"broadcast", "delivered-by.MESSAGE", {"SERVER.delivered"}},
    {"broadcast", "number.MESSAGE", {"priority.MESSAGE"}},

    {"byzantine", "SERVER.values", {"SERVER.value.SERVER"}},
    {"byzantine", "SERVER.prepares.N", {"SERVER.phase.N"}},
    {"byzantine", "SERVER.commits.N", {"SERVER.phase.N"}},
    {"byzantine", "completed", {"results"}},

    {"cap", "hints", {"SERVER.hints"}},
    {"cap", "linearizable", {"offending", "linearization"}},
    {"cap", "overall.mean", {"latency"}},

    {"chord", "SERVER.fingers", {"SERVER.finger.N"}},
    {"chord", "SERVER.successor", {"SERVER.successors", "SERVER.finger.N"}},
    {"chord", "SERVER.successors", {"SERVER.successor"}},
    {"chord", "correct-owner", {"owner", "route"}},
    {"chord", "owner", {"route"}},
    {"chord", "hops", {"route", "hop.N"}},
    {"chord", "route", {"hop.N"}},
    {"chord", "hop.N", {"route"}},

    {"clocks", "SERVER.lamport", {"lamport.EVENT"}},
    {"clocks", "SERVER.vector", {"vector.EVENT"}},
    {"clocks", "SERVER.hybrid", {"hybrid.EVENT"}},
    {"clocks", "lamport.EVENT", {"SERVER.lamport"}},
    {"clocks", "vector.EVENT", {"SERVER.vector"}},

    {"detector", "attackers", {"SERVER.decision"}},
    {"detector", "token", {"holder", "SERVER.token"}},
    {"detector", "SERVER.token", {"holder"}},
    {"detector", "highest-token", {"writer"}},
    {"detector", "writes.accepted", {"writer"}},
    {"detector", "writes.rejected", {"writer"}},
    {"detector", "writes.stale", {"writer"}},

    {"eventual", "SERVER.value", {"SERVER.state"}},
    {"eventual", "SERVER.state", {"SERVER.value"}},

    {"paxos", "chosen", {"chosen.SLOT", "LEARNER.learned"}},
    {"paxos", "chosen.SLOT", {"chosen", "LEARNER.learned.SLOT"}},
    {"paxos", "ACCEPTOR.promised", {"PROPOSER.promises"}},
    {"paxos", "ACCEPTOR.accepted", {"ACCEPTOR.accepted.SLOT", "PROPOSER.accepts"}},
    {"paxos", "ACCEPTOR.accepted.SLOT", {"ACCEPTOR.accepted"}},
    {"paxos", "LEARNER.learned", {"LEARNER.learned.SLOT"}},
    {"paxos", "LEARNER.learned.SLOT", {"LEARNER.learned"}},
    {"paxos", "PROPOSER.highest", {"PROPOSER.ballot"}},

    {"queue", "queue.waiting", {"waiting"}},
    {"queue", "queue.done", {"done"}},
    {"queue", "queue.available", {"available"}},
    {"queue", "queue.latency", {"latency"}},

    {"raft", "leaders", {"SERVER.role"}},
    {"raft", "SERVER.votes", {"SERVER.voted"}},
    {"raft", "SERVER.match.SERVER", {"SERVER.votes"}},
    {"raft", "SERVER.commit", {"SERVER.applied"}},
    {"raft", "SERVER.applied", {"SERVER.commit"}},
    {"raft", "SERVER.learners", {"SERVER.config"}},

    {"retry", "effects", {"duplicates"}},
    {"retry", "effects.CALL", {"effects", "duplicates"}},
    {"retry", "gaveup", {"goodput"}},

    {"ring", "moved", {"moved.fraction"}},
    {"ring", "moved.fraction", {"moved"}},
    {"ring", "moved.keys", {"moved"}},
    {"ring", "owner.KEY", {"owners.KEY", "trace"}},
    {"ring", "owners.KEY", {"owner.KEY", "trace"}},

    {"scale", "measured.p99", {"p99"}},
    {"scale", "true.p99", {"p99"}},

    {"shard", "directory.KEY", {"owner.KEY"}},
    {"shard", "keys.SERVER", {"rows.SERVER"}},
    {"shard", "primary.SERVER", {"role.SERVER"}},
    {"shard", "followers.SERVER", {"role.SERVER"}},

    {"snapshot", "channel-total.SERVER.SERVER", {"channel.SERVER.SERVER", "recorded-total"}},
    {"snapshot", "channel.SERVER.SERVER", {"recorded-total"}},
    {"snapshot", "recorded-balances", {"recorded-total"}},
    {"snapshot", "recorded-transit", {"recorded-total", "channel.SERVER.SERVER"}},
};

}  // namespace

std::vector<std::string_view> factsRestating(std::string_view topic, std::string_view fact) {
    std::vector<std::string_view> facts;
    for (const Restatement& row : restatements) {
        if (row.fact != fact || (!row.topic.empty() && row.topic != topic)) continue;
        for (const std::string_view other : row.restatedBy)
            if (!other.empty()) facts.push_back(other);
    }
    return facts;
}

}  // namespace lockstep::figures
