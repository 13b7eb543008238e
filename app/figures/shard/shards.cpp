// SPDX-License-Identifier: GPL-3.0-or-later
// The shards: a node for each server, above a table with the shard's key range and its rows.
#include <algorithm>

#include "figures/kit/count.h"
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double linePitch = 13;
constexpr double minRowPitch = 20;
constexpr double maxRowPitch = 29;
constexpr double maxRowHeight = 21;

const char* roleName(const core::World& world, const core::Shard& shard) {
    if (!world.up(shard.server)) return "down";
    if (shard.gone) return "gone";
    if (world.dials.replicas == 1) return "shard";
    if (shard.leads()) return "primary";
    return shard.isMember() ? "follower" : "behind";
}

void addShardNode(Figure& figure, const Scene& scene, const core::Shard& shard, const Rect& table,
                  double width) {
    const core::World& world = scene.after;
    const std::string label = scene.label(shard.server);
    const std::string role = roleName(world, shard);
    GraphNode node = scene.nodeOf(shard.server);
    node.ink = inkOf(world, shard.server);
    node.isDown = !world.up(shard.server) || shard.gone;
    if (!scene.hasReplicas()) node.state = role;

    Phrase description = label;
    if (scene.hasReplicas())
        description += revealing("role.SERVER", ", " + role + " in " + scene.label(shard.id) + ',');
    description += " owns " + ownedWords(world, shard).front() +
                   revealing("rows.SERVER", " and holds " + text::count(shard.store.live(), "row"));
    Mark& mark = addNamedNode(figure, scene, shard.server, node, description + '.');
    const core::Shard* was = scene.before.shardOn(shard.server);
    mark.lit = !was || !(*was == shard) || scene.before.up(shard.server) != world.up(shard.server);

    if (!scene.hasReplicas()) {
        mark.add("stem", segment({0, node.radius}, {0, table.y - node.center.y}),
                 stroked(node.isDown ? Ink::line : node.ink, 2));
    } else {
        const bool isPrimary = !node.isDown && shard.leads();
        if (isPrimary) addPrimaryBadge(mark, onCircle({}, node.radius, 45));
        const Weight weight = isPrimary ? Weight::semibold : Weight::regular;
        if (textWidth(role, size::small, weight) <= width) {
            mark.label("role", role, {0, node.radius + roleHeight / 2 + 3}, size::small, weight,
                       node.isDown ? Ink::down : Ink::text)
                .reveals = "role.SERVER";
        }
    }
}

// --- Tables -----------------------------------------------------------------

// The replica whose key range the table shows: the primary, if it is in this partition group.
const core::Shard& firstReplica(const Scene& scene, const ShardTable& table) {
    const core::Shard* primary = core::primaryOf(scene.after, table.replicas.front()->id);
    const bool isHere = std::count(table.replicas.begin(), table.replicas.end(), primary) > 0;
    return isHere ? *primary : *table.replicas.front();
}

std::vector<std::string> headerOf(const Scene& scene, const ShardTable& table) {
    const core::Shard& replica = firstReplica(scene, table);
    const std::vector<std::string> owned = ownedWords(scene.after, replica);
    const double room = table.rect.width - 8;
    if (scene.hasReplicas()) {
        const std::string label = scene.label(replica.id);
        if (textWidth(owned.back(), size::small, Weight::semibold) > room)
            return {"Shard", fittedText({label}, room, Weight::semibold)};
        return {fittedText({"Shard " + label, label}, room, Weight::semibold),
                fittedText(owned, room, Weight::semibold)};
    }
    const auto lines = wrapped(owned.front(), room, size::small, Weight::semibold, 4);
    const bool fits =
        lines.size() <= 2 && std::all_of(lines.begin(), lines.end(), [&](const std::string& line) {
            return textWidth(line, size::small, Weight::semibold) <= room;
        });
    return fits ? lines : wrapped(owned.back(), room, size::small, Weight::semibold, 2);
}

