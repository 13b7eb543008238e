// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/space_time.h"

#include <algorithm>
#include <cmath>

#include "figures/light.h"
#include "figures/marks.h"
#include "figures/space_time_history.h"
#include "figures/space_time_lanes.h"

namespace lockstep::figures {
namespace {

using End = SpaceTimeLine::End;

constexpr double rowHeight = 24;
constexpr double head = 46;         // the servers' names
constexpr double foot = 20;         // what is still in flight runs out here
constexpr double clockWidth = 66;   // times, at the left
constexpr double leastColumn = 44;  // between two servers' lines
constexpr double mostColumn = 120;
constexpr double leastWords = 150;  // sentences, at the right, if there is room
constexpr double faint = 0.4;       // messages out of the light

// What is lit of the past and of the future of the event in focus.
struct Cones {
    std::vector<bool> past;
    std::vector<bool> future;
    bool any = false;

    // The event itself belongs to both.
    Light of(std::size_t row) const {
        if (!any) return Light::none;
        return past[row] ? Light::past : future[row] ? Light::future : Light::none;
    }
};

// What words on an arrow have to know of it.
struct Arrow {
    ItemId message;
    ItemId target;  // what a click on the arrow selects
    std::string kind;
    Point from;
    Point to;
    double opacity = 1;
};

// Milliseconds with one decimal, so that they stand under each other.
std::string tenths(lockstep::Time time) {
    const auto all = (time.count() + 50) / 100;
    return std::to_string(all / 10) + '.' + std::to_string(all % 10);
}

class SpaceTimeDiagram {
public:
    SpaceTimeDiagram(const Moment& moment, const SpaceTimeOptions& options)
        : moment_(moment), options_(options), setup_(moment.after->setup()) {
        readHistory();
        placeColumns();
    }

    Figure draw() {
        Figure figure;
        figure.size = options_.size;
        figure.time = moment_.time.count();
        figure.title = "Space-time diagram up to step " + std::to_string(last_) + '.';
        for (std::size_t i = 0; i < servers_.size(); ++i)
            addServer(figure, i);
        addRowGround(figure);
        addLight(figure);
        for (const SpaceTimeLine& line : history_.lines)
            addMessage(figure, line);
        addKinds(figure);
        for (std::size_t row = 0; row < history_.rows.size(); ++row)
            addRow(figure, row);
        if (!options_.cut.empty()) addCut(figure);
        return figure;
    }

    StepCut cutAlong(const std::vector<Point>& path) const {
        StepCut cut(lineCount(), last_);
        for (const ServerId server : servers_) {
            const double rows = (heightAt(path, *columnOf(server)) - head) / rowHeight;
            const auto most = static_cast<double>(history_.rows.size());
            cut[server.index] =
                first_ - 1 + static_cast<Step>(std::lround(std::clamp(rows, 0.0, most)));
        }
        return cut;
    }

    StepCut cutAfter(Step step) const {
        StepCut cut = options_.cut;
        cut.resize(lineCount(), last_);
        if (step < first_ || step > last_) return cut;
        if (const auto where = history_.rows[step - first_].where) cut[where->index] = step;
        return cut;
    }

private:
    void readHistory() {
        last_ = std::min(options_.last.value_or(moment_.step), moment_.history->stepCount());
        const auto rows = static_cast<Step>(spaceTimeRows(options_.size));
        first_ = std::max(last_ > rows ? last_ - rows + 1 : 1, std::min(options_.first, last_));
        if (last_ >= 1) history_ = spaceTimeHistory(moment_, first_, last_);
        lanes_ = addLanes(moment_, history_);
        if (options_.focus && *options_.focus >= first_ && *options_.focus <= last_) {
            cones_.any = true;
            cones_.past = causesOf(history_, *options_.focus - first_);
            cones_.future = effectsOf(history_, *options_.focus - first_);
        }
    }

    void placeColumns() {
        for (std::uint16_t i = 0; i < lineCount(); ++i) {
            if (!options_.hiddenServers.contains(nameOf({i}))) servers_.push_back({i});
        }
        const double count = static_cast<double>(std::max<std::size_t>(1, servers_.size()));
        const double room = options_.size.width - clockWidth - 12;
        const double beside = (room - leastWords) / count;
        hasWords_ = beside >= leastColumn;
        column_ =
            std::min(hasWords_ ? std::max(leastColumn, beside * 0.62) : room / count, mostColumn);
        wordsAt_ = clockWidth + column_ * count + 10;
    }

