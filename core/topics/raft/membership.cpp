// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/membership.h"

#include "raft/election.h"
#include "raft/events.h"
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

// Why a change cannot begin, said; false if it can.
bool refuses(const Server& node, const MembershipChange& wanted, Outbox& out) {
    const auto& [added, learners, removed] = wanted;
    const ServerSet members = node.configuration.members();
    const ServerSet learning = node.configuration.learners();
    const bool underWay = node.change || node.configuration.joint() ||
                          node.configurationIndex > node.commitIndex;
    // Who has no vote makes no majority larger or smaller.
    const bool several = added.size() + without(removed, learning).size() > 1;
    if (underWay && !out.has(Flaw::twoChanges)) {
        out.say(events.changeRefused,
                "{server} refuses to change the cluster. Another change is "
                "under way, and has to be committed first [dissertation 4.1].",
                node.id);
    } else if (several && out.dials.membership == Membership::single &&
               !out.has(Flaw::twoChanges)) {
        out.say(events.changeRefused,
                "{server} refuses to change the cluster. Majorities of the old "
                "and the new set might have no server in common. One server at "
                "a time is safe, and so is joint consensus [§6].",
                node.id);
    } else if (node.transferTarget) {
        out.say(events.changeRefused,
                "{server} refuses to change the cluster. It is handing over to "
                "{target}.",
                node.id, *node.transferTarget);
    } else if (!(members & added).empty()) {
        out.say(events.changeRefused,
                "{server} refuses to add {added}. It is a member already.",
                node.id, members & added);
    } else if (!(with(members, learning) & learners).empty()) {
        out.say(events.changeRefused,
                "{server} refuses to add {learner} as a learner. It is in the "
                "cluster already.",
                node.id, with(members, learning) & learners);
    } else if (!without(removed, with(members, learning)).empty()) {
        out.say(events.changeRefused,
                "{server} refuses to remove {removed}. It is not a member.",
                node.id, without(removed, with(members, learning)));
    } else if (without(with(members, added), removed).empty()) {
        out.say(
            events.changeRefused,
            "{server} refuses to remove {removed}. No server would be left.",
            node.id, removed);
    } else {
        return false;
    }
    return true;
}

