// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/plot_layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/stable_sort.h"
#include "drawing/shapes.h"
#include "drawing/text_width.h"

namespace lockstep::figures {
namespace {

using drawing::Anchor;
using drawing::Ink;
using drawing::Point;
using drawing::Weight;
using experiment::PlotPoint;
using experiment::PlotSeries;
using experiment::PlotTick;
using experiment::SeriesKind;

constexpr std::size_t maxNoteLines = 7;
constexpr double plotText = drawing::size::small;
constexpr double plotLine = 14;

std::string nextKey(const drawing::Mark& mark) { return std::to_string(mark.parts.size()); }

void addLabel(drawing::Mark& mark, const std::string& label, Point middle, Anchor anchor,
              Ink ink = Ink::muted, Weight weight = Weight::regular) {
    if (!label.empty()) mark.label(nextKey(mark), label, middle, plotText, weight, ink, anchor);
}

double widestOf(const std::vector<std::string>& lines, Weight weight = Weight::regular) {
    double widest = 0;
    for (const std::string& line : lines)
        widest = std::max(widest, drawing::textWidth(line, plotText, weight));
    return widest;
}

struct EndLabel {
    const PlotSeries* series;
    std::vector<std::string> lines;
    drawing::Rect box;
    double preferredY = box.y;
};

// Stacks overlapping labels between the top and bottom, and centers each stack on its curves.
void spreadOut(std::vector<EndLabel>& labels, double top, double bottom) {
    stableSort(labels, [](const EndLabel& a, const EndLabel& b) {
        return a.box.center().y < b.box.center().y;
    });
    const auto shareColumn = [&](std::size_t a, std::size_t b) {
        return labels[a].box.x < labels[b].box.right() && labels[b].box.x < labels[a].box.right();
    };
    for (std::size_t i = 0; i < labels.size(); ++i) {
        double& y = labels[i].box.y;
        y = std::max(y, top);
        for (std::size_t above = 0; above < i; ++above)
            if (shareColumn(i, above)) y = std::max(y, labels[above].box.bottom() + 2);
    }
    for (std::size_t i = labels.size(); i-- > 0;) {
        drawing::Rect& box = labels[i].box;
        box.y = std::min(box.y, bottom - box.height);
        for (std::size_t below = i + 1; below < labels.size(); ++below)
            if (shareColumn(i, below))
                box.y = std::min(box.y, labels[below].box.y - 2 - box.height);
    }
    for (std::size_t first = 0; first < labels.size();) {
        std::size_t end = first + 1;
        while (end < labels.size() && shareColumn(end, end - 1) &&
               labels[end].box.y < labels[end - 1].box.bottom() + 2.5)
            ++end;
        double offset = 0;
        double room = labels[first].box.y - top;
        for (std::size_t i = first; i < end; ++i) {
            offset += (labels[i].box.y - labels[i].preferredY) / static_cast<double>(end - first);
            for (std::size_t above = 0; above < first; ++above)
                if (shareColumn(i, above))
                    room = std::min(room, labels[i].box.y - labels[above].box.bottom() - 2);
        }
        for (; first < end; ++first)
            labels[first].box.y -= std::max(0.0, std::min(offset, room));
    }
}

}  // namespace

drawing::Shape seriesMarker(std::size_t style, Point center, double radius) {
    if (style % 3 == 0) return drawing::Circle{center, radius};
    if (style % 3 == 1) return drawing::Box{drawing::around(center, {1.8 * radius, 1.8 * radius})};
    return drawing::polygon({center + Point{0, -1.15} * radius, center + Point{1.1, 0.85} * radius,
                             center + Point{-1.1, 0.85} * radius});
}

PlotLayout::PlotLayout(const experiment::Plot& plot, drawing::Size size)
    : plot_(plot),
      size_(size),
      note_(drawing::wrapped(plot.note, size.width - 8, plotText, Weight::regular, maxNoteLines)) {
    for (const PlotSeries& series : plot.series) {
        // Values change during playback, so they have a fixed allowance.
        nameWidth_ =
            std::max({nameWidth_, series.endValue.empty() ? 0.0 : 96.0,
                      widestOf(drawing::wrapped(series.name, std::max(96.0, size.width * 0.22),
                                                plotText, Weight::semibold, 3),
                               Weight::semibold)});
    }
    double left = 20;
    for (const PlotTick& tick : plot.y.ticks)
        left = std::max(left, widestOf({tick.label}));
    area_ = {left + 10, plot.cursor ? 40.0 : 26.0,
             std::max(20.0, size.width - left - nameWidth_ - 26), 0};
    const double spacing =
        area_.width / static_cast<double>(std::max<std::size_t>(1, plot.x.ticks.size()));
    // A number that does not fit can be left out, but names alternate between two tiers.
    for (const PlotTick& tick : plot.x.ticks) {
        const bool isName = tick.label.find_first_of("0123456789") == std::string::npos;
        if (isName &&
            widestOf(drawing::wrapped(tick.label, 1, plotText, Weight::regular, 9)) > spacing - 5)
            tiers_ = 2;
    }
    const double slot = std::max(40.0, spacing * static_cast<double>(tiers_) - 6);
    std::size_t lines = 1;
    for (const PlotTick& tick : plot.x.ticks) {
        std::string label = tick.label;
        if (const auto dash = label.find("–");
            dash != std::string::npos && widestOf({label}) > slot + 20)
            label.insert(dash + std::string_view("–").size(), " ");
        xLabels_.push_back(drawing::wrapped(label, slot, plotText, Weight::regular, 5));
        lines = std::max(lines, xLabels_.back().size());
    }
    for (std::size_t i = 1; tiers_ == 2 && i < xLabels_.size(); i += 2)
        xLabels_[i].insert(xLabels_[i].begin(), lines, std::string());
    lines *= tiers_;
    area_.height = std::max(20.0, size.height - area_.y - 12 -
                                      plotLine * static_cast<double>(lines + 1 + note_.size()));
    const bool isTight = area_.height < 1.3 * plotLine * static_cast<double>(plot.y.ticks.size());
    for (std::size_t i = 0; i < plot.y.ticks.size(); i += isTight ? 2 : 1)
        yTicks_.push_back(plot.y.ticks[i]);
}

Point PlotLayout::place(double x, double y) const {
    return {area_.x + fractionOf(plot_.x, x) * area_.width,
            area_.bottom() - fractionOf(plot_.y, y) * area_.height};
}

bool PlotLayout::isInView(const PlotPoint& point) const {
    return contains(grown(area_, 1), place(point.x, point.y));
}

Point PlotLayout::fractionsAt(Point at) const {
    return {(at.x - area_.x) / area_.width, (area_.bottom() - at.y) / area_.height};
}

std::optional<PlotIndex> PlotLayout::pointNear(Point at) const {
    std::optional<PlotIndex> nearest;
    double shortest = 12;
    for (std::size_t s = 0; s < plot_.series.size(); ++s) {
        const PlotSeries& series = plot_.series[s];
        for (std::size_t p = 0; p < series.points.size(); ++p) {
            const PlotPoint& point = series.points[p];
            // A large marker wins over the dots that it covers.
            const double gap =
                distance(at, place(point.x, point.y)) - (series.kind == SeriesKind::points ? 4 : 0);
            if (point.title.empty() || gap > shortest || !isInView(point)) continue;
            shortest = gap;
            nearest = {s, p};
        }
    }
    return nearest;
}

std::optional<PlotIndex> PlotLayout::neighbor(std::optional<PlotIndex> from, int points,
                                              int series) const {
    const std::size_t count = plot_.series.size();
    if (from && series == 0) {
        const std::size_t next = from->point + points;
        return next < plot_.series[from->series].points.size() ? PlotIndex{from->series, next}
                                                               : from;
    }
    const double x = from ? plot_.series[from->series].points[from->point].x : plot_.x.low;
    for (std::size_t i = 1; i <= count; ++i) {
        const std::size_t next = ((from ? from->series : 0) + (series < 0 ? count - i : i)) % count;
        const std::vector<PlotPoint>& all = plot_.series[next].points;
        if (all.empty() || all.front().title.empty()) continue;
        const auto nearest =
            std::min_element(all.begin(), all.end(), [x](const PlotPoint& a, const PlotPoint& b) {
                return std::abs(a.x - x) < std::abs(b.x - x);
            });
        return PlotIndex{next, static_cast<std::size_t>(nearest - all.begin())};
    }
    return from;
}

void PlotLayout::labelAxes(drawing::Mark& mark) const {
    addLabel(mark, plot_.y.title, {4, 9}, Anchor::start, Ink::text, Weight::medium);
    for (const PlotTick& tick : yTicks_)
        addLabel(mark, tick.label, {area_.x - 7, place(plot_.x.low, tick.value).y}, Anchor::end);
    double taken[] = {-10, -10};
    for (std::size_t i = 0; i < xLabels_.size(); ++i) {
        const double x = place(plot_.x.ticks[i].value, plot_.y.low).x;
        const double half = widestOf(xLabels_[i]) / 2;
        mark.add(nextKey(mark), drawing::segment({x, area_.bottom()}, {x, area_.bottom() + 3}),
                 drawing::stroked(Ink::muted, 1));
        if (x - half < taken[i % tiers_]) continue;
        taken[i % tiers_] = x + half + (tiers_ == 1 ? 5 : -4);
        double y = area_.bottom() - 1;
        for (const std::string& line : xLabels_[i])
            addLabel(mark, line, {x, y += plotLine}, Anchor::middle);
    }
    double y = size_.height - 8 - plotLine * static_cast<double>(note_.size());
    addLabel(mark, plot_.x.title, {area_.center().x, y - 2}, Anchor::middle, Ink::text,
             Weight::medium);
    for (const std::string& line : note_)
        addLabel(mark, line, {4, y += plotLine}, Anchor::start);
}

void PlotLayout::markPositions(drawing::Mark& mark) const {
    const auto addRule = [&](Point from, Point to, const drawing::Style& style) {
        const bool isShown = contains(grown(area_, 1), to);
        if (isShown) mark.add(nextKey(mark), drawing::segment(from, to), style);
        return isShown;
    };
    const drawing::Style dotted = drawing::stroked(Ink::muted, 1, drawing::Dash::dotted);
    // A label wraps in the space before the next action, and is left out if that is too narrow.
    double next = area_.right();
    for (auto action = plot_.actions.rbegin(); action != plot_.actions.rend(); ++action) {
        const Point foot = place(action->value, plot_.y.low);
        if (!addRule({foot.x, area_.y}, foot, dotted)) continue;
        const double room = std::exchange(next, foot.x) - foot.x - 4;
        const auto lines = drawing::wrapped(action->label, room, plotText, Weight::regular, 5);
        double y = area_.y - 6;
        for (const std::string& line : lines)
            if (widestOf(lines) <= room)
                addLabel(mark, line, {foot.x + 3, y += plotLine}, Anchor::start);
    }
    if (plot_.target) {
        const Point start = place(plot_.x.low, plot_.target->value);
        if (addRule({area_.right(), start.y}, start, dotted))
            addLabel(mark, plot_.target->label, start + Point{4, -8}, Anchor::start);
    }
    if (!plot_.cursor) return;
    const Point foot = place(plot_.cursor->value, plot_.y.low);
    const Point head{foot.x, area_.y - 13};
    if (!addRule({foot.x, area_.y - 5}, foot, drawing::stroked(Ink::accent, 1.2))) return;
    mark.add(nextKey(mark),
             drawing::Box{drawing::around(head, {widestOf({plot_.cursor->label}) + 16, 17}), 8.5},
             drawing::filled(Ink::accent));
    addLabel(mark, plot_.cursor->label, head, Anchor::middle, Ink::accent.on(), Weight::semibold);
}

void PlotLayout::labelSeries(drawing::Mark& mark) const {
    std::vector<EndLabel> labels;
    std::vector<drawing::Rect> taken;
    for (const PlotSeries& series : plot_.series) {
        std::optional<Point> end;
        for (const PlotPoint& point : series.points) {
            if (!isInView(point)) continue;
            const Point at = place(point.x, point.y);
            if (!end || at.x >= end->x) end = at;
            const drawing::Rect box{at.x + 1, at.y - 21, widestOf({point.label}) + 2, plotLine};
            if (point.label.empty() ||
                std::any_of(taken.begin(), taken.end(),
                            [&](const auto& other) { return overlap(box, other); }))
                continue;
            addLabel(mark, point.label, box.center(), Anchor::middle, seriesInk(series.style));
            taken.push_back(box);
        }
        if (!end || series.name.empty()) continue;
        auto lines = drawing::wrapped(series.name, nameWidth_ + 1, plotText, Weight::semibold, 3);
        for (const std::string& line :
             drawing::wrapped(isInView(series.points.back()) ? series.endValue : "", nameWidth_ + 6,
                              plotText, Weight::semibold, 2))
            lines.push_back(line);
        const double height = plotLine * static_cast<double>(lines.size());
        labels.push_back(
            {&series,
             lines,
             {end->x + 9, end->y - height / 2, widestOf(lines, Weight::semibold), height}});
    }
    spreadOut(labels, area_.y - 4, area_.bottom() + 2);
    for (EndLabel& label : labels) {
        for (const drawing::Rect& other : taken)
            if (overlap(label.box, other))
                label.box.x = std::min(other.right() + 4, size_.width - label.box.width);
        mark.add(nextKey(mark), drawing::Box{label.box, 3}, drawing::filled(Ink::panel))
            .style.opacity = 0.8;
        double y = label.box.y - plotLine / 2;
        for (const std::string& line : label.lines)
            addLabel(
                mark, line, {label.box.x, y += plotLine}, Anchor::start,
                seriesInk(label.series->style),
                label.series->kind == SeriesKind::reference ? Weight::regular : Weight::semibold);
    }
}

void PlotLayout::annotate(drawing::Figure& figure) const {
    drawing::Mark& mark = figure.marks.emplace_back();
    mark.id = {"plot", "labels"};
    mark.layer = drawing::Layer::labels;
    labelAxes(mark);
    markPositions(mark);
    labelSeries(mark);
}

}  // namespace lockstep::figures