    std::size_t lineCount() const { return moment_.after->serverCount() + lanes_.size(); }
    bool isLane(ServerId id) const { return id.index >= moment_.after->serverCount(); }
    const std::string& nameOf(ServerId id) const {
        return isLane(id) ? lanes_[id.index - moment_.after->serverCount()] : setup_.name(id);
    }
    std::optional<double> columnOf(ServerId server) const {
        const auto found = std::find(servers_.begin(), servers_.end(), server);
        if (found == servers_.end()) return std::nullopt;
        return clockWidth + column_ * (0.5 + static_cast<double>(found - servers_.begin()));
    }
    double rowAt(Step step) const {
        return head + rowHeight * (0.5 + static_cast<double>(step - first_));
    }
    double bottom() const {
        return head + rowHeight * static_cast<double>(history_.rows.size()) + foot;
    }
    bool isPresent(Step step) const { return step == moment_.step; }

    // The name on top, and the line of its life: dotted while it is down.
    void addServer(Figure& figure, std::size_t index) const {
        const ServerId server = servers_[index];
        const std::string name = nameOf(server);
        Mark mark = markAt({"line", name}, Role::decoration, Layer::links);
        const double x = *columnOf(server);
        double from = head - 8;
        std::size_t row = 0;
        const auto& rows = history_.rows;
        const auto upAt = [&](std::size_t at) {
            return server.index >= rows[at].up.size() || rows[at].up[server.index];
        };
        while (row < rows.size()) {
            const bool up = upAt(row);
            std::size_t end = row;
            while (end + 1 < rows.size() && upAt(end + 1) == up)
                ++end;
            const bool ends = end + 1 == rows.size();
            const double until = ends ? bottom() : rowAt(rows[end + 1].step);
            mark.add("life" + std::to_string(row), segment({x, from}, {x, until}),
                     stroked(up ? Ink::muted : Ink::down, up ? 1.6 : 1.2,
                             up ? Dash::solid : Dash::dotted));
            from = until;
            row = end + 1;
        }
        if (rows.empty())
            mark.add("life", segment({x, from}, {x, bottom()}), stroked(Ink::muted, 1.6));
        figure.marks.push_back(std::move(mark));

        if (isLane(server)) {
            addMark(figure, {"lane", name}, Role::note, Layer::nodes, {x, head - 25}, name)
                .label("name", name, {}, size::small, Weight::semibold, Ink::muted);
            return;
        }
        Mark& top =
            addMark(figure, {"server", name}, Role::node, Layer::nodes, {x, head - 25}, name);
        const double wide =
            std::min(column_ - 6, textWidth(name, size::label, Weight::semibold) + 18);
        top.add("plate", Box{around({}, {wide, 24}), 12}, outlined(Ink::panel, Ink::line, 1.2));
        top.label("name", Names(setup_).shortened(name, wide - 8, size::label, Weight::semibold),
                  {0, 0}, size::label, Weight::semibold, Ink::text);
    }

    // The current step.
    void addRowGround(Figure& figure) const {
        if (moment_.step < first_ || moment_.step > last_ || history_.rows.empty()) return;
        Mark& mark = addMark(figure, "here", Role::decoration, Layer::backdrop);
        const double y = rowAt(moment_.step);
        mark.add("ground", Box{{4, y - rowHeight / 2, options_.size.width - 8, rowHeight}, 6},
                 filled(Ink::lit.soft()));
    }

    // Along each line the past lies above some event, and the future below another.
    void addLight(Figure& figure) const {
        for (const ServerId server : servers_) {
            std::optional<Step> past;
            std::optional<Step> future;
            for (std::size_t i = 0; cones_.any && i < history_.rows.size(); ++i) {
                const SpaceTimeRow& row = history_.rows[i];
                if (row.where != server) continue;
                if (cones_.past[i]) past = row.step;
                if (cones_.future[i] && !future) future = row.step;
            }
            const double x = *columnOf(server);
            const std::string& name = nameOf(server);
            if (past) addBand(figure, name, Light::past, {x, head - 8}, {x, rowAt(*past)});
            if (future) addBand(figure, name, Light::future, {x, rowAt(*future)}, {x, bottom()});
        }
    }

    bool isInside(ServerId server, Step step) const {
        return server.index >= options_.cut.size() || step <= options_.cut[server.index];
    }
    // Received inside the cut and sent outside of it: an effect without its cause.
    bool spoils(const SpaceTimeLine& line) const {
        return line.end == End::delivered && !isInside(line.from, line.sentAt) &&
               isInside(line.to, line.endedAt);
    }

