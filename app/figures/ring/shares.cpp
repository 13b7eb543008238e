// SPDX-License-Identifier: GPL-3.0-or-later
// Beside the ring: each server's keys as a bar, with what came to it from whom, and what it lost;
// below, how many keys the last change moved, beside theory and mod N.
#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

#include "base/text.h"
#include "figures/ring/scene.h"
#include "ring/lookup.h"
#include "ring/placement.h"

namespace lockstep::figures::ring {
namespace {

using protocol::ChangeKind;
using protocol::ServerIndex;

constexpr double rowMost = 38;
constexpr double rowLeast = 28;
constexpr double leastPiece = 3;
constexpr double headingHeight = 24;
constexpr double columnGap = 14;
constexpr double barHeight = 10;
constexpr double maxNameWidth = 220;
constexpr double minPanelWidth = 80;
constexpr double preferredPanelWidth = 240;

// Two decimals, or more if a ratio just above a round limit such as 1.15 would appear to meet it.
std::string imbalanceText(double ratio) {
    constexpr double limitStep = 0.05;
    constexpr int maxDecimals = 4;
    const double limit = std::floor(ratio / limitStep) * limitStep;
    int decimals = 2;
    while (decimals < maxDecimals &&
           text::decimal(ratio, decimals) == text::decimal(limit, decimals))
        ++decimals;
    return text::decimal(ratio, decimals);
}

// A title with a value at its right end: the first of `values` that fits.
void addHeading(Figure& figure, const ItemId& id, const std::string& title, std::string_view fact,
                const std::vector<std::string>& values, const Rect& area) {
    Mark& mark =
        addMark(figure, id, Role::note, Layer::labels, area.corner(),
                title + revealing(fact, values.empty() ? "" : ": " + values.front()) + '.');
    mark.write("title", title, {0, 14}, size::label, Weight::semibold, Ink::muted);
    const double room = area.width - textWidth(title, size::label, Weight::semibold) - 12;
    mark.write("value", firstThatFits(values, room, size::small), {area.width, 14}, size::small,
               Weight::regular, Ink::muted, Anchor::end)
        .reveals = fact;
}

// A server's number of keys, with its weight before and its lookups after where they matter.
std::string loadText(const Scene& scene, ServerIndex server, const std::string& weight,
                     const std::string& keys, bool compact = false) {
    const auto& member = scene.after.members[server];
    std::string text = keys;
    if (member.weight != 1) text = weight + std::to_string(member.weight) + " · " + text;
    // With only one lookup so far, there are no counts to compare.
    if (compact && scene.after.lookups <= 1) return text;
    if (member.lookups != 0 && !scene.isChange) text += " · " + counted(member.lookups, "lookup");
    return text;
}

std::string shortLoadText(const Scene& scene, ServerIndex server) {
    return loadText(scene, server, "×", text::grouped(scene.placement().loads[server]), true);
}

double minCellWidth(const Scene& scene) {
    double value = 0;
    for (std::size_t i = 0; i < scene.size(); ++i)
        value = std::max(value,
                         textWidth(shortLoadText(scene, static_cast<ServerIndex>(i)), size::small));
    return std::max(minPanelWidth,
                    std::min(widestName(scene, size::body), maxNameWidth) + 8 + value);
}

class Shares {
public:
    Shares(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure), scene_(scene), area_(area) {
        const auto& placement = scene.placement();
        keys_ = std::max(1.0, static_cast<double>(placement.keys->size()));
        most_ = 0.01;
        for (const auto& member : scene.after.members)
            weights_ += member.weight;
        if (scene.isChange) countFlows();
        for (std::size_t i = 0; i < scene.size(); ++i) {
            // A loss is drawn beyond the end of the bar.
            const auto loss = static_cast<double>(lossOf(static_cast<ServerIndex>(i)));
            most_ = std::max({most_, (placement.loads[i] + loss) / keys_, fairShare(i)});
        }
        chooseRows();
    }

