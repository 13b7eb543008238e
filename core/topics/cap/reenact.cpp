// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/reenact.h"

#include <algorithm>
#include <memory>

#include "base/message.h"
#include "cap/contradiction.h"
#include "cap/topic.h"

namespace lockstep::cap {
namespace {

// A replica's value that the history lacks comes from a write that timed out.
void addMissingWrites(GivenState& state) {
    std::multimap<std::uint32_t, GivenOperation> byVersion;
    for (const auto& [cell, one] : state.values) {
        if (one.value.empty() || one.value == "none") continue;
        if (one.value == state.initialOf(cell.second)) continue;
        byVersion.emplace(
            one.version.value_or(0),
            GivenOperation{0, What::write, cell.second, one.value});
    }
    std::uint32_t now = maxGivenTime;
    for (auto& entry : byVersion) {
        GivenOperation& missing = entry.second;
        const auto isSame = [&](const GivenOperation& one) {
            return one.writes() && one.key == missing.key &&
                   one.value == missing.value;
        };
        if (std::any_of(state.operations.begin(), state.operations.end(),
                        isSame))
            continue;
        missing.outcome = Outcome::unknown;
        missing.from = now;
        missing.to = ++now;
        state.operations.push_back(missing);
    }
}

// Plays from one request or response to the next, in a random way.
class RandomMove {
public:
    RandomMove(const AnyWorld& from, Random& random, bool mayMoveClients)
        : result(from.clone()),
          world_(result->as<World>()),
          random_(random),
          mayMoveClients_(mayMoveClients) {}

    bool request(const GivenOperation& one) {
        if (!deliverInBackground()) return false;
        const Client& client = world_.clients[one.client];
        const ServerId home = anyReplica();
        if (mayMoveClients_ && isLocal() && home != client.home &&
            random_.below(2) == 0)
            play(topicAction(CapVerb::home, client.self, home));
        const Symbol argument = world_.setup->symbols.intern(
            one.writes() ? one.key + '=' + one.value : one.key);
        play(topicAction(one.writes() ? CapVerb::write : CapVerb::read,
                         client.self, fieldOf(argument)));
        return true;
    }

    bool respond(const GivenOperation& one) {
        if (!deliverInBackground()) return false;
        const Client& client = world_.clients[one.client];
        const std::uint32_t place = client.asked;
        if (one.outcome == Outcome::unknown) {
            while (one.writes() && client.phase == Phase::asking)
                if (!advance(client)) return false;
            play(topicAction(CapVerb::timeout, client.self));
            return true;
        }
        while (client.asked != 0)
            if (!advance(client)) return false;
        const Symbol value = world_.history.at(place).value;
        return one.value == (value == Symbol::none
                                 ? "none"
                                 : world_.setup->symbols.text(value));
    }

    bool matchReplicas(const GivenState& state) {
        if (!deliverInBackground()) return false;
        std::map<std::pair<std::string, Stamp>, std::uint32_t> numbers;
        for (const auto& [cell, one] : state.values) {
            if (one.value.empty()) continue;
            const Versions stored =
                deliverValue(cell.first, cell.second, one.value);
            if (textOf(world_, stored) != one.value) return false;
            if (stored.empty() || !one.version) continue;
            const auto known = numbers.insert(
                {{cell.second, stored.back().stamp}, *one.version});
            if (known.first->second != *one.version) return false;
        }
        const auto isOutOfOrder = [](const auto& a, const auto& b) {
            return a.first.first == b.first.first && a.second > b.second;
        };
        return std::adjacent_find(numbers.begin(), numbers.end(),
                                  isOutOfOrder) == numbers.end();
    }

    std::unique_ptr<AnyWorld> result;
    std::vector<Action> actions;

private:
    bool isLocal() const { return world_.settings.mode == Mode::local; }
    ServerId anyReplica() {
        return {
            static_cast<std::uint16_t>(random_.below(world_.replicaCount()))};
    }

    void play(const Action& action) {
        actions.push_back(action);
        result->play(action, nullptr);
    }

    bool deliverAny(FunctionRef<bool(const Packet<Message>&)> wanted) {
        std::vector<MessageId> ids;
        for (const auto& packet : world_.cluster.packets)
            if (wanted(packet) && matters(world_, packet))
                ids.push_back(packet.id);
        if (ids.empty()) return false;
        const auto index = static_cast<std::size_t>(random_.below(ids.size()));
        play({Verb::deliver, {}, {}, ids[index], 0});
        return true;
    }

    // Responses come first, so that as few replicas as possible take part.
    bool advance(const Client& client) {
        return deliverAny([&](const auto& packet) {
                   return packet.to == client.self;
               }) ||
               deliverAny([&](const auto& packet) {
                   const auto* update = std::get_if<Write>(&packet.body);
                   return packet.from == client.self &&
                          (!update || update->asked == client.asked);
               });
    }

