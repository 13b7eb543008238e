// SPDX-License-Identifier: GPL-3.0-or-later
#include <cmath>

#include "detector/phi.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

double seconds(Duration time) { return static_cast<double>(time.count()) / 1e6; }

// Phi climbs with each silence until a heartbeat comes, or the threshold is reached.
WorldChart phiChart(const AnyWorld& any) {
    const World& world = any.as<World>();
    WorldChart chart;
    chart.unit = "phi";
    chart.across = "Time (s)";
    if (!world.isHeartbeat()) return chart;
    const double threshold = core::thresholdOf(world.settings);
    chart.unit += ", capped at " + text::decimal(1.2 * threshold, 1);
    const lockstep::Time from = curveStart(world);
    const double until = seconds(from + curveSpan(world));
    // Its points are the numbers on the axis.
    ChartLine limit{"threshold", Ink::no, 2, threshold, {}, {}, {}};
    const double step = axisTop((until - seconds(from)) / 8);
    for (double at = std::ceil(seconds(from) / step) * step; at <= until * (1 + 1e-9); at += step)
        limit.points.push_back({at, threshold});
    chart.lines.push_back(std::move(limit));
    for (const ServerId id : world.cluster.servers()) {
        if (id == core::watcher) continue;
        ChartLine one = chartLine(world.setup->label(id), id.index - 1U);
        one.server = one.name;
        for (const PhiPoint& point : phiCurve(world, id, from))
            one.points.push_back({seconds(point.time), std::min(point.phi, 1.2 * threshold)});
        one.now = std::min(core::phiOf(world, id), 1.2 * threshold);
        if (!one.points.empty()) chart.lines.push_back(std::move(one));
    }
    chart.here = seconds(world.cluster.now);
    return chart;
}

// All silences so far that a heartbeat ended: none of them was a crash.
std::vector<Duration> harmlessSilences(const World& world) {
    std::vector<Duration> silences;
    for (const core::Watch& watch : world.watches) {
        for (std::size_t i = 1; i < watch.heard.size(); ++i) {
            const core::Hearing& previous = watch.heard[i - 1];
            const core::Hearing& current = watch.heard[i];
            const bool isOwnPause = previous.readLate || current.readLate;
            if (!current.anew && !isOwnPause) silences.push_back(current.at - previous.at);
        }
    }
    std::sort(silences.begin(), silences.end());
    return silences;
}

// What speed costs: how many of these silences a timeout would have taken for a crash.
WorldChart priceChart(const AnyWorld& any) {
    const World& world = any.as<World>();
    WorldChart chart;
    chart.unit = "% of heartbeats that are late";
    chart.across = "Timeout (s)";
    const auto silences = harmlessSilences(world);
    if (silences.empty()) return chart;
    const Duration longest = std::max(silences.back(), timeoutInForce(world));
    const double step = axisTop(seconds(longest) / 40);
    ChartLine alarms = chartLine("false alarms", 0);
    for (double at = 0; at <= seconds(longest) + step; at += step) {
        const auto timeout = Duration(std::llround(at * 1e6));
        const auto late = std::upper_bound(silences.begin(), silences.end(), timeout);
        alarms.points.push_back({at, 100.0 * static_cast<double>(silences.end() - late) /
                                         static_cast<double>(silences.size())});
    }
    chart.lines.push_back(std::move(alarms));
    chart.here = seconds(timeoutInForce(world));
    return chart;
}

}  // namespace

std::vector<ChartSpec> charts() {
    return {worldChart("phi", "Phi over time", phiChart),
            worldChart("price", "False alarms vs. timeout", priceChart),
            {"false-alarms", "False alarms", {"false-timeout", "false-phi", "false-swim"}}};
}

}  // namespace lockstep::figures::detector
