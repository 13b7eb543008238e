// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/problems.h"

#include <algorithm>

#include "kernel/invariant.h"
#include "paxos/reconfiguration.h"
#include "paxos/text.h"

namespace lockstep::paxos {
namespace {

template <class Test>
int countAcceptors(const World& world, Test test) {
    int count = 0;
    for (const Acceptor& acceptor : world.acceptors)
        count += test(acceptor) ? 1 : 0;
    return count;
}

// Each check returns true if it has added a problem.
struct SlotChecker {
    using Kind = Problem::Kind;

    bool check() {
        for (const Acceptor& acceptor : world.acceptors) {
            if (acceptor.accepted[slot].ballot <= lostBallot) continue;
            if (checkPromised(acceptor)) return true;
            for (const Acceptor& other : world.acceptors)
                if (checkValue(acceptor, other)) return true;
        }
        for (const Learner& learner : world.learners) {
            if (checkLearned(learner, Learner::letter, learner.number))
                return true;
        }
        for (const Proposer& proposer : world.proposers) {
            if (checkLearned(proposer.known, Proposer::letter, proposer.number))
                return true;
        }
        return checkValueCount();
    }

    bool add(Kind kind, Claim invariant, std::uint16_t number,
             std::uint16_t other, Sentence sentence,
             std::initializer_list<Field> fields) {
        Events said;
        addEvent(said, Verdicts::kind, sentence, fields, nullptr, 0);
        problems.push_back({kind, invariant, slot, number, other, said[0]});
        return true;
    }

    template <class T>
    Symbol named(const T& field) const {
        return world.setup->symbols.intern(textOf(world, field));
    }

    // Every acceptor counts while the slot's configuration is not chosen.
    template <class Test>
    int countMembers(Test test) const {
        const ServerSet members = membersOf(world, slot);
        return countAcceptors(world, [&](const Acceptor& one) {
            return (members.empty() || members.contains(one.server)) &&
                   test(one);
        });
    }

    bool mayHavePromised(const Acceptor& acceptor, const Ballot& ballot) const {
        return unknowns.promises.contains(acceptor.server) ||
               acceptor.promised >= ballot;
    }

    bool checkPromised(const Acceptor& acceptor) {
        const Ballot ballot = acceptor.accepted[slot].ballot;
        const std::uint16_t number = acceptor.number;
        if (!mayHavePromised(acceptor, ballot)) {
            return add(Kind::promiseBelowAccepted, promisesNeverFall, number,
                       number,
                       "{acceptor}'s promise is below ballot {ballot}, which "
                       "it has accepted. Accepting a ballot also promises it, "
                       "and a promise never decreases.",
                       {named(acceptor), named(ballot)});
        }
        const int promises = countMembers(
            [&](const Acceptor& one) { return mayHavePromised(one, ballot); });
        if (promises >= world.correctQuorum1()) return false;
        return add(
            Kind::tooFewPromises, promisesNeverFall, number, number,
            "{acceptor} has accepted ballot {ballot}, so {needed} "
            "acceptors must have promised it in phase 1. Only {count} "
            "can have done so, because a promise never decreases.",
            {named(acceptor), named(ballot), world.correctQuorum1(), promises});
    }

    // The first ballot after `earlier` with another value needs a phase 1
    // quorum in which no acceptor has accepted `earlier` (§2.2, P2c).
    bool checkValue(const Acceptor& acceptor, const Acceptor& other) {
        const Vote& vote = acceptor.accepted[slot];
        const Vote& earlier = other.accepted[slot];
        if (earlier.ballot <= lostBallot || earlier.value == vote.value)
            return false;
        if (earlier.ballot == vote.ballot && other.number < acceptor.number) {
            return add(Kind::twoValuesInBallot, agreement, acceptor.number,
                       other.number,
                       "Ballot {ballot} has two values: {first} at {other} and "
                       "{second} at {acceptor}. A proposer sends the same "
                       "value to every acceptor.",
                       {named(vote.ballot), earlier.value, named(other),
                        vote.value, named(acceptor)});
        }
        if (earlier.ballot >= vote.ballot) return false;
        const int unaware = countMembers([&](const Acceptor& one) {
            return one.accepted[slot] != earlier &&
                   (unknowns.promises.contains(one.server) ||
                    one.promised > earlier.ballot);
        });
        if (unaware >= world.correctQuorum1()) return false;
        return add(Kind::valueNotAdopted, chosenStays, acceptor.number,
                   other.number,
                   "{acceptor} has accepted {value} in ballot {ballot}. But "
                   "every possible phase 1 quorum includes an acceptor that "
                   "accepted {other} in ballot {earlier}, so the proposer had "
                   "to adopt {other}.",
                   {named(acceptor), vote.value, named(vote.ballot),
                    earlier.value, named(earlier.ballot)});
    }

