// SPDX-License-Identifier: GPL-3.0-or-later
// The shards: what each owns, its rows in the order of their keys, and moves between two of them;
// around the servers of a shard with replicas a frame.
#include <algorithm>
#include <array>

#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double pad = 8;
constexpr double shardHead = 70;
constexpr double replicaHead = 86;
constexpr double rowPitch = 22;

struct RoleLook {
    const char* name;
    Ink ink;
    bool filled = false;
    Dash dash = Dash::solid;
};

RoleLook lookOf(ReplicaRole role) {
    constexpr std::array<RoleLook, 5> looks{{{"primary", Ink::leader, true},
                                             {"follower", Ink::follower},
                                             {"old primary", Ink::candidate, true},
                                             {"out", Ink::candidate, false, Dash::dashed},
                                             {"down", Ink::down, false, Dash::dashed}}};
    return looks[static_cast<std::size_t>(role)];
}

ReplicaRole replicaRole(const core::World& world, const core::Shard& shard) {
    if (!world.up(shard.server)) return ReplicaRole::down;
    if (!shard.leads()) return shard.isMember() ? ReplicaRole::follower : ReplicaRole::out;
    return shard.gone || core::counts(world, shard) ? ReplicaRole::primary
                                                    : ReplicaRole::oldPrimary;
}

const core::Shard* wasOf(const Scene& scene, const core::Shard& shard) {
    return scene.before.shardOn(shard.server);
}

void addLine(Mark& mark, const char* key, const std::string& text, double y, double width,
             double size, Weight weight, Ink ink) {
    if (text.empty()) return;
    mark.write(key, elided(text, width - 2 * pad, size, weight), {pad, y}, size, weight, ink);
}

// The keys that a shard owns, and below them its status. Together they get three lines.
void addOwned(Mark& mark, const std::string& owned, Ink ink, const Said& status, double width) {
    double y = 23;
    const auto addLines = [&](const std::string& key, const Said& said, double size, Weight weight,
                              std::size_t maxLines) {
        const auto lines = wrapped(said.text, width - 2 * pad, size, weight, maxLines);
        for (std::size_t i = 0; i < lines.size(); ++i) {
            y += 13.5;
            mark.write(i == 0 ? key : key + "-2", lines[i], {pad, y}, size, weight, said.ink);
        }
        return lines.size();
    };
    const std::size_t used =
        addLines("owned", {owned, ink}, sizeToFit(owned, width - 2 * pad), Weight::medium, 2);
    if (!status.text.empty()) addLines("standing", status, size::small, Weight::semibold, 3 - used);
}

double headOf(const Scene& scene) { return scene.groups.empty() ? shardHead : replicaHead; }

