// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/chart_panel.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "drawing/transform.h"
#include "figures/kit/axis.h"

namespace lockstep::figures {
namespace {

constexpr double chartTextLine = 13;
constexpr double chartAxisHeight = 34;
constexpr double bandStripHeight = 14;
constexpr std::size_t maxNamedLines = 10;

// Appends the name if it is new.
std::size_t rankIn(std::vector<std::string>& names, const std::string& name) {
    const auto rank =
        static_cast<std::size_t>(std::find(names.begin(), names.end(), name) - names.begin());
    if (rank == names.size()) names.push_back(name);
    return rank;
}

// These differ in grayscale too.
Style chartBoxStyle(std::size_t rank, Ink ink) {
    const Style styles[] = {outlined(ink.soft(), ink, 1), outlined(ink, ink, 1),
                            outlined(Ink::ground, ink, 1, Dash::dashed),
                            outlined(ink.soft(), ink, 1, Dash::dotted)};
    return styles[rank % 4];
}
Style chartBarStyle(std::size_t gauge) { return chartBoxStyle(gauge + 1, Ink::accent); }
Style chartBandStyle(const Chart& chart, const ChartBand& band) {
    std::vector<std::string> names = chart.bandNames;
    return chartBoxStyle(rankIn(names, band.name), band.ink);
}

std::vector<LegendItem> chartLegend(const Chart& chart) {
    std::vector<LegendItem> items;
    std::vector<std::string> names;
    const auto add = [&](const std::string& name, const Style& style) {
        if (rankIn(names, name) < items.size()) return;
        items.push_back({"series-" + name, name, [style](Mark& mark) {
                             mark.add("box", Box{{-8, -5, 16, 10}, 2}, style);
                         }});
    };
    for (const ChartBand& band : chart.bands)
        if (band.from <= chart.present && band.until > chart.from)
            add(band.name, chartBandStyle(chart, band));
    for (const ChartLine& line : chart.lines)
        if (chart.bars) add(line.gauge, chartBarStyle(names.size()));
    if (items.size() == 1) items.clear();
    return items;
}

class ChartMarks {
public:
    ChartMarks(Figure& figure, const Chart& chart, const Rect& area)
        : figure_(figure), chart_(chart), area_(area) {
        // "Open requests" does not need "(requests)".
        const bool needsUnit = chart.unit.size() > 3
                                   ? chart.title.find(chart.unit.substr(1)) == std::string::npos
                                   : !chart.unit.empty();
        title_ = wrapped(chart.title + (needsUnit ? " (" + chart.unit + ')' : ""), area.width,
                         size::small, Weight::semibold, 2);
        if (!chart.bars && chart.lines.size() > 1) {
            for (const ChartLine& line : chart.lines)
                for (const std::string& row : nameRows(line))
                    nameWidth_ = std::max(nameWidth_, textWidth(row, size::small, Weight::medium));
        }
        const double left = std::max(22.0, textWidth(text::decimal(chart.most, 3), size::small) +
                                               (chart.most < 1 ? 8 : 0)) +
                            7;
        const double top = chartTextLine * static_cast<double>(title_.size()) + 10 +
                           (chart.bands.empty() ? 0 : bandStripHeight);
        plot_ = {area.x + left, area.y + top,
                 area.width - left - nameWidth_ - (nameWidth_ > 0 ? 28 : 12),
                 area.height - top - (chart.bars ? 18 : chartAxisHeight)};
        const double first = position(chart.from);
        const double last = position(chart.until);
        x_ = {first, last > first ? last : first + 1, plot_.x, plot_.right()};
        y_ = {chart.least, chart.most, plot_.bottom(), plot_.y};
    }

    void draw(bool isBlank) {
        addAxes();
        if (chart_.bars) return addBars(isBlank);
        if (isBlank) return;
        addBands();
        addLines();
    }

    void markPresent(double at) {
        addMark(figure_, {"chart", chart_.id, "present"}, Role::decoration, Layer::links,
                {xOf(at), 0})
            .add("line", segment({0, plot_.y}, {0, plot_.bottom()}), stroked(Ink::muted, 1));
    }

private:
    bool isOverTime() const { return chart_.across.empty(); }
    bool usesSeconds() const { return isOverTime() && chart_.until >= 2000; }
    double position(double value) const {
        if (chart_.logarithmic) return value > 0 ? std::log10(value) : 0;
        return usesSeconds() ? value / 1000 : value;
    }
    double xOf(double value) const { return x_.at(position(value)); }
    std::vector<std::string> nameRows(const ChartLine& line) const {
        const double width = std::max(70.0, 0.25 * area_.width);
        std::vector<std::string> rows = wrapped(line.name, width, size::small, Weight::medium, 4);
        for (std::string& row : rows)
            row = elided(row, 0.4 * area_.width, size::small, Weight::medium);
        return rows;
    }

