// SPDX-License-Identifier: GPL-3.0-or-later
// Plays ballots in order: prepares at one set of acceptors, then proposes to
// another.
#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "paxos/paxos.h"
#include "paxos/reach.h"
#include "paxos/text.h"

namespace lockstep::paxos::planning {
namespace {

enum class Choice : std::uint8_t {
    ballot,
    value,
    quorum,
    accept,
    choose,
    delay,
    finish
};

class BallotPlayer {
public:
    BallotPlayer(const Goal& goal, reach::Attempt& attempt,
                 reach::Decisions& decisions)
        : goal_(goal),
          attempt_(attempt),
          decisions_(decisions),
          world_(attempt.world().as<World>()) {}

    void play() {
        constexpr Round spareRounds = 2;
        repairCluster();
        const Round era = Paxos::era(world_);
        Round first = era > spareRounds ? era - spareRounds : 1;
        Round last = era;
        for (const Ballot& ballot : goal_.ballots)
            last = std::max(last, ballot.round);
        for (; first <= last + spareRounds; ++first) {
            for (const Proposer& one : world_.proposers) {
                ballot_ = {first, one.number};
                if (std::max(one.tried, one.seen) < first ||
                    one.ballot == ballot_)
                    playBallot();
            }
        }
        for (const Ballot& ballot : delayed_) {
            ballot_ = ballot;
            for (Slot slot = 1; slot <= goal_.lastSlot; ++slot)
                acceptAtSet(slot);
        }
        for (const Learner& learner : world_.learners)
            inform(learner, goal_.learners[learner.number]);
        for (const Proposer& one : world_.proposers)
            finishProposer(one);
    }

private:
    const Proposer& proposer() const { return world_.proposerOf(ballot_); }
    std::uint32_t key() const { return ballot_.round << 4 | ballot_.proposer; }

    void note(const char* format, ServerSet servers = {}, Symbol value = {},
              Slot slot = 0) {
        attempt_.note([&] {
            const Setup& setup = *world_.setup;
            std::string what = setup.label(setup.symbols.text(value));
            if (world_.dials.multi) what += " for slot " + std::to_string(slot);
            std::vector<std::string> names;
            for (const ServerId id : servers)
                names.push_back(setup.label(id));
            return text::message(
                format, {{"proposer", setup.label(textOf(world_, proposer()))},
                         {"ballot", ballotLabel(world_, ballot_)},
                         {"servers", text::list(names)},
                         {"value", what}});
        });
    }

    void reboot(ServerId id) {
        if (attempt_.crash(id) && attempt_.restart(id))
            note("{servers} crashes and restarts.",
                 ServerSet(1ULL << id.index));
    }

    void repairCluster() {
        note("The run starts by changing the settings.");
        bool isSplit = world_.cluster.partitioned;
        for (const ServerId id : world_.cluster.servers()) {
            isSplit |= world_.cluster.machine(id).cutTo != 0;
            if (!world_.up(id)) attempt_.restart(id);
        }
        if (isSplit) attempt_.act({Verb::healAll, {}, {}, 0, 0});
        note("All servers are running and connected.");
    }

    // Delivers the oldest message of this ballot that passes the test.
    bool deliver(ServerId to, FunctionRef<bool(const Packet<Message>&)> test) {
        for (const auto& packet : world_.cluster.packets) {
            if (packet.to == to && ballotOf(packet.body) == ballot_ &&
                test(packet))
                return attempt_.deliver(packet.id);
        }
        return false;
    }
    template <class Body>
    bool deliver(ServerId from, ServerId to) {
        return deliver(to, [&](const Packet<Message>& packet) {
            return packet.from == from &&
                   std::holds_alternative<Body>(packet.body);
        });
    }

    bool mayPromise(const Acceptor& acceptor) const {
        const auto& promised = goal_.acceptors[acceptor.number].promised;
        return !promised || !world_.below(*promised, ballot_);
    }

    // The first vote from this ballot on that some acceptor should end with.
    Vote nextVote(Slot slot) const {
        Vote next;
        for (const AcceptorGoal& acceptor : goal_.acceptors) {
            const Vote vote = acceptor.accepted.at(slot).value_or(Vote{});
            if (vote.ballot >= ballot_ &&
                (next.none() || vote.ballot < next.ballot))
                next = vote;
        }
        return next;
    }

    Symbol chosenGoal(Slot slot) const {
        return goal_.chosen.at(slot).value_or(Vote{}).value;
    }

    Symbol valueFor(Slot slot) {
        const Vote next = nextVote(slot);
        if (next.ballot == ballot_) return next.value;
        Symbol value = next.none() ? chosenGoal(slot) : next.value;
        if (value == Symbol::none)
            value = goal_.proposers[ballot_.proposer].value;
        std::uint32_t preferred = 0;
        for (std::uint32_t i = 0; i < goal_.values.size(); ++i)
            if (goal_.values[i] == value) preferred = i;
        return goal_.values[decisions_.choose(Choice::value, key(), slot,
                                              goal_.values.size(), preferred)];
    }

