// SPDX-License-Identifier: GPL-3.0-or-later
// The time line: a row a call, a bar an attempt, and the waits between them with their lengths;
// below it the crowd: how many attempts reach the dependency together. Without jitter it stands in
// spikes, with jitter it is a low hill.
#include <algorithm>
#include <cmath>

#include "figures/retry/scene.h"

namespace lockstep::figures::retry {
namespace {

constexpr double usualBar = 14;
constexpr double leastMiddle = 13;  // of a row

Ink inkOf(Bar::End end) {
    switch (end) {
        case Bar::End::underWay: return Ink::request;
        case Bar::End::success: return Ink::yes;
        case Bar::End::failure: return Ink::no;
        case Bar::End::timeout:
        case Bar::End::lost: return Ink::candidate;
    }
    return Ink::text;
}

double middleOf(const Scene& scene) { return leastMiddle * scene.grow; }

// What came of it, as a shape: colours alone would not say it in print.
void addGlyph(Mark& mark, const std::string& key, Bar::End end, Point at, Ink ink) {
    switch (end) {
        case Bar::End::underWay: return;
        case Bar::End::success:
            mark.add("glyph-" + key, checkGlyph(at, 7), stroked(ink, 1.8));
            return;
        case Bar::End::failure:
            mark.add("glyph-" + key, crossGlyph(at, 7), stroked(ink, 1.8));
            return;
        case Bar::End::timeout:
            mark.add("glyph-" + key, Circle{at, 4}, stroked(ink, 1.5));
            mark.add("hand-" + key, segment(at, at + Point{0, -3}), stroked(ink, 1.5));
            return;
        case Bar::End::lost:
            mark.write("glyph-" + key, "?", {at.x, at.y + 4}, size::small, Weight::bold, ink,
                       Anchor::middle);
            return;
    }
}

// A bar is wide enough for its sign, unless the next one comes so soon that it would be hidden.
double endOf(const Scene& scene, const Row& row, std::int64_t attempt) {
    const auto bar = row.bars.find(attempt);
    const auto next = std::next(bar);
    const double from = scene.x(bar->second.sent);
    const double room = next == row.bars.end() ? usualBar : scene.x(next->second.sent) - from - 2;
    const bool open = bar->second.end == Bar::End::underWay;
    const double to = scene.x(open ? scene.world.cluster.now : bar->second.ended);
    return std::max(from + std::clamp(room, 3.0, usualBar), to);
}

void addBar(Mark& mark, const Scene& scene, const Row& row, std::int64_t attempt, double left) {
    const Bar& bar = row.bars.at(attempt);
    const std::string key = std::to_string(attempt);
    const double from = scene.x(bar.sent) - left;
    const double to = endOf(scene, row, attempt) - left;
    const Ink ink = inkOf(bar.end);
    const bool open = bar.end == Bar::End::underWay;
    const double middle = middleOf(scene);
    mark.add(
        "bar-" + key,
        Box{{from, 4 * scene.grow, to - from, 18 * scene.grow}, std::min(4.0, (to - from) / 2)},
        outlined(ink.soft(), bar.lit ? Ink::accent : ink, bar.lit ? 2.5 : 1.3,
                 open ? Dash::dashed : Dash::solid));
    if (to - from >= usualBar - 4)
        addGlyph(mark, key, bar.end, {from + std::min(7.0, (to - from) / 2), middle}, ink);
    // Long enough for its number as well.
    if (to - from > 34)
        mark.write("number-" + key, key, {from + 18, middle + 4}, size::small, Weight::medium,
                   Ink::text);
}

void addWait(Mark& mark, const Scene& scene, const std::string& key, Point from, double to,
             Duration length, bool coming) {
    if (to - from.x < 3) return;
    mark.add("wait-" + key, segment(from, {to, from.y}),
             stroked(coming ? Ink::candidate : Ink::muted, coming ? 2 : 1.2, Dash::dotted));
    const std::string text = shortTime(length);
    // In a tall row the label goes below the bars, where it may be wider than the wait.
    const bool isBelow = scene.grow >= 2.4;
    if (textWidth(text, size::small) + (isBelow ? -usualBar : 8) > to - from.x) return;
    mark.write("length-" + key, text,
               {(from.x + to) / 2, isBelow ? scene.rowHeight() - 2 : from.y - 6}, size::small,
               Weight::regular, Ink::text, Anchor::middle);
}

// The wait that is going on, up to where it ends, with a ring that runs out.
void addComing(Mark& mark, const Scene& scene, const Row& row, double left) {
    if (!row.again || row.bars.empty()) return;
    const double from = endOf(scene, row, std::prev(row.bars.end())->first) - left;
    const double to = scene.x(row.again->due) - left;
    const double middle = middleOf(scene);
    addWait(mark, scene, "coming", {from, middle}, to - 7, row.again->due - row.again->started,
            true);
    Part ring = part("ring", Arc{{to, middle}, 6, 0, 360}, stroked(Ink::candidate, 2));
    ring.countdown = Countdown{row.again->started.count(), row.again->due.count()};
    mark.add("next", Circle{{to, middle}, 6}, stroked(Ink::line, 1.2));
    mark.add(std::move(ring));
}

void addRow(Figure& figure, const Scene& scene, std::int64_t number, const Row& row, Point at) {
    const std::string name = std::to_string(number);
    Mark& mark = addMark(figure, {"call", number}, Role::node, at,
                         "Call " + name + " made " + text::count(row.bars.size(), "attempt") +
                             (row.succeeded ? " and succeeded."
                              : row.gaveUp  ? " and was given up."
                                            : ", and is open."));
    const double middle = middleOf(scene);
    mark.write("name", "call " + name, {0, middle + (row.succeeded || row.gaveUp ? -2 : 4)},
               size::label, Weight::semibold, Ink::text);
    const std::pair<const std::int64_t, Bar>* before = nullptr;
    for (const auto& bar : row.bars) {
        mark.lit = mark.lit || bar.second.lit;
        if (before && before->second.end != Bar::End::underWay)
            addWait(mark, scene, std::to_string(bar.first),
                    {endOf(scene, row, before->first) - at.x, middle},
                    scene.x(bar.second.sent) - at.x, bar.second.sent - before->second.ended, false);
        before = &bar;
    }
    for (const auto& [attempt, bar] : row.bars)
        addBar(mark, scene, row, attempt, at.x);
    addComing(mark, scene, row, at.x);
    if (row.deadline && *row.deadline <= scene.last && *row.deadline >= scene.first) {
        const double x = scene.x(*row.deadline) - at.x;
        mark.add("deadline", segment({x, 1}, {x, 2 * middle - 1}), stroked(Ink::no, 2.5));
    }
    if (row.succeeded || row.gaveUp)
        mark.write("end", row.succeeded ? "✓ done" : "× given up", {0, middle + 10}, size::small,
                   Weight::semibold, row.succeeded ? Ink::yes : Ink::no);
}

// Moments that read well: 1, 2 or 5 times a power of ten apart.
Duration stepOf(Duration span, double width) {
    const double wanted = static_cast<double>(span.count()) / std::min(width / 80, 5.0);
    const double power = std::pow(10, std::floor(std::log10(std::max(1.0, wanted))));
    for (const double factor : {1.0, 2.0, 5.0, 10.0}) {
        if (factor * power >= wanted) return Duration(static_cast<std::int64_t>(factor * power));
    }
    return Duration(static_cast<std::int64_t>(10 * power));
}

void addAxis(Figure& figure, const Scene& scene, const Rect& area, double bottom) {
    Mark& axis = addMark(figure, "axis", Role::decoration, Layer::backdrop, {0, area.y});
    const char* const title = "CALLS";
    axis.add(heading("calls", title, {area.x, 12}));
    // The first moments stand clear of the heading.
    const double headEnd = area.x + textWidth(title, size::small, Weight::semibold) + 18;
    const Duration step = stepOf(scene.last - scene.first, scene.line.width);
    std::int64_t tick = scene.first.count() / step.count();
    if (tick * step.count() < scene.first.count()) ++tick;
    for (; tick * step.count() <= scene.last.count(); ++tick) {
        const lockstep::Time time = lockstep::Time(tick * step.count());
        const std::string key = std::to_string(tick);
        const double x = scene.x(time);
        axis.add("tick-" + key, segment({x, 18}, {x, bottom - area.y}), stroked(Ink::line, 1));
        const double half = textWidth(toText(time), size::small) / 2;
        axis.write("time-" + key, toText(time),
                   {std::min(std::max(x, headEnd + half), area.right() - half), 12}, size::small,
                   Weight::regular, Ink::muted, Anchor::middle);
    }
    Mark& now = addMark(figure, "now", Role::decoration, Layer::links,
                        {scene.x(scene.world.cluster.now), area.y});
    now.add("line", segment({0, 18}, {0, bottom - area.y}), stroked(Ink::accent, 1.5));
}

void addCrowd(Figure& figure, const Scene& scene, const Rect& area) {
    constexpr double column = 8;
    const auto columns = static_cast<std::size_t>(std::max(1.0, scene.line.width / column)) + 1;
    std::vector<std::uint32_t> counts(columns);
    for (const lockstep::Time time : scene.tries) {
        if (time < scene.first) continue;
        const auto at = static_cast<std::size_t>((scene.x(time) - scene.line.x) / column);
        ++counts[std::min(at, columns - 1)];
    }
    const std::uint32_t most = std::max(1U, *std::max_element(counts.begin(), counts.end()));
    Mark mark = markAt(
        "crowd", Role::note, {0, area.y},
        revealing("peak", "At most " + text::count(most, "attempt reaches", "attempts reach") +
                              " the dependency at the same time."));
    mark.add(heading("title", "ATTEMPTS", {area.x, area.height - 18}));
    mark.add(heading("title-2", "AT ONCE", {area.x, area.height - 4}));
    const double ground = area.height - 4;
    const double tall = area.height - 20;
    mark.add("ground", segment({scene.line.x, ground}, {scene.line.right(), ground}),
             stroked(Ink::muted, 1.2));
    for (std::size_t i = 0; i < columns; ++i) {
        if (counts[i] == 0) continue;
        const double height = std::max(3.0, tall * counts[i] / most);
        const double x = scene.line.x + column * static_cast<double>(i);
        mark.add("column-" + std::to_string(i), Box{{x, ground - height, column - 2, height}, 1.5},
                 filled(Ink::request));
    }
    mark.write("most", "at most " + std::to_string(most), {area.x, ground - tall + 6}, size::small,
               Weight::semibold, Ink::request)
        .reveals = "peak";
    figure.marks.push_back(std::move(mark));
}

}  // namespace

void addCalls(Figure& figure, Scene scene, const Rect& area) {
    constexpr double axisHeight = 22;
    constexpr double nameWidth = 74;
    constexpr double minCrowdHeight = 58;
    constexpr double maxCrowdHeight = 200;
    if (scene.rows.empty()) {
        addMark(figure, "quiet", Role::note, area.corner())
            .write("words", "Each call gets a row here, with a bar for each attempt.", {0, 30},
                   size::label, Weight::regular, Ink::muted);
        return;
    }
    const bool hasCrowd = area.height >= axisHeight + 3 * leastRow + minCrowdHeight;
    const double room = area.height - axisHeight - (hasCrowd ? minCrowdHeight : 0);
    keepRows(scene, static_cast<std::size_t>(std::max(1.0, room / leastRow)));
    const double rowsHeight = leastRow * static_cast<double>(scene.rows.size());
    scene.grow = std::clamp((hasCrowd ? 0.8 : 1) * room / rowsHeight, 1.0, 2.8);
    scene.line = {area.x + nameWidth, area.y, area.width - nameWidth - usualBar, area.height};
    double y = area.y + axisHeight;
    addAxis(figure, scene, area, y + (rowsHeight - 5) * scene.grow);
    for (const auto& [number, row] : scene.rows) {
        addRow(figure, scene, number, row, {area.x, y});
        y += scene.rowHeight();
    }
    if (hasCrowd)
        addCrowd(figure, scene,
                 {area.x, y, area.width, std::min(area.bottom() - y, maxCrowdHeight)});
}

void addSigns(Figure& figure, const Rect& area) {
    const std::pair<Bar::End, const char*> signs[] = {{Bar::End::success, "succeeded"},
                                                      {Bar::End::failure, "failed"},
                                                      {Bar::End::timeout, "timed out"},
                                                      {Bar::End::lost, "reply lost"}};
    Mark& mark = addMark(figure, "signs", Role::note, area.corner(),
                         "A bar is an attempt, and its symbol shows how it ended.");
    double x = 0;
    for (const auto& [end, text] : signs) {
        const std::string key = std::to_string(static_cast<int>(end));
        mark.add("ground-" + key, Box{{x, 4, usualBar, 18}, 4},
                 outlined(inkOf(end).soft(), inkOf(end), 1.3));
        addGlyph(mark, key, end, {x + usualBar / 2, leastMiddle}, inkOf(end));
        mark.write("words-" + key, text, {x + usualBar + 6, leastMiddle + 4}, size::small,
                   Weight::regular, Ink::muted);
        x += usualBar + 24 + textWidth(text, size::small);
    }
}

}  // namespace lockstep::figures::retry