void addCard(Figure& figure, const Scene& scene, std::size_t index) {
    const core::Shard& shard = scene.after.shards[index];
    const core::Shard* was = wasOf(scene, shard);
    const Rect& card = scene.shards[index];
    const bool up = scene.after.up(shard.server) && !shard.gone;
    const Ink ink = up ? inkOf(scene.after, shard.server) : Ink::down;
    const std::string& name = scene.name(shard.server);
    const std::string owned = ownedWords(scene.after, shard);
    const Said standing = standingOf(scene.after, shard);
    Mark mark = markAt({"server", name}, Role::node, Layer::nodes, card.corner());
    mark.lit =
        !was || !(*was == shard) || scene.before.up(shard.server) != scene.after.up(shard.server);
    const bool replicated = !scene.groups.empty();
    const std::string role = lookOf(replicaRole(scene.after, shard)).name;
    const double head = headOf(scene);
    const std::string rows = text::count(shard.store.live(), "row");
    mark.description = (replicated ? name + ", " + role + " of " + scene.name(shard.id) +
                                         ", which owns " + owned + ", holds "
                                   : name + " owns " + owned + " and holds ") +
                       rows + ".";
    mark.tip = name + (replicated ? "\n" + role + " of " + scene.name(shard.id) : "") + "\nowns " +
               owned + "\nrows " + std::to_string(shard.store.live()) + "\nrequests " +
               std::to_string(shard.requests) + (standing.text.empty() ? "" : '\n' + standing.text);
    const Dash dash = up ? Dash::solid : Dash::dashed;
    mark.add("card", Box{{0, 0, card.width, card.height}, 8}, outlined(Ink::panel, ink, 1.8, dash));
    mark.add("head", Box{{2, 2, card.width - 4, head - 4}, 6},
             filled(mark.lit ? Ink::lit : ink.soft()));
    const std::string counts = rows + " · " + text::count(shard.requests, "request");
    // The names are cut alike, however many rows stand beside them.
    const double countsLeast = replicated
                                   ? 0
                                   : std::max(textWidth(rows, size::small, Weight::medium),
                                              textWidth("100 rows", size::small, Weight::medium)) +
                                         8;
    const std::string shown = scene.names.shortened(name, card.width - 2 * pad - countsLeast,
                                                    size::heading, Weight::bold);
    const double nameWidth = textWidth(shown, size::heading, Weight::bold);
    addLine(mark, "name", shown, 20, card.width, size::heading, Weight::bold, ink);
    if (replicated) {
        addRole(mark, replicaRole(scene.after, shard), pad - 2, 36, card.width - 2 * pad + 4);
        const bool fits = textWidth(counts, size::small, Weight::medium) <= card.width - 2 * pad;
        addLine(mark, "counts", shard.leads() && fits ? counts : rows, 61, card.width, size::small,
                Weight::medium, Ink::muted);
        addLine(mark, "standing", up && shard.leads() ? standing.text : "", 77, card.width,
                size::small, Weight::semibold, standing.ink);
        figure.marks.push_back(std::move(mark));
        return;
    }
    const double room = card.width - 2 * pad - nameWidth - 8;
    const bool fits = textWidth(counts, size::small, Weight::medium) <= room;
    mark.write("counts", fits ? counts : rows, {card.width - pad, 19}, size::small, Weight::medium,
               Ink::muted, Anchor::end);
    addOwned(mark, owned, up ? Ink::text : Ink::down, standing, card.width);
    figure.marks.push_back(std::move(mark));
}

RowLook lookOf(const core::World& world, const core::Shard& shard, const core::Row& row) {
    if (shard.isOnItsWay(row.key)) return RowLook::onItsWay;
    if (shard.preparedFor(row.key)) return RowLook::held;
    const bool owned = shard.directory.at(world.placeOf(row.key)).owner == shard.id;
    return owned ? RowLook::plain : RowLook::arriving;
}

// The copy of a row on its way has a name of its own, so that the row itself slides over when it
// counts there.
ItemId idOf(const Scene& scene, const core::Shard& shard, const core::Row& row) {
    const std::string key(scene.after.setup->symbols.text(row.key));
    // The row is where its shard's primary has it; followers have copies of their own.
    if (&shard != core::primaryOf(scene.after, shard.id))
        return {"row", key + '@' + scene.name(shard.server)};
    for (const core::Shard* one : core::primariesOf(scene.after)) {
        const core::Shard& other = *one;
        if (other.server == shard.server) continue;
        const bool there = other.store.find(row.key, scene.after.setup->symbols) != nullptr;
        const bool first = other.server < shard.server && !shard.isOnItsWay(row.key);
        if (there && (other.isOnItsWay(row.key) || first)) return {"row", key, "copy"};
    }
    return {"row", key};
}

struct Shown {
    ItemId id;
    std::string text;
    RowLook look = RowLook::plain;
    bool isLit = false;
};