    // A proposer cannot skip rounds unless it has heard of a higher one.
    void useRounds(Round last) {
        const Action retry = topicAction(PaxosVerb::prepare, proposer().server);
        while (std::max(proposer().tried, proposer().seen) < last)
            if (!attempt_.act(retry)) break;
        note("{proposer} sends Prepare requests but gets no replies.");
    }

    void submit(Symbol value) {
        attempt_.act(
            topicAction(PaxosVerb::propose, proposer().server, fieldOf(value)));
    }

    // Lower if the acceptors' reports lead to the wanted values.
    int quorumCost(ServerSet members, const std::vector<Symbol>& values) const {
        constexpr int requiredValueCost = 1000;
        constexpr int preferredValueCost = 10;
        int cost = 0;
        for (Slot slot = 1; slot <= values.size(); ++slot) {
            Vote highest;
            bool isGap = false;
            for (const ServerId id : members) {
                const auto& votes = world_.acceptorOn(id)->accepted;
                if (highest.ballot < votes[slot].ballot) highest = votes[slot];
                isGap |= votes.last() > slot;
            }
            if (highest.none() && isGap) highest.value = world_.noop;
            if (highest.value == Symbol::none ||
                highest.value == values[slot - 1])
                continue;
            cost += nextVote(slot).ballot == ballot_ ? requiredValueCost
                                                     : preferredValueCost;
        }
        for (const ServerId id : members)
            if (goal_.acceptors[world_.acceptorOn(id)->number].promised !=
                ballot_)
                ++cost;
        return cost;
    }

    ServerSet chooseQuorum(const std::vector<Symbol>& values) {
        ServerSet willing;
        for (const Acceptor& acceptor : world_.acceptors)
            if (mayPromise(acceptor)) willing.insert(acceptor.server);
        std::vector<ServerSet> quorums;
        std::uint32_t best = 0;
        int lowest = INT32_MAX;
        for (auto bits = willing.bits(); bits != 0;
             bits = (bits - 1) & willing.bits()) {
            if (ServerSet(bits).size() != world_.quorum1()) continue;
            const int cost = quorumCost(ServerSet(bits), values);
            if (cost <= lowest)
                best = static_cast<std::uint32_t>(quorums.size());
            lowest = std::min(lowest, cost);
            quorums.emplace_back(bits);
        }
        if (quorums.empty()) return {};
        return quorums[decisions_.choose(Choice::quorum, key(), 0,
                                         quorums.size(), best)];
    }

    void prepareAtSet(ServerSet quorum) {
        ServerSet promised;
        for (const Acceptor& acceptor : world_.acceptors) {
            const ServerId id = acceptor.server;
            const bool isLast =
                goal_.acceptors[acceptor.number].promised == ballot_;
            if (isLast || quorum.contains(id))
                deliver<Prepare>(proposer().server, id);
            if (acceptor.promised == ballot_) promised.insert(id);
        }
        note(promised.empty()
                 ? "{proposer} starts ballot {ballot}."
                 : "{proposer} prepares ballot {ballot} at {servers}.",
             promised);
        for (const ServerId id : quorum)
            deliver<Promise>(id, proposer().server);
        note("{proposer} receives the promises of {servers}.",
             proposer().promises);
    }

    void playBallot() {
        const auto& named = goal_.ballots;
        const bool isNamed =
            std::count(named.begin(), named.end(), ballot_) != 0;
        Slot slots = 0;
        for (Slot slot = 1; slot <= goal_.lastSlot; ++slot)
            if (nextVote(slot).ballot == ballot_) slots = slot;
        if (slots < goal_.lastSlot &&
            decisions_.whether(Choice::ballot, key(), 0))
            slots = goal_.lastSlot;
        if (slots == 0 && !isNamed) return;
        std::vector<Symbol> values;
        for (Slot slot = 1; slot <= std::max(slots, 1U); ++slot)
            values.push_back(valueFor(slot));
        if (proposer().ballot != ballot_) {
            // Commands from an earlier ballot would take the free slots.
            if (!proposer().wishes.empty() &&
                decisions_.whether(Choice::finish, key(), 0, true))
                reboot(proposer().server);
            useRounds(ballot_.round - 1);
            if (world_.dials.multi) {
                attempt_.act(
                    topicAction(PaxosVerb::prepare, proposer().server));
            } else {
                submit(values[0]);
            }
        }
        prepareAtSet(slots > 0 ? chooseQuorum(values) : ServerSet{});
        if (slots == 0 || proposer().phase < Phase::accepting) return;
        // Only a flawed acceptor takes a proposal after a higher ballot.
        const bool isDelayed = world_.flaws.bits() != 0 &&
                               decisions_.whether(Choice::delay, key(), 0);
        if (isDelayed) delayed_.push_back(ballot_);
        for (Slot slot = 1; slot <= goal_.lastSlot; ++slot) {
            if (world_.dials.multi && slot <= slots && proposer().next == slot)
                submit(values[slot - 1]);
            if (!isDelayed) acceptAtSet(slot);
        }
    }

