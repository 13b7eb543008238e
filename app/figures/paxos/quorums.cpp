// SPDX-License-Identifier: GPL-3.0-or-later
// The acceptors that have chosen a value, and those whose promises each proposer has counted.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "figures/kit/quorums.h"
#include "figures/paxos/scene.h"
#include "paxos/events.h"

namespace lockstep::figures::paxos {
namespace {

std::vector<std::size_t> acceptorsIn(const protocol::World& world, ServerSet servers) {
    std::vector<std::size_t> numbers;
    for (const protocol::Acceptor& acceptor : world.acceptors)
        if (servers.contains(acceptor.server)) numbers.push_back(acceptor.number);
    return numbers;
}

bool isAcceptance(const Leg& reply) { return reply.delivery != Delivery::absent && !reply.refused; }

// The acceptors known to have cast this vote, even if they have since accepted later ballots.
ServerSet choosersOf(const protocol::World& world, const std::vector<Attempt>& attempts,
                     const protocol::Vote& chosen) {
    ServerSet voters;
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        const auto hasVote = [&](const Attempt& attempt) {
            return attempt.ballot == chosen.ballot &&
                   (attempt.chosenBy.contains(acceptor.server) ||
                    (attempt.value == chosen.value && world.chosenIn(1).size() == 1 &&
                     isAcceptance(attempt.of(Rung::accepted)[acceptor.number])));
        };
        if (acceptor.accepted[1] == chosen ||
            std::any_of(attempts.begin(), attempts.end(), hasVote))
            voters.insert(acceptor.server);
    }
    return voters;
}

ServerSet holdersOfValue(const protocol::World& world, Symbol value) {
    ServerSet holders;
    for (const protocol::Acceptor& acceptor : world.acceptors)
        if (acceptor.accepted[1].value == value) holders.insert(acceptor.server);
    return holders;
}

// Without a ballot, a lasting outline shows the acceptors that hold the value now.
Quorum chosenQuorum(const protocol::World& world, const char* which, ServerSet members,
                    Symbol value, bool isNew, protocol::Ballot ballot = {}) {
    const std::string name = valueWords(world, value);
    Quorum quorum{{"chosen", which},
                  isNew ? Quorum::State::decisive : Quorum::State::lasting,
                  Ink::leader,
                  acceptorsIn(world, members)};
    const std::string count =
        fmt::format("{} of {} accepted: ", members.size(), world.memberCount());
    quorum.title = isNew ? revealing(quorumFact(Reply::acceptance), count) + name + " is chosen"
                   : ballot.none() ? "now holding " + name
                                   : "chose " + name + " in " + ballotLabel(world, ballot);
    quorum.description = quorum.title + '.';
    quorum.legend = "chose a value";
    quorum.reveals = world.dials.multi ? chosenInSlotFact : chosenFact;
    quorum.membersFact = world.dials.multi ? acceptedInSlotFact : acceptedFact;
    return quorum;
}

void addChosen(std::vector<Quorum>& all, const StepOf<protocol::World>& step,
               const std::vector<Attempt>& attempts) {
    const protocol::World& world = step.after;
    if (world.dials.multi) {
        // A log has a quorum for every slot, so each is shown only as it forms.
        for (const Event& event : step.events) {
            if (event.kind == &protocol::events.valueChosen)
                all.push_back(
                    chosenQuorum(world, "first", event.deciders, event.symbol("value"), true));
        }
        return;
    }
    const protocol::Tally& tally = world.ghosts.observer.tallies[1];
    if (tally.chosen.none()) return;
    const std::size_t before = step.before.chosenIn(1).size();
    const protocol::Vote& chosen = tally.chosen;
    const ServerSet voters = choosersOf(world, attempts, chosen);
    // A vote from the starting state leaves no record once it is overwritten.
    const bool isKnown = voters.size() >= world.quorum2();
    all.push_back(chosenQuorum(world, "first",
                               isKnown ? voters : holdersOfValue(world, chosen.value), chosen.value,
                               before == 0, isKnown ? chosen.ballot : protocol::Ballot{}));
    for (const protocol::Count& count : tally.counts) {
        if (count.acceptors.size() < world.quorum2()) continue;
        all.push_back(
            chosenQuorum(world, "second", count.acceptors, count.value, before < 2, count.ballot));
        all.back().ink = Ink::no;
        all.back().isDashed = true;
        all.back().legend = "chose another";
        return;
    }
}

std::string acceptedTitle(const protocol::World& world, const protocol::Vote& vote) {
    return "Accepted " + valueWords(world, vote.value) + " in " + ballotLabel(world, vote.ballot);
}

// Two quorums that chose different values. They come from the messages, because an acceptor in
// both has overwritten its first vote.
std::optional<Quorums> conflictingQuorums(const protocol::World& world,
                                          const std::vector<Attempt>& attempts) {
    std::map<protocol::Slot, const Attempt*> firstInSlot;
    for (const Attempt& attempt : attempts) {
        const std::vector<Leg>& replies = attempt.of(Rung::accepted);
        if (world.chosenIn(std::max<protocol::Slot>(1, attempt.slot)).size() < 2 ||
            attempt.value == Symbol::none ||
            std::count_if(replies.begin(), replies.end(), isAcceptance) < world.quorum2())
            continue;
        const Attempt& first = *firstInSlot.emplace(attempt.slot, &attempt).first->second;
        if (first.value == attempt.value) continue;
        Quorums quorums{{},
                        acceptedTitle(world, {first.ballot, first.value}),
                        acceptedTitle(world, {attempt.ballot, attempt.value}),
                        acceptedFact};
        for (const protocol::Acceptor& acceptor : world.acceptors)
            quorums.members.push_back({world.setup->name(acceptor.server),
                                       roleLabel(world, acceptor),
                                       isAcceptance(first.of(Rung::accepted)[acceptor.number]),
                                       isAcceptance(replies[acceptor.number])});
        return quorums;
    }
    return std::nullopt;
}

}  // namespace

