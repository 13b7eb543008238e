// SPDX-License-Identifier: GPL-3.0-or-later
// The runs of an experiment, summarized over the seeds of each series and
// value.
#pragma once

#include "experiment/statistics.h"
#include "experiment/sweep.h"

namespace lockstep::experiment {

struct ResultCell {
    struct Point {
        double value = 0;
        std::size_t run = 0;
    };

    std::size_t firstRun = 0;
    std::vector<Point> points =
        {};                      // ascending; empty until all seeds are done
    double center = 0;           // the median or mean
    double against = 0;          // the same, of the plan's second measure
    std::size_t typicalRun = 0;  // the nearest to the center
    std::size_t unfinished = 0;  // runs that ended early or have no value
    std::size_t waiting = 0;     // runs whose value is only a lower bound
    // The share of requests that the measure leaves out, if that can flatter
    // it.
    double unanswered = 0;
    double withoutLatency = 0;  // the share that are open or lost
    double requests = 0;        // in all its runs together
    double requestsPerRun = 0;
    double openShare = 0;
    // Messages for each request, unless the measure itself counts them.
    double queuedShare = 0;
    double deadShare = 0;
    bool isGrowing = false;  // its queue, when its runs end
    bool growsInEveryRun = false;
    bool isStuck = false;  // in some run; see Backlog

    // A few requests are always in progress, even in a healthy system.
    static constexpr double toleratedShare = 0.05;
    bool leavesOutRequests() const { return unanswered > toleratedShare; }
    double unprocessed() const { return queuedShare + deadShare; }
    bool isIncomplete() const {
        return unfinished > 0 || isGrowing || isStuck || leavesOutRequests() ||
               unprocessed() > toleratedShare;
    }
};

// Whether a lead over the other cell may only come from unfinished work.
bool isFlattered(const ResultCell& cell, const ResultCell& other,
                 const Measure& measure);

// What readers see. The defaults use the words of a script.
struct ResultLabels {
    std::vector<std::string> series;
    std::string setting = {};                  // "Request rate (per second)"
    std::vector<std::string> values = {};      // "6"
    std::vector<std::string> valueNames = {};  // as lanes: "Servers = 6"
};
ResultLabels plainLabels(const SweepPlan& plan);

// The first factor gives the values; without factors there is one. The variants
// and any other factors give the series. The first measure is compared.
struct ResultTable {
    const SweepPlan& plan;
    std::vector<const RunResult*> runs;  // null until done
    Statistic statistic;
    ResultLabels labels;
    std::vector<std::vector<ResultCell>> cells = {};  // by series, then value

    std::size_t valueCount() const { return cells.front().size(); }
    bool isComplete() const;
    const ResultCell& cellOf(std::size_t run) const;
    // "Round robin at 6", without the part that all cells share.
    std::string cellName(std::size_t series, std::size_t value) const;
    // By seed. Empty unless every run has a number.
    std::vector<double> valuesOf(const ResultCell& cell,
                                 std::size_t measure) const;

    // With one series, its values compete. Otherwise the series compete, under
    // as many conditions as there are values.
    bool comparesValues() const {
        return cells.size() == 1 && valueCount() > 1;
    }
    const std::vector<std::string>& contenders() const {
        return comparesValues() ? labels.valueNames : labels.series;
    }
    std::size_t conditionCount() const {
        return comparesValues() ? 1 : valueCount();
    }
    const ResultCell& cellFor(std::size_t contender,
                              std::size_t condition) const {
        return comparesValues() ? cells[0][contender]
                                : cells[contender][condition];
    }

    const Measure& measure() const { return plan.measures.front(); }
    std::string format(double value) const {
        return formatValue(value, measure().unit);
    }
    // What ResultCell::unanswered counts.
    const char* unansweredLabel() const;
};

// The plan and the runs must outlive the table.
ResultTable tabulate(const SweepPlan& plan, std::vector<const RunResult*> runs,
                     Statistic statistic, ResultLabels labels);
ResultTable tabulate(const Sweep& sweep, Statistic statistic,
                     ResultLabels labels);

// Why isFlattered() holds, as the words after "but".
std::string whyFlattered(const ResultTable& table, const ResultCell& cell,
                         const ResultCell& other);

// Why a finished run's numbers need care, in a few words. Empty if they do not.
std::string flagsOf(const ResultTable& table, std::size_t run);

// One row for each run that is done: the factors, the seed and the measures.
// Variant names, if there are any, come first in a column named `lane`. If any
// run has flags, they come last in a column named `warning`.
std::string sweepCsv(const Sweep& sweep,
                     const std::vector<std::string>& variantNames = {});

}  // namespace lockstep::experiment