void addTable(Figure& figure, const Scene& scene, const ShardTable& shared,
              const std::vector<std::string>& header, double headerHeight) {
    const core::Shard& primary = firstReplica(scene, shared);
    const Rect& table = shared.rect;
    const Ink ink = primary.gone ? Ink::muted : inkOf(scene.after, primary.id);
    std::string name = scene.name(primary.id);
    if (&primary != core::primaryOf(scene.after, primary.id))
        name += '@' + scene.name(primary.server);
    const Rect frame{0, 0, table.width, table.height};
    Mark& back = addMark(figure, {"table", name}, Role::decoration, Layer::nodes, table.corner());
    back.add("frame", Box{frame, 7}, outlined(Ink::panel, Ink::line, 1));
    for (std::size_t i = 1; i < shared.replicas.size(); ++i) {
        const double x =
            table.width * static_cast<double>(i) / static_cast<double>(shared.replicas.size());
        back.add("divider-" + std::to_string(i), segment({x, headerHeight}, {x, table.height}),
                 stroked(Ink::line, 1));
    }

    Mark& mark = addMark(figure, {"range", name}, Role::note, table.corner(),
                         "Shard " + scene.label(primary.id) + " owns " +
                             ownedWords(scene.after, primary).front() + '.');
    mark.of = {"server", scene.name(primary.server)};
    mark.add("bar", Box{{0, 0, table.width, headerHeight}, 7}, outlined(ink.soft(), ink, 1.6));
    const bool isRoomy = header.size() == 1 && textWidth(header.front(), size::label,
                                                         Weight::semibold) < table.width - 16;
    double y = (headerHeight - linePitch * (static_cast<double>(header.size()) - 1)) / 2;
    for (std::size_t i = 0; i < header.size(); ++i, y += linePitch) {
        mark.label("line-" + std::to_string(i + 1), header[i], {table.width / 2, y},
                   isRoomy ? size::label : size::small, Weight::semibold, Ink::text);
    }
}

// Writes a server's status and epoch at the bottom of its column, and returns their height.
double addFooter(Figure& figure, const Scene& scene, const core::Shard& shard, const Rect& column) {
    const double room = column.width - 4;
    const Status status = shardStatus(scene.after, shard);
    std::vector<std::string> lines;
    if (!status.texts.empty()) {
        const bool isRoomy =
            textWidth(status.texts.front(), size::small, Weight::semibold) < 1.5 * room;
        lines = wrapped(isRoomy ? status.texts.front() : status.texts.back(), room, size::small,
                        Weight::semibold, 3);
    }
    const std::size_t statusLines = lines.size();
    const core::Shard* primary = core::primaryOf(scene.after, shard.id);
    if (shard.view() && primary->view() && primary->view()->epoch > 1) {
        const std::string epoch = std::to_string(shard.view()->epoch);
        lines.push_back(fittedText({"epoch " + epoch, 'e' + epoch}, room, Weight::semibold));
    }
    if (lines.empty()) return 0;

    const double height = linePitch * static_cast<double>(lines.size()) + 4;
    Mark& mark = addMark(figure, {"status", scene.name(shard.server)}, Role::note,
                         {column.center().x, column.bottom() - height}, scene.label(shard.server));
    mark.of = {"server", scene.name(shard.server)};
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const bool isStatus = i < statusLines;
        const std::string_view fact = isStatus ? status.fact : "epoch.SERVER";
        mark.label("line-" + std::to_string(i + 1), lines[i],
                   {0, linePitch * (static_cast<double>(i) + 0.5)}, size::small, Weight::semibold,
                   isStatus ? status.ink : Ink::text)
            .reveals = fact;
        mark.description += revealing(fact, ' ' + lines[i]);
    }
    mark.description += '.';
    return height;
}

// --- Rows -------------------------------------------------------------------

RowLook rowLookOf(const core::World& world, const core::Shard& shard, const core::Row& row) {
    if (shard.isOnItsWay(row.key)) return RowLook::moving;
    if (shard.preparedFor(row.key)) return RowLook::locked;
    return shard.incomingAt(world.placeOf(row.key)) ? RowLook::arriving : RowLook::plain;
}

