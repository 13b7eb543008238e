// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/specs.h"
#include "nodes/search.h"

namespace lockstep::cli {

CommandSpec nodesCommand();
int runNodes(const Words& words);

// The arguments of `lockstep nodes`.
struct NodesArguments {
    nodes::Program program;
    std::optional<int> nodeCount;
    std::optional<std::uint64_t> seed;
    std::optional<Duration> time;
    std::vector<Setting> settings;        // including the workload
    std::vector<std::string> invariants;  // their conditions
    std::optional<int> clientsPerNode;
    std::optional<Duration> nemesisInterval;  // set if there are random partitions
    bool usesMaelstromDefaults = false;
    Duration meanLatency{};
    std::optional<std::string> script;
    std::optional<nodes::SearchOptions> search;
    std::optional<std::string> output;
    bool json = false;

    // Prints an error and returns nothing if an argument is invalid.
    static std::optional<NodesArguments> read(const Words& words);
    // The options take precedence over a script's header.
    Scenario appliedTo(Scenario scenario) const;
    // The same for a new run, which also gets the defaults that --bin selects.
    nodes::Schedule newSchedule(Scenario header) const;
};

}  // namespace lockstep::cli