    void addCut(Figure& figure) const {
        std::vector<Point> way;
        for (const ServerId server : servers_) {
            const bool isThere = server.index < options_.cut.size();
            const Step inside =
                std::clamp(isThere ? options_.cut[server.index] : last_, first_ - 1, last_);
            const double y = rowAt(inside) + rowHeight / 2;
            const double x = *columnOf(server);
            const double half = column_ * 0.3;
            way.push_back({x - half, y});
            way.push_back({x + half, y});
        }
        const auto spoilers =
            std::count_if(history_.lines.begin(), history_.lines.end(),
                          [&](const SpaceTimeLine& line) { return spoils(line); });
        if (way.empty()) return;
        Mark& cut = addCutLine(figure, way, static_cast<std::size_t>(spoilers));
        constexpr double halfVerdict = 52;
        const Size size = options_.size;
        addVerdict(cut,
                   {std::min(way.back().x + halfVerdict, size.width - halfVerdict),
                    std::min(way.back().y, size.height - 12)},
                   spoilers == 0);
    }

    void addMessage(Figure& figure, const SpaceTimeLine& line) {
        const auto x1 = columnOf(line.from);
        const auto x2 = columnOf(line.to);
        if (!x1 || !x2 || options_.hiddenKinds.contains(line.kind)) return;
        const Point from{*x1, line.sentAt == 0 ? head - 8 : rowAt(line.sentAt)};
        Point to{*x2, line.endedAt == 0 ? bottom() : rowAt(line.endedAt)};
        const bool lost = line.end == End::lost;
        const bool flying = line.end == End::flying;
        // A message lost where it was sent still shows which way it was going; one lost at a
        // closed door nearly arrives.
        const bool atOnce = lost && line.sentAt == line.endedAt;
        if (atOnce) to = from + (Point{to.x, from.y + rowHeight} - from) * 0.62;
        if (lost && !atOnce) to = {from.x + (to.x - from.x) * 0.86, to.y};
        if (flying) to = from + (to - from) * 0.92;
        const bool isWrong = spoils(line);
        const Light light = lightOf(line);
        const double opacity = !cones_.any || light != Light::none || isWrong ? 1 : faint;
        const Ink ink = lost || isWrong ? Ink::no : inkIn(light, Ink::request);
        const double width = isWrong ? 3.4 : light != Light::none ? 2.6 : 1.6;
        // Below the dots, which are pointed at.
        Mark& mark = addMark(figure, {flying ? "packet" : "message", line.id},
                             flying ? Role::packet : Role::decoration, Layer::links);
        if (!flying) mark.of = {"event", line.endedAt};
        mark.tip = tipOf(line);
        mark.description = mark.tip;
        const Point along = to - from;
        Style style = stroked(ink, width, flying || lost ? Dash::dashed : Dash::solid);
        style.opacity = opacity;
        mark.add("way", segment(from, to), style);
        Style tip = lost ? stroked(Ink::no, 2.2) : filled(ink);
        tip.opacity = opacity;
        if (lost) {
            mark.add("end", crossGlyph(to, 6), tip);
        } else {
            const double length = std::max(1.0, std::hypot(along.x, along.y));
            const Point back = along * ((flying ? 0 : 9) / length);
            mark.add("end", arrowHead(to - back, along, 9, 8), tip);
        }
        arrows_.push_back(
            {mark.id, mark.of.empty() ? mark.id : mark.of, line.kind, from, to, opacity});
    }

    // The kind of each message on its arrow, where it covers no event and no other words and
    // leaves enough of the arrow.
    void addKinds(Figure& figure) const {
        std::vector<Rect> taken;
        for (const SpaceTimeRow& row : history_.rows) {
            const auto x = row.where ? columnOf(*row.where) : std::nullopt;
            if (x) taken.push_back(around({*x, rowAt(row.step)}, {28, 14}));
        }
        for (const Arrow& arrow : arrows_) {
            if (arrow.kind.empty()) continue;
            const Size plate{textWidth(arrow.kind, size::small, Weight::medium) + 6, 14};
            const Point way = arrow.to - arrow.from;
            const double covered =
                std::min(plate.width / std::abs(way.x), plate.height / std::abs(way.y));
            if ((1 - covered) * length(way) < 30) continue;
            for (const double share : {0.5, 0.4, 0.6, 0.3, 0.7}) {
                const Rect place = around(between(arrow.from, arrow.to, share), plate);
                if (std::any_of(taken.begin(), taken.end(),
                                [&](const Rect& other) { return overlap(place, other); }))
                    continue;
                taken.push_back(place);
                addKind(figure, arrow, place);
                break;
            }
        }
    }

    static void addKind(Figure& figure, const Arrow& arrow, const Rect& place) {
        Mark& mark = addMark(figure, arrow.message.child("kind"), Role::decoration, Layer::links,
                             place.center());
        mark.of = arrow.target;
        mark.add("plate", Box{around({}, {place.width, place.height}), 3}, filled(Ink::ground));
        Part& kind = mark.label("kind", arrow.kind, {}, size::small, Weight::medium, Ink::text);
        kind.style.opacity = arrow.opacity;
    }

