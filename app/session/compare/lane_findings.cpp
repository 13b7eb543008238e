// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/compare/lane_findings.h"

#include <algorithm>
#include <cmath>

#include "base/message.h"
#include "base/text.h"
#include "experiment/hashed_ring.h"
#include "session/compare/variables.h"
#include "table/csv.h"

namespace lockstep::session {

using experiment::Measure;

experiment::Plot plotOverTime(Lanes& lanes, const experiment::Experiment& comparison,
                              const PlotZoom& zoom) {
    const std::size_t chosen = lanes.measureIndex(comparison.measure);
    const Measure& measure = lanes.measures()[chosen];
    const double now = lanes.position();
    experiment::Plot plot{.cursor = {{now, lanes.positionLabel(now)}}, .note = measure.description};
    AxisRange values;
    for (const std::vector<experiment::PlotPoint>& curve : lanes.curves(chosen)) {
        const Lanes::Lane& lane = lanes.all()[plot.series.size()];
        const std::vector<experiment::Reading> readings = lane.run.readings();
        experiment::PlotSeries series{experiment::SeriesKind::line, plot.series.size(), lane.name,
                                      formatReading(readings[chosen], measure)};
        const double open = totalOf(Measure::Role::open, readings, lanes.measures()) +
                            totalOf(Measure::Role::queued, readings, lanes.measures());
        if (measure.role == Measure::Role::latency && open > 0)
            series.endValue += text::message(", {count} open",
                                             {{"count", formatValue(open, Measure::Unit::number)}});
        for (const experiment::PlotPoint& point : curve) {
            values.include(point.y);
            if (point.x >= now) continue;
            series.points.push_back(point);
            series.points.back().title = lane.name + ": " + formatValue(point.y, measure.unit);
            series.points.back().detail = "At " + lanes.positionLabel(point.x);
        }
        if (const auto value = readings[chosen].number()) {
            values.include(*value);
            series.points.push_back(
                {.x = now, .y = *value, .title = lane.name + ": " + series.endValue});
        }
        plot.series.push_back(std::move(series));
    }
    plot.x = makeAxis(lanes.countsSteps() ? "Step" : "Simulated time",
                      lanes.countsSteps() ? Measure::Unit::number : Measure::Unit::time, {}, false,
                      zoom.x.value_or(AxisRange{0, lanes.length()}));
    if (lanes.countsSteps())
        std::erase_if(plot.x.ticks,
                      [](const auto& tick) { return tick.value != std::round(tick.value); });
    plot.y = makeAxis(capitalizedLabel(measure), measure.unit, values, false, zoom.y);
    for (const experiment::ScheduledAction& action : comparison.workload.actions)
        if (action.time > Time{})
            plot.actions.push_back({static_cast<double>(action.time.count()) / 1000,
                                    actionLabel(action.line, lanes.topic())});
    return plot;
}

RunComparison runsAtCursor(const Lanes& lanes, const experiment::Experiment& comparison) {
    RunComparison result{
        lanes.measures(), {}, lanes.measureIndex(comparison.measure), comparison.warmUp};
    for (const Lanes::Lane& lane : lanes.all()) {
        result.runs.push_back({lane.name,
                               {lane.run.readings(), lane.run.notes},
                               comparison.lanes[result.runs.size()].changes});
        if (lanes.position() < lanes.length()) result.runs.back().result.notes.backlog = {};
        // Lanes that differ only later must not look identical at the cursor.
        result.runs.back().result.notes.timing = static_cast<std::uint32_t>(lane.fingerprint);
    }
    if (hasHandPlacedRing(comparison)) result.cautions.emplace_back(experiment::handPlacedCaution);
    // The table shows the main times even if another metric is chosen.
    for (const Measure& measure : result.measures) {
        if (measure.column.empty() && measure != result.measures[result.chosen]) continue;
        std::string caution = instantDeliveryCaution(comparison.workload, measure);
        if (caution.empty()) continue;
        result.cautions.push_back(std::move(caution));
        break;
    }
    return result;
}

std::string curvesCsv(Lanes& lanes, const experiment::Experiment& comparison) {
    const std::size_t chosen = lanes.measureIndex(comparison.measure);
    std::string csv = table::csvRow(
        {"lane", lanes.countsSteps() ? "step" : "time_ms", lanes.measures()[chosen].id}, "\n");
    for (std::size_t i = 0; i < lanes.all().size(); ++i) {
        for (const experiment::PlotPoint& point : lanes.curves(chosen)[i])
            csv += table::csvRow(
                {lanes.all()[i].name, text::decimal(point.x, 3), text::decimal(point.y, 4)}, "\n");
    }
    return csv;
}

}  // namespace lockstep::session
