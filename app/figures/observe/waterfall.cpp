// SPDX-License-Identifier: GPL-3.0-or-later
#include <cmath>

#include "figures/observe/scene.h"
#include "observe/trace.h"

namespace lockstep::figures::observe {
namespace {

constexpr double leastRow = 18;
constexpr double mostRow = 36;
constexpr double headHeight = 26;
constexpr double barHeight = 12;
constexpr double indent = 11;
constexpr std::size_t deepest = 8;  // deeper spans are indented no further

// The least round number that is not below.
double roundUp(double value) {
    const double power = std::pow(10, std::floor(std::log10(std::max(value, 1.0))));
    for (const double step : {1.0, 1.2, 2.0, 3.0, 5.0}) {
        if (step * power >= value) return step * power;
    }
    return 10 * power;
}

struct Row {
    shop::SpanNumber span = 0;
    std::size_t depth = 0;
    std::size_t parent = 0;  // its row, unless the depth is 0
};

// Each span of a request below its parent. What was torn off has none, and so comes last.
std::vector<Row> rowsOf(const shop::World& world, const shop::Request& request) {
    using Edge = std::pair<shop::SpanNumber, shop::SpanNumber>;  // parent and child
    std::vector<Edge> edges;
    for (shop::SpanNumber at = request.firstSpan; at != 0; at = world.span(at).next) {
        const shop::Span& span = world.span(at);
        const bool hangs = span.parent != 0 && world.span(span.parent).request == span.request;
        edges.emplace_back(hangs ? span.parent : 0, at);
    }
    std::sort(edges.begin(), edges.end());
    std::vector<Row> rows;
    std::vector<Row> pending;
    const auto pushChildren = [&](shop::SpanNumber parent, std::size_t depth, std::size_t row) {
        auto edge = std::lower_bound(edges.begin(), edges.end(), Edge{parent + 1, 0});
        while (edge != edges.begin() && (--edge)->first == parent)
            pending.push_back({edge->second, depth, row});
    };
    pushChildren(0, 0, 0);
    while (!pending.empty()) {
        rows.push_back(pending.back());
        pending.pop_back();
        pushChildren(rows.back().span, rows.back().depth + 1, rows.size() - 1);
    }
    return rows;
}

double indentOf(const Row& row) {
    return indent * static_cast<double>(std::min(row.depth, deepest));
}

class Waterfall {
public:
    Waterfall(Figure& figure, const Step& step, shop::RequestNumber request, const Rect& area)
        : figure_(figure),
          step_(step),
          world_(step.after),
          request_(world_.request(request)),
          rows_(rowsOf(world_, request_)),
          path_(shop::criticalPath(world_, request)),
          area_(area) {
        const lockstep::Time end = request_.open ? world_.cluster.now : request_.ended;
        lockstep::Time last = end;
        for (const Row& row : rows_)
            last = std::max(last, endOf(world_.span(row.span)));
        const double lasts = static_cast<double>((last - request_.began).count()) / 1000;
        span_ = roundUp(std::max(lasts, world_.isRecorded() ? 2.0 : 200.0));
        // Room for any name, so that no bar moves when a span begins or the trace is scrolled.
        left_ = area.x + (world_.isRecorded() ? std::max(146.0, area.width * 0.3) : 70);
        addHead(request, end - request_.began);
    }

