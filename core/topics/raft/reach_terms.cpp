// SPDX-License-Identifier: GPL-3.0-or-later
// Plays a schedule term by term: elections, votes and final roles.
#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "raft/raft.h"
#include "raft/reach.h"

namespace lockstep::raft::planning {
namespace {

class TermPlayer : Context {
public:
    TermPlayer(const Context& context, Term term)
        : Context(context), term_(term), all_(world.cluster.servers()) {}

    void play() {
        for (const ServerId id : all_) {
            if (world.server(id).commitIndex > 0 &&
                decisions.whether(Choice::restart, term_, id.index))
                reboot(id);
        }
        for (const ServerId id : candidates())
            campaign(id);
        for (const ServerId id : all_)
            if (goalOf(id).endsIn(term_)) collectVotes(id);
        for (const Leadership& leadership : schedule.leaderships)
            if (leadership.term == term_) elect(leadership);
        for (const ServerId id : all_) {
            const ServerGoal& wanted = goalOf(id);
            if (!wanted.endsIn(term_) || !wanted.vote) continue;
            deliver(voteRequest(*wanted.vote, id));
            note(
                "{server} receives a vote request from {others} for term "
                "{number}.",
                id, term_, ServerSet(1ULL << wanted.vote->index));
        }
        for (const Leadership& leadership : schedule.leaderships)
            if (leadership.term == term_ && leads(leadership.leader))
                playReplication(*this, leadership);
        for (const ServerId id : all_)
            endTerm(id);
    }

private:
    bool leads(ServerId id) const {
        const Server& server = world.server(id);
        return server.role == Role::leader && server.currentTerm == term_;
    }
    bool mayVote(ServerId voter, ServerId candidate) const {
        const ServerGoal& wanted = goalOf(voter);
        if (wanted.maxTerm != term_) return wanted.maxTerm > term_;
        return !wanted.hasVote || wanted.vote == candidate;
    }
    bool isAhead(ServerId voter, Term lastTerm, Index lastIndex) const {
        const Log& own = world.server(voter).log;
        return std::pair(own.lastTerm(), own.lastIndex()) >
               std::pair(lastTerm, lastIndex);
    }
    MessageId voteRequest(ServerId from, ServerId to) const {
        return find<RequestVote>(from, to, [&](const RequestVote& sent) {
            return sent.term == term_ && !sent.preVote;
        });
    }
    // Delivers a request and its reply.
    void exchange(MessageId id) const {
        const MessageId reply = world.cluster.nextMessage;
        if (deliver(id)) deliver(reply);
    }

    ServerSet candidates() const {
        ServerSet found;
        for (const Leadership& leadership : schedule.leaderships)
            if (leadership.term == term_) found.insert(leadership.leader);
        bool isNeeded = false;
        for (const ServerId id : all_) {
            const ServerGoal& wanted = goalOf(id);
            if (wanted.minTerm != term_) continue;
            isNeeded |= world.server(id).currentTerm < term_;
            if (wanted.vote) found.insert(*wanted.vote);
            if (wanted.role == Role::candidate) found.insert(id);
        }
        for (const ServerId id : all_) {
            const bool isFirst =
                isNeeded && found.empty() && goalOf(id).minTerm >= term_;
            if (!found.contains(id) && mayVote(id, id) &&
                decisions.whether(Choice::candidate, term_, id.index, isFirst))
                found.insert(id);
        }
        return found;
    }

    // With these settings, servers refuse to vote until the minimum election
    // timeout has passed without word from a leader.
    void waitOutLeader() const {
        const bool hasLeases = world.dials.reads == Reads::lease;
        if (!world.dials.preVote && !world.dials.sticky && !hasLeases) return;
        const Duration wait = world.dials.electionTimeout.low;
        const Time now = world.cluster.now;
        bool isBlocked = false;
        for (const Server& server : world.servers) {
            isBlocked |=
                (server.knownLeader || (hasLeases && server.restarted)) &&
                server.electionTimer.started + wait > now;
        }
        if (!decisions.whether(Choice::order, term_, mostServers, isBlocked))
            return;
        for (const Action& pending : attempt.world().pending()) {
            if (pending.verb == Verb::deliver)
                attempt.act({Verb::drop, {}, {}, pending.n, 0});
        }
        for (const Server& server : world.servers) {
            if (server.role == Role::leader ||
                server.electionTimer.due < now + wait)
                reboot(server.id);
        }
        attempt.idle(wait);
        note("An election timeout passes without a heartbeat.", {});
    }