    void add() {
        const auto& placement = scene_.placement();
        // The bars take over the servers' items from the boxes.
        std::erase_if(figure_.marks, [](const Mark& mark) { return mark.id.kind() == "server"; });
        std::vector<std::string> spread;
        if (scene_.size() > 0 && placement.keys->size() > 0)
            spread = {"max / mean " + imbalanceText(protocol::spreadOf(placement))};
        addHeading(figure_, "shares", area_.width >= 210 ? "Keys per server" : "Keys", "spread",
                   spread, area_);
        addBackground(figure_.marks.back());
        for (std::size_t row = 0; row < rows_.size(); ++row)
            figure_.marks.push_back(serverRow(rows_[row], placeOf(row)));
        for (std::size_t row = 0; row < rows_.size(); ++row)
            addGains(rows_[row], placeOf(row));
        if (rows_.size() == scene_.size()) return;
        const std::size_t more = scene_.size() - rows_.size();
        addMark(figure_, "more", Role::note, Layer::labels, placeOf(rows_.size()),
                counted(more, "more server") + '.')
            .write("title", text::grouped(more) + " more", {}, size::label, Weight::semibold,
                   Ink::muted);
    }

private:
    // Extends the heading behind the rows, so that its highlight surrounds the whole panel.
    void addBackground(Mark& title) const {
        if (rows_.empty()) return;
        const double bottom = placeOf(std::min(rows_.size(), scene_.size() - 1)).y + 16;
        title.layer = Layer::backdrop;
        title.parts.insert(title.parts.begin(),
                           part("ground", Box{{-6, 0, area_.width + 12, bottom - area_.y}, 6},
                                filled(Ink::ground)));
    }

    bool hasNewLoad(ServerIndex server) const {
        const auto was = protocol::memberNamed(scene_.before, scene_.after.members[server].name);
        return was == protocol::noServer ||
               scene_.before.placement->loads[was] != scene_.placement().loads[server];
    }

    // Tinting most of the rows would single out nothing, so then only the cause is tinted.
    bool standsOut(ServerIndex server) const {
        if (!hasNewLoad(server)) return false;
        const auto changed = std::count_if(rows_.begin(), rows_.end(),
                                           [&](ServerIndex row) { return hasNewLoad(row); });
        return 2 * changed <= std::ssize(rows_) ||
               scene_.after.members[server].name == scene_.after.change->server;
    }

    void countFlows() {
        for (const auto& key : scene_.after.change->moved) {
            ++gained_[key.to][key.from];
            ++lost_[key.from];
        }
    }

    // Uses as few columns as will hold all servers. If they do not all fit, it shows the first
    // ones and the one that changed.
    void chooseRows() {
        const double room = area_.height - headingHeight;
        const auto all = static_cast<double>(std::max<std::size_t>(1, scene_.size()));
        const double maxRows = std::max(1.0, std::floor(room / rowLeast + 1e-6));
        const double maxColumns = std::max(
            1.0, std::floor((area_.width + columnGap) / (minCellWidth(scene_) + columnGap)));
        const double columns = std::min(std::ceil(all / maxRows), maxColumns);
        const double rows = std::min(std::ceil(all / columns), maxRows);
        columns_ = static_cast<std::size_t>(columns);
        cellWidth_ = (area_.width + columnGap) / columns - columnGap;
        rowHeight_ = std::min(room / rows, rowMost);
        const auto cells = static_cast<std::size_t>(columns * rows);
        rows_.resize(scene_.size() <= cells ? scene_.size() : std::max<std::size_t>(1, cells - 1));
        std::iota(rows_.begin(), rows_.end(), ServerIndex{0});
        const auto changed = protocol::memberNamed(scene_.after, scene_.after.change->server);
        if (changed != protocol::noServer && changed >= rows_.size()) rows_.back() = changed;
    }

