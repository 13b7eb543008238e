// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/ring/frames.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "figures/kit/still_panel.h"

namespace lockstep::figures::ring {
namespace {

constexpr std::size_t maxOwnerRows = 12;
constexpr std::size_t maxOwnerKeys = 40;
constexpr double keyTilePitch = 21;

void addOwnedKeys(Figure& figure, const Scene& scene, protocol::ServerIndex server,
                  const Rect& area, Size cell) {
    const protocol::Placement& placement = scene.placement();
    const CountGrid grid({area, placement.loads[server], cell});
    std::size_t drawn = 0;
    for (protocol::KeyIndex key = 0; drawn < grid.shown(); ++key) {
        if (placement.owners[key] != server) continue;
        const std::string name = placement.keys->names.name(key);
        const bool isMoved = hasMoved(scene, key);
        const Ink ink = scene.ink(server);
        Mark& mark = addMark(figure, {"stored", name}, Role::entry, grid.center(drawn++),
                             describeKey(scene, name, server));
        mark.add("tile", Box{grown(around({}, cell), -1.8), 4},
                 isMoved ? movedStyle() : filled(ink.soft()));
        mark.label("name", elided(scene.label(name), cell.width - 8, size::small), {}, size::small,
                   Weight::regular, Ink::text);
    }
    grid.addRest(figure, {"more", scene.name(server)});
}

// A row for each server, with the keys that it owns.
Panel ownersPanel(const Scene& scene, const FrameSizes& sizes, bool isBlank) {
    const double left = sizes.serverName + 8;
    const Size cell{std::max(28.0, sizes.keyName + 10), keyTilePitch};
    const double rows = std::clamp<double>(sizes.servers, 1, maxOwnerRows);
    const auto draw = [=](Figure& figure, const Rect& area) {
        const double pitch = std::min(area.height / rows, 2 * keyTilePitch + 7);
        const std::size_t shown = scene.size() > maxOwnerRows ? maxOwnerRows - 1 : scene.size();
        Rect box{area.x + left, area.y, area.width - left, pitch - 4};
        for (protocol::ServerIndex server = 0; server < shown; ++server, box.y += pitch) {
            Mark& mark = addMark(figure, {"box", scene.name(server)}, Role::note, Layer::nodes, {},
                                 scene.label(server) + '.');
            mark.label(
                "name",
                scene.names.shortened(scene.label(server), left - 6, size::small, Weight::bold),
                {area.x, box.center().y}, size::small, Weight::bold, scene.ink(server),
                Anchor::start);
            addBlank(mark, "body", box);
            if (!isBlank) addOwnedKeys(figure, scene, server, grown(box, -1), cell);
        }
        addOmitted(figure, scene.size() - shown, "more server", {area.x, box.center().y},
                   Anchor::start);
    };
    // Room for well over an even share. The fullest row would give away an answer.
    const double share = sizes.keys / static_cast<double>(std::max<std::size_t>(1, scene.size()));
    const double slots = std::clamp(std::ceil(1.5 * share), 2.0, 16.0);
    Panel panel{"owners", {}, draw, PanelKind::extra};
    for (const double lines : {1, 2}) {
        const Size minimum{left + 3 + cell.width * std::ceil(slots / lines),
                           rows * (keyTilePitch * lines + 7)};
        panel.placements.push_back(
            {Dock::center, minimum, {minimum.width + cell.width, minimum.height + 4 * rows}});
    }
    if (!isBlank) panel.frame.legend = movedLegend(scene);
    return panel;
}

ValueTable keyCountTable(const Scene& scene) {
    const protocol::Placement& placement = scene.placement();
    const double keys = std::max(1.0, static_cast<double>(placement.keys->size()));
    ValueTable table{.noun = "server"};
    for (protocol::ServerIndex server = 0; server < scene.size(); ++server)
        table.rows.push_back({{"server", scene.name(server)},
                              scene.label(server),
                              text::grouped(placement.loads[server]),
                              Ink::text,
                              Meter{placement.loads[server] / keys, scene.ink(server)}});
    return table;
}

ValueTable movedKeysTable(const Scene& scene) {
    const protocol::Change& change = *scene.after.change;
    const double share =
        static_cast<double>(change.moved.size()) / std::max<double>(1, change.keyCount);
    ValueTable table;
    table.rows.push_back({"moved", "Keys moved", text::grouped(change.moved.size())});
    table.rows.push_back({{"moved", "scheme"}, "Share of keys", text::percent(share)});
    return table;
}

// The net effect of any number of changes: a key that is back with its old owner has not moved.
protocol::Change movesBetween(const protocol::World& before, const protocol::World& after) {
    if (after.changes == before.changes) return {};
    if (after.changes == before.changes + 1) return *after.change;
    const protocol::Placement& was = *before.placement;
    const protocol::Placement& now = *after.placement;
    const bool hasSameKeys = was.keys->text == now.keys->text;
    std::map<std::string, protocol::KeyIndex> oldKeys;
    for (protocol::KeyIndex key = 0; !hasSameKeys && key < was.keys->size(); ++key)
        oldKeys[was.keys->names.name(key)] = key;
    protocol::Change moves;
    for (protocol::KeyIndex key = 0; key < now.keys->size(); ++key) {
        const auto old = hasSameKeys ? oldKeys.end() : oldKeys.find(now.keys->names.name(key));
        if (!hasSameKeys && old == oldKeys.end()) continue;
        const Symbol from = protocol::nameOf(before, was.owners[hasSameKeys ? key : old->second]);
        const Symbol to = protocol::nameOf(after, now.owners[key]);
        if (from != to) moves.moved.push_back({key, from, to});
    }
    const auto hasArcs = [](const protocol::Placement& one) {
        return one.plan.scheme == protocol::Scheme::ring && one.ring.sorted() &&
               !one.ring.points().empty();
    };
    if (!hasArcs(was) || !hasArcs(now)) return moves;
    std::vector<protocol::ServerIndex> newIndices;
    for (const auto& member : before.members)
        newIndices.push_back(protocol::memberNamed(after, member.name));
    for (const protocol::MovedArc& arc : movedArcs(was.ring, now.ring, newIndices))
        moves.arcs.push_back({arc.from, arc.to});
    return moves;
}

Scene frameScene(const Moment& moment, const ViewState& view) {
    Scene scene = sceneOf(moment, {});
    const auto moves = std::make_shared<protocol::Change>();
    const std::optional<Step> previous = view.previousFrame;
    if (!previous || !moment.history) {
        *moves = movesBetween(scene.before, scene.after);
    } else if (*previous < moment.step) {
        moment.history->visitSteps(
            *previous + 1, *previous + 1,
            [&](Step, const AnyWorld& before, const AnyWorld&, const Events&) {
                *moves = movesBetween(before.as<protocol::World>(), scene.after);
            });
    }
    scene.moves = moves;
    return scene;
}

}  // namespace

bool hasMoved(const Scene& scene, protocol::KeyIndex key) {
    const auto& keys = scene.moves->moved;
    return std::any_of(keys.begin(), keys.end(), [&](const auto& one) { return one.key == key; });
}

std::vector<LegendItem> movedLegend(const Scene& scene) {
    if (scene.moves->moved.empty()) return {};
    return {{"changed owner", [](Mark& mark) {
                 mark.add("box", Box{{-8, -5, 16, 10}, 3}, movedStyle());
             }}};
}

std::vector<double> measureFrame(const Moment& moment) {
    constexpr double maxWidth = 110;
    const Scene scene = sceneOf(moment, {});
    const protocol::Keys& keys = *scene.placement().keys;
    double keyName = scene.isLookup ? textWidth(scene.label(scene.after.lookedUp), size::small) : 0;
    for (protocol::KeyIndex key = 0; key < std::min<std::size_t>(keys.size(), mostDots); ++key)
        keyName = std::max(keyName, textWidth(scene.label(keys.names.name(key)), size::small));
    return {std::min(widestName(scene, size::small), maxWidth), std::min(keyName, maxWidth),
            static_cast<double>(scene.size()), static_cast<double>(keys.size()),
            scene.isLookup ? 1.0 : 0.0};
}

Diagram frameDiagram(const Moment& moment, const ViewState& view) {
    const Scene scene = frameScene(moment, view);
    const std::vector<double> own = measureFrame(moment);
    const auto sizeAt = [&](std::size_t i) { return reservedOr(view, i, own[i]); };
    const FrameSizes sizes{sizeAt(0), sizeAt(1), sizeAt(2), sizeAt(3), sizeAt(4)};
    const protocol::Placement& placement = scene.placement();
    const bool hasRing = protocol::usesRing(placement.plan.scheme);
    const bool namesKeys = placement.keys->size() <= (hasRing ? mostNames : maxOwnerKeys);

    Diagram result{"Each key belongs to one server.",
                   describe(scene.after),
                   {},
                   counted(scene.size(), "server")};
    Panel owners = ownersPanel(scene, sizes, view.isBlank);
    if (hasRing) {
        result.panels.push_back(ringFramePanel(scene, sizes, view.isBlank));
    } else {
        owners.name = "ring";
        owners.kind = namesKeys ? PanelKind::essential : PanelKind::optional;
    }
    result.panels.push_back(std::move(owners));
    result.panels.push_back(valuesPanel("shares", "Keys per server", keyCountTable(scene), view,
                                        namesKeys ? PanelKind::optional : PanelKind::essential));
    Panel details = valuesPanel("details", "Last change", movedKeysTable(scene), view);
    if (scene.isLookup) {
        details.placements = {{Dock::center, {150, 96}, {180, 120}}};
        details.draw = view.isBlank ? blankArea("details") : stillPanel(detailsPanel(scene)).draw;
    }
    result.panels.push_back(std::move(details));
    return result;
}

}  // namespace lockstep::figures::ring