    // The first row stays while the others scroll.
    void draw(std::uint32_t scrolled) {
        const double room = area_.height - headHeight - 16;
        // All five services have room, so that no row moves while a request goes on.
        pitch_ =
            std::clamp(room / std::max(5.0, static_cast<double>(rows_.size())), leastRow, mostRow);
        const auto fit = static_cast<std::size_t>(std::max(2.0, room / pitch_ + 0.01));
        const std::size_t shown = std::min(fit, rows_.size());
        if (shown < rows_.size()) scroll(scrolled, shown);
        addRow(0);
        for (std::size_t i = 1; i < shown; ++i)
            addRow(skipped_ + i);
    }

private:
    // A notch of the wheel is a row of a short trace, and up to a page of a long one.
    void scroll(std::uint32_t wanted, std::size_t shown) {
        const std::size_t hidden = rows_.size() - shown;
        const std::size_t notch = std::clamp<std::size_t>(hidden / 30, 1, shown - 1);
        const std::size_t last = (hidden + notch - 1) / notch + 1;
        const std::size_t at = wanted == 0 ? last : std::min<std::size_t>(wanted, last);
        skipped_ = std::min(hidden, (at - 1) * notch);
        // Its id tells the stage how far the trace is scrolled.
        Mark& bar =
            addMark(figure_, "cell/trace/" + std::to_string(at), Role::decoration, Layer::table);
        bar.add("area", Box{area_, 0}, filled(Ink::none));
        const Rect track{area_.right() + 4, area_.y + headHeight, 4,
                         pitch_ * static_cast<double>(shown)};
        const double thumb = std::max(
            18.0, track.height * static_cast<double>(shown) / static_cast<double>(rows_.size()));
        const double down =
            (track.height - thumb) * static_cast<double>(skipped_) / static_cast<double>(hidden);
        bar.add("track", Box{track, 2}, filled(Ink::line));
        bar.add("thumb", Box{{track.x, track.y + down, track.width, thumb}, 2}, filled(Ink::muted));
        if (skipped_ > 0)
            bar.add("fold", segment({area_.x, track.y + pitch_}, {area_.right(), track.y + pitch_}),
                    stroked(Ink::muted, 1));
        const std::string words = std::to_string(skipped_ == 0 ? 1 : skipped_ + 2) + "–" +
                                  std::to_string(skipped_ + shown) + " of " +
                                  std::to_string(rows_.size());
        addMark(figure_, "trace/more", Role::note, {area_.x, area_.bottom()},
                "Spans " + words + '.')
            .write("more", elided(words, left_ - area_.x - 16, size::small), {}, size::small,
                   Weight::regular, Ink::muted);
    }

    // Rows that are scrolled away lie behind the first.
    double yOf(std::size_t row) const {
        return area_.y + headHeight +
               pitch_ * (static_cast<double>(row - std::min(row, skipped_)) + 0.5);
    }
    lockstep::Time endOf(const shop::Span& span) const {
        return span.open ? world_.cluster.now : span.ended;
    }
    double xOf(lockstep::Time time) const {
        const double since = static_cast<double>((time - request_.began).count()) / 1000;
        return left_ + (area_.right() - 46 - left_) * since / span_;
    }
    std::string nameOf(const shop::Span& span) const {
        const std::string_view name = world_.setup->symbols.text(span.name);
        const std::string& service = world_.setup->name(span.service);
        return name.empty() ? service : service + "  " + std::string(name);
    }

    void addHead(shop::RequestNumber request, Duration lasted) {
        Mark& head = addMark(figure_, "trace", Role::decoration, area_.corner());
        head.add(heading("title", "TRACE OF REQUEST " + std::to_string(request), {0, 12}));
        const std::string state = request_.open     ? "open for "
                                  : request_.failed ? "failed after "
                                                    : "answered after ";
        head.write("state", state + shortTime(lasted), {area_.width, 12}, size::label,
                   Weight::semibold, request_.failed ? Ink::no : Ink::text, Anchor::end);
        for (int i = 0; i <= 4; i += area_.right() - left_ < 300 ? 2 : 1) {
            const lockstep::Time at =
                request_.began + Duration(static_cast<std::int64_t>(span_ * 250) * i);
            const double x = xOf(at) - area_.x;
            const std::string key = "grid" + std::to_string(i);
            head.add(key, segment({x, headHeight - 4}, {x, area_.height - 14}),
                     stroked(Ink::line, 1, Dash::dotted));
            head.write(key + "/time", shortNumber(span_ * i / 4, 1) + " ms", {x, area_.height},
                       size::small, Weight::regular, Ink::muted, Anchor::middle);
        }
    }

    // Its stretches of the critical path, as one line below the bar.
    Path waitedFor(shop::SpanNumber number, double y) const {
        Path path;
        for (const shop::Stretch& stretch : path_) {
            if (stretch.span != number) continue;
            const double from = xOf(stretch.from);
            // Thousands of stretches that touch are one line.
            if (path.steps.empty() || from > path.steps.back().to.x)
                path.moveTo({from, y}).lineTo({from, y});
            path.steps.back().to.x = std::max(xOf(stretch.to), from + 1);
        }
        return path;
    }