    // The acceptors that keep this vote, and any whose vote may be replaced.
    ServerSet chooseAcceptors(Slot slot, Symbol value) {
        ServerSet members;
        ServerSet spare;
        bool shouldChoose =
            chosenGoal(slot) == value && world_.chosenIn(slot).empty();
        for (const Acceptor& acceptor : world_.acceptors) {
            const auto vote =
                goal_.acceptors[acceptor.number].accepted.at(slot);
            if (vote && vote->ballot == ballot_) {
                members.insert(acceptor.server);
            } else if (mayPromise(acceptor) &&
                       (!vote || vote->ballot > ballot_)) {
                spare.insert(acceptor.server);
                if (vote && vote->value != value) shouldChoose = false;
            }
        }
        shouldChoose =
            members.size() + spare.size() >= world_.quorum2() &&
            decisions_.whether(Choice::choose, key(), slot, shouldChoose);
        for (const ServerId id : spare) {
            if (decisions_.whether(
                    Choice::accept, key(), slot << 5 | id.index,
                    shouldChoose && members.size() < world_.quorum2()))
                members.insert(id);
        }
        return members;
    }

    void acceptAtSet(Slot slot) {
        const auto isProposal = [&](const Packet<Message>& packet) {
            const auto* request = std::get_if<Accept>(&packet.body);
            return request && request->proposal.slot == slot &&
                   request->proposal.ballot == ballot_;
        };
        Symbol value = Symbol::none;
        for (const auto& packet : world_.cluster.packets)
            if (isProposal(packet))
                value = std::get<Accept>(packet.body).proposal.value;
        if (value == Symbol::none) return;
        ServerSet members;
        for (const ServerId id : chooseAcceptors(slot, value)) {
            const Acceptor& acceptor = *world_.acceptorOn(id);
            if (world_.has(Flaw::forgetsPromise) && ballot_ < acceptor.promised)
                reboot(id);
            deliver(id, isProposal);
            if (acceptor.accepted[slot].ballot == ballot_) members.insert(id);
        }
        const char* format =
            members.size() == 1
                ? "{servers} accepts {value} in ballot {ballot}."
                : "{servers} accept {value} in ballot {ballot}.";
        note(members.empty()
                 ? "{proposer} proposes {value}, but no acceptor accepts it."
                 : format,
             members, value, slot);
    }

    void inform(const Learner& learner, const SlotGoals& goals) {
        for (const auto& wanted : goals.votes) {
            const Slot slot = wanted.first;
            const Symbol value = wanted.second.value;
            const Tally& tally = world_.ghosts.observer.tallies[slot];
            if (value == Symbol::none || tally.chosen.none()) continue;
            ballot_ = tally.chosen.ballot;
            for (const Count& count : tally.counts) {
                if (count.value == value &&
                    count.acceptors.size() >= world_.quorum2())
                    ballot_ = count.ballot;
            }
            const auto isReport = [&](const Packet<Message>& packet) {
                const auto* report = std::get_if<Learn>(&packet.body);
                const auto* reply = std::get_if<Accepted>(&packet.body);
                return (report && report->proposal.slot == slot) ||
                       (reply && reply->proposal.slot == slot);
            };
            while (learner.learned(slot) == Symbol::none)
                if (!deliver(learner.server, isReport)) break;
            if (learner.learned(slot) == Symbol::none) continue;
            note("{servers} learns {value}.",
                 ServerSet(1ULL << learner.server.index), learner.learned(slot),
                 slot);
        }
    }

    void finishProposer(const Proposer& one) {
        const ProposerGoal& wanted = goal_.proposers[one.number];
        ballot_ = {one.ballot.round, one.number};
        useRounds(wanted.highest);
        if (wanted.ballot == Ballot{} && !one.ballot.none()) reboot(one.server);
        for (const Acceptor& acceptor : world_.acceptors) {
            const ServerId id = acceptor.server;
            while (wanted.phase == Phase::done && one.phase == Phase::accepting)
                if (!deliver<Accepted>(id, one.server)) break;
            if (wanted.phase == Phase::idle && one.phase != Phase::idle &&
                ballot_ < acceptor.promised &&
                (deliver<Prepare>(one.server, id) ||
                 deliver<Accept>(one.server, id)))
                deliver<Nack>(id, one.server);
        }
        note("{proposer} receives replies to ballot {ballot}.");
        inform(one.known, wanted.learned);
    }

    const Goal& goal_;
    reach::Attempt& attempt_;
    reach::Decisions& decisions_;
    const World& world_;
    Ballot ballot_;  // the one being played
    std::vector<Ballot> delayed_;
};

}  // namespace

void playBallots(const Goal& goal, reach::Attempt& attempt,
                 reach::Decisions& decisions) {
    BallotPlayer(goal, attempt, decisions).play();
}

}  // namespace lockstep::paxos::planning