    void addAxes() {
        Mark& mark = addMark(figure_, {"chart", chart_.id}, Role::decoration, Layer::links);
        for (std::size_t i = 0; i < title_.size(); ++i)
            mark.label("title" + std::to_string(i), title_[i],
                       {area_.x, area_.y + 7 + chartTextLine * static_cast<double>(i)}, size::small,
                       Weight::semibold, Ink::text, Anchor::start);
        addVerticalAxis(mark, y_, plot_.x, plot_.right());
        if (chart_.bars) return;
        const std::string timeTitle = usesSeconds() ? "Time (s)" : "Time (ms)";
        mark.label("x-title", isOverTime() ? timeTitle : chart_.across,
                   {plot_.center().x, area_.bottom() - 7}, size::small, Weight::semibold,
                   Ink::text);
        Axis axis = x_;
        axis.isLogarithmic = chart_.logarithmic;
        addHorizontalAxis(mark, axis, plot_.bottom(), area_.x, area_.right());
    }

    // A state that is too brief to see borrows a little room from the next one.
    void addBands() {
        constexpr double minWidth = 3;
        double previousRight = plot_.x;
        for (std::size_t i = 0; i < chart_.bands.size(); ++i) {
            const ChartBand& band = chart_.bands[i];
            if (band.from > chart_.present || band.until <= chart_.from) continue;
            const double start = xOf(band.from);
            const double left = std::clamp(previousRight, start, start + 2 * minWidth);
            const double end = std::max(xOf(std::min(band.until, chart_.present)), left + minWidth);
            previousRight = std::min(end, plot_.right());
            const double width = previousRight - left;
            if (width <= 0) continue;
            Mark& mark = addMark(figure_, {"chart-band", chart_.id, i}, Role::note, Layer::backdrop,
                                 {left, plot_.y}, "State: " + band.name + '.');
            mark.add("area", Box{{0, 0, width, plot_.height}, 0}, filled(band.ink.soft()))
                .style.opacity = 0.5;
            addSpan(mark, "strip", {0, -bandStripHeight - 3, width, bandStripHeight},
                    chartBandStyle(chart_, band), {band.name});
        }
    }

    // Over time, a value holds until the next point.
    Path pathOf(const ChartLine& line) const {
        Path path;
        const auto holdUntil = [&](double x) {
            if (isOverTime() && !path.steps.empty()) path.lineTo({x, path.steps.back().to.y});
        };
        for (const ChartPoint& point : line.points) {
            if (isOverTime() && point.time >= chart_.present) break;
            const Point at{xOf(point.time), y_.at(point.value)};
            holdUntil(at.x);
            path.steps.empty() ? path.moveTo(at) : path.lineTo(at);
        }
        if (!isOverTime() || line.points.empty() || line.points.front().time > chart_.present)
            return path;
        // Later steps can have the same time as the present one.
        const Point now{xOf(chart_.present), y_.at(line.now)};
        holdUntil(now.x);
        if (path.steps.empty()) path.moveTo(now);
        return path.lineTo(now);
    }

    void addLines() {
        std::vector<const ChartLine*> named;
        std::vector<Point> ends;
        std::vector<Style> styles;
        std::vector<LabelSlot> slots;
        double height = 0;
        std::size_t drawn = 0;
        for (const ChartLine& line : chart_.lines) {
            const Path path = pathOf(line);
            if (path.steps.empty()) continue;
            Mark& mark = addMark(figure_, {"chart-line", chart_.id, line.number}, Role::link,
                                 Layer::nodes, {}, line.name + '.');
            const Dash dashes[] = {Dash::solid, Dash::dashed, Dash::dotted};
            const Style style = stroked(line.ink, drawn % 6 < 3 ? 1.8 : 1, dashes[drawn % 3]);
            if (!line.dots) mark.add("line", path, style);
            for (std::size_t i = 0; line.dots && i < path.steps.size(); ++i)
                mark.add("dot" + std::to_string(i), Circle{path.steps[i].to, 3},
                         outlined(line.ink.soft(), line.ink, 1.4));
            const LabelSlot slot{path.steps.back().to.y,
                                 chartTextLine * static_cast<double>(nameRows(line).size()) + 2};
            height += slot.length;
            if (++drawn > maxNamedLines || height > plot_.height + 12) continue;
            named.push_back(&line);
            ends.push_back(path.steps.back().to);
            slots.push_back(slot);
            styles.push_back(style);
        }
        if (chart_.lines.size() < 2) return;
        spreadApart(slots, plot_.y - 6, plot_.bottom() + 6);
        for (std::size_t i = 0; i < named.size(); ++i)
            addName(*named[i], ends[i], slots[i], styles[i]);
        if (named.size() == drawn) return;
        addMuted(addMark(figure_, {"chart", chart_.id, "unnamed"}, Role::decoration, Layer::labels),
                 "text", fmt::format("{} more", drawn - named.size()),
                 {area_.right(), area_.bottom() - 7}, Anchor::end);
    }