    // A line from its parent's name to its own. Apart from the span, which is touched in its own
    // row only.
    void addBranch(std::size_t index) {
        const Row& row = rows_[index];
        const double x = area_.x + indentOf(row) - indent + 3;
        Path path;
        path.moveTo({x, yOf(row.parent) + 9}).lineTo({x, yOf(index)}).lineTo({x + 5, yOf(index)});
        addMark(figure_, "branch/" + std::to_string(row.span), Role::decoration, Layer::links)
            .add("line", path, stroked(Ink::muted, 1.2));
    }

    // A tear above the row, and words on the side of its bar that has more room.
    void addTear(Mark& mark, double from, double to) const {
        Path tear;
        tear.moveTo({area_.x, -pitch_ / 2});
        for (int i = 1; 5 * i <= area_.width; ++i)
            tear.lineTo({area_.x + 5 * i, -pitch_ / 2 + (i % 2 == 0 ? 1.5 : -1.5)});
        mark.add("tear", tear, stroked(Ink::candidate, 1.2));
        const double before = from - left_;
        const double behind = area_.right() - to - 52;
        const double room = std::max(before, behind);
        if (room < 46) return;
        mark.write("torn", room > 150 ? "torn off: a trace of its own" : "torn off",
                   {before > behind ? from - 6 : area_.right(), 4}, size::small, Weight::semibold,
                   Ink::candidate, Anchor::end);
    }

    void addRow(std::size_t index) {
        const Row& row = rows_[index];
        if (row.depth > 0) addBranch(index);
        const shop::SpanNumber number = row.span;
        const shop::Span& span = world_.span(number);
        const std::string name = nameOf(span);
        const std::string took = shortTime(endOf(span) - span.began);
        Mark& mark =
            addMark(figure_, "span/" + std::to_string(number), Role::entry, {0, yOf(index)},
                    name +
                        (span.failed ? " failed after "
                         : span.open ? " has worked for "
                                     : " took ") +
                        took + '.');
        const bool isTorn = span.trace != world_.span(request_.firstSpan).trace;
        if (row.depth > 0)
            mark.description += " Its parent is " + nameOf(world_.span(span.parent)) + '.';
        if (isTorn) mark.description += " It is in another trace.";
        const double begin = area_.x + indentOf(row);
        // A service is named where the trace enters it.
        const bool isWithin = row.depth > 0 && span.name != Symbol::none &&
                              world_.span(span.parent).service == span.service;
        const std::string shown =
            isWithin ? std::string(world_.setup->symbols.text(span.name)) : name;
        mark.write("name",
                   Names({shown}).shortened(shown, left_ - begin - 8, size::label, Weight::medium),
                   {begin, 4.5}, size::label, Weight::medium, Ink::text);
        const double x = xOf(span.began);
        const double width = std::max(2.0, xOf(endOf(span)) - x);
        const Ink ink = span.failed ? Ink::no : isTorn ? Ink::candidate : Ink::follower;
        mark.add("bar", Box{{x, -barHeight / 2, width, barHeight}, 3},
                 outlined(ink.soft(), ink, 1.2, span.open ? Dash::dashed : Dash::solid));
        if (span.failed)
            mark.add("cross", crossGlyph({width < 16 ? x - 6 : x + 8, 0}, 7),
                     stroked(Ink::no, 1.8));
        const Path waited = waitedFor(number, 0);
        if (!waited.steps.empty()) mark.add("waited", waited, stroked(Ink::accent, 4));
        mark.write("took", took, {x + width + 6, 4}, size::small, Weight::regular, Ink::muted);
        if (isTorn && row.depth == 0) addTear(mark, x, x + width);
        const bool isNew = number > step_.before.spans.size();
        mark.lit = isNew || step_.before.span(number).open != span.open;
    }

    Figure& figure_;
    const Step& step_;
    const shop::World& world_;
    const shop::Request& request_;
    std::vector<Row> rows_;
    std::vector<shop::Stretch> path_;
    Rect area_;
    double left_ = 0;
    double pitch_ = leastRow;
    std::size_t skipped_ = 0;  // rows scrolled away
    double span_ = 200;        // ms across
};

}  // namespace

void addWaterfall(Figure& figure, const Step& step, shop::RequestNumber request, const Rect& area,
                  std::uint32_t scrolled) {
    Waterfall(figure, step, request, area).draw(scrolled);
}

}  // namespace lockstep::figures::observe