// The copy of a moving row has its own id, so that the row slides over once it counts there.
ItemId rowIdOf(const Scene& scene, const core::Shard& shard, const core::Row& row) {
    const std::string key(scene.after.setup->symbols.text(row.key));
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

struct TableRow {
    ItemId id;
    Symbol key;
    Phrase text;
    RowLook look = RowLook::plain;
    bool isLit = false;
    bool isDeleted = false;
};

// Rows that do not exist yet: those that a transaction has locked, and the write in flight.
std::vector<TableRow> futureRowsOf(const Scene& scene, const core::Shard& shard) {
    const core::World& world = scene.after;
    const Symbols& symbols = world.setup->symbols;
    const core::Shard* was = scene.before.shardOn(shard.server);
    std::vector<TableRow> rows;
    for (const core::Prepared& one : shard.prepared) {
        if (shard.store.find(one.key, symbols)) continue;
        const std::string at = scene.hasReplicas() ? '@' + scene.name(shard.server) : "";
        rows.push_back({{"row", symbols.text(one.key), "promised" + at},
                        one.key,
                        symbolText(world, one.key),
                        RowLook::locked,
                        !was || !was->preparedFor(one.key)});
    }
    const core::Client* client = world.clientOn(scene.focus.decider);
    if (!client || client->asked.empty()) return rows;
    const core::Asked& asked = client->asked.back();
    if (asked.kind == core::Kind::put && asked.sentTo == shard.server &&
        shard.directory.at(world.placeOf(asked.key)).owner == shard.id &&
        !shard.store.find(asked.key, symbols) && !shard.preparedFor(asked.key)) {
        rows.push_back({{"row", symbols.text(asked.key), "pending"},
                        asked.key,
                        symbolText(world, asked.key),
                        RowLook::pending});
    }
    return rows;
}

void addRows(Figure& figure, const Scene& scene, const core::Shard& shard, const Rect& area) {
    const core::World& world = scene.after;
    const core::Shard* was = scene.before.shardOn(shard.server);
    const auto capacity = static_cast<std::size_t>(std::max(1.0, area.height / minRowPitch));
    std::vector<TableRow> rows;
    std::size_t total = 0;
    for (const core::Row& row : shard.store.rows()) {
        if (++total > capacity) continue;
        const core::Row* old = was ? was->store.find(row.key, world.setup->symbols) : nullptr;
        rows.push_back({rowIdOf(scene, shard, row), row.key,
                        revealing("value.KEY", rowWords(world, row), symbolText(world, row.key)),
                        rowLookOf(world, shard, row), !old || old->value != row.value,
                        !row.live()});
    }
    for (TableRow& row : futureRowsOf(scene, shard))
        if (++total <= capacity) rows.push_back(std::move(row));
    if (total > capacity) rows.pop_back();

    // Few rows are spaced out, which leaves room for a highlight.
    const auto lines = static_cast<double>(std::min(capacity, std::max<std::size_t>(total, 3)));
    const double pitch = std::min(maxRowPitch, area.height / lines);
    const double height = std::min(maxRowHeight, pitch - 3);
    Point corner = area.corner() + Point{0, (pitch - height - 3) * 0.8};
    for (const TableRow& row : rows) {
        Mark& mark =
            addMark(figure, row.id, Role::entry, corner,
                    scene.label(shard.server) +
                        (row.look == RowLook::pending ? " will get " : " holds ") + row.text + '.');
        mark.of = {"server", scene.name(shard.server)};
        mark.lit = row.isLit;
        mark.reveals = "rows.SERVER";
        Phrase slot;
        if (world.dials.scheme == core::Scheme::slots && !scene.hasReplicas())
            slot = revealing("slot.KEY", "slot " + std::to_string(world.placeOf(row.key).number));
        // Without room for the word "deleted", the key is struck out.
        const bool isStruck =
            row.isDeleted &&
            textWidth(row.text.text, size::small, Weight::regular, Face::code) > area.width - 2;
        addRowShape(mark, row.look, inkOf(world, shard.server), {0, 0, area.width, height},
                    isStruck ? symbolText(world, row.key) : row.text, slot);
        if (isStruck) {
            mark.add("struck", segment({3, height / 2}, {area.width - 3, height / 2}),
                     stroked(Ink::text, 1.2))
                .reveals = "value.KEY";
        }
        corner.y += pitch;
    }
    if (total == rows.size()) return;
    const std::string more = '+' + std::to_string(total - rows.size());
    Mark& mark = addMark(figure, {"more", scene.name(shard.server)}, Role::note, corner,
                         scene.label(shard.server) + " holds " + text::count(total, "row") + '.');
    mark.reveals = "rows.SERVER";
    mark.label("more",
               fittedText({more + text::noun(total - rows.size(), " more row"), more}, area.width),
               {area.width / 2, height / 2}, size::small, Weight::medium, Ink::muted);
}

void addMove(Figure& figure, const Scene& scene, const core::Shard& shard,
             const core::Outgoing& move) {
    const ServerId target = core::primaryOf(scene.after, move.target)->server;
    const Point from = scene.portOf(shard.server);
    const Point to = scene.portOf(target) - from;
    const double lane = scene.laneOf(target).y - from.y;
    const Ink ink = inkOf(scene.after, move.target);
    Mark& mark =
        addMark(figure, {"move", scene.name(shard.server) + '-' + scene.name(move.target)},
                Role::decoration, Layer::links, from,
                scene.label(shard.server) + " is moving rows to " + scene.label(move.target) + '.');
    Path way;
    way.moveTo({}).lineTo({0, lane}).lineTo({to.x, lane}).lineTo(to - Point{0, 8});
    mark.add("way", way, stroked(ink, 1.8, Dash::dashed));
    mark.add("tip", arrowHead(to - Point{0, 5}, {0, 1}, 10, 10), filled(ink));
}

}  // namespace

void addPrimaryBadge(Mark& mark, Point center) {
    mark.add("primary", Circle{center, 7}, filled(Ink::leader));
    mark.add("star", star(center, 4.6), filled(Ink::leader.on()));
}

