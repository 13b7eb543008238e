// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/result_table.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "base/message.h"
#include "base/stable_sort.h"
#include "base/text.h"
#include "table/csv.h"

namespace lockstep::experiment {
namespace {

using CellRuns = std::span<const RunResult* const>;

constexpr double negligibleShare = 0.01;

// Dropping requests is the easiest way to shorten a queue.
bool measuresBacklog(const Measure& measure) {
    return measure.countsUnfinished() || measure.role == Measure::Role::backlog;
}

void countUnanswered(ResultCell& cell, CellRuns runs,
                     const std::vector<Measure>& measures) {
    const auto total = [&](Measure::Role role) {
        double sum = 0;
        for (const RunResult* run : runs)
            sum += totalOf(role, run->readings, measures);
        return sum;
    };
    const double requests = total(Measure::Role::requests);
    if (requests == 0) return;
    cell.requests = requests;
    cell.requestsPerRun = requests / static_cast<double>(runs.size());
    cell.openShare = total(Measure::Role::open) / requests;
    const double lostShare = total(Measure::Role::lost) / requests;
    cell.withoutLatency = cell.openShare + lostShare;
    const Measure& measure = measures.front();
    if (measure.better == Measure::Better::neither) return;
    if (measure.role != Measure::Role::queued)
        cell.queuedShare = total(Measure::Role::queued) / requests;
    cell.deadShare = total(Measure::Role::dead) / requests;
    if (measure.role == Measure::Role::dead)
        for (const RunResult* run : runs)
            cell.deadShare -=
                run->readings.front().number().value_or(0) / requests;
    if (measure.better == Measure::Better::higher) return;
    cell.unanswered = measure.role == Measure::Role::latency
                          ? cell.withoutLatency
                      : measuresBacklog(measure) ? lostShare
                                                 : cell.openShare;
}

// Some overloads start in only a few seeds, which the average would hide.
void markGrowth(ResultCell& cell, CellRuns runs) {
    constexpr std::size_t oneIn = 4;
    std::vector<Backlog> backlogs;
    std::size_t growing = 0;
    for (const RunResult* run : runs) {
        backlogs.push_back(run->notes.backlog);
        if (backlogs.back().isGrowing) ++growing;
        cell.isStuck |= backlogs.back().isStuck;
    }
    cell.growsInEveryRun =
        2 * growing >= runs.size() || growsOnAverage(backlogs);
    cell.isGrowing = cell.growsInEveryRun || growing * oneIn >= runs.size();
}

ResultCell summarizeCell(const ResultTable& table, std::size_t firstRun) {
    ResultCell cell{firstRun};
    const CellRuns runs =
        CellRuns(table.runs).subspan(firstRun, table.plan.seeds);
    if (std::count(runs.begin(), runs.end(), nullptr) > 0) return cell;
    countUnanswered(cell, runs, table.plan.measures);
    markGrowth(cell, runs);
    std::vector<double> values;
    std::vector<double> seconds;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const std::vector<Reading>& readings = runs[i]->readings;
        if (readings.front().isLowerBound) ++cell.waiting;
        const auto value = readings.front().number();
        if (!value || !runs[i]->notes.problem.empty()) ++cell.unfinished;
        if (!value) continue;
        cell.points.push_back({*value, firstRun + i});
        values.push_back(*value);
        if (readings.size() < 2) continue;
        if (const auto second = readings[1].number())
            seconds.push_back(*second);
    }
    if (values.empty()) return cell;
    stableSort(cell.points,
               [](const auto& a, const auto& b) { return a.value < b.value; });
    cell.center = centerOf(values, table.statistic);
    if (!seconds.empty()) cell.against = centerOf(seconds, table.statistic);
    const auto isNearer = [&](const auto& a, const auto& b) {
        return std::abs(a.value - cell.center) <
               std::abs(b.value - cell.center);
    };
    cell.typicalRun =
        std::min_element(cell.points.begin(), cell.points.end(), isNearer)->run;
    return cell;
}

// Whether a share of the cell's requests exceeds the other's by more than
// chance would explain, if both are rare.
bool clearlyExceeds(const ResultCell& cell, double share,
                    const ResultCell& other, double otherShare) {
    constexpr double standardErrors = 2;
    if (cell.requests == 0 || other.requests == 0) return false;
    return share - otherShare >
           standardErrors *
               std::sqrt(share / cell.requests + otherShare / other.requests);
}

// By Little's law, a faster system has proportionally fewer requests open. If
// it has far more than that, they are stuck. A few such requests can change a
// mean, but not a median.
bool hidesStuckRequests(const ResultCell& cell, const ResultCell& other,
                        const Measure& measure) {
    const double tail = 1 - measure.percentile().value_or(1);
    const double expected = other.openShare * cell.center / other.center;
    return cell.openShare > std::max(tail / 2, 2 * expected) &&
           clearlyExceeds(cell, cell.openShare, other, other.openShare);
}

// The requests that time out are the slowest, so a mean falls without them.
bool owesMeanToFailures(const ResultCell& cell, const ResultCell& other,
                        const Measure& measure) {
    // How many times the mean a failed request might have taken.
    constexpr double slowness = 10;
    const double lost = cell.withoutLatency - cell.openShare;
    const double otherLost = other.withoutLatency - other.openShare;
    return !measure.percentile() &&
           slowness * (lost - otherLost) > 1 - cell.center / other.center &&
           clearlyExceeds(cell, lost, other, otherLost);
}

// A queue answers its callers at once, so it hides what happens to their work.
bool isFlatteredByQueue(const ResultCell& cell, const ResultCell& other,
                        const Measure& measure) {
    double excess = cell.unprocessed() - other.unprocessed();
    // The other's latency may leave out the same work, as open or failed calls.
    if (measure.role == Measure::Role::latency)
        excess -= std::max(other.withoutLatency - cell.withoutLatency, 0.0);
    if (excess <= 0) return false;
    if (excess > negligibleShare &&
        (cell.unprocessed() > ResultCell::toleratedShare || cell.isGrowing ||
         cell.isStuck))
        return true;
    // Even a healthy queue holds a few messages, but it loses none.
    const double dead = std::min(cell.deadShare, other.deadShare + excess);
    if (clearlyExceeds(cell, dead, other, other.deadShare)) return true;
    // A few messages are enough if they make up half of a lead in a count.
    const double lead = std::abs(cell.center - other.center);
    if (lead == 0) return false;
    if (measure.better == Measure::Better::higher)
        return 2 * excess * cell.center >= lead;
    return measure.countsWork() && 2 * excess * cell.requestsPerRun >= lead;
}

// More traffic raises a count of successes, even if most of it only piles up.
bool owesCountToOverload(const ResultCell& cell, const ResultCell& other,
                         const Measure& measure) {
    return measure.better == Measure::Better::higher &&
           (cell.isGrowing || cell.isStuck) &&
           cell.openShare > other.openShare + negligibleShare &&
           cell.withoutLatency > other.withoutLatency + negligibleShare;
}

std::size_t runsPerValue(const SweepPlan& plan) {
    return plan.runCount() /
           (plan.factors.empty() ? 1 : plan.factors.front().values.size());
}

}  // namespace

