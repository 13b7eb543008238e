// SPDX-License-Identifier: GPL-3.0-or-later
// The overall.* facts, which every topic with timed requests has.
#pragma once

#include <cstdint>

#include "kernel/declared_fact.h"
#include "requests/latency_log.h"

namespace lockstep::requests {

struct Overall {
    const LatencyLog& latencies;
    std::uint64_t arrived = 0;
    std::uint64_t open = 0;
    std::uint64_t failed = 0;
    std::size_t skipped = 0;  // latencies that belong to a warm-up
};

template <std::uint32_t percent, class World>
Value overallPercentile(const World& /*world*/, const Overall& overall) {
    const auto latency =
        overall.latencies.percentile(percent, 100, overall.skipped);
    return latency ? Value(*latency) : Value();
}

template <auto Field, class World>
Value overallCount(const World& /*world*/, const Overall& overall) {
    return overall.*Field;
}

// `summarize` takes a world and returns its Overall.
template <auto summarize, class World>
void addOverallFacts(FactTable<World>& table) {
    table.template addOf<Overall>(
        [](const World& world, const Glob& glob, auto visit) {
            // In a pattern such as *.p95, the star stands for a server.
            if (glob.exactPart(0).empty() && glob.pattern() != "*.*") return;
            Overall overall = summarize(world);
            overall.skipped = glob.skippedResponses();
            visit({}, overall);
        },
        {{"overall.mean", FactKind::time, "",
          "The mean latency since the start.",
          [](const World&, const Overall& overall) {
              const auto mean = overall.latencies.mean(overall.skipped);
              return mean ? Value(*mean) : Value();
          }},
         {"overall.p50", FactKind::time, "",
          "The exact median latency since the start.", overallPercentile<50>},
         {"overall.p95", FactKind::time, "",
          "The exact p95 latency since the start.", overallPercentile<95>},
         {"overall.p99", FactKind::time, "",
          "The exact p99 latency since the start.", overallPercentile<99>}});
    table.template addOf<Overall>(
        [](const World& world, const Glob& glob, auto visit) {
            // These repeat a topic's own counts, so *.* leaves them out.
            if (!glob.exactPart(0).empty()) visit({}, summarize(world));
        },
        {{"overall.requests", FactKind::number, "",
          "The number of requests since the start.",
          overallCount<&Overall::arrived>},
         {"overall.open", FactKind::number, "",
          "The number of requests that are still open.",
          overallCount<&Overall::open>},
         {"overall.failed", FactKind::number, "",
          "The number of requests that failed or were rejected.",
          overallCount<&Overall::failed>}});
    table.template addOf<Overall>(
        [](const World& world, const Glob& glob, auto visit) {
            if (glob.exact()) visit({}, summarize(world));
        },
        {{"overall.responses", FactKind::number, "",
          "The number of latencies measured. Wildcards do not match this fact.",
          [](const World&, const Overall& overall) {
              return Value(std::uint64_t{overall.latencies.size()});
          }}});
}

}  // namespace lockstep::requests