    double fairShare(std::size_t server) const {
        return protocol::weighs(scene_.after.dials.scheme)
                   ? scene_.after.members[server].weight / weights_
                   : 1 / static_cast<double>(scene_.size());
    }

    Point placeOf(std::size_t row) const {
        const std::size_t line = row / columns_;
        return {area_.x + (cellWidth_ + columnGap) * static_cast<double>(row % columns_),
                area_.y + headingHeight + 12 + rowHeight_ * static_cast<double>(line)};
    }

    double widthOf(double keys) const { return cellWidth_ * keys / keys_ / most_; }

    std::uint64_t gainOf(ServerIndex server) const {
        const auto found = gained_.find(scene_.after.members[server].name);
        if (found == gained_.end()) return 0;
        return std::accumulate(found->second.begin(), found->second.end(), std::uint64_t{0},
                               [](std::uint64_t sum, const auto& one) { return sum + one.second; });
    }

    std::uint64_t lossOf(ServerIndex server) const {
        const auto found = lost_.find(scene_.after.members[server].name);
        return found == lost_.end() ? 0 : found->second;
    }

    // As much about the server's load as fits in this width.
    std::string valueText(ServerIndex server, double width) const {
        std::vector<std::string> changes;
        if (const auto gain = gainOf(server)) changes.push_back('+' + std::to_string(gain));
        if (const auto loss = lossOf(server)) changes.push_back("−" + std::to_string(loss));
        const std::string flow = changes.empty() ? "" : " (" + text::join(changes, ", ") + ')';
        const auto load = scene_.placement().loads[server];
        const std::string keys = counted(load, "key") + flow;
        const std::string bucket = scene_.after.dials.scheme == protocol::Scheme::jump
                                       ? "bucket " + std::to_string(server) + " · "
                                       : "";
        const std::string text = firstThatFits(
            {bucket + loadText(scene_, server, "weight ", keys),
             bucket + loadText(scene_, server, "×", bucket.empty() ? keys : counted(load, "key")),
             loadText(scene_, server, "×", keys, true),
             loadText(scene_, server, "×", text::grouped(load) + flow, true)},
            width, size::small);
        return text.empty() ? shortLoadText(scene_, server) : text;
    }

    // Which copy of the key that is looked up is here, from 1; 0 for none.
    unsigned holderNumber(ServerIndex server) const {
        if (!scene_.isLookup) return 0;
        unsigned number = 0;
        for (const auto& stop : protocol::stopsSoFar(scene_.after)) {
            const bool holds =
                stop.kind == protocol::StopKind::owner || stop.kind == protocol::StopKind::replica;
            if (holds && stop.server == server) return number + 1;
            if (holds) ++number;
        }
        return 0;
    }

    Mark serverRow(ServerIndex server, Point at) {
        const auto& placement = scene_.placement();
        const double width = cellWidth_;
        Mark mark = markAt({"server", scene_.name(server)}, Role::node, Layer::nodes, at,
                           describeServer(scene_.after, server));
        const unsigned holder = holderNumber(server);
        mark.lit = holder != 0 || hasNewLoad(server);
        // Every row has this background, so that a highlight surrounds the whole row.
        mark.add("halo", Box{{-6, -14, width + 12, rowLeast}, 6},
                 filled(holder != 0 || standsOut(server) ? Ink::lit : Ink::ground));
        const Ink ink = scene_.ink(server);
        const double nameRoom = width - textWidth(shortLoadText(scene_, server), size::small) - 7;
        const std::string name =
            scene_.names.shortened(scene_.label(server), nameRoom, size::body, Weight::bold);
        mark.write("name", name, {0, 0}, size::body, Weight::bold, ink);
        double used = textWidth(name, size::body, Weight::bold) + 7;
        if (holder != 0 && used + 2 * badgeRadius <= nameRoom) {
            addBadge(mark, "badge", {used + badgeRadius, -4}, holder, ink);
            used += 2 * badgeRadius + 4;
        }
        mark.write("keys", valueText(server, width - used), {width, 0}, size::small,
                   Weight::regular, Ink::text, Anchor::end)
            .reveals = "keys.SERVER";
        const double load = placement.loads[server];
        addMeter(mark, {load / keys_ / most_, ink, fairShare(server) / most_},
                 {0, 4, width, barHeight});
        if (const auto loss = lossOf(server)) {
            const double from = widthOf(load);
            const double length = std::max(leastPiece, widthOf(static_cast<double>(loss)));
            const double until = std::min(width, from + length);
            mark.add("lost", Box{{from, 4, until - from, barHeight}, 2},
                     stroked(Ink::text, 1, Dash::dashed));
        }
        return mark;
    }

