// SPDX-License-Identifier: GPL-3.0-or-later
#include "api/ignored_options.h"
#include "lockstep/search.h"
#include "lockstep/simulation.h"

namespace lockstep::api {
namespace {

// The search itself reports invalid options.
std::vector<std::string> startingStateWarnings(const SearchOptions& options) {
    if (options.script.empty()) {
        const auto run = Simulation::create({.topic = options.topic,
                                             .serverCount = options.serverCount,
                                             .settings = options.settings});
        return run ? run->warnings() : std::vector<std::string>();
    }
    auto run = Simulation::fromScript(options.script);
    if (!run) return {};
    for (const auto& [name, value] : options.settings)
        if (!run->set(name, value)) break;
    return run->warnings();
}

}  // namespace

std::vector<std::string> SearchOptions::warnings() const {
    IgnoredOptions ignored(*this);
    if (order == SearchOrder::randomWalks) {
        const char* reason =
            "on random walks, which store no states; use another order";
        ignored.add("maxStates", &SearchOptions::maxStates, reason);
        ignored.add("maxMegabytes", &SearchOptions::maxMegabytes, reason);
        ignored.add("symmetry", &SearchOptions::symmetry, reason);
    } else {
        const char* reason = "with this order; use SearchOrder::randomWalks";
        ignored.add("walks", &SearchOptions::walks, reason);
        ignored.add("seed", &SearchOptions::seed, reason);
    }
    if (order == SearchOrder::depthFirst && threads > 1)
        ignored.add("threads", "on a depth-first search; use another order");
    for (const Setting& setting : settings) {
        const std::string& name = setting.name;
        if (name == "loss" || name == "duplicate")
            ignored.add(name.c_str(), "on a search; set its budget instead");
        if (name == "latency" || name == "election-timeout" ||
            name == "heartbeat")
            ignored.add(name.c_str(),
                        "on a search, which has no clock; remove it");
    }
    std::vector<std::string> lines = startingStateWarnings(*this);
    lines.insert(lines.end(), ignored.lines().begin(), ignored.lines().end());
    return lines;
}

}  // namespace lockstep::api