    Light lightOf(const SpaceTimeLine& line) const {
        if (!cones_.any) return Light::none;
        const auto lit = [&](const std::vector<bool>& cone, Step step) {
            return step >= first_ && step <= last_ && cone[step - first_];
        };
        const bool caused = lit(cones_.past, line.sentAt) && lit(cones_.past, line.endedAt);
        const bool follows = lit(cones_.future, line.sentAt) &&
                             (line.endedAt == 0 || lit(cones_.future, line.endedAt));
        if (line.end != End::lost && caused) return Light::past;
        const bool leaves = line.end == End::lost && lit(cones_.future, line.sentAt);
        return follows || leaves ? Light::future : Light::none;
    }

    std::string tipOf(const SpaceTimeLine& line) const {
        std::string tip = line.words + "\nMessage " + std::to_string(line.id) + ", sent at " +
                          toMilliseconds(line.sent) + " ms";
        if (line.end == End::flying) return tip + "\nStill in flight";
        const bool lost = line.end == End::lost;
        return tip + (lost ? "\nLost at step " : "\nDelivered at step ") +
               std::to_string(line.endedAt);
    }

    void addRow(Figure& figure, std::size_t index) const {
        const SpaceTimeRow& row = history_.rows[index];
        const auto x = row.where ? columnOf(*row.where) : std::nullopt;
        if (row.where && !x) return;
        Mark& mark =
            addMark(figure, {"event", row.step}, Role::event, Layer::nodes, {0, rowAt(row.step)},
                    "Step " + std::to_string(row.step) + ", " + toMilliseconds(row.time) + " ms. " +
                        row.what);
        mark.lit = isPresent(row.step);
        mark.tip = row.what + "\nStep " + std::to_string(row.step) + ", " +
                   toMilliseconds(row.time) + " ms";
        addDot(mark, row, index, x);
        const bool newTime = index == 0 || history_.rows[index - 1].time != row.time;
        if (newTime) {
            mark.add(code("time", tenths(row.time), {clockWidth - 14, baselineAt(0, size::small)},
                          size::small, Ink::muted, Anchor::end));
        }
        if (hasWords_) {
            const double room = options_.size.width - wordsAt_ - 10;
            const bool strong = row.milestone || isPresent(row.step);
            mark.label(
                "what",
                elided(row.what, room, size::small, strong ? Weight::semibold : Weight::regular),
                {wordsAt_, 0}, size::small, strong ? Weight::semibold : Weight::regular,
                row.small ? Ink::muted : Ink::text, Anchor::start);
        }
    }

    // What happened to no one server is a line across all.
    void addDot(Mark& mark, const SpaceTimeRow& row, std::size_t index,
                std::optional<double> x) const {
        if (!x && row.ofMessage) return;  // its cross says it
        if (!x) {
            mark.add("across", segment({clockWidth, 0}, {wordsAt_ - 10, 0}),
                     stroked(Ink::accent, 1.4, Dash::dashed));
            return;
        }
        Ink ink = row.small ? Ink::muted : Ink::text;
        if (row.milestone) ink = Ink::accent;
        ink = inkIn(cones_.of(index), ink);
        if (row.step == options_.focus) ink = Ink::accent;
        const double radius = row.milestone ? 6.5 : row.small ? 3.5 : 4.8;
        mark.add("dot", Circle{{*x, 0}, radius}, outlined(ink, Ink::ground, 1.5));
        if (isPresent(row.step))
            mark.add("here", Circle{{*x, 0}, radius + 4}, stroked(Ink::lit, 2));
    }

    const Moment& moment_;
    const SpaceTimeOptions& options_;
    const Setup& setup_;
    SpaceTimeHistory history_;
    Cones cones_;
    std::vector<std::string> lanes_;
    std::vector<ServerId> servers_;  // and lanes
    std::vector<Arrow> arrows_;
    Step first_ = 1;
    Step last_ = 0;
    double column_ = leastColumn;
    double wordsAt_ = 0;
    bool hasWords_ = false;
};

}  // namespace

std::size_t spaceTimeRows(Size size) {
    return static_cast<std::size_t>(std::max(1.0, (size.height - head - foot) / rowHeight));
}

double spaceTimeHeight(std::size_t rows) {
    return head + foot + rowHeight * static_cast<double>(rows);
}

Figure spaceTime(const Moment& moment, const SpaceTimeOptions& options) {
    return SpaceTimeDiagram(moment, options).draw();
}

StepCut cutAlong(const Moment& moment, const SpaceTimeOptions& options,
                 const std::vector<Point>& path) {
    return SpaceTimeDiagram(moment, options).cutAlong(path);
}

StepCut cutAfter(const Moment& moment, const SpaceTimeOptions& options, Step step) {
    return SpaceTimeDiagram(moment, options).cutAfter(step);
}

}  // namespace lockstep::figures