bool isFlattered(const ResultCell& cell, const ResultCell& other,
                 const Measure& measure) {
    // Failing the slowest 1% of requests is enough to hide a p99.
    const double tolerated = std::min(ResultCell::toleratedShare,
                                      1 - measure.percentile().value_or(0));
    const bool dependsOnLength =
        measure.role == Measure::Role::latency || measure.countsLosses();
    const bool isFaster =
        measure.role == Measure::Role::latency && cell.center < other.center;
    return ((cell.isGrowing || cell.isStuck) && dependsOnLength) ||
           isFlatteredByQueue(cell, other, measure) ||
           owesCountToOverload(cell, other, measure) ||
           (isFaster && (hidesStuckRequests(cell, other, measure) ||
                         owesMeanToFailures(cell, other, measure))) ||
           (cell.unanswered > tolerated &&
            cell.unanswered > other.unanswered + negligibleShare);
}

ResultLabels plainLabels(const SweepPlan& plan) {
    ResultLabels labels;
    for (std::size_t run = 0; run < runsPerValue(plan); run += plan.seeds) {
        const Changes changes = plan.factorsOf(run);
        std::vector<std::string> parts;
        for (std::size_t i = 1; i < changes.size(); ++i)
            parts.push_back(changes[i].setting + '=' + changes[i].value);
        labels.series.push_back(text::join(parts, ", "));
    }
    if (plan.factors.empty()) return labels;
    labels.setting = plan.factors.front().setting;
    labels.values = plan.factors.front().values;
    for (const std::string& value : labels.values)
        labels.valueNames.push_back(labels.setting + '=' + value);
    return labels;
}

bool ResultTable::isComplete() const {
    return std::count(runs.begin(), runs.end(), nullptr) == 0;
}

const ResultCell& ResultTable::cellOf(std::size_t run) const {
    const std::size_t index = run / plan.seeds;
    return cells[index % cells.size()][index / cells.size()];
}

const char* ResultTable::unansweredLabel() const {
    if (measure().role == Measure::Role::latency) return "open or failed";
    return measuresBacklog(measure()) ? "failed" : "still open";
}

std::string ResultTable::cellName(std::size_t series, std::size_t value) const {
    if (labels.values.empty()) return labels.series[series];
    if (cells.size() == 1) return labels.values[value];
    return labels.series[series] + " at " + labels.values[value];
}

