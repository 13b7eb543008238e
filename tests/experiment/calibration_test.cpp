// SPDX-License-Identifier: GPL-3.0-or-later
// The verdict's error rates, over many sweeps with different seeds.
#include <gmock/gmock.h>

#include <cmath>

#include "experiment/analysis.h"
#include "experiment/built_in_measures.h"
#include "kernel/random.h"

namespace lockstep::experiment {
namespace {

// Analyzes `count` sweeps. `result` gives a run of one of them.
std::vector<Analysis> analyzeMany(
    const SweepPlan& plan, Statistic statistic, std::size_t count,
    const std::function<RunResult(std::size_t sweep, std::size_t run)>& result) {
    std::vector<Analysis> analyses;
    for (std::size_t sweep = 0; sweep < count; ++sweep) {
        std::vector<RunResult> runs(plan.runCount());
        std::vector<const RunResult*> pointers;
        for (std::size_t run = 0; run < runs.size(); ++run) {
            runs[run] = result(sweep, run);
            pointers.push_back(&runs[run]);
        }
        analyses.push_back(analyze(tabulate(plan, pointers, statistic, plainLabels(plan))));
    }
    return analyses;
}

double winnerRate(const std::vector<Analysis>& analyses) {
    const auto winners = std::count_if(analyses.begin(), analyses.end(), [](const Analysis& each) {
        return each.winner.has_value();
    });
    return static_cast<double>(winners) / static_cast<double>(analyses.size());
}

class Calibration : public ::testing::TestWithParam<Statistic> {
protected:
    // Simulates a plan of the load balancer. No two sweeps share a seed.
    std::vector<Analysis> simulate(SweepPlan plan, const char* measure, std::size_t count) const {
        const TopicInfo& topic = catalog.find("balance")->info();
        plan.measures = {measureNamed(measure, builtInMeasures(topic), topic)};
        SweepPlan all = plan;
        all.seeds *= count;
        const Sweep runs(all, catalog);
        return analyzeMany(plan, GetParam(), count, [&](std::size_t sweep, std::size_t run) {
            return runs.compute(run / plan.seeds * all.seeds + sweep * plan.seeds +
                                run % plan.seeds);
        });
    }

    const Catalog catalog = allTopics();
    const Workload fourServers{
        "topic balance\nservers a b c d\npolicy random\nservice 50 ms\nservice-distribution "
        "exponential\nrun 10 s"};
};
INSTANTIATE_TEST_SUITE_P(Statistics, Calibration,
                         ::testing::Values(Statistic::median, Statistic::mean),
                         [](const auto& each) {
                             return each.param == Statistic::mean ? "Mean" : "Median";
                         });

TEST_P(Calibration, EqualSystemsRarelyGetAWinner) {
    const SweepPlan plan{{{fourServers, {{"a.slow", "2"}}}, {fourServers, {{"d.slow", "2"}}}},
                         {{"arrivals", {"2", "4", "6"}}},
                         10};
    const double rate = winnerRate(simulate(plan, "overall.p95", 200));
    RecordProperty("rate", std::to_string(rate));
    EXPECT_LE(rate, 0.05);
}

TEST_P(Calibration, ASmallButConsistentDifferenceIsFound) {
    const SweepPlan plan{{{fourServers, {{"service", "55 ms"}}}, {fourServers}},
                         {{"arrivals", {"2", "4", "6"}}},
                         10};
    for (const Analysis& analysis : simulate(plan, "overall.mean", 20))
        EXPECT_EQ(analysis.winner, 1U);
}

// An M/M/1 queue's mean latency is 1 / (μ − λ): here 125 ms and 166.7 ms. A run's mean is nearly
// symmetric, so the median over runs is nearly the same.
TEST_P(Calibration, IntervalsCoverAQueuesTrueLatency) {
    constexpr int sweeps = 100;
    constexpr int atLeast = 90;  // 95% coverage gives fewer in 1% of trials
    const Variant queue{
        {"topic balance\nservers 1\nservice 100 ms\nservice-distribution exponential"},
        {},
        std::chrono::seconds(300),
        std::chrono::seconds(5)};
    const auto covers = [](const Interval& interval, double truth) {
        return interval.low <= truth && truth <= interval.high;
    };
    int centers = 0;
    int differences = 0;
    for (const Analysis& each :
         simulate({{queue}, {{"arrivals", {"2", "4"}}}, 8}, "overall.mean", sweeps)) {
        if (covers(each.estimates.at(0).interval, 125) &&
            covers(each.estimates.at(1).interval, 1000.0 / 6))
            ++centers;
        if (covers(each.contrasts.at(0).difference, 125 - 1000.0 / 6)) ++differences;
    }
    RecordProperty("centers", centers);
    RecordProperty("differences", differences);
    EXPECT_GE(centers, atLeast);
    EXPECT_GE(differences, atLeast);
}

TEST(MedianCalibration, TiesSkewAndTwoPeaksRarelyGiveAWinner) {
    Random random(1);
    const auto uniform = [&] { return static_cast<double>(random.below(1'000'000) + 1) / 1e6; };
    const std::function<double()> shapes[] = {uniform, [&] { return std::round(uniform()); },
                                              [&] { return 1 / uniform(); },
                                              [&] {
                                                  const double peak = 10 * std::round(uniform());
                                                  return peak + uniform();
                                              }};
    for (const auto& draw : shapes) {
        for (const std::size_t seeds : {5, 10, 30}) {
            for (const std::size_t values : {1, 5}) {
                const SweepPlan plan{{Variant{}, Variant{}},
                                     {{"x", std::vector<std::string>(values)}},
                                     seeds,
                                     {{.id = "y", .better = Measure::Better::lower}}};
                const double rate = winnerRate(
                    analyzeMany(plan, Statistic::median, 300, [&](std::size_t, std::size_t run) {
                        return RunResult{{{std::to_string(draw())}},
                                         {.timing = static_cast<std::uint32_t>(run)}};
                    }));
                EXPECT_LE(rate, 0.05) << "shape " << &draw - shapes << ", " << seeds << " seeds, "
                                      << values << " values";
            }
        }
    }
}

// With 4 degrees of freedom, t is 2.776 at 5% and 4.604 at 1%. The standard error is √0.5.
TEST(MeanInterval, MatchesTheTableOfStudentsT) {
    const Sample first({11, 22, 33, 44, 55}, Statistic::mean);
    const Sample second({10, 20, 30, 40, 50}, Statistic::mean);
    EXPECT_NEAR(Estimator(Statistic::mean, 5, 1).difference(first, second).high,
                3 + 2.776 * std::sqrt(0.5), 1e-3);
    EXPECT_NEAR(Estimator(Statistic::mean, 5, 5).difference(first, second).low,
                3 - 4.604 * std::sqrt(0.5), 1e-3);
}

}  // namespace
}  // namespace lockstep::experiment
