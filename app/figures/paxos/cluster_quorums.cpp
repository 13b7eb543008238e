// SPDX-License-Identifier: GPL-3.0-or-later
// The acceptors that have chosen a value, and those whose promises each proposer has counted.
#include <fmt/format.h>

#include <algorithm>

#include "figures/paxos/cluster.h"
#include "paxos/events.h"

namespace lockstep::figures::paxos {
namespace {

std::vector<std::size_t> acceptorsIn(const protocol::World& world, ServerSet servers) {
    std::vector<std::size_t> numbers;
    for (const protocol::Acceptor& acceptor : world.acceptors)
        if (servers.contains(acceptor.server)) numbers.push_back(acceptor.number);
    return numbers;
}

// The quorum that chose a value stays, even after its members have accepted later ballots.
ServerSet choosersOf(const ClusterScene& scene, const protocol::Vote& chosen) {
    for (const Attempt& attempt : scene.attempts)
        if (attempt.ballot == chosen.ballot && !attempt.chosenBy.empty()) return attempt.chosenBy;
    ServerSet holders;
    for (const protocol::Acceptor& acceptor : scene.after.acceptors)
        if (acceptor.accepted[1].value == chosen.value) holders.insert(acceptor.server);
    return holders;
}

Quorum chosenQuorum(const protocol::World& world, const char* which, ServerSet members,
                    Symbol value, bool isNew) {
    const std::string name = valueWords(world, value);
    Quorum quorum{{"chosen", which},
                  isNew ? Quorum::State::decisive : Quorum::State::lasting,
                  Ink::leader,
                  acceptorsIn(world, members)};
    const std::string count =
        fmt::format("{} of {} accepted: ", members.size(), world.memberCount());
    quorum.title = isNew ? revealing(quorumFact(Reply::acceptance), count) + name + " is chosen"
                         : "accepted " + name + ": chosen";
    quorum.description = quorum.title + '.';
    quorum.reveals = world.dials.multi ? chosenInSlotFact : chosenFact;
    quorum.membersFact = world.dials.multi ? acceptedInSlotFact : acceptedFact;
    return quorum;
}

void addChosen(std::vector<Quorum>& all, const ClusterScene& scene) {
    const protocol::World& world = scene.after;
    if (world.dials.multi) {
        // A log has a quorum for every slot, so each is shown only as it forms.
        for (const Event& event : scene.events) {
            if (event.kind == &protocol::events.valueChosen)
                all.push_back(chosenQuorum(world, "first", event.deciders,
                                           static_cast<Symbol>(event.fields[0].value), true));
        }
        return;
    }
    const protocol::Tally& tally = world.ghosts.observer.tallies[1];
    if (tally.chosen.none()) return;
    const std::size_t before = scene.before.chosenIn(1).size();
    all.push_back(chosenQuorum(world, "first", choosersOf(scene, tally.chosen), tally.chosen.value,
                               before == 0));
    for (const protocol::Count& count : tally.counts) {
        if (count.acceptors.size() < world.quorum2()) continue;
        all.push_back(chosenQuorum(world, "second", count.acceptors, count.value, before < 2));
        all.back().ink = Ink::no;
        all.back().isDashed = true;
        return;
    }
}

}  // namespace

std::vector<Quorum> quorumsOf(const ClusterScene& scene) {
    const protocol::World& world = scene.after;
    std::vector<Quorum> all;
    addChosen(all, scene);
    for (const protocol::Proposer& proposer : world.proposers) {
        const protocol::Proposer& was = scene.before.proposers[proposer.number];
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
        quorum.reveals = phaseFact;
        quorum.membersFact = countFact(Reply::promise);
        all.push_back(std::move(quorum));
    }
    return all;
}

}  // namespace lockstep::figures::paxos