    // At the end of the bar, a piece for each server that keys came from, in that server's ink; it
    // slides there from that server's bar.
    void addGains(ServerIndex server, Point at) {
        const auto found = gained_.find(scene_.after.members[server].name);
        if (found == gained_.end()) return;
        double right = widthOf(scene_.placement().loads[server]);
        for (const auto& [from, count] : joinedWhereSmall(found->second)) {
            const double width = std::max(leastPiece, widthOf(static_cast<double>(count)));
            right -= width;
            Mark& mark =
                addMark(figure_, {"gain", scene_.name(from), scene_.name(server)}, Role::decoration,
                        Layer::packets, at + Point{std::max(0.0, right), 4});
            mark.lit = true;
            Point start = endOfBar(from);
            start.x = std::min(start.x, area_.right() - width);
            mark.flight = {start, mark.place, figure_.time, figure_.time};
            const std::string source = from == Symbol::none ? "" : " from " + scene_.label(from);
            mark.description = revealing("moved", counted(count, "key") + " moved" + source +
                                                      " to " + scene_.label(server) + '.');
            const Ink ink = from == Symbol::none ? Ink::muted : scene_.ink(from);
            mark.add("keys", Box{{0, 0, width, barHeight}, 2}, outlined(ink, Ink::text, 1.4));
        }
    }

    // Pieces too small to be seen make one piece, of nobody's ink.
    std::map<Symbol, std::uint64_t> joinedWhereSmall(
        const std::map<Symbol, std::uint64_t>& pieces) const {
        std::map<Symbol, std::uint64_t> joined;
        for (const auto& [from, count] : pieces) {
            const bool isSmall = widthOf(static_cast<double>(count)) < leastPiece;
            joined[isSmall && pieces.size() > 6 ? Symbol::none : from] += count;
        }
        return joined;
    }

    // Where the bar of a server of before ends; below all rows if it is not shown.
    Point endOfBar(Symbol server) const {
        const auto now = protocol::memberNamed(scene_.after, server);
        for (std::size_t row = 0; row < rows_.size(); ++row)
            if (rows_[row] == now && now != protocol::noServer)
                return placeOf(row) + Point{widthOf(scene_.placement().loads[now]), 4};
        const auto was = protocol::memberNamed(scene_.before, server);
        const bool left = was != protocol::noServer && now == protocol::noServer;
        return placeOf(left && was < rows_.size() ? was : rows_.size()) + Point{0, 4};
    }

