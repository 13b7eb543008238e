// SPDX-License-Identifier: GPL-3.0-or-later
// Reasons why no run of Raft reaches a state. They assume that there are no
// flaws, membership changes or lost disks. A reachable state has no problems,
// but a state without problems may still be unreachable.
#pragma once

#include <limits>
#include <vector>

#include "kernel/event.h"
#include "raft/world.h"

namespace lockstep::raft {

// The invariants, in the order of TopicInfo::invariants.
enum Claim {
    electionSafety,
    leaderAppendOnly,
    logMatching,
    leaderCompleteness,
    stateMachineSafety,
    termsNeverFall,
    commitNeverFalls,
    oneVoteATerm,
    commandsOnce,
    linearizableReads,
};

// The servers whose values are left open. A problem holds whatever they are.
// The role of follower and a commit index of 0 never cause a problem.
struct Unknowns {
    ServerSet terms = {};
    ServerSet votes = {};
    ServerSet logs = {};  // these must be empty in the world
    Term highestTerm = std::numeric_limits<Term>::max();  // of the open terms
};

struct Problem {
    enum class Kind : std::uint8_t {
        decreasingTerms,
        termBelowLog,
        commitBeyondLog,
        logsDiffer,
        committedEntriesDiffer,
        termTooLowForRole,
        noOwnVote,
        twoLeaders,
        leaderLacksOwnEntry,
        leaderWithoutMajority,
        nextOutOfRange,
        matchNotStored,
        voteWithoutCandidate,
        termWithoutMajority,
        commitWithoutMajority,
        leaderLacksCommitted,
        commitCanBeLost,
    };

    Kind kind;
    Claim invariant;
    ServerId server;
    ServerId other;  // the same as `server` if only one is involved
    Index index;     // the entry in question, or 0
    Event explanation;
    // For logsDiffer: the entry of `other` that requires the logs to agree.
    Index laterIndex = 0;
};

// The most basic problems come first.
std::vector<Problem> findProblems(const World& world,
                                  const Unknowns& unknowns = {});

// Whether a `given` line sets one of a server's options, such as "term".
bool isGiven(const World& world, ServerId server, std::string_view option);

// What the `given` lines of a starting state leave open. A role or a vote
// fixes its server's term. With a leader, no term exceeds the highest one.
Unknowns unknownsAtStart(const World& world);

// Whether `voter` can have voted for `leader` in the leader's term.
bool canHaveVoted(const Server& voter, const Server& leader,
                  const Unknowns& unknowns);

}  // namespace lockstep::raft