void addRow(Figure& figure, const Scene& scene, const core::Shard& shard, const Shown& shown,
            const Rect& rect) {
    Mark& mark = addMark(figure, shown.id, Role::entry, rect.corner(),
                         scene.name(shard.server) + " holds " + shown.text + ".");
    mark.of = {"server", scene.name(shard.server)};
    mark.lit = shown.isLit;
    addRowShape(mark, shown.look, inkOf(scene.after, shard.server), {0, 0, rect.width, rect.height},
                shown.text);
    if (shown.isLit)
        mark.add("lit", Box{{-1, -1, rect.width + 2, rect.height + 2}, 5}, stroked(Ink::accent, 2));
}

// Rows that are held before they are there: a promise to write a new one.
std::vector<Shown> rowsOf(const Scene& scene, const core::Shard& shard) {
    const core::World& world = scene.after;
    const core::Shard* was = wasOf(scene, shard);
    std::vector<Shown> rows;
    for (const core::Row& row : shard.store.rows()) {
        const core::Row* before = was ? was->store.find(row.key, world.setup->symbols) : nullptr;
        rows.push_back({idOf(scene, shard, row), rowWords(world, row), lookOf(world, shard, row),
                        !before || before->value != row.value});
    }
    for (const core::Prepared& one : shard.prepared) {
        if (shard.store.find(one.key, world.setup->symbols)) continue;
        const std::string key(world.setup->symbols.text(one.key));
        const std::string at = scene.groups.empty() ? "" : '@' + scene.name(shard.server);
        rows.push_back({{"row", key, "promised" + at},
                        key,
                        RowLook::held,
                        !was || !was->preparedFor(one.key)});
    }
    return rows;
}

void addRows(Figure& figure, const Scene& scene, std::size_t index) {
    const core::Shard& shard = scene.after.shards[index];
    const Rect& card = scene.shards[index];
    const double top = card.y + headOf(scene) + 4;
    const double room = card.bottom() - 6 - top;
    const auto most = static_cast<std::size_t>(std::max(0.0, room / rowPitch));
    const std::vector<Shown> rows = rowsOf(scene, shard);
    const std::size_t shown = rows.size() <= most ? rows.size() : most == 0 ? 0 : most - 1;
    for (std::size_t i = 0; i < shown; ++i)
        addRow(
            figure, scene, shard, rows[i],
            {card.x + 6, top + rowPitch * static_cast<double>(i), card.width - 12, rowPitch - 4});
    if (shown == rows.size()) return;
    Mark& more = addMark(figure, {"more", scene.name(shard.server)}, Role::note,
                         {card.x + pad, top + rowPitch * static_cast<double>(shown)});
    more.write("more",
               elided("and " + std::to_string(rows.size() - shown) + " more", card.width - 2 * pad,
                      size::small),
               {0, 14}, size::small, Weight::medium, Ink::muted);
}

void addMove(Figure& figure, const Scene& scene, const core::Shard& shard,
             const core::Outgoing& move) {
    const Point from{scene.box(shard.server).center().x, scene.lowerLane};
    const ServerId target = core::primaryOf(scene.after, move.target)->server;
    const Point to{scene.box(target).center().x, scene.lowerLane};
    const Ink ink = inkOf(scene.after, move.target);
    const Point along = unit(to - from);
    Mark& mark =
        addMark(figure, {"move", scene.name(shard.server) + '-' + scene.name(move.target)},
                Role::decoration, Layer::links, from,
                scene.name(shard.server) + " hands over to " + scene.name(move.target) + '.');
    const Point way = to - from;
    const Point down{0, scene.shardTop - to.y - 8};
    mark.add("foot", segment({}, {0, scene.shardTop - from.y}), stroked(ink, 1.6, Dash::dashed));
    mark.add("way", segment({}, way), stroked(ink, 1.6, Dash::dashed));
    mark.add("end", segment(way, way + down), stroked(ink, 1.6, Dash::dashed));
    mark.add("tip", arrowHead(way + down + Point{0, 3}, {0, 1}, 10, 9), filled(ink));
    mark.add("start", Circle{along * 2, 3}, filled(ink));
}

}  // namespace

