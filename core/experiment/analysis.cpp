// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/analysis.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <set>
#include <tuple>

#include "base/stable_sort.h"

namespace lockstep::experiment {
namespace {

// Beyond this, only the best is compared with the others, to keep the cost
// linear. The correction still covers all pairs, since the data chose the best.
constexpr std::size_t maxFullyRanked = 24;

std::size_t possibleContrasts(const ResultTable& table) {
    const std::size_t count = table.contenders().size();
    return count * (count - 1) / 2 * table.conditionCount();
}

// Lower is better.
std::vector<double> overallScores(const ResultTable& table) {
    const double sign =
        table.measure().better == Measure::Better::higher ? -1 : 1;
    std::vector<double> scores(table.contenders().size());
    for (std::size_t i = 0; i < scores.size(); ++i)
        for (std::size_t condition = 0; condition < table.conditionCount();
             ++condition)
            scores[i] += sign * table.cellFor(i, condition).center;
    return scores;
}

Contrast judgeContrast(const ResultTable& table, Contrast contrast) {
    if (isBetter(0, contrast.difference.estimate, table.measure())) {
        std::swap(contrast.ahead, contrast.behind);
        contrast.difference = contrast.difference.negated();
    }
    const ResultCell& ahead = table.cellFor(contrast.ahead, contrast.condition);
    const ResultCell& behind =
        table.cellFor(contrast.behind, contrast.condition);
    if (contrast.difference.excludesZero() &&
        hasEnoughDistinctRuns(table, ahead, behind))
        contrast.outcome = isFlattered(ahead, behind, table.measure())
                               ? Contrast::Outcome::flattered
                               : Contrast::Outcome::leads;
    return contrast;
}

void addIntervals(Analysis& analysis, const ResultTable& table) {
    const std::vector<double> scores = overallScores(table);
    const std::size_t count = scores.size();
    const auto best = static_cast<std::size_t>(
        std::min_element(scores.begin(), scores.end()) - scores.begin());
    const Estimator centers(table.statistic, table.plan.seeds,
                            count * table.conditionCount());
    const Estimator differences(table.statistic, table.plan.seeds,
                                possibleContrasts(table));
    for (std::size_t condition = 0; condition < table.conditionCount();
         ++condition) {
        std::vector<std::optional<Sample>> samples(count);
        for (std::size_t i = 0; i < count; ++i) {
            const ResultCell& cell = table.cellFor(i, condition);
            if (cell.unfinished > 0) continue;
            const Sample& sample =
                samples[i].emplace(table.valuesOf(cell, 0), table.statistic);
            Interval center = centers.center(sample);
            // Times, counts and shares cannot be negative.
            if (cell.points.front().value >= 0)
                center.low = std::max(center.low, 0.0);
            analysis.estimates.push_back({i, condition, center});
        }
        const auto compare = [&](std::size_t a, std::size_t b) {
            if (a == b || !samples[a] || !samples[b]) return;
            analysis.contrasts.push_back(judgeContrast(
                table, {a, b, condition,
                        differences.difference(*samples[a], *samples[b])}));
        };
        for (std::size_t b = 0; b < count; ++b) {
            if (count > maxFullyRanked) compare(best, b);
            for (std::size_t a = 0; count <= maxFullyRanked && a < b; ++a)
                compare(a, b);
        }
    }
}

// Scores that unfinished work may flatter come last in their place, in order of
// how much work they leave out.
void sortWithinPlaces(Analysis& analysis, const ResultTable& table,
                      const std::vector<double>& scores) {
    std::vector<bool> isSuspect(scores.size());
    std::vector<double> leftOut(scores.size());
    for (const Contrast& contrast : analysis.contrasts)
        if (contrast.outcome == Contrast::Outcome::flattered)
            isSuspect[contrast.ahead] = true;
    for (std::size_t i = 0; i < scores.size(); ++i) {
        for (std::size_t condition = 0; condition < table.conditionCount();
             ++condition) {
            const ResultCell& cell = table.cellFor(i, condition);
            if (!isFlattered(cell, {.center = cell.center}, table.measure()))
                continue;
            isSuspect[i] = true;
            leftOut[i] += std::floor((cell.unanswered + cell.unprocessed()) /
                                     ResultCell::toleratedShare);
        }
    }
    const auto finalOrder = [&](const Rank& rank) {
        const std::size_t i = rank.contender;
        return std::tuple<std::size_t, bool, double, double>(
            rank.place, isSuspect[i], leftOut[i], scores[i]);
    };
    stableSort(analysis.ranking, [&](const Rank& a, const Rank& b) {
        return finalOrder(a) < finalOrder(b);
    });
}

void addRanking(Analysis& analysis, const ResultTable& table) {
    const std::vector<double> scores = overallScores(table);
    std::set<std::pair<std::size_t, std::size_t>> leads;
    for (const Contrast& contrast : analysis.contrasts)
        if (contrast.outcome == Contrast::Outcome::leads)
            leads.emplace(contrast.ahead, contrast.behind);
    std::vector<Rank>& ranking = analysis.ranking;
    for (std::size_t i = 0; i < scores.size(); ++i)
        ranking.push_back({i});
    std::vector<std::size_t> unbeatenRivals(scores.size(), scores.size() - 1);
    for (const auto& [ahead, behind] : leads) {
        if (leads.contains({behind, ahead})) continue;
        ++ranking[behind].place;
        if (--unbeatenRivals[ahead] == 0 &&
            table.measure().better != Measure::Better::neither)
            analysis.winner = ahead;
    }
    const auto order = [&](const Rank& rank) {
        return std::tuple(rank.place, unbeatenRivals[rank.contender],
                          scores[rank.contender]);
    };
    stableSort(ranking, [&](const Rank& a, const Rank& b) {
        return order(a) < order(b);
    });
    // A new place starts only where all the earlier ones beat all the later
    // ones.
    std::vector<std::size_t> beatenByEarlier(ranking.size());
    std::size_t place = 1;
    for (std::size_t i = 0; i < ranking.size(); ++i) {
        ranking[i].place = place;
        bool isGap = i < maxFullyRanked;
        for (std::size_t later = i + 1;
             i < maxFullyRanked && later < ranking.size(); ++later) {
            const auto [a, b] =
                std::pair(ranking[i].contender, ranking[later].contender);
            if (leads.contains({a, b}) && !leads.contains({b, a}))
                ++beatenByEarlier[later];
            isGap &= beatenByEarlier[later] == i + 1;
        }
        if (isGap) place = i + 2;
    }
    sortWithinPlaces(analysis, table, scores);
}

// The measures that were asked for come first, and then failures. A better
// median can cost a worse mean of the same measure.
std::vector<std::size_t> possibleCosts(const ResultTable& table) {
    const SweepPlan& plan = table.plan;
    const bool hasOtherMean =
        table.statistic == Statistic::median && plan.seeds > 1;
    std::vector<std::size_t> indexes;
    for (std::size_t i = hasOtherMean ? 0 : 1; i < plan.measures.size(); ++i) {
        const Measure& measure = plan.measures[i];
        // In a single run, some minor measure is always worse by chance.
        const bool isMain = !measure.column.empty() || measure.countsLosses();
        if (measure.better != Measure::Better::neither &&
            (isMain || plan.seeds > 1))
            indexes.push_back(i);
    }
    std::stable_partition(indexes.begin(), indexes.end(), [&](std::size_t i) {
        const Measure& measure = plan.measures[i];
        return measure.countsLosses() ||
               (i < plan.reportedMeasures() && !measure.countsUnfinished());
    });
    return indexes;
}

}  // namespace

std::vector<Contrast> Analysis::leadsOf(std::size_t ahead,
                                        std::size_t behind) const {
    std::vector<Contrast> leads;
    std::copy_if(contrasts.begin(), contrasts.end(), std::back_inserter(leads),
                 [&](const Contrast& contrast) {
                     return contrast.ahead == ahead &&
                            contrast.behind == behind &&
                            contrast.outcome == Contrast::Outcome::leads;
                 });
    return leads;
}

Analysis analyze(const ResultTable& table) {
    Analysis analysis{checkResults(table)};
    if (table.plan.seeds > 1) addIntervals(analysis, table);
    if (analysis.isValid()) addRanking(analysis, table);
    if (analysis.isValid() ||
        analysis.warnings.front().kind != Warning::Kind::violation)
        return analysis;
    Analysis excused = analysis;
    std::rotate(excused.warnings.begin(), excused.warnings.begin() + 1,
                excused.warnings.end());
    excused.warnings.back().kind = Warning::Kind::caution;
    if (excused.isValid()) addRanking(excused, table);
    if (excused.winner && countViolations(table)[*excused.winner] == 0)
        return excused;
    return analysis;
}

std::optional<Cost> findCost(const ResultTable& table, const Analysis& analysis,
                             const Contrast& lead) {
    constexpr double negligibleChange = 0.05;
    const std::vector<std::size_t> measures = possibleCosts(table);
    const std::size_t conditions = table.conditionCount();
    const auto isClear = [&](const std::vector<double>& a,
                             const std::vector<double>& b) {
        // A single run's headline only reports what happened in it.
        return a.size() == 1 ||
               Estimator(Statistic::mean, a.size(),
                         measures.size() * conditions)
                   .difference({a, Statistic::mean}, {b, Statistic::mean})
                   .excludesZero();
    };
    std::set<std::size_t> ledConditions;
    for (const Contrast& each : analysis.leadsOf(lead.ahead, lead.behind))
        ledConditions.insert(each.condition);
    for (const std::size_t index : measures) {
        const Measure& measure = table.plan.measures[index];
        for (std::size_t i = 0; i < conditions; ++i) {
            const std::size_t condition = (lead.condition + i) % conditions;
            if (index == 0 && condition != lead.condition) continue;
            const bool isRemote = i > 0 && !measure.countsLosses();
            if (isRemote && !ledConditions.contains(condition)) continue;
            const ResultCell& cell = table.cellFor(lead.ahead, condition);
            const ResultCell& rival = table.cellFor(lead.behind, condition);
            if ((isRemote || measure.role == Measure::Role::latency) &&
                (rival.isGrowing ||
                 rival.withoutLatency >
                     cell.withoutLatency + ResultCell::toleratedShare))
                continue;
            if (measure.countsUnfinished() &&
                cell.openShare + cell.queuedShare <= ResultCell::toleratedShare)
                continue;
            const auto own = table.valuesOf(cell, index);
            const auto other = table.valuesOf(rival, index);
            if (own.empty() || other.empty()) continue;
            const Cost cost{index, condition, centerOf(other, Statistic::mean),
                            centerOf(own, Statistic::mean)};
            if (isBetter(cost.from, cost.to, measure) &&
                std::abs(cost.to - cost.from) >
                    negligibleChange * std::abs(cost.from) &&
                isClear(own, other))
                return cost;
        }
    }
    return std::nullopt;
}

}  // namespace lockstep::experiment
