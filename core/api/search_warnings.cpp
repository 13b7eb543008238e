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
    if (order == SearchOrder::depthFirst && threads > 1)
        ignored.add("threads", "on a depth-first search; use another order");
    std::vector<std::string> lines = startingStateWarnings(*this);
    lines.insert(lines.end(), ignored.lines().begin(), ignored.lines().end());
    return lines;
}

}  // namespace lockstep::api