void addRowShape(Mark& mark, RowLook look, Ink ink, const Rect& rect, const std::string& text) {
    Style style = outlined(ink.soft(), ink, 1);
    Ink letters = Ink::text;
    std::string sign;
    switch (look) {
        case RowLook::plain: break;
        case RowLook::onItsWay:
            style = outlined(Ink::panel, ink, 1.4, Dash::dashed);
            letters = Ink::muted;
            sign = "going";
            break;
        case RowLook::arriving:
            style = outlined(Ink::panel, ink, 1.2, Dash::dotted);
            sign = "new";
            break;
        case RowLook::held:
            style = outlined(Ink::candidate.soft(), Ink::candidate, 1.4);
            sign = "held";
            break;
    }
    mark.add("cell", Box{rect, 4}, style);
    const double signWidth = sign.empty() ? 0 : textWidth(sign, size::small, Weight::semibold) + 6;
    const bool hasSign = !sign.empty() && rect.width > 84;
    const double room = rect.width - 12 - (hasSign ? signWidth : 0);
    const double textSize = sizeToFit(text, room, Face::code);
    const double line = baselineAt(rect.center().y, textSize);
    const std::string shown = elided(text, room, textSize, Weight::regular, Face::code);
    mark.add(code("text", shown, {rect.x + 6, line}, textSize, letters));
    if (hasSign)
        mark.write("sign", sign, {rect.right() - 6, line}, size::small, Weight::semibold,
                   Ink::candidate, Anchor::end);
}

void addCards(Figure& figure, const Scene& scene) {
    for (std::size_t i = 0; i < scene.after.shards.size(); ++i) {
        addCard(figure, scene, i);
        addRows(figure, scene, i);
    }
    for (const core::Shard* shard : core::primariesOf(scene.after))
        for (const core::Outgoing& move : shard->outgoing)
            addMove(figure, scene, *shard, move);
}

void addRole(Mark& mark, ReplicaRole role, double left, double middle, double width) {
    const RoleLook look = lookOf(role);
    const Point badge{left + 8, middle};
    mark.add("badge", Circle{badge, 7},
             look.filled ? filled(look.ink) : outlined(Ink::panel, look.ink, 1.8, look.dash));
    if (role == ReplicaRole::primary) mark.add("star", star(badge, 4.6), filled(look.ink.on()));
    if (role != ReplicaRole::primary && role != ReplicaRole::follower)
        mark.add("cross", crossGlyph(badge, 5),
                 stroked(look.filled ? look.ink.on() : look.ink, 1.6));
    const bool fits = textWidth(look.name, size::small, Weight::semibold) <= width - 18;
    const std::string text = !fits && role == ReplicaRole::oldPrimary ? "old" : look.name;
    mark.label("role", elided(text, width - 18, size::small, Weight::semibold), {left + 18, middle},
               size::small, Weight::semibold, look.ink, Anchor::start);
}

void addGroups(Figure& figure, const Scene& scene) {
    const auto primaries = core::primariesOf(scene.after);
    for (std::size_t i = 0; i < scene.groups.size() && i < primaries.size(); ++i) {
        const core::Shard& primary = *primaries[i];
        const Rect& group = scene.groups[i];
        const Ink ink = inkOf(scene.after, primary.id);
        const std::string name = "Shard " + scene.name(primary.id);
        const std::string epoch = " · epoch " + std::to_string(primary.view()->epoch);
        const std::string text = name + ": " + ownedWords(scene.after, primary) + epoch;
        const double room = group.width - 16;
        const bool fits = textWidth(text, size::label, Weight::semibold) <= room;
        Mark& mark = addMark(figure, {"shard", scene.name(primary.id)}, Role::decoration,
                             Layer::backdrop, group.corner(), text + '.');
        mark.add("frame", Box{{0, 0, group.width, group.height}, 10},
                 outlined(Ink::ground, ink, 1.2));
        mark.write("name", elided(fits ? text : name + epoch, room, size::label, Weight::semibold),
                   {8, 18}, size::label, Weight::semibold, ink);
    }
}

}  // namespace lockstep::figures::shard
