// SPDX-License-Identifier: GPL-3.0-or-later
// A summary of all the traces in an imported file, shown above the waterfall.
#include <cmath>
#include <map>
#include <tuple>

#include "figures/kit/value_table.h"
#include "figures/observe/scene.h"

namespace lockstep::figures::observe {
namespace {

constexpr double tableRowHeight = 16;
constexpr double chartTop = 22;    // below the chart's heading
constexpr double chartLeft = 52;   // room for the vertical axis
constexpr double chartBelow = 18;  // room for the horizontal axis

struct ServiceTotals {
    ServerId id;
    std::size_t spans = 0;
    std::size_t errors = 0;
    Duration longest{};
};

double ratioOf(Duration part, Duration whole) {
    return static_cast<double>(part.count()) /
           static_cast<double>(std::max<std::int64_t>(whole.count(), 1));
}

Duration lengthSoFar(const shop::World& world, const auto& spanOrRequest) {
    return (spanOrRequest.open ? world.cluster.now : spanOrRequest.ended) - spanOrRequest.began;
}

// The services with errors come first, then those with the longest spans.
std::vector<ServiceTotals> serviceTotals(const shop::World& world) {
    std::vector<ServiceTotals> totals;
    for (const ServerId id : world.cluster.servers())
        totals.push_back({id});
    for (std::size_t i = 0; i < world.spans.size(); ++i) {
        const shop::Span& span = world.spans[i];
        ServiceTotals& service = totals[span.service.index];
        ++service.spans;
        if (span.failed) ++service.errors;
        service.longest = std::max(service.longest, lengthSoFar(world, span));
    }
    std::erase_if(totals, [](const ServiceTotals& service) { return service.spans == 0; });
    std::stable_sort(totals.begin(), totals.end(), [](const auto& a, const auto& b) {
        return std::pair(a.errors > 0, a.longest) > std::pair(b.errors > 0, b.longest);
    });
    return totals;
}

void addServiceTable(Figure& figure, const Step& step, const Rect& area) {
    const double spansRight = area.width - 124;
    const double errorsRight = area.width - 68;
    Mark& head = addMark(figure, "services", Role::decoration, area.corner());
    head.add(heading("service", "SERVICE", {0, 10}));
    head.add(heading("spans", "SPANS", {spansRight, 10}, Anchor::end));
    head.add(heading("errors", "ERRORS", {errorsRight, 10}, Anchor::end));
    head.add(heading("longest", "LONGEST", {area.width, 10}, Anchor::end));

    const std::vector<ServiceTotals> totals = serviceTotals(step.after);
    const auto fit = static_cast<std::size_t>(std::max(2.0, (area.height - 12) / tableRowHeight));
    const std::size_t shown = totals.size() <= fit ? totals.size() : fit - 1;
    const auto baseline = [](std::size_t row) {
        return 12 + tableRowHeight * static_cast<double>(row + 1);
    };
    addOmitted(figure, totals.size() - shown, "more service",
               {area.x, area.y + baseline(shown) - 4}, Anchor::start);
    for (std::size_t i = 0; i < shown; ++i) {
        const ServiceTotals& service = totals[i];
        const std::string& name = step.name(service.id);
        Mark& row = addMark(figure, {"service", name}, Role::note, {area.x, area.y + baseline(i)},
                            name + " has " + text::count(service.spans, "span") + " and " +
                                text::count(service.errors, "error") + '.');
        const auto addNumber = [&](const char* key, std::string text, double right, Ink ink) {
            row.write(key, std::move(text), {right, 0}, size::small, Weight::regular, ink,
                      Anchor::end);
        };
        row.write("name", step.names.shortened(name, spansRight - 44, size::small, Weight::medium),
                  {}, size::small, Weight::medium, Ink::text);
        addNumber("spans", std::to_string(service.spans), spansRight, Ink::text);
        addNumber("errors", std::to_string(service.errors), errorsRight,
                  service.errors > 0 ? Ink::no : Ink::muted);
        addNumber("longest", spanTime(service.longest), area.width, Ink::text);
    }
}

// The frame of a chart whose horizontal axis is the time that the whole file covers.
class OverviewChart {
public:
    OverviewChart(Figure& figure, const shop::World& world, const Rect& area)
        : mark_(addMark(figure, "overview", Role::note, area.corner())),
          world_(world),
          plot_{chartLeft, chartTop, area.width - chartLeft, area.height - chartTop - chartBelow} {
        for (std::size_t i = 0; i < world.recorded.size(); ++i) {
            start_ = std::min(start_, world.recorded[i].began);
            end_ = std::max(end_, world.recorded[i].ended);
        }
        mark_.add("frame", Box{plot_, 4}, outlined(Ink::panel, Ink::line, 1));
        addLabel("from", "0", {plot_.x, plot_.bottom() + 14}, Anchor::start);
        addLabel("to", spanTime(end_ - start_), {plot_.right(), plot_.bottom() + 14}, Anchor::end);
    }