std::vector<Quorum> quorumsOf(const StepOf<protocol::World>& step,
                              const std::vector<Attempt>& attempts) {
    const protocol::World& world = step.after;
    std::vector<Quorum> all;
    addChosen(all, step, attempts);
    for (const protocol::Proposer& proposer : world.proposers) {
        const protocol::Proposer& was = step.before.proposers[proposer.number];
        const bool isCounting = proposer.phase == protocol::Phase::preparing;
        const bool isComplete =
            was.isIn(protocol::Phase::preparing, proposer.ballot) && !isCounting;
        if (proposer.promises.empty() || !(isCounting || isComplete)) continue;
        Quorum quorum{{"promises", protocol::textOf(world, proposer)},
                      isComplete ? Quorum::State::decisive : Quorum::State::counting,
                      inkOf(world, proposer.ballot),
                      acceptorsIn(world, proposer.promises)};
        quorum.isDashed = true;
        if (isComplete) quorum.title = roleLabel(world, proposer) + "'s promise quorum";
        quorum.description = quorum.title + '.';
        quorum.legend = "promises counted";
        quorum.reveals = phaseFact;
        quorum.membersFact = countFact(Reply::promise);
        all.push_back(std::move(quorum));
    }
    return all;
}

Panel ballotQuorumsPanel(const protocol::World& world, const std::vector<Attempt>& attempts,
                         const ViewState& view) {
    if (auto conflict = conflictingQuorums(world, attempts))
        return quorumsPanel(std::move(*conflict), view);
    const protocol::Slot slot = std::max<protocol::Slot>(1, lastSlot(world));
    protocol::Ballot promised;
    protocol::Vote vote;
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        if (world.below(promised, acceptor.promised)) promised = acceptor.promised;
        if (world.below(vote.ballot, acceptor.accepted[slot].ballot))
            vote = acceptor.accepted[slot];
    }
    Quorums quorums{{}, "No value is accepted", "No ballot is promised", acceptedFact};
    if (!vote.none()) quorums.firstTitle = acceptedTitle(world, vote);
    if (!promised.none()) quorums.secondTitle = "Promised " + ballotLabel(world, promised);
    for (const protocol::Acceptor& acceptor : world.acceptors)
        quorums.members.push_back({world.setup->name(acceptor.server), roleLabel(world, acceptor),
                                   !vote.none() && acceptor.accepted[slot] == vote,
                                   !promised.none() && acceptor.promised == promised});
    return quorumsPanel(std::move(quorums), view);
}

}  // namespace lockstep::figures::paxos