    void campaign(ServerId id) const {
        const Server& server = world.server(id);
        if (server.currentTerm >= term_) return;
        if (server.role == Role::leader) reboot(id);
        waitOutLeader();
        int timeouts = 0;
        for (; server.currentTerm < term_; ++timeouts) {
            const Term before = server.currentTerm;
            if (server.role == Role::leader) reboot(id);
            attempt.act(topicAction(RaftVerb::timeout, id));
            for (const ServerId voter : all_) {
                if (server.role != Role::precandidate) break;
                if (world.server(voter).currentTerm >= term_) continue;
                exchange(find<RequestVote>(
                    id, voter,
                    [](const RequestVote& sent) { return sent.preVote; }));
            }
            if (server.currentTerm == before) {
                note("{server} times out but cannot start an election.", id);
                return;
            }
        }
        note(
            timeouts == 1
                ? "{server} times out and starts an election for term {number}."
                : "{server} keeps timing out until it is a candidate in term "
                  "{number}.",
            id, term_);
    }

    void collectVotes(ServerId id) const {
        for (const ServerId voter : goalOf(id).voters)
            exchange(voteRequest(id, voter));
        note("{server} has votes from {others} in term {number}.", id, term_,
             world.server(id).votesGranted);
    }

    // Lower numbers are asked first.
    int priority(ServerId voter, ServerId candidate) const {
        const Log& own = world.server(candidate).log;
        const ServerGoal& wanted = goalOf(voter);
        if (isAhead(voter, own.lastTerm(), own.lastIndex()) ||
            world.server(voter).currentTerm >= term_)
            return 3;
        if (wanted.endsIn(term_) && wanted.vote) return 0;
        const bool isPreferred = wanted.minTerm == term_ ||
                                 world.server(voter).role != Role::follower;
        return decisions.whether(Choice::voter, term_, voter.index, isPreferred)
                   ? 1
                   : 2;
    }

    void elect(const Leadership& leadership) const {
        const ServerId id = leadership.leader;
        std::array<ServerSet, 4> groups{};
        for (const ServerId voter : all_) {
            if (voter != id && mayVote(voter, id) && !leads(voter))
                groups[static_cast<std::size_t>(priority(voter, id))].insert(
                    voter);
        }
        for (const ServerSet group : groups) {
            for (const ServerId voter : group) {
                if (world.server(id).role != Role::candidate) break;
                if (world.has(Flaw::forgetsVote) &&
                    world.server(voter).currentTerm == term_)
                    reboot(voter);
                exchange(voteRequest(id, voter));
            }
        }
        note(leads(id) ? "{server} wins term {number} with votes from {others}."
                       : "{server} does not get enough votes in term {number}.",
             id, term_, world.server(id).votesGranted);
    }

    // Whether a message announces this term without spoiling the goal.
    bool announcesTerm(const Packet<Message>& packet) const {
        const ServerGoal& wanted = goalOf(packet.to);
        const Server& server = world.server(packet.to);
        if (const auto* vote = std::get_if<RequestVote>(&packet.body)) {
            return vote->term == term_ && !vote->preVote &&
                   server.currentTerm < term_ &&
                   (mayVote(packet.to, packet.from) ||
                    isAhead(packet.to, vote->lastLogTerm, vote->lastLogIndex));
        }
        const auto* append = std::get_if<AppendEntries>(&packet.body);
        if (!append || append->term != term_) return false;
        return !server.log.has(append->prevLogIndex, append->prevLogTerm) ||
               (append->entries.empty() &&
                append->leaderCommit <= wanted.maxCommit);
    }

