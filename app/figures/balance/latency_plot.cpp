// SPDX-License-Identifier: GPL-3.0-or-later
// The latencies of the last replies as stacked dots, in the colors of their servers.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "balance/replies.h"
#include "figures/balance/scene.h"
#include "figures/chart.h"
#include "figures/kit/axis.h"

namespace lockstep::figures::balance {
namespace {

constexpr std::size_t plottedReplies = 60;
constexpr std::size_t minRepliesForPercentiles = 20;
constexpr double dotPitch = plotDot + 1;

struct LatencyAxis : Axis {
    double perUnit = 1e3;  // microseconds

    double valueOf(Duration latency) const {
        return std::log10(std::max(1.0, static_cast<double>(latency.count())) / perUnit);
    }
    double x(Duration latency) const { return at(std::clamp(valueOf(latency), first, last)); }
};

// It depends only on the service time, so a growing queue moves the dots instead of the labels. It
// is logarithmic, because an overloaded server answers hundreds of times more slowly than the rest.
LatencyAxis latencyAxis(const core::World& world, const Rect& area) {
    constexpr double decades = 3;
    constexpr double shortestForSeconds = 1e4;
    const auto& service = *world.settings.service;
    const auto mean = std::max(1e3, static_cast<double>((service.low + service.high).count()) / 2);
    const double shortest = axisTop(mean / 6);
    const bool isInSeconds = shortest >= shortestForSeconds;
    const double perUnit = isInSeconds ? 1e6 : 1e3;
    const double first = std::log10(shortest / perUnit);
    return {{.first = first,
             .last = first + decades,
             .from = area.x + 16,
             .to = area.right() - 8,
             .unit = isInSeconds ? " s" : " ms",
             .isLogarithmic = true},
            perUnit};
}

void addPercentiles(Figure& figure, std::vector<Duration> latencies, const LatencyAxis& axis,
                    const Rect& area) {
    constexpr double labelWidth = 76;
    std::sort(latencies.begin(), latencies.end());
    const std::vector<Duration> values{latencies[(latencies.size() * 50 + 99) / 100 - 1],
                                       latencies[(latencies.size() * 95 + 99) / 100 - 1]};
    std::vector<LabelSlot> slots{{axis.x(values[0]), labelWidth}, {axis.x(values[1]), labelWidth}};
    spreadApart(slots, area.x, area.right());
    for (std::size_t i = 0; i < slots.size(); ++i) {
        const char* const name = i == 0 ? "p50" : "p95";
        const std::string value = shortTime(values[i], 3);
        Mark& mark =
            addMark(figure, {"latency", name}, Role::note, Layer::backdrop, {},
                    std::string("The ") + name + " latency of these replies is " + value + '.');
        mark.reveals = name;
        const double x = axis.x(values[i]);
        mark.add(
            "line",
            segment({slots[i].middle, area.y + 7}, {x, area.y + 13}).lineTo({x, area.bottom()}),
            stroked(Ink::muted, 1.2));
        addMuted(mark, "name", name, {slots[i].middle - 12, area.y}, Anchor::end);
        mark.label("value", value, {slots[i].middle - 9, area.y}, size::small, Weight::bold,
                   Ink::text, Anchor::start);
    }
}

// Latencies beyond the axis are stacked at its end, which then gets an arrowhead.
void addLatencyAxis(Mark& mark, const std::vector<Duration>& latencies, const LatencyAxis& axis,
                    const Rect& field, double right) {
    constexpr double head = 7;
    const double y = field.bottom();
    addHorizontalAxis(mark, axis, y, field.x, field.right() + 8);
    addMuted(mark, "scale", "log scale", {right, y + 13}, Anchor::end);
    if (latencies.empty()) return;
    const auto [least, most] = std::minmax_element(latencies.begin(), latencies.end());
    if (axis.valueOf(*least) < axis.first)
        mark.add("less", arrowHead({axis.from - head, y}, {-1, 0}, head, head), filled(Ink::muted))
            .reveals = "mean.SERVER";
    if (axis.valueOf(*most) > axis.last)
        mark.add("more", arrowHead({axis.to + head, y}, {1, 0}, head, head), filled(Ink::muted))
            .reveals = "mean.SERVER";
}

// Replies from before a change of algorithm say nothing about this one.
std::vector<core::Reply> currentReplies(const core::World& world) {
    std::vector<core::Reply> replies = core::recentReplies(world);
    std::erase_if(replies, [&](const core::Reply& reply) {
        return reply.request < world.recent.firstRequest;
    });
    return replies;
}

// Rings this step's reply, and writes its latency below the title.
void addLatestReply(Figure& figure, const core::Reply& reply, Point dot, Point corner, Ink ink) {
    const std::string time = shortTime(reply.latency, 3);
    Mark& mark = addMark(figure, {"reply", reply.request}, Role::note, Layer::labels, {},
                         "Request " + std::to_string(reply.request) + " took " + time + '.');
    mark.reveals = "mean.SERVER";
    mark.add("ring", Circle{dot, plotDot - 0.5}, stroked(Ink::text, 1.2));
    const Point at = corner + Point{0, 36};
    mark.add("key", Circle{at - Point{textWidth(time, size::small, Weight::bold) + 9, 0}, 4},
             outlined(ink, Ink::text, 1.2));
    mark.label("text", time, at, size::small, Weight::bold, ink, Anchor::end);
}

}  // namespace

PlotTargets addLatencyPlot(Figure& figure, const Scene& scene, const Rect& area) {
    std::set<core::RequestNumber> pending;
    for (const auto& [step, plan] : scene.moving) {
        for (const Hop& hop : plan.hops)
            if (hop.kind == Hop::Kind::plot && step->age < hop.phase.end())
                pending.insert(hop.request);
    }
    std::vector<core::Reply> replies = currentReplies(scene.after);
    const auto hasLanded = [&](const core::Reply& reply) {
        return !pending.contains(reply.request);
    };
    const auto landed =
        std::stable_partition(replies.begin(), replies.end(), hasLanded) - replies.begin();
    replies.erase(
        replies.begin(),
        replies.begin() + std::max<std::ptrdiff_t>(0, landed - std::ptrdiff_t{plottedReplies}));

    const bool isWide = area.width >= 500;
    const Rect field{area.x, area.y + 6, area.width - (isWide ? 92 : 60), area.height - 26};
    const Point corner{area.right(), field.y + 2};
    const LatencyAxis axis = latencyAxis(scene.after, field);
    const auto columnOf = [&](const core::Reply& reply) {
        return std::lround((axis.x(reply.latency) - axis.from) / dotPitch);
    };
    std::map<long, int> heights;
    int tallest = 1;
    for (const core::Reply& reply : replies)
        tallest = std::max(tallest, ++heights[columnOf(reply)]);
    const double pitch = std::min(dotPitch, (field.height - 12) / tallest);

    heights.clear();
    PlotTargets targets;
    std::vector<Duration> latencies;
    Mark dots = markAt({"latency", "dots"}, Role::decoration, Layer::table);
    dots.reveals = "mean.SERVER";
    for (const core::Reply& reply : replies) {
        const long column = columnOf(reply);
        const Point dot{axis.from + dotPitch * static_cast<double>(column),
                        field.bottom() - 4.5 - pitch * heights[column]++};
        if (!hasLanded(reply)) {
            targets.emplace_back(reply.request, dot);
            continue;
        }
        latencies.push_back(reply.latency);
        dots.add(std::to_string(reply.request), Circle{dot, plotDot / 2},
                 filled(scene.ink(reply.server)));
        if (!scene.isFullSpeed() && !scene.plan.hops.empty() &&
            scene.plan.hops.back().request == reply.request)
            addLatestReply(figure, reply, dot, corner, scene.ink(reply.server));
    }
    figure.marks.push_back(std::move(dots));
    std::string which = text::count(latencies.size(), "reply", "replies");
    Mark& mark = addMark(figure, "latency", Role::note, Layer::backdrop, {},
                         "A dot plot of the latencies of the last " + which + '.');
    if (latencies.size() == plottedReplies)
        which = "last " + (isWide ? which : std::to_string(plottedReplies));
    mark.label("title", "Latency", corner, size::label, Weight::semibold, Ink::text, Anchor::end);
    addMuted(mark, "count", which, corner + Point{0, 16}, Anchor::end);
    if (!latencies.empty())
        addMuted(mark, "hidden", "Latencies appear after you answer.", field.center()).standsInFor =
            "mean.SERVER";
    addLatencyAxis(mark, latencies, axis, field, area.right());
    if (latencies.size() >= minRepliesForPercentiles)
        addPercentiles(figure, std::move(latencies), axis, field);
    // These totals are left out while the plot is shown, so a lesson points here instead.
    for (const char* name : {"p50", "p95", "p99"})
        addMark(figure, {"total", name}, Role::decoration, Point{}).add("area", Box{field, 5}, {});
    return targets;
}

}  // namespace lockstep::figures::balance
