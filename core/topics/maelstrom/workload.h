// SPDX-License-Identifier: GPL-3.0-or-later
// Maelstrom's workloads, and the random requests that their clients send.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kernel/random.h"
#include "kernel/server_id.h"

namespace lockstep::maelstrom {

enum class Workload : std::uint8_t {
    echo,
    uniqueIds,
    broadcast,
    gSet,
    gCounter,
    pnCounter,
    linKv,
    none  // no clients, for a protocol that only user invariants check
};
inline constexpr const char* workloadNames =
    "echo unique-ids broadcast g-set g-counter pn-counter lin-kv none";

constexpr bool isSet(Workload workload) {
    return workload == Workload::broadcast || workload == Workload::gSet;
}
constexpr bool isCounter(Workload workload) {
    return workload == Workload::gCounter || workload == Workload::pnCounter;
}

enum class RequestType : std::uint8_t {
    echo,
    generate,
    broadcast,
    add,
    read,
    write,
    cas
};
const char* nameOf(RequestType type);
bool isPartOf(RequestType type, Workload workload);

// A request's arguments as a script writes them. Integers become JSON numbers,
// and other words become strings.
struct Call {
    RequestType type{};
    std::string key = {};
    std::string value = {};
    std::string expected = {};  // the `from` of a compare-and-set
};

// The script command that sends a generated call: "write n2 0=7".
std::string toCommand(const Call& call, std::string_view node);

struct RequestGenerator {
    Random random;
    std::uint32_t count = 0;
    std::vector<std::uint32_t> lastWritten = {};  // for each key in use
    // Adds the cases that Maelstrom's generators cover: the value 0, a missing
    // key, and a cas that must fail.
    bool isStrict = false;

    // Every value but 0 is new, so a read identifies the update that it saw.
    Call next(Workload workload, std::uint32_t requestsPerSecond);
    // The pause before the next request. Some pauses are very short, because
    // many bugs need overlapping requests.
    Duration pause(std::uint32_t requestsPerSecond);

    bool operator==(const RequestGenerator&) const = default;
};

enum class Topology : std::uint8_t { grid, line, total, tree2, tree3, tree4 };

// The neighbors that the `topology` message suggests to a node.
ServerSet neighborsOf(ServerId node, std::size_t nodeCount, Topology topology);

}  // namespace lockstep::maelstrom