    // When the newest value was proposed, a phase 1 quorum had accepted
    // nothing, and each older value was on one of the remaining acceptors.
    bool checkValueCount() {
        const Acceptor* newest = &world.acceptors[0];
        for (const Acceptor& acceptor : world.acceptors)
            if (acceptor.accepted[slot].ballot > newest->accepted[slot].ballot)
                newest = &acceptor;
        std::vector<Symbol> values{newest->accepted[slot].value};
        std::uint16_t other = 0;
        for (const Acceptor& acceptor : world.acceptors) {
            const Vote& vote = acceptor.accepted[slot];
            if (vote.none() ||
                std::count(values.begin(), values.end(), vote.value) != 0)
                continue;
            values.push_back(vote.value);
            other = acceptor.number;
        }
        const int count = static_cast<int>(values.size());
        const int most = static_cast<int>(world.acceptors.size()) -
                         world.correctQuorum1() + 1;
        if (count <= most) return false;
        return add(Kind::tooManyValues, chosenStays, newest->number, other,
                   "The acceptors hold {count} different values, but the limit "
                   "is {most}. A proposer may introduce a new value only if a "
                   "phase 1 quorum of {needed} has accepted nothing.",
                   {count, most, world.correctQuorum1()});
    }

    bool checkLearned(const Learner& learner, char letter,
                      std::uint16_t number) {
        const Symbol value = learner.learned(slot);
        if (value == Symbol::none || mayBeChosen(world, slot, value, unknowns))
            return false;
        return add(
            letter == Learner::letter ? Kind::learnedNotChosen
                                      : Kind::leaderLearnedNotChosen,
            learnsChosen, number, number,
            "{learner} cannot have learned {value}. Once a value is chosen, a "
            "quorum of {needed} keeps it, and no higher ballot has another "
            "value.",
            {world.setup->symbols.intern(roleName(letter, number)), value,
             world.quorum2()});
    }

    const World& world;
    const Unknowns& unknowns;
    Slot slot;
    std::vector<Problem>& problems;
};

}  // namespace

bool mayBeChosen(const World& world, Slot slot, Symbol value,
                 const Unknowns& unknowns) {
    Ballot rival;
    for (const Acceptor& acceptor : world.acceptors) {
        const Vote& vote = acceptor.accepted[slot];
        if (vote.value != value) rival = std::max(rival, vote.ballot);
    }
    const int holders = countAcceptors(world, [&](const Acceptor& one) {
        const Vote& vote = one.accepted[slot];
        if (!vote.none() || !unknowns.votes.contains(one.server))
            return vote.ballot > rival;
        return unknowns.promises.contains(one.server) || one.promised > rival;
    });
    return holders >= world.quorum2();
}

Ballot possibleChoice(const World& world, Slot slot, Symbol value) {
    Ballot highest;
    for (const Acceptor& acceptor : world.acceptors) {
        const Ballot ballot = acceptor.accepted[slot].ballot;
        const int holders = countAcceptors(world, [&](const Acceptor& one) {
            return one.accepted[slot].ballot >= ballot;
        });
        if (holders >= world.quorum2()) highest = std::max(highest, ballot);
    }
    for (const Acceptor& acceptor : world.acceptors) {
        const Vote& vote = acceptor.accepted[slot];
        if (vote.ballot >= highest && vote.value != value) return {};
    }
    return highest;
}

std::vector<Problem> findProblems(const World& world,
                                  const Unknowns& unknowns) {
    Slot last = 0;
    for (const Acceptor& acceptor : world.acceptors)
        last = std::max(last, acceptor.accepted.last());
    for (const Learner& learner : world.learners)
        last = std::max(last, learner.tallies.last());
    for (const Proposer& proposer : world.proposers)
        last = std::max(last, proposer.known.tallies.last());
    std::vector<Problem> problems;
    for (Slot slot = 1; slot <= last; ++slot)
        SlotChecker{world, unknowns, slot, problems}.check();
    return problems;
}

}  // namespace lockstep::paxos