void addRowShape(Mark& mark, RowLook look, Ink ink, const Rect& rect, const Phrase& text,
                 const Phrase& note) {
    Style style = outlined(mark.lit ? Ink::lit : Ink::ground, Ink::line, 1);
    Phrase sign = note;
    if (look == RowLook::locked) {
        style = outlined(Ink::candidate.soft(), Ink::candidate, 1.4);
        sign = "locked";
    } else if (look != RowLook::plain) {
        style = outlined(Ink::panel, ink, 1.3, Dash::dashed);
        if (look != RowLook::pending) sign = look == RowLook::moving ? "moving" : "arrived";
    }
    mark.add("cell", Box{rect, 4}, style);

    const auto widthAt = [&](double textSize) {
        return textWidth(text.text, textSize, Weight::regular, Face::code);
    };
    const double signWidth = textWidth(sign.text, size::small, Weight::medium) + 6;
    const double padding = std::clamp((rect.width - widthAt(size::small)) / 2, 1.0, 6.0);
    const double room = rect.width - 2 * padding + 0.01;
    const bool hasSign = !sign.empty() && widthAt(size::small) + signWidth <= room;
    const double textSize =
        widthAt(size::label) + (hasSign ? signWidth : 0) <= room ? size::label : size::small;
    const Phrase shown = widthAt(textSize) <= room
                             ? text
                             : revealing("value.KEY", elided(text.text, room, textSize,
                                                             Weight::regular, Face::code));
    mark.add(code("text", shown, {rect.x + padding, baselineAt(rect.center().y, textSize)},
                  textSize, look == RowLook::pending ? Ink::muted : Ink::text));
    if (!hasSign) return;
    mark.label("sign", sign, {rect.right() - padding, rect.center().y}, size::small, Weight::medium,
               look == RowLook::locked ? Ink::candidate : Ink::muted, Anchor::end);
}

void addShards(Figure& figure, const Scene& scene) {
    std::vector<std::vector<std::string>> headers(scene.tables.size());
    double headerHeight = 24;
    for (std::size_t i = 0; i < headers.size(); ++i) {
        headers[i] = headerOf(scene, scene.tables[i]);
        if (headers[i].size() > 1) headerHeight = 32;
    }
    for (std::size_t i = 0; i < headers.size(); ++i)
        addTable(figure, scene, scene.tables[i], headers[i], headerHeight);

    const Rect& table = scene.tables.front().rect;
    for (const core::Shard& shard : scene.after.shards) {
        Rect column = around({scene.portOf(shard.server).x, table.center().y},
                             {scene.widthOf(shard.server), table.height});
        addShardNode(figure, scene, shard, table, column.width);
        if (scene.isCutOff(shard.server)) {
            column.height -= linePitch + 1;
            addCutOff(figure, scene, shard.server, {column.center().x, column.bottom() + 4});
        }
        const double footer = addFooter(figure, scene, shard, column);
        const double margin = column.width > 150 ? 5 : 2;
        addRows(figure, scene, shard,
                {column.x + margin, column.y + headerHeight + 4, column.width - 2 * margin,
                 column.height - headerHeight - footer - 4});
    }
    for (const core::Shard* shard : core::primariesOf(scene.after))
        for (const core::Outgoing& move : shard->outgoing)
            addMove(figure, scene, *shard, move);
}

void addLoad(Figure& figure, const core::World& world, const Rect& area) {
    constexpr double barHeight = 10;
    constexpr double maxRequestWidth = 18;
    std::vector<std::uint32_t> counts(world.shards.size() / world.dials.replicas);
    for (std::size_t i = 0; i < world.shards.size(); ++i)
        counts[i / world.dials.replicas] += world.shards[i].requests;
    const std::uint32_t most = std::max(1U, *std::max_element(counts.begin(), counts.end()));
    const std::vector<Rect> columns = columnsOf(area, counts.size(), tableGap);
    for (std::size_t i = 0; i < counts.size(); ++i) {
        const ServerId id = world.shards[i * world.dials.replicas].id;
        const std::string count = text::count(counts[i], "request");
        const std::string full = world.setup->label(id) + " received " + count;
        Mark& mark = addMark(figure, {"load", world.setup->name(id)}, Role::note,
                             columns[i].corner(), revealing("requests.SERVER", full + '.'));
        const double width = columns[i].width;
        const double share = counts[i] / std::max<double>(most, width / maxRequestWidth);
        addMeter(mark, {share, inkOf(world, id)}, {0, 0, width, barHeight}, "requests.SERVER");
        // A partition can move the tables, so the text names its shard.
        const std::string name = world.setup->label(id) + ": ";
        const std::string shown = fittedText(
            {full, name + count, name + std::to_string(counts[i]), std::to_string(counts[i])},
            width);
        mark.label("count", revealing("requests.SERVER", shown, "? requests"),
                   {width / 2, barHeight + 11}, size::small, Weight::medium, Ink::text);
    }
}

}  // namespace lockstep::figures::shard
