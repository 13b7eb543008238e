// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "core_measures.h"
#include "experiment/built_in_measures.h"
#include "experiment/conclusion.h"

namespace lockstep::bench {

Row sweepVerdict() {
    constexpr std::size_t runsPerLane = 1000;
    const Catalog catalog = allTopics();
    const experiment::Workload load{"topic balance\narrivals 5\nservice 100..300 ms\nrun 20 s"};
    double slowest = 0;
    for (const std::size_t values : {1, 10, 200}) {
        experiment::SweepPlan plan{
            {{load}, {load, {{"service", "200..400 ms"}}}},
            {{"arrivals", {}}},
            runsPerLane / values,
            {experiment::builtInMeasures(catalog.find("balance")->info()).front()}};
        for (std::size_t i = 0; i < values; ++i)
            plan.factors[0].values.push_back("3." + std::to_string(i));
        completePlan(plan, experiment::SweepPurpose::verdict, catalog);
        experiment::Sweep sweep(plan, catalog);
        sweep.work();
        const double rate = bestRate(3, [&] {
            const auto table = tabulate(sweep, experiment::Statistic::median, plainLabels(plan));
            return static_cast<double>(!conclude(table, analyze(table)).details.empty());
        });
        slowest = std::max(slowest, 1000 / rate);
    }
    return {"The verdict for 2,000 runs",
            slowest,
            Wanted::below,
            100,
            "ms",
            "medians; the slowest of 1, 10 and 200 values"};
}

}  // namespace lockstep::bench