    // A sample of the line tells apart those that end close together.
    void addName(const ChartLine& line, Point end, const LabelSlot& slot, const Style& style) {
        Mark& mark = addMark(figure_, {"chart-name", chart_.id, line.number}, Role::note,
                             Layer::labels, {}, line.name + '.');
        const Point sample{end.x + 15, slot.middle};
        if (line.dots)
            mark.add("sample", Circle{sample, 3}, outlined(line.ink.soft(), line.ink, 1.4));
        else
            mark.add("sample", segment(sample - Point{8, 0}, sample + Point{8, 0}), style);
        Point at{end.x + 27, slot.middle - (slot.length - 2 - chartTextLine) / 2};
        for (const std::string& row : nameRows(line)) {
            mark.label(std::to_string(mark.parts.size()), row, at, size::small, Weight::medium,
                       line.ink, Anchor::start);
            at.y += chartTextLine;
        }
    }

    // The bars of one server are side by side.
    void addBars(bool isBlank) {
        std::vector<std::string> groups;
        std::vector<std::string> gauges;
        const auto groupOf = [&](const ChartLine& line) {
            return rankIn(groups, line.server.empty() ? line.name : line.server);
        };
        for (const ChartLine& line : chart_.lines) {
            groupOf(line);
            rankIn(gauges, line.gauge);
        }
        if (groups.empty()) return;
        const double pitch = plot_.width / static_cast<double>(groups.size());
        const auto count = static_cast<double>(gauges.size());
        const double width = std::min(36.0, 0.8 * pitch / count);
        const auto namedEvery =
            static_cast<std::size_t>(std::ceil((groups.size() > 12 ? 40 : 20) / pitch));
        const Names names(groups);
        const std::size_t first = figure_.marks.size();
        for (std::size_t i = 0; i < groups.size(); ++i) {
            Mark& mark = addMark(figure_, {"chart-bar", chart_.id, i}, Role::note, Layer::nodes,
                                 {plot_.x + pitch * (static_cast<double>(i) + 0.5), plot_.bottom()},
                                 groups[i] + '.');
            if (i % namedEvery != 0) continue;
            mark.label("name",
                       names.shortened(groups[i], pitch * static_cast<double>(namedEvery) - 2,
                                       size::small),
                       {0, 10}, size::small, Weight::regular, Ink::text);
        }
        if (isBlank) return;
        for (const ChartLine& line : chart_.lines) {
            Mark& mark = figure_.marks[first + groupOf(line)];
            const std::size_t gauge = rankIn(gauges, line.gauge);
            const double height = plot_.bottom() - y_.at(line.now);
            const Rect bar{width * (static_cast<double>(gauge) - count / 2), -height, 0.9 * width,
                           height};
            const std::string value = text::decimal(line.now, line.now < 10 ? 1 : 0);
            mark.add("bar" + std::to_string(gauge), Box{bar, 0}, chartBarStyle(gauge));
            mark.description += ' ' + line.gauge + ": " + value + '.';
            if (textWidth(value, size::small) <= width && height < plot_.height - 4)
                addMuted(mark, "value" + std::to_string(gauge), value, {bar.center().x, bar.y - 7});
        }
    }

    Figure& figure_;
    const Chart& chart_;
    Rect area_;
    Rect plot_;
    std::vector<std::string> title_;
    double nameWidth_ = 0;
    Axis x_;
    Axis y_;
};

}  // namespace

Panel chartPanel(Chart chart, bool isBlank) {
    const bool hasNames = !chart.bars && chart.lines.size() > 1;
    Panel panel{"chart:" + chart.id,
                {{Dock::center,
                  {hasNames ? 250.0 : 180.0, chart.bands.empty() ? 130.0 : 150.0},
                  {500, 230}}},
                {},
                PanelKind::extra};
    if (!isBlank) panel.frame.legend = chartLegend(chart);
    panel.draw = [chart = std::move(chart), isBlank](Figure& figure, const Rect& area) {
        ChartMarks(figure, chart, area).draw(isBlank);
    };
    return panel;
}

Figure chartFigure(Chart chart, Size size) {
    constexpr Size minimum{560, 260};
    constexpr double margin = 10;
    const double scale = std::min(size.width / minimum.width, size.height / minimum.height);
    Figure figure;
    figure.title = chart.title;
    figure.description = describeChart(chart);
    Rect area = grown({0, 0, size.width / scale, size.height / scale}, -margin);
    const double present = std::exchange(chart.present, chart.until);
    for (ChartLine& line : chart.lines)
        if (!chart.bars && !line.points.empty()) line.now = line.points.back().value;
    Point at{area.x + 8, area.bottom() - 6};
    for (const LegendItem& item : chartLegend(chart)) {
        Mark& mark = addMark(figure, {"legend", item.text}, Role::decoration, at);
        item.icon(mark);
        addMuted(mark, "text", item.text, {13, 0}, Anchor::start);
        at.x += textWidth(item.text, size::small) + 36;
        area.height = at.y - margin - area.y;
    }
    ChartMarks marks(figure, chart, area);
    marks.draw(false);
    if (!chart.bars && present >= chart.from && present < chart.until) marks.markPresent(present);
    figure = scaled(std::move(figure), scale);
    figure.size = size;
    return figure;
}

std::string describeChart(const Chart& chart) {
    std::string description = chart.title;
    for (const ChartLine& line : chart.lines)
        description += fmt::format(", {} {:.4g}", line.name, line.now);
    return description;
}

}  // namespace lockstep::figures
