// SPDX-License-Identifier: GPL-3.0-or-later
#include "chord/observer.h"

#include <algorithm>

#include "base/stable_sort.h"
#include "chord/topic.h"

namespace lockstep::chord {
namespace {

void checkProgress(const World& before, const World& world,
                   const Breach& broken) {
    const auto& packets = world.cluster.packets;
    for (std::size_t i = world.cluster.placeOf(before.cluster.nextMessage);
         i < packets.size(); ++i) {
        const Packet<Message>& packet = packets[i];
        const Message& query = packet.body;
        if (query.kind != Message::Kind::find || query.isLastHop ||
            isBetween(world.at(packet.from).id, world.at(packet.to).id,
                      query.key))
            continue;
        broken("{node} forwarded the query for {key} past the key, to {next}.",
               packet.from, query.key, packet.to);
    }
}

void checkAnswer(const World& before, const World& world,
                 const Breach& broken) {
    const Lookup& lookup = world.lookup;
    const bool isOld =
        before.lookup.number == lookup.number && before.lookup.owner;
    if (isOld || lookup.owner == lookup.correctOwner) return;
    broken(
        "The lookup for key {key} ended at {answer}, but the key belongs to "
        "{owner}.",
        lookup.key, *lookup.owner, *lookup.correctOwner);
}

const char* whyNoAnswer(const World& /*before*/, const World& world) {
    const Observation& seen = world.observed;
    const bool listsSuffice =
        seen.startedCorrect && !seen.hasJoins && !seen.hasFalseAlarms &&
        seen.crashed.size() < static_cast<int>(world.settings.successors);
    if (listsSuffice || world.lookup.sawCorrectRing ||
        world.lookup.owner == world.lookup.correctOwner)
        return nullptr;
    return "some successor pointers were out of date during the lookup";
}

// Later rounds would only repeat the same violation.
bool reachesFixedPoint(const World& before, const World& world) {
    return !world.observed.wasAtFixedPoint && isAtFixedPoint(world) &&
           !isAtFixedPoint(before);
}

void checkRing(const World& before, const World& world, const Breach& broken) {
    if (!reachesFixedPoint(before, world)) return;
    for (const ServerId node : world.cluster.servers()) {
        if (!world.isMember(node) || isFingerCorrect(world, node, 0)) continue;
        return broken(
            "Stabilization no longer changes anything, but {node}'s successor "
            "is {actual} instead of {correct}.",
            node, world.at(node).successors[0],
            *trueSuccessor(world, world.fingerStart(node, 0)));
    }
}

void checkKeys(const World& before, const World& world, const Breach& broken) {
    if (!reachesFixedPoint(before, world)) return;
    for (const ServerId node : world.cluster.servers()) {
        for (const Id key : world.at(node).keys) {
            const auto owner = trueSuccessor(world, key);
            if (owner == node || !owner) continue;
            return broken(
                "Key {key} is still stored at {node}, but it belongs "
                "to {owner}.",
                key, node, *owner);
        }
    }
}

const char* whyNoConvergence(const World& /*before*/, const World& world) {
    if (!world.observed.startedCorrect) return "the ring did not start stable";
    if (world.observed.crashed.empty() && !world.observed.hasFalseAlarms)
        return nullptr;
    return "a node or link has failed, and the theorem covers only joins";
}

std::optional<ServerId> runningSuccessor(const World& world, ServerId node) {
    for (const ServerId next : world.at(node).successors) {
        if (world.isMember(next)) return next;
    }
    return std::nullopt;
}

// Adds `start` and its successors to `seen`. Returns the first one that was
// already there, if any.
std::optional<ServerId> followSuccessors(const World& world, ServerId start,
                                         ServerSet& seen) {
    std::optional<ServerId> node = start;
    for (; node && !seen.contains(*node); node = runningSuccessor(world, *node))
        seen.insert(*node);
    return node;
}

}  // namespace

std::vector<ServerSet> findRings(const World& world) {
    std::vector<ServerSet> rings;
    ServerSet seen;
    for (const ServerId node : world.cluster.servers()) {
        if (!world.isMember(node)) continue;
        const ServerSet earlier = seen;
        const auto end = followSuccessors(world, node, seen);
        if (end && !earlier.contains(*end))
            followSuccessors(world, *end, rings.emplace_back());
    }
    stableSort(rings,
               [](ServerSet a, ServerSet b) { return a.size() > b.size(); });
    return rings;
}

bool leadsTo(const World& world, ServerId from, ServerId to) {
    ServerSet seen;
    followSuccessors(world, from, seen);
    return seen.contains(to);
}

std::size_t ringCount(const World& world) {
    return std::max<std::size_t>(1, findRings(world).size());
}

std::optional<ServerId> trueSuccessor(const World& world, Id key) {
    std::optional<ServerId> first;
    Id least = world.settings.ringSize;
    for (const ServerId node : world.cluster.servers()) {
        const Id distance = world.distance(key, world.at(node).id);
        if (distance >= least || !world.isMember(node)) continue;
        least = distance;
        first = node;
    }
    return first;
}

bool isFingerCorrect(const World& world, ServerId node, std::uint32_t index) {
    return world.at(node).fingers[index] ==
           trueSuccessor(world, world.fingerStart(node, index));
}

bool hasCorrectSuccessors(const World& world) {
    bool areCorrect = true;
    for (const ServerId node : world.cluster.servers()) {
        if (areCorrect && world.isMember(node))
            areCorrect = isFingerCorrect(world, node, 0);
    }
    return areCorrect;
}

// A whole round of stabilization changed nothing, so no later round will.
bool isAtFixedPoint(const World& world) {
    for (const ServerId node : world.cluster.servers()) {
        if (!world.isMember(node)) continue;
        if (!world.observed.stabilized.contains(node)) return false;
        for (const Call& call : world.at(node).calls) {
            if (call.message.kind > Message::Kind::found) return false;
        }
    }
    return true;
}

bool isStable(const World& world) {
    for (const ServerId node : world.cluster.servers()) {
        if (!world.isMember(node)) continue;
        const ServerId next = world.at(node).successors[0];
        if (next != node && world.at(next).predecessor != node) return false;
    }
    return hasCorrectSuccessors(world);
}

std::vector<DeclaredClaim<World>> invariants() {
    return {
        {"progress", "Lookup progress",
         "Until its last hop, a query moves closer to its key without passing "
         "it.",
         "Chord §IV-D", checkProgress},
        {"correct-lookup", "Lookup correctness",
         "A lookup returns the key's successor if the successor pointers are "
         "correct, or if a stable ring has lost fewer nodes than a successor "
         "list holds. Fingers may be stale.",
         "Chord §IV-D and §IV-E.3", checkAnswer, whyNoAnswer},
        {"one-ring", "Ring convergence",
         "When stabilization stops changing anything, the successor pointers "
         "form one ordered ring of all the nodes.",
         "Chord, Theorem IV.3", checkRing, whyNoConvergence},
        {"key-placement", "Key placement",
         "When stabilization stops changing anything, every key is stored at "
         "its successor.",
         "Chord §IV-B", checkKeys, whyNoConvergence}};
}

}  // namespace lockstep::chord