    // The reply to an outdated request also carries the newer term.
    void learnFromRejection(ServerId id) const {
        const Server& server = world.server(id);
        const auto any = [](const auto&) { return true; };
        for (const ServerId other : all_) {
            if (server.currentTerm >= term_) return;
            if (world.server(other).currentTerm != term_) continue;
            if (server.role == Role::leader) {
                attempt.act(topicAction(RaftVerb::heartbeat, id));
            } else if (server.currentTerm + 1 < term_ || world.dials.preVote) {
                attempt.act(topicAction(RaftVerb::timeout, id));
            }
            exchange(std::max(find<RequestVote>(id, other, any),
                              find<AppendEntries>(id, other, any)));
        }
    }

    void endTerm(ServerId id) const {
        const Server& server = world.server(id);
        const ServerGoal& wanted = goalOf(id);
        if (wanted.maxTerm < term_ || server.currentTerm > term_) return;
        const bool isBehind = server.currentTerm < term_;
        const bool hasWrongRole =
            server.role != Role::follower && !leads(id) &&
            !(server.role == wanted.role && wanted.endsIn(term_));
        if (hasWrongRole || (isBehind && wanted.minTerm == term_)) {
            MessageId first = 0;
            for (const auto& packet : world.cluster.packets) {
                if (first == 0 && packet.to == id && announcesTerm(packet))
                    first = packet.id;
            }
            deliver(first);
            if (wanted.minTerm == term_) learnFromRejection(id);
            note("{server} hears from another server in term {number}.", id,
                 term_);
        }
    }

    Term term_;
    ServerSet all_;
};

void repairCluster(const Context& context) {
    const auto& cluster = context.world.cluster;
    bool isSplit = cluster.partitioned;
    for (const ServerId id : cluster.servers()) {
        isSplit |= cluster.machine(id).cutTo != 0;
        if (cluster.up(id) ||
            !context.decisions.whether(Choice::restart, 0, id.index, true))
            continue;
        context.attempt.restart(id);
        context.note("{server} restarts.", id);
    }
    if (isSplit && context.decisions.whether(Choice::order, 0, 0, true)) {
        context.attempt.act({Verb::healAll, {}, {}, 0, 0});
        context.note("The network heals.", {});
    }
}

void takeFinalRole(const Context& context, const Server& server) {
    const ServerGoal& wanted = context.goalOf(server.id);
    const bool mustStepDown =
        (wanted.role == Role::follower && server.role != Role::follower) ||
        (wanted.role == Role::precandidate && server.role == Role::leader);
    if (wanted.isDown) {
        context.attempt.crash(server.id);
        context.note("{server} crashes.", server.id);
    } else if (context.decisions.whether(
                   Choice::restart, UINT32_MAX, server.id.index,
                   mustStepDown || (server.commitIndex > wanted.maxCommit &&
                                    wanted.role != Role::leader))) {
        context.reboot(server.id);
    }
    if (wanted.role == Role::precandidate && server.role != wanted.role) {
        context.attempt.act(topicAction(RaftVerb::timeout, server.id));
        context.note("{server} times out.", server.id);
    }
}

}  // namespace

void Context::note(const char* format, ServerId server, std::uint32_t number,
                   ServerSet others) const {
    attempt.note([&] {
        std::vector<std::string> names;
        for (const ServerId id : others)
            names.push_back(world.setup->label(id));
        return text::message(format, {{"server", world.setup->label(server)},
                                      {"number", number},
                                      {"others", text::list(names)}});
    });
}

void Context::reboot(ServerId id) const {
    if (attempt.crash(id) && attempt.restart(id))
        note("{server} crashes and restarts.", id);
}

void playTerms(const Context& context) {
    context.note("The run starts by changing the settings.", {});
    repairCluster(context);
    const Schedule& schedule = context.schedule;
    for (Term term = schedule.firstTerm; term <= schedule.lastTerm; ++term)
        TermPlayer(context, term).play();
    for (const Server& server : context.world.servers)
        takeFinalRole(context, server);
}

}  // namespace lockstep::raft::planning
