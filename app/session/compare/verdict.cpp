// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/compare/verdict.h"

#include <algorithm>

#include "session/compare/axes.h"

namespace lockstep::session {
namespace {

using experiment::Measure;

experiment::Verdict measureTable(const std::vector<Contender>& runs,
                                 const std::vector<Measure>& measures, std::size_t chosen) {
    experiment::Verdict verdict;
    for (const Contender& run : runs)
        verdict.rows.push_back({verdict.rows.size(), run.name});
    for (std::size_t i = 0; i < measures.size(); ++i) {
        const auto hasAny = [i](const Contender& run) {
            return run.result.readings[i].number() > 0.0;
        };
        const bool showsLosses =
            (measures[i].countsLosses() || measures[i].role == Measure::Role::queued) &&
            std::any_of(runs.begin(), runs.end(), hasAny);
        if (measures[i].column.empty() && i != chosen && !showsLosses) continue;
        verdict.columns.push_back(measures[i].column.empty() ? capitalizedLabel(measures[i])
                                                             : measures[i].column);
        for (std::size_t row = 0; row < runs.size(); ++row)
            verdict.rows[row].cells.push_back(
                {formatReading(runs[row].result.readings[i], measures[i])});
    }
    return verdict;
}

}  // namespace

experiment::Verdict judge(const RunComparison& comparison, script::JsonWriter* json) {
    experiment::SweepPlan plan{.variants = {},
                               .measures = comparison.measures,
                               .supporting = comparison.measures.size() - 1};
    std::swap(plan.measures.front(), plan.measures[comparison.chosen]);
    std::vector<Contender> runs = comparison.runs;
    std::vector<const experiment::RunResult*> results;
    experiment::ResultLabels labels;
    for (Contender& run : runs) {
        std::swap(run.result.readings.front(), run.result.readings[comparison.chosen]);
        plan.variants.push_back({{}, run.changes, {}, comparison.warmUp});
        results.push_back(&run.result);
        labels.series.push_back(run.name);
    }
    const experiment::ResultTable table =
        tabulate(plan, results, experiment::Statistic::median, labels);
    experiment::Analysis analysis = analyze(table);
    for (const std::string& caution : comparison.cautions)
        analysis.warnings.push_back({experiment::Warning::Kind::caution, caution});
    const experiment::Conclusion conclusion = describeRuns(table, analysis);
    if (json) writeConclusion(*json, table, analysis, conclusion);
    experiment::Verdict verdict =
        measureTable(comparison.runs, comparison.measures, comparison.chosen);
    verdict.headline = conclusion.headline;
    verdict.detail = conclusion.detailText(analysis);
    return verdict;
}

}  // namespace lockstep::session