    // A dot for each trace, as on the search page of a trace viewer.
    void drawTraces(shop::RequestNumber highlighted) {
        Duration longest{};
        for (std::size_t i = 0; i < world_.requests.size(); ++i)
            longest = std::max(longest, lengthSoFar(world_, world_.requests[i]));
        addAxes("TRACE DURATION BY START TIME", spanTime(longest), "0");
        mark_.description = "The duration of each trace, by start time.";
        const auto placeOf = [&](const shop::Request& request) {
            return Point{xOf(request.began),
                         yOf(1 - ratioOf(lengthSoFar(world_, request), longest))};
        };
        // Traces that would be drawn on top of each other share a dot. Failures are drawn last.
        constexpr double cell = 5;
        std::map<std::tuple<bool, long, long>, Point> dots;
        for (std::size_t i = 0; i < world_.requests.size(); ++i) {
            const shop::Request& request = world_.requests[i];
            if (request.firstSpan == 0) continue;
            const Point at = placeOf(request);
            dots.try_emplace({request.failed, std::lround(at.x / cell), std::lround(at.y / cell)},
                             at);
        }
        for (const auto& [key, at] : dots) {
            const std::string id = "dot" + std::to_string(mark_.parts.size());
            if (std::get<bool>(key)) {
                mark_.add(id, crossGlyph(at, 6), stroked(Ink::no, 1.8));
            } else {
                mark_.add(id, Circle{at, 2.5}, filled(Ink::follower));
            }
        }
        mark_.add("shown", Circle{placeOf(world_.request(highlighted)), 6},
                  stroked(Ink::accent, 2));
    }

    // Every span as a thin line, in order of start time. Neighbors share a line if they must.
    void drawSpans() {
        addAxes("ALL SPANS", "1", std::to_string(world_.recorded.size()));
        mark_.description = "All the spans of the trace, in order of start time.";
        const std::size_t count = world_.recorded.size();
        const std::size_t lines = std::min(count, static_cast<std::size_t>(plot_.height / 2));
        std::map<std::pair<bool, std::size_t>, std::vector<std::pair<double, double>>> segments;
        for (std::size_t i = 0; i < world_.spans.size(); ++i) {
            const shop::Span& span = world_.spans[i];
            const double from = xOf(span.began);
            const double to = std::max(from + 2, xOf(span.began + lengthSoFar(world_, span)));
            auto& line = segments[{span.failed, i * lines / count}];
            if (line.empty() || from > line.back().second) line.emplace_back(from, to);
            line.back().second = std::max(line.back().second, to);
        }
        Path succeeded;
        Path failed;
        for (const auto& [key, line] : segments) {
            const double y =
                yOf((static_cast<double>(key.second) + 0.5) / static_cast<double>(lines));
            for (const auto& [from, to] : line)
                (key.first ? failed : succeeded).moveTo({from, y}).lineTo({to, y});
        }
        if (!succeeded.steps.empty()) mark_.add("spans", succeeded, stroked(Ink::follower, 1.4));
        if (!failed.steps.empty()) mark_.add("failed", failed, stroked(Ink::no, 3));
    }

private:
    static constexpr double padding = 8;