std::vector<double> ResultTable::valuesOf(const ResultCell& cell,
                                          std::size_t measure) const {
    std::vector<double> values;
    for (const RunResult* run :
         CellRuns(runs).subspan(cell.firstRun, plan.seeds)) {
        const auto value = run->readings[measure].number();
        if (!value) return {};
        values.push_back(*value);
    }
    return values;
}

ResultTable tabulate(const SweepPlan& plan, std::vector<const RunResult*> runs,
                     Statistic statistic, ResultLabels labels) {
    // A median would hide a violation that fewer than half of the seeds have.
    if (plan.measures.front().kind == Measure::Kind::violations)
        statistic = Statistic::mean;
    ResultTable table{plan, std::move(runs), statistic, std::move(labels)};
    const std::size_t stride = runsPerValue(plan);
    for (std::size_t first = 0; first < stride; first += plan.seeds) {
        std::vector<ResultCell>& row = table.cells.emplace_back();
        for (std::size_t run = first; run < table.runs.size(); run += stride)
            row.push_back(summarizeCell(table, run));
    }
    return table;
}

ResultTable tabulate(const Sweep& sweep, Statistic statistic,
                     ResultLabels labels) {
    std::vector<const RunResult*> runs(sweep.size());
    for (std::size_t run = 0; run < runs.size(); ++run)
        runs[run] = sweep.result(run);
    return tabulate(sweep.plan(), std::move(runs), statistic,
                    std::move(labels));
}

std::string whyFlattered(const ResultTable& table, const ResultCell& cell,
                         const ResultCell& other) {
    const bool isQueue = isFlatteredByQueue(cell, other, table.measure());
    const bool isDead = isQueue && cell.deadShare - other.deadShare >
                                       cell.queuedShare - other.queuedShare;
    if (!isDead && cell.isStuck) return "some of its requests are stuck";
    if (!isDead && cell.isGrowing) return "its queue is still growing";
    if (!isQueue)
        return text::message(
            "leaves {share} of requests {state}",
            {{"share", formatValue(cell.unanswered, Measure::Unit::share)},
             {"state", table.unansweredLabel()}});
    const double messages =
        cell.requestsPerRun * (isDead ? cell.deadShare : cell.queuedShare);
    return text::message(
        isDead ? "loses {messages} that a queue had accepted"
               : "leaves {messages} unfinished in a queue",
        {{"messages",
          text::count(std::max<long long>(std::llround(messages), 1),
                      "message")}});
}

std::string flagsOf(const ResultTable& table, std::size_t run) {
    const RunNotes& notes = table.runs[run]->notes;
    const ResultCell& cell = table.cellOf(run);
    std::vector<std::string> flags;
    if (!notes.problem.empty()) flags.emplace_back("unfinished");
    if (notes.skippedCount > 0) flags.emplace_back("action skipped");
    if (!notes.unreached.empty()) flags.emplace_back("action never reached");
    if (cell.growsInEveryRun || (cell.isGrowing && notes.backlog.isGrowing))
        flags.emplace_back("queue still growing");
    const auto total = [&](Measure::Role role) {
        return totalOf(role, table.runs[run]->readings, table.plan.measures);
    };
    if (total(Measure::Role::dead) >
        ResultCell::toleratedShare * total(Measure::Role::requests))
        flags.emplace_back("messages dead");
    if (notes.backlog.isStuck) flags.emplace_back("requests stuck");
    return text::join(flags, "; ");
}

std::string sweepCsv(const Sweep& sweep,
                     const std::vector<std::string>& variantNames) {
    const SweepPlan& plan = sweep.plan();
    const ResultTable results = tabulate(sweep, Statistic::mean, {});
    bool hasFlags = false;
    for (std::size_t run = 0; run < sweep.size(); ++run)
        hasFlags |= results.runs[run] && !flagsOf(results, run).empty();
    std::vector<std::string> cells;
    if (!variantNames.empty()) cells.emplace_back("lane");
    for (const Factor& factor : plan.factors)
        cells.push_back(factor.setting);
    cells.emplace_back("seed");
    for (std::size_t i = 0; i < plan.reportedMeasures(); ++i)
        cells.push_back(plan.measures[i].id);
    if (hasFlags) cells.emplace_back("warning");
    std::string csv = table::csvRow(cells, "\n");
    for (std::size_t run = 0; run < sweep.size(); ++run) {
        if (!results.runs[run]) continue;
        cells.clear();
        if (!variantNames.empty())
            cells.push_back(
                variantNames[run / plan.seeds % variantNames.size()]);
        for (const Change& change : plan.factorsOf(run))
            cells.push_back(change.value);
        cells.push_back(std::to_string(plan.seedOf(run)));
        for (std::size_t i = 0; i < plan.reportedMeasures(); ++i)
            cells.push_back(results.runs[run]->readings[i].text);
        if (hasFlags) cells.push_back(flagsOf(results, run));
        csv += table::csvRow(cells, "\n");
    }
    return csv;
}

}  // namespace lockstep::experiment
