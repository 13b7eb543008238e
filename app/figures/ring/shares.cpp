// SPDX-License-Identifier: GPL-3.0-or-later
// Beside the ring: each server's keys as a bar, with what came to it from whom, and what it lost;
// below, how many keys the last change moved, beside theory and mod N.
#include <algorithm>
#include <map>
#include <numeric>

#include "figures/ring/scene.h"
#include "ring/lookup.h"
#include "ring/placement.h"

namespace lockstep::figures::ring {
namespace {

using protocol::ServerIndex;

constexpr double rowMost = 38;
constexpr double rowLeast = 28;
constexpr double leastPiece = 3;
constexpr double headingHeight = 30;
constexpr double columnGap = 14;

class Shares {
public:
    Shares(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure), scene_(scene), area_(area) {
        const auto& placement = scene.placement();
        keys_ = std::max(1.0, static_cast<double>(placement.keys->size()));
        most_ = 0.01;
        for (const auto& member : scene.after.members)
            weights_ += member.weight;
        for (std::size_t i = 0; i < scene.size(); ++i)
            most_ = std::max({most_, placement.loads[i] / keys_, fairShare(i)});
        if (scene.sharesAbreast)
            area_.width = (area.width + columnGap) / static_cast<double>(scene.size()) - columnGap;
        if (scene.isChange && !scene.brief) countFlows();
        chooseRows();
    }

    void add() {
        const auto& placement = scene_.placement();
        const std::string spread =
            scene_.brief || scene_.size() == 0 || placement.keys->size() == 0
                ? ""
                : "fullest / mean " + protocol::fractionText(protocol::spreadOf(placement));
        const double free = area_.width - textWidth(spread, size::small) - 12;
        const bool isLong = textWidth("Keys per server", size::label, Weight::semibold) <= free;
        if (!scene_.sharesAbreast)
            addHeading(figure_, "shares", isLong ? "Keys per server" : "Keys", area_.corner(),
                       spread, area_.width);
        for (std::size_t row = 0; row < rows_.size(); ++row)
            figure_.marks.push_back(serverRow(rows_[row], placeOf(row)));
        for (std::size_t row = 0; row < rows_.size(); ++row)
            addGains(rows_[row], placeOf(row));
        if (rows_.size() == scene_.size()) return;
        const std::string more = std::to_string(scene_.size() - rows_.size()) + " more servers";
        addHeading(figure_, "more", "and " + more, placeOf(rows_.size()) - Point{0, 12}, "",
                   area_.width);
    }

private:
    void countFlows() {
        for (const auto& key : scene_.after.change->moved) {
            ++gained_[key.to][key.from];
            ++lost_[key.from];
        }
    }

    // All servers, or as many of the first as there is room for and the one that changed.
    void chooseRows() {
        const double room = area_.height - headingHeight;
        const auto fitting = static_cast<std::size_t>(std::max(1.0, room / rowLeast));
        const std::size_t all = scene_.size();
        const std::size_t shown =
            scene_.brief || all <= fitting ? all : std::max<std::size_t>(1, fitting - 1);
        for (std::size_t i = 0; i < shown; ++i)
            rows_.push_back(static_cast<ServerIndex>(i));
        const auto changed = protocol::memberNamed(scene_.after, scene_.after.change->server);
        if (changed != protocol::noServer && changed >= shown) rows_.back() = changed;
        const std::size_t lines = shown < all ? fitting : std::max<std::size_t>(1, shown);
        rowHeight_ = std::clamp(room / static_cast<double>(lines), rowLeast, rowMost);
    }

    double fairShare(std::size_t server) const {
        return protocol::weighs(scene_.after.dials.scheme)
                   ? scene_.after.members[server].weight / weights_
                   : 1 / static_cast<double>(scene_.size());
    }

    Point placeOf(std::size_t row) const {
        if (scene_.sharesAbreast)
            return {area_.x + (area_.width + columnGap) *
                                  static_cast<double>(std::min(row, rows_.size() - 1)),
                    area_.y + 14};
        return {area_.x, area_.y + headingHeight + 8 + rowHeight_ * static_cast<double>(row)};
    }

    double widthOf(double keys) const { return area_.width * keys / keys_ / most_; }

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

    // What stands at the end of a server's row; a long name is whole beside "×3".
    std::string valueText(ServerIndex server) const {
        if (scene_.brief) return std::to_string(scene_.placement().loads[server]);
        const auto& name = scene_.name(server);
        const auto room = area_.width - 32 - textWidth(name, size::body, Weight::bold);
        std::string value = valueText(server, "weight ");
        if (textWidth(value, size::small) > room) value = valueText(server, "×");
        return value;
    }

