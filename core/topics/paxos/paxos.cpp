// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/paxos.h"

#include <algorithm>

#include "paxos/narration.h"
#include "paxos/outbox.h"

namespace lockstep::paxos {

// [chosen]
// A value is chosen as soon as a quorum has accepted it in the same ballot,
// even if no server knows that yet (§2.2).
void observe(World& world, const Acceptor& acceptor, const Proposal& proposal,
             Outbox& out) {
    world.ghosts.votes.add(proposal, acceptor.server);
    Learner& observer = world.ghosts.observer;
    const auto [news, chosen, voters] =
        countVote(observer, proposal, acceptor.server, out.quorum2());
    if (!chosen) return;
    sayChosen(proposal, voters, out);
    if (world.dials.alpha != 0)
        sayIfReconfigured(proposal, configurationIn(world, proposal.value),
                          out);
}
// [chosen]

namespace {

// With a log, proposers are learners too; whose ballot it is hears anyway.
void learn(World& world, const Learn& message, ServerId acceptor, Outbox& out) {
    if (Learner* learner = world.learnerOn(out.self())) {
        receive(*learner, message, acceptor, out);
    }
    Proposer* proposer = world.proposerOn(out.self());
    const bool own =
        proposer && proposer->number == message.proposal.ballot.proposer;
    if (proposer && world.dials.multi && !own) {
        hear(*proposer, message.proposal, acceptor, out);
    }
}

}  // namespace

void Paxos::receive(World& world, const Packet<Message>& packet,
                    const Playing& playing) {
    Outbox out(world, packet.to, playing);
    std::visit(
        [&]<class One>(const One& message) {
            if constexpr (std::is_same_v<One, Learn>) {
                learn(world, message, packet.from, out);
            } else if constexpr (std::is_same_v<One, Prepare> ||
                                 std::is_same_v<One, Accept>) {
                paxos::receive(*world.acceptorOn(packet.to), message, out);
            } else {
                paxos::receive(*world.proposerOn(packet.to), message,
                               packet.from, out);
            }
        },
        packet.body);
    if (const auto* accept = std::get_if<Accept>(&packet.body)) {
        const Acceptor& acceptor = *world.acceptorOn(packet.to);
        const Proposal& proposal = accept->proposal;
        if (acceptor.accepted[proposal.slot] == proposal.vote())
            observe(world, acceptor, proposal, out);
    }
}

void Paxos::describe(const World& world, const Message& message,
                     MessageView& view) {
    describeMessage(world, message, view);
    const Learner* learner = std::holds_alternative<Learn>(message)
                                 ? world.learnerOn(view.to)
                                 : nullptr;
    if (isRequest(message)) {
        view.fromRole = textOf(world, *world.proposerOn(view.from));
        view.toRole = textOf(world, view.to);
    } else {
        view.fromRole = textOf(world, view.from);
        view.toRole = learner ? textOf(world, *learner)
                              : textOf(world, *world.proposerOn(view.to));
    }
}

void Paxos::crash(World& world, ServerId server) {
    if (Proposer* proposer = world.proposerOn(server)) {
        paxos::crash(*proposer);
    }
    if (Learner* learner = world.learnerOn(server)) {
        learner->tallies.clear();
        learner->executed = 0;
    }
}

// Without its disk an acceptor knows neither promises nor votes, and a proposer
// may use a ballot again.
void Paxos::wipe(World& world, ServerId server) {
    if (Proposer* proposer = world.proposerOn(server)) {
        proposer->tried = 0;
        proposer->seen = 0;
    }
    if (Acceptor* acceptor = world.acceptorOn(server)) {
        acceptor->promised = {};
        acceptor->accepted = {};
    }
}

void Paxos::restart(World& world, ServerId server, const Playing& playing) {
    Outbox out(world, server, playing);
    if (Acceptor* acceptor = world.acceptorOn(server)) {
        paxos::restart(*acceptor, out);
    }
}

std::uint32_t Paxos::era(const World& world) {
    Round highest = 0;
    for (const Proposer& proposer : world.proposers) {
        highest = std::max(highest, proposer.tried);
    }
    for (const Acceptor& acceptor : world.acceptors) {
        highest = std::max(highest, acceptor.promised.round);
    }
    return highest;
}

}  // namespace lockstep::paxos
