// SPDX-License-Identifier: GPL-3.0-or-later
// The shards: what each owns, its rows in the order of their keys, and moves between two of them;
// around the servers of a shard with replicas a frame.
#include <algorithm>

#include "figures/board.h"
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double pad = 8;
constexpr double shardHead = 66;
constexpr double replicaHead = 86;
constexpr double briefHead = 72;

const core::Shard* wasOf(const Scene& scene, const core::Shard& shard) {
    return scene.before.shardOn(shard.server);
}

void addLine(Mark& mark, const char* key, const std::string& text, double y, double width,
             double size, Weight weight, Ink ink) {
    if (text.empty()) return;
    mark.write(key, elided(text, width - 2 * pad, size, weight), {pad, y}, size, weight, ink);
}

// What a shard owns, in as little room as can be: "from i to before r".
void addOwned(Mark& mark, const std::string& owned, double width, Ink ink, bool wraps) {
    const std::string text = owned.rfind("keys ", 0) == 0 ? owned.substr(5) : owned;
    if (wraps) {
        auto lines = wrapped(text, width - 2 * pad, size::small, Weight::medium, 2);
        lines.resize(2);
        addLine(mark, "owned", lines[0], 36, width, size::small, Weight::medium, ink);
        addLine(mark, "owned-2", lines[1], 49, width, size::small, Weight::medium, ink);
        return;
    }
    const bool fits = textWidth(text, size::label, Weight::medium) <= width - 2 * pad;
    addLine(mark, "owned", text, 38, width, fits ? size::label : size::small, Weight::medium, ink);
}

double headOf(const Scene& scene) {
    if (scene.brief) return briefHead;
    return scene.groups.empty() ? shardHead : replicaHead;
}

void addCard(Figure& figure, const Scene& scene, std::size_t index) {
    const core::Shard& shard = scene.after.shards[index];
    const core::Shard* was = wasOf(scene, shard);
    const Rect& card = scene.shards[index];
    const bool up = scene.after.up(shard.server) && !shard.gone;
    const Ink ink = up ? inkOf(scene.after, shard.server) : Ink::down;
    const std::string& name = scene.name(shard.server);
    const std::string owned = ownedWords(scene.after, shard);
    const Said standing = standingOf(scene.after, shard);
    Mark mark = markAt("server/" + name, Role::node, Layer::nodes, card.corner());
    mark.lit =
        !was || !(*was == shard) || scene.before.up(shard.server) != scene.after.up(shard.server);
    const bool replicated = !scene.groups.empty();
    const bool isOver = up && shard.leads() && !core::counts(scene.after, shard);
    const std::string role = isOver ? "old primary" : core::roleText(scene.after, shard);
    const double head = headOf(scene);
    const std::string rows =
        std::to_string(shard.store.live()) + (shard.store.live() == 1 ? " row" : " rows");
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
    const std::string counts = rows + " · " + std::to_string(shard.requests) +
                               (shard.requests == 1 ? " request" : " requests");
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
        addRole(mark, role, pad - 2, 36, card.width - 2 * pad + 4);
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
    addOwned(mark, owned, card.width, up ? Ink::text : Ink::down, scene.brief);
    addLine(mark, "standing", standing.text, scene.brief ? 64 : 56, card.width, size::small,
            Weight::semibold, standing.ink);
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
std::string idOf(const Scene& scene, const core::Shard& shard, const core::Row& row) {
    const std::string id = "row/" + std::string(scene.after.setup->symbols.text(row.key));
    // The row is where its shard's primary has it; followers have copies of their own.
    if (&shard != core::primaryOf(scene.after, shard.id))
        return id + '@' + scene.name(shard.server);
    for (const core::Shard* one : core::primariesOf(scene.after)) {
        const core::Shard& other = *one;
        if (other.server == shard.server) continue;
        const bool there = other.store.find(row.key, scene.after.setup->symbols) != nullptr;
        const bool first = other.server < shard.server && !shard.isOnItsWay(row.key);
        if (there && (other.isOnItsWay(row.key) || first)) return id + "/copy";
    }
    return id;
}

struct Shown {
    std::string id;
    std::string text;
    RowLook look = RowLook::plain;
    bool isLit = false;
};

void addRow(Figure& figure, const Scene& scene, const core::Shard& shard, const Shown& shown,
            const Rect& rect) {
    Mark& mark = addMark(figure, shown.id, Role::entry, rect.corner(),
                         scene.name(shard.server) + " holds " + shown.text + ".");
    mark.of = "server/" + scene.name(shard.server);
    mark.lit = shown.isLit;
    addRowShape(mark, shown.look, inkOf(scene.after, shard.server), {0, 0, rect.width, rect.height},
                shown.text, scene.brief ? size::small : size::label);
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
        rows.push_back({"row/" + key + "/promised" + at, scene.brief ? key : key + " promised",
                        RowLook::held, !was || !was->preparedFor(one.key)});
    }
    return rows;
}

void addRows(Figure& figure, const Scene& scene, std::size_t index) {
    const core::Shard& shard = scene.after.shards[index];
    const Rect& card = scene.shards[index];
    const double rowPitch = scene.brief ? 22 : 24;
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
    Mark& more = addMark(figure, "more/" + scene.name(shard.server), Role::note,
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
        addMark(figure, "move/" + scene.name(shard.server) + '-' + scene.name(move.target),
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

void addRowShape(Mark& mark, RowLook look, Ink ink, const Rect& rect, const std::string& text,
                 double textSize) {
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
    const double line = baselineAt(rect.center().y, textSize);
    const double signWidth = sign.empty() ? 0 : textWidth(sign, size::small, Weight::semibold) + 6;
    const bool hasSign = !sign.empty() && rect.width > 84;
    const double room = rect.width - 12 - (hasSign ? signWidth : 0);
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

namespace {

struct RoleLook {
    Ink ink;
    bool full = false;
    Dash dash = Dash::solid;
};

RoleLook lookOf(const std::string& role) {
    if (role == "primary") return {Ink::leader, true, Dash::solid};
    if (role == "follower") return {Ink::follower, false, Dash::solid};
    if (role == "old primary") return {Ink::candidate, true, Dash::solid};
    if (role == "down") return {Ink::down, false, Dash::dashed};
    return {Ink::candidate, false, Dash::dashed};
}

}  // namespace

void addRole(Mark& mark, const std::string& role, double left, double middle, double width) {
    const RoleLook look = lookOf(role);
    const Point badge{left + 8, middle};
    mark.add("badge", Circle{badge, 7},
             look.full ? filled(look.ink) : outlined(Ink::panel, look.ink, 1.8, look.dash));
    if (role == "primary") mark.add("star", star(badge, 4.6), filled(look.ink.on()));
    if (role != "primary" && role != "follower")
        mark.add("cross", crossGlyph(badge, 5), stroked(look.full ? look.ink.on() : look.ink, 1.6));
    const bool narrow = textWidth(role, size::small, Weight::semibold) > width - 18;
    const std::string text = narrow && role == "old primary" ? "old" : role;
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
        Mark& mark = addMark(figure, "shard/" + scene.name(primary.id), Role::decoration,
                             Layer::backdrop, group.corner(), text + '.');
        mark.add("frame", Box{{0, 0, group.width, group.height}, 10},
                 outlined(Ink::ground, ink, 1.2));
        mark.write("name", elided(fits ? text : name + epoch, room, size::label, Weight::semibold),
                   {8, 18}, size::label, Weight::semibold, ink);
    }
}

}  // namespace lockstep::figures::shard