    std::string valueText(ServerIndex server, const std::string& weight) const {
        const auto& member = scene_.after.members[server];
        std::string value = counted(scene_.placement().loads[server], "key", "keys");
        if (member.weight != 1) value = weight + std::to_string(member.weight) + " · " + value;
        if (const auto gain = gainOf(server)) value += " +" + std::to_string(gain);
        if (const auto loss = lossOf(server)) value += " −" + std::to_string(loss);
        if (member.lookups != 0 && !scene_.isChange)
            value += " · " + counted(member.lookups, "look-up", "look-ups");
        return value;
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

    double leastNameRoom() const {
        double widest = 0;
        for (const ServerIndex server : rows_)
            widest = std::max(widest, textWidth(valueText(server), size::small));
        return area_.width - widest - besideName();
    }

    // Between name and value: room for a badge, unless the picture is brief.
    double besideName() const { return scene_.brief ? 4 : 32; }

    Mark serverRow(ServerIndex server, Point at) {
        const auto& placement = scene_.placement();
        const auto& member = scene_.after.members[server];
        const double width = area_.width;
        Mark mark = markAt("server/" + scene_.name(server), Role::node, Layer::nodes, at,
                           describeServer(scene_.after, server));
        const auto was = protocol::memberNamed(scene_.before, member.name);
        const unsigned holder = holderNumber(server);
        mark.lit = holder != 0 || was == protocol::noServer ||
                   scene_.before.placement->loads[was] != placement.loads[server];
        if (mark.lit) mark.add("halo", Box{{-6, -14, width + 12, rowLeast}, 6}, filled(Ink::lit));
        const Ink ink = scene_.ink(server);
        const std::string value = valueText(server);
        const double own = width - textWidth(value, size::small) - besideName();
        // Names that have to be short are so alike, whatever stands beside them.
        const bool isWhole = textWidth(scene_.name(server), size::body, Weight::bold) <= own;
        const double room = isWhole ? own : leastNameRoom();
        const std::string name =
            scene_.names.shortened(scene_.name(server), room, size::body, Weight::bold);
        mark.write("name", name, {0, 0}, size::body, Weight::bold, ink);
        if (holder != 0 && !scene_.brief)
            addBadge(mark, "badge", {textWidth(name, size::body, Weight::bold) + 14, -4}, holder,
                     ink);
        // Side by side, a count at the end would seem to be the next server's.
        const double close =
            textWidth(name, size::body, Weight::bold) + 8 + textWidth(value, size::small);
        mark.write("keys", value, {scene_.sharesAbreast ? std::min(close, width) : width, 0},
                   size::small, Weight::regular, Ink::text, Anchor::end);
        const double load = placement.loads[server];
        addBar(mark, {load / keys_, most_, fairShare(server), ink}, width, 4);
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
                addMark(figure_, "gain/" + scene_.name(from) + '/' + scene_.name(server),
                        Role::decoration, Layer::packets, at + Point{std::max(0.0, right), 4});
            mark.lit = true;
            Point start = endOfBar(from);
            start.x = std::min(start.x, at.x + area_.width - width);
            mark.flight = {start, mark.place, figure_.time, figure_.time};
            const std::string keys = counted(count, "key", "keys");
            mark.description = from == Symbol::none ? keys + " came to " + scene_.name(server) + '.'
                                                    : keys + " moved from " + scene_.name(from) +
                                                          " to " + scene_.name(server) + '.';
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
    std::vector<ServerIndex> rows_;
    // How many keys came to a server, by the server they came from; and how many left one.
    std::map<Symbol, std::map<Symbol, std::uint64_t>> gained_;
    std::map<Symbol, std::uint64_t> lost_;
};

}  // namespace

void addHeading(Figure& figure, const std::string& id, const std::string& text, Point at,
                const std::string& right, double width) {
    Mark& mark = addMark(figure, id, Role::note, Layer::labels, at,
                         text + (right.empty() ? "." : ": " + right + '.'));
    mark.write("title", text, {0, 14}, size::label, Weight::semibold, Ink::muted);
    if (!right.empty())
        mark.write("value", right, {width, 14}, size::small, Weight::regular, Ink::muted,
                   Anchor::end);
}

void addBar(Mark& mark, const Bar& bar, double width, double y) {
    mark.add("ground", Box{{0, y, width, barHeight}, 3}, filled(Ink::panel));
    const double length = std::max(bar.share > 0 ? 2.0 : 0.0, width * bar.share / bar.most);
    if (length > 0) mark.add("bar", Box{{0, y, length, barHeight}, 3}, filled(bar.ink));
    if (bar.fair < 0) return;
    const double at = width * std::min(1.0, bar.fair / bar.most);
    mark.add("fair", segment({at, y - 1}, {at, y + barHeight + 4}), stroked(Ink::text, 1.5));
}

void addShares(Figure& figure, const Scene& scene) {
    Rect area = scene.shares;
    if (!scene.brief) area.height -= below(scene);
    Shares(figure, scene, area).add();
    if (!scene.isLookup || isWide(scene)) addMoved(figure, scene);
}

using protocol::ChangeKind;

namespace {

struct Row {
    const char* id;
    std::string name;
    double moved = 0;
    double expected = -1;
    Ink ink;
};

// The count alone: beside the title of the boxes, or in the middle of the ring.
void addMovedCount(Figure& figure, const Scene& scene) {
    if (!scene.isChange) return;
    const std::string text = std::to_string(scene.after.change->moved.size()) + " moved";
    const bool boxes = hasBoxes(scene);
    const double line = scene.placement().keys->size() <= mostNames ? 10 : 48;
    const Point at =
        boxes ? Point{scene.circle.right(), scene.circle.y + 22} : scene.center + Point{0, line};
    Mark& mark = addMark(figure, "moved", Role::note, Layer::labels, at, text + '.');
    mark.lit = true;
    mark.write("value", text, {}, boxes ? size::heading : size::label, Weight::bold, Ink::accent,
               boxes ? Anchor::end : Anchor::middle);
}

void addRow(Figure& figure, const Scene& scene, const Row& row, double y) {
    const Rect& area = scene.shares;
    Mark& mark = addMark(figure, row.id, Role::note, Layer::nodes, {area.x, y});
    mark.lit = scene.isChange;
    std::string value = percent(row.moved);
    if (row.expected >= 0) value += ", theory " + percent(row.expected);
    mark.description = row.name + ": " + value + " of the keys.";
    const double name = textWidth(row.name, size::label, Weight::medium) + 8;
    const bool fits = name + textWidth(value, size::label, Weight::semibold) <= area.width;
    const double valueSize = fits ? size::label : size::small;
    const double room = area.width - textWidth(value, valueSize, Weight::semibold) - 8;
    mark.write("name", elided(row.name, room, size::label, Weight::medium), {0, 0}, size::label,
               Weight::medium, Ink::text);
    mark.write("value", value, {area.width, 0}, valueSize, Weight::semibold, Ink::text,
               Anchor::end);
    addBar(mark, {row.moved, 1, row.expected, row.ink}, area.width, 4);
}

}  // namespace

void addMoved(Figure& figure, const Scene& scene) {
    const auto& change = *scene.after.change;
    if (change.kind == ChangeKind::none || change.kind == ChangeKind::otherKeys) return;
    if (scene.brief) return addMovedCount(figure, scene);
    const Rect& area = scene.shares;
    const double top = area.bottom() - movedHeight + 8;
    std::string count = counted(change.moved.size(), "key", "keys") + " moved";
    if (!change.arcs.empty()) {
        const std::string arcs = ", on " + counted(change.arcs.size(), "arc", "arcs");
        const double title = textWidth("Last change", size::label, Weight::semibold);
        if (title + 12 + textWidth(count + arcs, size::small) <= area.width) count += arcs;
    }
    addHeading(figure, "moved", "Last change", {area.x, top}, count, area.width);
    const double all = std::max<double>(1, change.keyCount);
    const bool members = change.kind == ChangeKind::added || change.kind == ChangeKind::removed;
    const bool expects = members || change.kind == ChangeKind::reweighted;
    const bool isBounded = scene.after.dials.scheme == protocol::Scheme::bounded;
    addRow(figure, scene,
           {"moved/scheme", isBounded ? "bounded" : schemeTitle(scene.after),
            static_cast<double>(change.moved.size()) / all,
            expects ? static_cast<double>(change.expected) / all : -1, Ink::text},
           top + 38);
    if (!members || scene.after.dials.scheme == protocol::Scheme::mod) return;
    addRow(figure, scene,
           {"moved/mod", "mod N, same keys", static_cast<double>(change.movedByMod) / all, -1,
            Ink::muted},
           top + 76);
}

}  // namespace lockstep::figures::ring
