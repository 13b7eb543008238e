// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/membership.h"

#include "raft/election.h"
#include "raft/events.h"
#include "raft/narration.h"
#include "raft/replication.h"

namespace lockstep::raft {
namespace {

// More rounds than this, and a newcomer is too slow (dissertation 4.2.1).
constexpr int mostRounds = 10;

ServerSet with(ServerSet some, ServerSet more) {
    return ServerSet(some.bits() | more.bits());
}
ServerSet without(ServerSet some, ServerSet fewer) {
    return ServerSet(some.bits() & ~fewer.bits());
}

bool isChanging(const Server& node) {
    return node.change || node.configuration.joint() ||
           node.configurationIndex > node.commitIndex;
}

// Learners do not count, because they do not affect the size of a majority.
bool changesTooMany(const Server& node, const MembershipChange& wanted,
                    const Outbox& out) {
    const ServerSet leaving =
        without(wanted.removed, node.configuration.learners());
    return out.dials.membership == Membership::single &&
           wanted.added.size() + leaving.size() > 1;
}

void sayChangeAsked(const Server& node, const MembershipChange& wanted,
                    ServerSet members, Outbox& out) {
    if (isChanging(node)) {
        out.say(
            events.changeAsked,
            {Flaw::twoChanges,
             "{server} agrees to change the configuration to {members} while "
             "another change is in progress. A correct leader would refuse "
             "until the first change is committed [dissertation 4.1]."},
            node.id, members);
    } else if (changesTooMany(node, wanted, out)) {
        out.say(events.changeAsked,
                {Flaw::twoChanges,
                 "{server} agrees to change the configuration to {members} in "
                 "a single step. A correct leader would add or remove one "
                 "server at a time, so that the old and new majorities overlap "
                 "[dissertation 4.1]."},
                node.id, members);
    } else if (wanted.learners.empty()) {
        out.say(events.changeAsked,
                "{server} receives a request to change the configuration to "
                "{members} [§6].",
                node.id, members);
    } else {
        out.say(events.changeAsked,
                "{server} receives a request to add {learners} without voting "
                "rights [dissertation 4.2.1].",
                node.id, wanted.learners);
    }
}

// Why a change cannot begin, said; false if it can.
bool refuses(const Server& node, const MembershipChange& wanted, Outbox& out) {
    const auto& [added, learners, removed] = wanted;
    const ServerSet members = node.configuration.members();
    const ServerSet learning = node.configuration.learners();
    if (isChanging(node) && !out.has(Flaw::twoChanges)) {
        out.say(events.changeRefused,
                "{server} rejects the membership change. Another change is in "
                "progress and must be committed first [dissertation 4.1].",
                node.id);
    } else if (changesTooMany(node, wanted, out) &&
               !out.has(Flaw::twoChanges)) {
        out.say(events.changeRefused,
                "{server} rejects the membership change. Majorities of the old "
                "and new configurations might not overlap. Change one server "
                "at a time, or use joint consensus [§6].",
                node.id);
    } else if (node.transferTarget) {
        out.say(events.changeRefused,
                "{server} rejects the membership change. It is transferring "
                "leadership to {target}.",
                node.id, *node.transferTarget);
    } else if (!(members & added).empty()) {
        out.say(events.changeRefused,
                "{server} cannot add {added}. That server is already a member.",
                node.id, members & added);
    } else if (!(with(members, learning) & learners).empty()) {
        out.say(events.changeRefused,
                "{server} cannot add {learner} as a learner. That server is "
                "already in the cluster.",
                node.id, with(members, learning) & learners);
    } else if (!without(removed, with(members, learning)).empty()) {
        out.say(
            events.changeRefused,
            "{server} cannot remove {removed}. That server is not a member.",
            node.id, without(removed, with(members, learning)));
    } else if (without(with(members, added), removed).empty()) {
        out.say(events.changeRefused,
                "{server} cannot remove {removed}. The cluster would have no "
                "voting members left.",
                node.id, removed);
    } else {
        return false;
    }
    return true;
}

// [new-configuration]
// A server uses the latest configuration in its log, even if it is not
// committed, so the new one takes effect on the leader immediately (§6).
void appendConfiguration(Server& node, const Configuration& next, Outbox& out) {
    node.log.append({node.currentTerm, Symbol::none, false, next});
    node.configuration = next;
    node.configurationIndex = node.log.lastIndex();
    if (next.joint()) {
        out.say(events.configurationAppended,
                out.usesMajority()
                    ? "{server} appends the joint configuration of {old} and "
                      "{members} at index {index}. While it is in effect, "
                      "elections "
                      "and commits need a majority of each group [§6]."
                    : "{server} appends the joint configuration of {old} and "
                      "{members} at index {index} [§6].",
                node.id, next.old(), next.members(), node.configurationIndex);
    } else if (!next.learners().empty()) {
        out.say(
            events.configurationAppended,
            "{server} appends the configuration {members} at index {index}, "
            "with {learners} as non-voting. A learner receives the log but "
            "does not count toward a majority [dissertation 4.2.1].",
            node.id, next.members(), node.configurationIndex, next.learners());
    } else {
        out.say(events.configurationAppended,
                "{server} appends the configuration {members} at index "
                "{index}. The configuration takes effect immediately, before "
                "it is committed [§6].",
                node.id, next.members(), node.configurationIndex);
    }
    replicate(node, out);
    if (out.has(Flaw::leavesAtOnce) && !next.hasVoter(node.id)) {
        out.say(events.steppedDown,
                {Flaw::leavesAtOnce,
                 "{server} steps down as soon as it appends the configuration "
                 "that removes it. A correct leader would stay until that "
                 "configuration is committed [§6]."},
                node.id);
        becomeFollower(node, out);
        return;
    }
    advanceCommit(node, out);
}
// [new-configuration]

void beginRound(Server& node, Outbox& out) {
    Change& change = *node.change;
    ++change.round;
    change.roundEnd = node.log.lastIndex();
    change.roundBegan = out.now();
    out.say(events.catchUpRound,
            "{server} sends {newcomers} its log up to index {index} in "
            "catch-up round {round}. A new server becomes a voting member only "
            "after it has caught up [dissertation 4.2.1].",
            node.id, change.newcomers, change.roundEnd, change.round);
    replicate(node, out);
}

bool roundEnded(const Server& node) {
    for (ServerId id : node.change->newcomers) {
        const Index stored = node.peers[id.index].matchIndex;
        if (stored < node.change->roundEnd) return false;
    }
    return true;
}

// [catch-up]
// A new server receives the log in rounds before it can vote. Each round sends
// the entries that arrived during the previous one. The server has caught up
// once a round takes less than an election timeout (dissertation 4.2.1).
// Returns true if every new server has caught up.
bool caughtUp(Server& node, Outbox& out) {
    const Change& change = *node.change;
    if (change.newcomers.empty() || !out.dials.catchUp) return true;
    if (change.round == 0) beginRound(node, out);
    while (roundEnded(node)) {
        const Duration took = out.since(change.roundBegan);
        if (out.timeless || took < out.electionTimeout().low) return true;
        if (change.round == mostRounds) {
            out.say(
                events.changeRefused,
                "{server} gives up on adding {newcomers}. Catching up is still "
                "too slow after {rounds} rounds [dissertation 4.2.1].",
                node.id, change.newcomers, mostRounds);
            node.change.reset();
            return false;
        }
        beginRound(node, out);
    }
    return false;
}
// [catch-up]

// [leave-joint]
// Once the joint configuration is committed, the leader appends the new one.
// Once a configuration that excludes the leader is committed, it steps down
// (§6).
void finishCommitted(Server& node, Outbox& out) {
    if (node.configuration.joint()) {
        const Configuration& now = node.configuration;
        appendConfiguration(
            node, Configuration(now.members(), {}, now.learners()), out);
    } else if (!node.configuration.hasVoter(node.id)) {
        out.say(events.steppedDown,
                "{server} steps down. The configuration that removes it is now "
                "committed [§6].",
                node.id);
        becomeFollower(node, out);
        node.knownLeader.reset();
    }
}
// [leave-joint]

}  // namespace

// [change-membership]
// If only one server is added or removed, every majority of the old
// configuration overlaps every majority of the new one. Larger changes need the
// two steps of joint consensus (dissertation 4.1, 4.3).
void changeMembership(Server& node, const MembershipChange& wanted,
                      Outbox& out) {
    if (refuses(node, wanted, out)) {
        // The pending change may come from an earlier leader. It can be
        // committed only together with an entry from this term.
        if (!committedInOwnTerm(node)) {
            openTerm(node, out);
            replicate(node, out);
        }
        return;
    }
    const ServerSet following = followersOf(node);
    Configuration from = node.configuration;
    Change change;
    change.newcomers = wanted.added;
    if (node.change) {
        // Only with the two-changes flaw: merge the two changes.
        from = node.change->target;
        change.newcomers = with(wanted.added, node.change->newcomers);
    }
    const auto changed = [&](ServerSet now, ServerSet more, ServerSet fewer) {
        return without(without(with(now, more), fewer), wanted.removed);
    };
    change.target = Configuration(
        changed(from.members(), change.newcomers, {}), {},
        changed(from.learners(), wanted.learners, change.newcomers));
    sayChangeAsked(node, wanted, change.target.members(), out);
    node.change = change;
    node.peers.resize(out.clusterSize());
    // A learner that is being promoted already has the log.
    for (ServerId id : without(with(wanted.added, wanted.learners), following))
        node.peers[id.index] = Progress{};
    continueChange(node, out);
}

// A new leader might not know about a change that an earlier leader started, so
// it first commits an entry from its own term. This fixes a bug in the
// published algorithm (raft-dev, 10 July 2015).
void continueChange(Server& node, Outbox& out) {
    if (node.configurationIndex <= node.commitIndex) {
        finishCommitted(node, out);
    }
    if (node.role != Role::leader || !node.change) return;
    if (!committedInOwnTerm(node) && !out.has(Flaw::changesTooEarly)) {
        openTerm(node, out);
        replicate(node, out);
        advanceCommit(node, out);
        return;
    }
    if (!caughtUp(node, out)) return;
    const Configuration target = node.change->target;
    node.change.reset();
    sayIfChangedTooEarly(node, out);
    const ServerSet members = node.configuration.members();
    const bool joint = out.dials.membership == Membership::joint &&
                       target.members() != members;
    appendConfiguration(
        node,
        joint ? Configuration(target.members(), members, target.learners())
              : target,
        out);
}
// [change-membership]

ConfigurationAt configurationAt(const Server& node, Index index) {
    for (; node.log.stores(index); --index) {
        const Entry& entry = node.log[index];
        if (!entry.configuration.empty()) return {entry.configuration, index};
    }
    if (node.snapshot) {
        return {node.snapshot->configuration,
                node.snapshot->configurationIndex};
    }
    return {node.founding, 0};
}

void useLatestConfiguration(Server& node) {
    const auto latest = configurationAt(node, node.log.lastIndex());
    node.configuration = latest.configuration;
    node.configurationIndex = latest.index;
}

// [may-stand]
bool mayStand(const Server& node) {
    if (node.configuration.hasVoter(node.id)) return true;
    const Index latest = node.configurationIndex;
    if (latest <= node.commitIndex) return false;
    return configurationAt(node, latest - 1).configuration.hasVoter(node.id);
}
// [may-stand]

// [transfer]
// The leader stops accepting commands, brings the target's log up to date, and
// sends it TimeoutNow. If the transfer does not finish within an election
// timeout, the leader resumes normal operation (dissertation 3.10).
void transfer(Server& node, ServerId target, Outbox& out) {
    if (node.role != Role::leader) {
        out.say(events.transferRefused,
                "{server} cannot transfer leadership. It is not the leader.",
                node.id);
        return;
    }
    const bool member = node.configuration.members().contains(target);
    if (target == node.id || !member) {
        out.say(events.transferRefused,
                "{server} cannot transfer leadership to {target}. The target "
                "must be another voting member of the cluster.",
                node.id, target);
        return;
    }
    node.transferTarget = target;
    const Duration timeout = out.electionTimeout().low;
    out.restart(node.electionTimer, {timeout, timeout});
    out.say(events.transferStarted,
            "{server} starts transferring leadership to {target}. It stops "
            "accepting commands, brings {target}'s log up to date, and then "
            "tells {target} to start an election [dissertation 3.10].",
            node.id, target);
    replicate(node, out);
    continueTransfer(node, out);
}

void continueTransfer(Server& node, Outbox& out) {
    if (!node.transferTarget) return;
    const ServerId target = *node.transferTarget;
    if (node.peers[target.index].matchIndex < node.log.lastIndex()) return;
    node.transferred = true;
    out.send(target, TimeoutNow{node.currentTerm});
}
// [transfer]

void abandonTransfer(Server& node, Outbox& out) {
    out.say(events.transferAbandoned,
            "{server} cancels the leadership transfer. {target} did not take "
            "over within an election timeout [dissertation 3.10].",
            node.id, *node.transferTarget);
    node.transferTarget.reset();
    node.electionTimer.stop();
}

// [timeout-now]
// TimeoutNow acts like an expired election timer: the server starts an election
// immediately, without a pre-vote (dissertation 3.10).
void receive(Server& node, const TimeoutNow& message, ServerId leader,
             Outbox& out) {
    if (message.term > node.currentTerm) adoptTerm(node, message.term, out);
    const bool current = message.term == node.currentTerm;
    if (!current || node.role == Role::leader || !mayStand(node)) {
        out.say(events.timeoutIgnored,
                "{server} ignores {leader}'s TimeoutNow. Either term {term} is "
                "over, or {server} is not allowed to start an election.",
                node.id, leader, message.term);
        return;
    }
    startElection(node, out, true);
}
// [timeout-now]

}  // namespace lockstep::raft