// [new-configuration]
// A server uses the latest configuration in its log, committed or not, so the
// leader uses the new one from here on (§6).
void appendConfiguration(Server& node, const Configuration& next, Outbox& out) {
    node.log.append({node.currentTerm, Symbol::none, false, next});
    node.configuration = next;
    node.configurationIndex = node.log.lastIndex();
    if (next.joint()) {
        out.say(events.configurationAppended,
                "{server} appends the joint configuration of {old} and "
                "{members} at index {index}. Until it is committed, and the "
                "new one after it, a majority of each set must agree [§6].",
                node.id, next.old(), next.members(), node.configurationIndex);
    } else if (!next.learners().empty()) {
        out.say(events.configurationAppended,
                "{server} appends the configuration {members} at index "
                "{index}, with {learners} as learners. They get the log, but "
                "have no vote [dissertation 4.2.1].",
                node.id, next.members(), node.configurationIndex,
                next.learners());
    } else {
        out.say(events.configurationAppended,
                "{server} appends the configuration {members} at index "
                "{index}. It uses it at once, committed or not [§6].",
                node.id, next.members(), node.configurationIndex);
    }
    replicate(node, out);
    if (out.has(Flaw::leavesAtOnce) && !next.hasVoter(node.id)) {
        out.say(events.steppedDown,
                "{server} steps down, because the new configuration does not "
                "include it. That rule is broken on purpose: the others may "
                "not have it yet [§6].",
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
            "{server} sends {newcomers} its log up to index {index}, round "
            "{round}. A newcomer votes only once it has caught up "
            "[dissertation 4.2.1].",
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
// A newcomer gets the log before it votes, in rounds: what has come in during
// one goes out in the next. Once a round takes less than an election timeout
// it is close enough (dissertation 4.2.1). True if nobody lags.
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
                "{server} gives up adding {newcomers}. After {rounds} rounds "
                "there is still too much to catch up [dissertation 4.2.1].",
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
// A committed joint configuration is followed by the new one alone; and once a
// configuration without the leader is committed, it steps down (§6).
void finishCommitted(Server& node, Outbox& out) {
    if (node.configuration.joint()) {
        const Configuration& now = node.configuration;
        appendConfiguration(
            node, Configuration(now.members(), {}, now.learners()), out);
    } else if (!node.configuration.hasVoter(node.id)) {
        out.say(events.steppedDown,
                "{server} steps down. The configuration without it is "
                "committed [§6].",
                node.id);
        becomeFollower(node, out);
        node.knownLeader.reset();
    }
}
// [leave-joint]

}  // namespace

// [change-membership]
// One server at a time: then a majority of the old set and one of the new
// always share a server. Or any number by joint consensus, in two steps
// (dissertation 4.1, 4.3).
void changeMembership(Server& node, const MembershipChange& wanted,
                      Outbox& out) {
    if (refuses(node, wanted, out)) {
        // The change under way may be an older leader's: it is committed with
        // an entry of this term, or never.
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
        // Only with the flaw two-changes: both at once.
        from = node.change->target;
        change.newcomers = with(wanted.added, node.change->newcomers);
    }
    const auto changed = [&](ServerSet now, ServerSet more, ServerSet fewer) {
        return without(without(with(now, more), fewer), wanted.removed);
    };
    change.target = Configuration(
        changed(from.members(), change.newcomers, {}), {},
        changed(from.learners(), wanted.learners, change.newcomers));
    node.change = change;
    node.peers.resize(out.clusterSize());
    // A learner that is to vote has the log already.
    for (ServerId id : without(with(wanted.added, wanted.learners), following))
        node.peers[id.index] = Progress{};
    if (wanted.learners.empty()) {
        out.say(events.changeAsked,
                "{server} is asked to change the cluster to {members} [§6].",
                node.id, change.target.members());
    } else {
        out.say(events.changeAsked,
                "{server} is asked to let {learners} follow without a vote "
                "[dissertation 4.2.1].",
                node.id, wanted.learners);
    }
    continueChange(node, out);
}

// A leader whose term has no committed entry yet might not know that an older
// leader's change is still under way; so it commits one first, which corrects
// the published algorithm (raft-dev, 10 July 2015).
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
// The leader takes no more requests, brings the target's log up to its own,
// and then tells it not to wait for its election timeout. If the target does
// not lead within an election timeout, the leader goes on (dissertation 3.10).
void transfer(Server& node, ServerId target, Outbox& out) {
    if (node.role != Role::leader) {
        out.say(events.transferRefused,
                "{server} has nothing to hand over. It does not lead.",
                node.id);
        return;
    }
    const bool member = node.configuration.members().contains(target);
    if (target == node.id || !member) {
        out.say(events.transferRefused,
                "{server} does not hand over to {target}. Only another server "
                "of its configuration can take over.",
                node.id, target);
        return;
    }
    node.transferTarget = target;
    const Duration timeout = out.electionTimeout().low;
    out.restart(node.electionTimer, {timeout, timeout});
    out.say(events.transferStarted,
            "{server} hands over to {target}. It takes no more requests. Once "
            "{target} has its whole log, it tells {target} to start an "
            "election [dissertation 3.10].",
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
            "{server} stays the leader. {target} has not taken over within an "
            "election timeout [dissertation 3.10].",
            node.id, *node.transferTarget);
    node.transferTarget.reset();
    node.electionTimer.stop();
}

// [timeout-now]
// The leader's request counts like an election timeout: the server starts an
// election at once, without a pre-vote (dissertation 3.10).
void receive(Server& node, const TimeoutNow& message, ServerId leader,
             Outbox& out) {
    if (message.term > node.currentTerm) adoptTerm(node, message.term, out);
    const bool current = message.term == node.currentTerm;
    if (!current || node.role == Role::leader || !mayStand(node)) {
        out.say(events.timeoutIgnored,
                "{server} does not take over from {leader}. The request is "
                "from term {term}, which is over, or {server} may not start an "
                "election.",
                node.id, leader, message.term);
        return;
    }
    startElection(node, out, true);
}
// [timeout-now]

}  // namespace lockstep::raft