    Figure& figure_;
    const Scene& scene_;
    Rect area_;
    double keys_ = 1;
    double most_ = 1;
    double weights_ = 0;
    double rowHeight_ = rowMost;
    double cellWidth_ = 0;
    std::size_t columns_ = 1;
    std::vector<ServerIndex> rows_;
    // How many keys came to a server, by the server they came from; and how many left one.
    std::map<Symbol, std::map<Symbol, std::uint64_t>> gained_;
    std::map<Symbol, std::uint64_t> lost_;
};

// The share of all keys that a scheme moved, with a tick at what theory expects.
struct MovedRow {
    const char* id;
    const char* fact;
    std::string name;
    Meter bar;
};

void addMovedRow(Figure& figure, const Scene& scene, const MovedRow& row, Point at, double width) {
    const std::string share = text::percent(row.bar.share);
    const std::string full =
        !row.bar.tick ? share : share + ", expected " + text::percent(*row.bar.tick);
    Mark& mark = addMark(figure, {"moved", row.id}, Role::note, Layer::nodes, at,
                         row.name + revealing(row.fact, ": " + full + " of the keys") + '.');
    mark.lit = scene.isChange;
    mark.write("name", row.name, {0, 0}, size::label, Weight::medium, Ink::text);
    const double room = width - textWidth(row.name, size::label, Weight::medium) - 6;
    mark.write("value", firstThatFits({full, share}, room, size::label, Weight::semibold),
               {width, 0}, size::label, Weight::semibold, Ink::text, Anchor::end)
        .reveals = row.fact;
    addMeter(mark, row.bar, {0, 4, width, barHeight});
}

void addLastChange(Figure& figure, const Scene& scene, const Rect& area) {
    const auto& change = *scene.after.change;
    if (change.kind == ChangeKind::none || change.kind == ChangeKind::otherKeys) return;
    const std::string count = counted(change.moved.size(), "key") + " moved";
    const std::string arcs =
        change.arcs.empty() ? "" : ", on " + counted(movedArcCount(scene.after), "arc");
    addHeading(figure, "moved", "Last change", "moved", {count + arcs, count}, area);
    const auto shareOf = [&](auto keys) {
        return static_cast<double>(keys) / std::max<double>(1, change.keyCount);
    };
    const bool isResize = change.kind == ChangeKind::added || change.kind == ChangeKind::removed;
    const bool hasTheory = isResize || change.kind == ChangeKind::reweighted;
    const double expected = static_cast<double>(change.expectedShare.part) /
                            static_cast<double>(change.expectedShare.whole);
    const protocol::Scheme scheme = scene.after.dials.scheme;
    addMovedRow(figure, scene,
                {"scheme",
                 "moved.fraction",
                 scheme == protocol::Scheme::bounded ? "Bounded" : schemeTitle(scene.after),
                 {shareOf(change.moved.size()), Ink::text,
                  hasTheory ? std::optional(expected) : std::nullopt}},
                {area.x, area.y + 38}, area.width);
    if (!isResize || scheme == protocol::Scheme::mod) return;
    addMovedRow(figure, scene,
                {"mod", "moved.mod", "mod N", {shareOf(change.movedByMod), Ink::muted}},
                {area.x, area.y + 74}, area.width);
}

}  // namespace

Panel sharesPanel(const Scene& scene) {
    // Room for up to eight servers: in a column beside the ring, or in up to two rows below it.
    const auto count = static_cast<double>(std::clamp<std::size_t>(scene.size(), 1, 8));
    const double cell = minCellWidth(scene);
    const auto grid = [&](double columns) {
        return Size{(cell + columnGap) * columns - columnGap + 1,
                    headingHeight + rowLeast * std::ceil(count / columns)};
    };
    return {"shares",
            {{Dock::right, grid(1), {preferredPanelWidth, 260}},
             {Dock::bottom, grid(std::ceil(count / 2)), {0, 150}},
             {Dock::bottom, grid(count), {0, 150}}},
            [scene](Figure& figure, const Rect& area) { Shares(figure, scene, area).add(); }};
}

Panel detailsPanel(const Scene& scene) {
    constexpr Size minimum{minPanelWidth, 96};
    return {"details",
            {{Dock::right, minimum, {preferredPanelWidth, 140}}, {Dock::bottom, minimum, {0, 120}}},
            [scene](Figure& figure, const Rect& area) {
                scene.isLookup ? addRoute(figure, scene, area) : addLastChange(figure, scene, area);
            },
            PanelKind::optional};
}

}  // namespace lockstep::figures::ring