    // False if that completes an operation too early.
    bool deliverInBackground() {
        const std::uint32_t answers = world_.answers;
        if (random_.below(2) == 0) return true;
        if (isLocal() && random_.below(2) == 0)
            play(topicAction(CapVerb::sync, anyReplica()));
        const bool hasTwoPhases = world_.settings.mode == Mode::linearizable;
        const std::size_t most = (hasTwoPhases ? 4 : 1) * world_.servers.size();
        for (std::uint64_t left = 1 + random_.below(most); left > 0; --left) {
            deliverAny([&](const auto& packet) {
                return world_.isServer(packet.to) ||
                       (hasTwoPhases &&
                        std::holds_alternative<Found>(packet.body));
            });
        }
        return world_.answers == answers;
    }

    // Returns what the server then has.
    Versions deliverValue(const std::string& name, const std::string& key,
                          const std::string& value) {
        const ServerId server = world_.setup->find(name).value_or(ServerId{});
        const Symbol symbol = world_.setup->symbols.intern(key);
        deliverAny([&](const auto& packet) {
            const auto* update = std::get_if<Write>(&packet.body);
            return update && packet.to == server && update->row.key == symbol &&
                   textOf(world_, update->row.versions) == value;
        });
        const Versions* stored = world_.at(server).copy.find(symbol);
        return stored ? *stored : Versions{};
    }

    const World& world_;
    Random& random_;
    bool mayMoveClients_;
};

GivenState givensOf(const AnyWorld& world) {
    std::vector<Fault> none;
    return readGivens(world.setup(), none);
}

// Why no run gives this read its result; empty if one might.
std::string whyImpossible(const GivenOperation& read, const GivenState& state,
                          const World& world) {
    if (!read.observed() || world.keepsSiblings()) return {};
    const GivenOperation* completed = nullptr;
    for (const GivenOperation& other : state.operations) {
        if (couldHaveRead(read, other) && other.from < read.to) return {};
        if (other.writes() && other.key == read.key &&
            other.outcome == Outcome::ok && other.to <= read.from)
            completed = &other;
    }
    const std::string clause = clauseOf(read, *world.setup);
    if (read.value != state.initialOf(read.key)) {
        return text::message(
            "{read}, but neither the initial value nor a write that has "
            "started explains that result.",
            {{"read", clause}});
    }
    const bool overlaps = world.settings.mode != Mode::local &&
                          world.quorumsOverlap() && !world.settings.handoff &&
                          world.flaws == FlawSet();
    if (!completed || !overlaps) return {};
    return text::message(
        "{write} and finishes before {read}. But R + W > N, so unless a disk "
        "is lost, every read quorum includes a replica that has seen that "
        "write.",
        {{"write", clauseOf(*completed, *world.setup)}, {"read", clause}});
}

std::optional<reach::Result> decideGiven(const AnyWorld& given) {
    const GivenState state = givensOf(given);
    for (const GivenOperation& one : state.operations) {
        if (one.what != What::cas && one.outcome != Outcome::failed) continue;
        return reach::Result{
            reach::Verdict::invalid,
            "The simulated store has no CAS or failed operations. The verdicts "
            "of the consistency models still apply."};
    }
    for (const GivenOperation& one : state.operations) {
        const std::string why = whyImpossible(one, state, given.as<World>());
        if (!why.empty()) return reach::Result{reach::Verdict::no, why};
    }
    return std::nullopt;
}

Scenario withInitialValuesOnly(const AnyWorld& given) {
    Scenario scenario = given.setup().scenario;
    writeGivens({givensOf(given).initial, {}, {}}, scenario);
    return scenario;
}

std::optional<std::vector<Action>> reenact(const AnyWorld& given,
                                           const AnyWorld& start,
                                           FunctionRef<bool()> mayContinue) {
    constexpr int attemptsWithFixedClients = 4000;
    GivenState state = givensOf(given);
    addMissingWrites(state);
    const auto moments = state.moments();
    Random random(1);
    std::vector<RandomMove> path;
    for (int count = 0; path.size() <= moments.size(); ++count) {
        if (!mayContinue()) return std::nullopt;
        // A run in which the clients keep their servers is easier to follow.
        RandomMove next(path.empty() ? start : *path.back().result, random,
                        count > attemptsWithFixedClients);
        bool fits = false;
        if (path.size() == moments.size()) {
            fits = next.matchReplicas(state);
        } else {
            const auto [index, isRequest] = moments[path.size()];
            const GivenOperation& one = state.operations[index];
            fits = isRequest ? next.request(one) : next.respond(one);
        }
        if (fits) {
            path.push_back(std::move(next));
            continue;
        }
        // The mistake is usually recent, but it can be anywhere.
        std::uint64_t back =
            random.below(random.below(8) == 0 ? path.size() + 1 : 2);
        for (; back > 0 && !path.empty(); --back)
            path.pop_back();
    }
    std::vector<Action> actions;
    for (const RandomMove& one : path)
        actions.insert(actions.end(), one.actions.begin(), one.actions.end());
    return actions;
}

}  // namespace

const reach::GivenSearch givenSearch{
    decideGiven, withInitialValuesOnly, reenact,
    "It delivered and delayed messages at random, with the current mode and "
    "quorums and without crashes."};

}  // namespace lockstep::cap
