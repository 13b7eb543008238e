// SPDX-License-Identifier: GPL-3.0-or-later
// The length of each server's queue over time. The scales are fixed, so growth shows as a slope.
#include <algorithm>

#include "balance/topic.h"
#include "figures/balance/scene.h"
#include "figures/chart.h"
#include "figures/kit/axis.h"

namespace lockstep::figures::balance {
namespace {

constexpr double maxPlottedQueue = 40;
constexpr double plottedServiceTimes = 100;
constexpr double microsPerSecond = 1e6;
constexpr double waitingTitleWidth = 84;
constexpr double waitingLabelWidth = 84;
constexpr double waitingLabelHeight = 13;

double plotSeconds(lockstep::Time time) {
    return static_cast<double>(time.count()) / microsPerSecond;
}

std::size_t queueGauge() {
    static const auto all = core::gauges();
    const auto isQueue = [](const auto& gauge) { return gauge.spec.id == "queue"; };
    return static_cast<std::size_t>(std::find_if(all.begin(), all.end(), isQueue) - all.begin());
}

// It has at most one point for every few pixels, and stops at `end`.
Path queueLine(const Scene& scene, ServerId id, const Axis& x, const Axis& y, Point end) {
    constexpr double minStride = 3;
    Path line;
    double waiting = 0;
    const auto extendTo = [&](Point point) {
        if (line.steps.empty()) line.moveTo({x.from, y.at(waiting)});
        line.lineTo(point);
    };
    const auto addPoints = [&](std::span<const GaugePoint> points) {
        auto point = std::partition_point(points.begin(), points.end(), [&](const GaugePoint& one) {
            return plotSeconds(one.time) <= x.first && one.step <= scene.currentStep;
        });
        if (point != points.begin()) waiting = std::min(y.last, (point - 1)->value);
        for (; point != points.end() && point->step <= scene.currentStep; ++point) {
            const double at = x.at(plotSeconds(point->time));
            if (at > end.x) break;
            if (line.steps.empty() || at >= line.steps.back().to.x + minStride)
                extendTo({at, y.at(waiting)});
            waiting = std::min(y.last, point->value);
            if (line.steps.back().to.x == at) line.lineTo({at, y.at(waiting)});
            line.steps.back().to.y = y.at(waiting);
        }
    };
    if (scene.past) scene.past->visitSeries(queueGauge(), id, addPoints);
    extendTo({end.x, y.at(waiting)});
    return line.lineTo(end);
}

}  // namespace

void addWaitingPlot(Figure& figure, const Scene& scene, const Rect& area,
                    const TokenCounts& tokens) {
    const auto& service = scene.after.settings.service;
    if (!service || area.isEmpty()) return;
    const double span =
        axisTop(std::max(1.0, plottedServiceTimes * plotSeconds(service->low + service->high) / 2));
    const double now = std::max(
        0.0, plotSeconds(scene.after.cluster.now) - (scene.isFullSpeed() ? serverDelay : 0));
    const double first = std::max(0.0, now - span);
    const Axis x{first, first + span, area.x + waitingTitleWidth, area.right() - waitingLabelWidth,
                 " s"};
    const Axis y{
        0,  maxPlottedQueue, area.bottom() - timeAxisHeight, area.y + waitingLabelHeight / 2,
        "", maxPlottedQueue};
    Mark& axes = addMark(figure, "waiting", Role::note, Layer::backdrop, {},
                         "The number of waiting requests at each server over time.");
    axes.label("title", "Waiting", {area.x, (y.from + y.to) / 2}, size::label, Weight::semibold,
               Ink::text, Anchor::start);
    addVerticalAxis(axes, y, x.from, x.to);
    addHorizontalAxis(addMark(figure, {"waiting-time"}, Role::decoration, Layer::backdrop), x,
                      y.from, x.from - waitingLabelHeight, x.to);

    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        const std::uint32_t waiting =
            tokens.empty() ? scene.after.server(id).waiting : tokens[i].waiting;
        const Point end{x.at(now), y.at(std::min<double>(y.last, waiting))};
        Mark& mark = addMark(figure, {"waiting", scene.name(id)}, Role::decoration, Layer::table);
        mark.reveals = "queue.SERVER";
        mark.add("line", queueLine(scene, id, x, y, end), stroked(scene.ink(id), 1.8));
        // An arrowhead says that the queue is off the scale.
        mark.add("end",
                 waiting > y.last ? Shape(arrowHead(end, {0, -1}, 2 * plotDot, 2 * plotDot))
                                  : Circle{end, plotDot / 2},
                 filled(scene.ink(id)));
        // The labels keep the cards' order, so they never trade places.
        const std::string name = scene.names.shortened(scene.label(id), waitingLabelWidth / 2,
                                                       size::small, Weight::semibold);
        mark.label("name", name + ": " + std::to_string(waiting),
                   {x.to + plotDot * 2, y.to + waitingLabelHeight * static_cast<double>(i)},
                   size::small, Weight::semibold, scene.ink(id), Anchor::start);
    }
}

}  // namespace lockstep::figures::balance