    double xOf(lockstep::Time time) const {
        const double share = std::clamp(ratioOf(time - start_, end_ - start_), 0.0, 1.0);
        return plot_.x + padding + (plot_.width - 2 * padding) * share;
    }
    double yOf(double share) const {
        return plot_.y + padding + (plot_.height - 2 * padding) * share;
    }
    void addLabel(const char* key, std::string text, Point at, Anchor anchor) {
        mark_.write(key, std::move(text), at, size::small, Weight::regular, Ink::muted, anchor);
    }
    void addAxes(const std::string& title, std::string top, std::string bottom) {
        mark_.add(heading("title", title, {0, 10}));
        addLabel("top", std::move(top), {plot_.x - 6, yOf(0) + 4}, Anchor::end);
        addLabel("bottom", std::move(bottom), {plot_.x - 6, yOf(1) + 4}, Anchor::end);
    }

    Mark& mark_;
    const shop::World& world_;
    Rect plot_;
    lockstep::Time start_ = lockstep::Time::max();
    lockstep::Time end_{};
};

bool hasSeveralTraces(const shop::World& world) {
    for (std::size_t i = 1; i < world.recorded.size(); ++i) {
        if (world.recorded[i].trace != world.recorded[0].trace) return true;
    }
    return false;
}

}  // namespace

std::vector<std::string> recordedCounts(const shop::World& world) {
    std::size_t traces = 0;
    for (std::size_t i = 0; i < world.requests.size(); ++i) {
        if (world.requests[i].firstSpan != 0) ++traces;
    }
    std::size_t errors = 0;
    std::size_t adjusted = 0;
    std::vector<bool> isSeen(world.cluster.size());
    for (std::size_t i = 0; i < world.spans.size(); ++i) {
        const shop::Span& span = world.spans[i];
        isSeen[span.service.index] = true;
        if (span.failed) ++errors;
        if (span.details.adjustment != Duration{}) ++adjusted;
    }
    const auto services = static_cast<std::size_t>(std::count(isSeen.begin(), isSeen.end(), true));
    std::vector<std::string> counts{text::count(traces, "trace"),
                                    text::count(world.spans.size(), "span"),
                                    text::count(services, "service"), text::count(errors, "error")};
    if (adjusted > 0) counts.push_back(text::count(adjusted, "span") + " adjusted for clock skew");
    return counts;
}

bool needsOverview(const shop::World& world) {
    constexpr std::size_t fewSpans = 16;
    return world.recorded.size() > fewSpans || hasSeveralTraces(world);
}

void addSummary(Figure& figure, const shop::World& world, const Rect& area) {
    std::vector<std::string> counts = recordedCounts(world);
    const std::string all = text::join(counts, ", ");
    if (textWidth(all, size::label, Weight::semibold) > area.width) counts.pop_back();
    addMark(figure, "summary", Role::note, area.corner(), all + '.')
        .write("counts", text::join(counts, ", "), {0, 12}, size::label, Weight::semibold,
               Ink::text);
}

void addOverview(Figure& figure, const Step& step, shop::RequestNumber highlighted,
                 const Rect& area) {
    constexpr double gap = 22;
    const double tableWidth = std::clamp(area.width * 0.42, 270.0, 380.0);
    OverviewChart chart(figure, step.after,
                        {area.x, area.y, area.width - tableWidth - gap, area.height});
    if (hasSeveralTraces(step.after)) {
        chart.drawTraces(highlighted);
    } else {
        chart.drawSpans();
    }
    addServiceTable(figure, step, {area.right() - tableWidth, area.y, tableWidth, area.height});
}

}  // namespace lockstep::figures::observe
