// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/workload.h"

#include <algorithm>

namespace lockstep::maelstrom {
namespace {

// Checking linearizability takes exponential time in the number of overlapping
// requests, so each key gets only a few.
constexpr std::uint32_t requestsPerKey = 50;
constexpr std::uint32_t ratePerKey = 20;

bool areNeighbors(std::size_t low, std::size_t high, std::size_t nodeCount,
                  Topology topology) {
    std::size_t width = 1;
    while (width * width < nodeCount)
        ++width;
    switch (topology) {
        case Topology::grid:
            return high == low + width || (high == low + 1 && high % width > 0);
        case Topology::line: return high == low + 1;
        case Topology::total: return true;
        case Topology::tree2: return (high - 1) / 2 == low;
        case Topology::tree3: return (high - 1) / 3 == low;
        case Topology::tree4: return (high - 1) / 4 == low;
    }
    return false;
}

// Every key begins with the edge cases, so that a short run covers them too.
// It ends by returning to 0, because Maelstrom's values also fall and repeat.
Call strictRegisterCall(RequestGenerator& generator, std::uint32_t keys) {
    constexpr std::uint32_t turnsPerKey = requestsPerKey / 2;
    const std::uint32_t slot = generator.count % keys;
    const std::uint32_t turn = generator.count / keys;
    const std::string key = std::to_string(turn / turnsPerKey * keys + slot);
    const std::string value = std::to_string(++generator.count);
    generator.lastWritten.resize(keys);
    std::uint32_t& last = generator.lastWritten[slot];
    switch (turn % turnsPerKey) {
        case 0: return {RequestType::cas, key, value, "0"};
        case 2:
        case 20: last = 0; return {RequestType::write, key, "0"};
        case 22:
            last = generator.count;
            return {RequestType::write, key, value};
        case 23: return {RequestType::cas, key, "0", std::to_string(last)};
        case 1:
        case 3:
        case 21:
        case 24: return {RequestType::read, key};
        default: break;
    }
    const std::uint64_t percentile = generator.random.below(100);
    if (percentile < 40) return {RequestType::read, key};
    if (percentile < 55) {
        const bool isTooLow = last > 0 && percentile % 2 == 0;
        return {RequestType::cas, key, value,
                std::to_string(isTooLow ? 0 : last + 1)};
    }
    const std::string expected = std::to_string(last);
    last = generator.count;
    if (percentile < 75) return {RequestType::cas, key, value, expected};
    return {RequestType::write, key, value};
}

}  // namespace

const char* nameOf(RequestType type) {
    constexpr const char* names[] = {"echo", "generate", "broadcast", "add",
                                     "read", "write",    "cas"};
    return names[static_cast<std::size_t>(type)];
}

bool isPartOf(RequestType type, Workload workload) {
    switch (type) {
        case RequestType::echo: return workload == Workload::echo;
        case RequestType::generate: return workload == Workload::uniqueIds;
        case RequestType::broadcast: return workload == Workload::broadcast;
        case RequestType::add:
            return workload == Workload::gSet || isCounter(workload);
        case RequestType::read:
            return isSet(workload) || isCounter(workload) ||
                   workload == Workload::linKv;
        case RequestType::write:
        case RequestType::cas: return workload == Workload::linKv;
    }
    return false;
}

std::string toCommand(const Call& call, std::string_view node) {
    std::string command = nameOf(call.type) + (' ' + std::string(node));
    if (!call.key.empty()) command += ' ' + call.key;
    if (!call.expected.empty()) command += '=' + call.expected;
    if (call.value.empty()) return command;
    if (call.value.find(' ') != std::string::npos)
        return command + " \"" + call.value + '"';
    return command + (call.type == RequestType::write ? '=' : ' ') + call.value;
}

Call RequestGenerator::next(Workload workload,
                            std::uint32_t requestsPerSecond) {
    const std::uint32_t keys = requestsPerSecond / (ratePerKey + 1) + 1;
    const bool hasKeys = workload == Workload::linKv;
    if (isStrict && hasKeys) return strictRegisterCall(*this, keys);
    const std::uint32_t slot = count % keys;
    const std::string key =
        std::to_string(count / (requestsPerKey * keys) * keys + slot);
    const std::string value = std::to_string(++count);
    if (workload == Workload::echo) {
        const bool isSentence = isStrict && count % 2 == 0;
        return {RequestType::echo,
                {},
                (isSentence ? "Please echo " : "hello-") + value};
    }
    if (workload == Workload::uniqueIds) return {RequestType::generate};
    // Messages per operation are comparable only if half of them are reads.
    if (count > 1 && random.below(isStrict ? 4 : 5) < 2)
        return {RequestType::read, hasKeys ? key : ""};
    const std::string element = isStrict && count == 1 ? "0" : value;
    if (workload == Workload::broadcast)
        return {RequestType::broadcast, {}, element};
    if (workload == Workload::gSet) return {RequestType::add, {}, element};
    if (isCounter(workload)) {
        const bool subtracts =
            workload == Workload::pnCounter && random.below(2) == 0;
        const std::string amount = std::to_string(
            isStrict && !subtracts ? random.below(10) : 1 + random.below(9));
        return {RequestType::add, {}, subtracts ? '-' + amount : amount};
    }
    lastWritten.resize(keys);
    const std::string expected = std::to_string(lastWritten[slot]);
    const bool compares = lastWritten[slot] > 0 && random.below(3) == 0;
    lastWritten[slot] = count;
    if (compares) return {RequestType::cas, key, value, expected};
    return {RequestType::write, key, value};
}

Duration RequestGenerator::pause(std::uint32_t requestsPerSecond) {
    // Two in three pauses are up to three times the mean, and the rest are
    // close to zero.
    if (isStrict && requestsPerSecond > ratePerKey) {
        // Scores depend on the rate, so it must be accurate: the short pauses
        // are evenly spread, and nothing is rounded to milliseconds.
        const Duration atRateOne(count % 3 == 0 ? 200'000 : 2'900'000);
        return random.within({Duration(), atRateOne / requestsPerSecond});
    }
    const std::uint64_t longest =
        std::max<std::uint64_t>(3000 / requestsPerSecond, 1);
    const bool isShort = random.below(3) == 0;
    const std::uint64_t range =
        isShort ? std::min<std::uint64_t>(longest / 10, 12) : longest;
    return std::chrono::milliseconds(random.below(range + 1));
}

ServerSet neighborsOf(ServerId node, std::size_t nodeCount, Topology topology) {
    ServerSet neighbors;
    for (const ServerId other : ServerSet::firstOf(nodeCount)) {
        const auto [low, high] = std::minmax(node.index, other.index);
        if (low != high && areNeighbors(low, high, nodeCount, topology))
            neighbors.insert(other);
    }
    return neighbors;
}

}  // namespace lockstep::maelstrom
