// SPDX-License-Identifier: GPL-3.0-or-later
// The panels below the graph: recent picks, totals, and the part of the ring or of Maglev's table
// that led to the server.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "balance/hashing.h"
#include "figures/balance/scene.h"
#include "figures/card.h"
#include "figures/cells.h"
#include "figures/table.h"

namespace lockstep::figures::balance {
namespace {

constexpr double leastWidth = 32;
constexpr Size stripSize{340, 68};

// A narrow panel keeps the median and the tail.
std::vector<Note> totalsOf(const core::World& world, bool isNarrow) {
    std::vector<Note> totals{{std::to_string(world.failed) + " failed", Ink::muted, "failed"}};
    const auto addLatency = [&](const char* fact, int percent) {
        const auto time = world.latencies.percentile(percent);
        const std::string title = std::string(fact) + (isNarrow ? ": " : " latency: ");
        if (time && time->count() > 0)
            totals.push_back({title + shortDuration(*time), Ink::muted, fact});
    };
    if (world.rejected > 0)
        totals.push_back({std::to_string(world.rejected) + " rejected", Ink::no, "rejected"});
    addLatency("p50", 50);
    if (!isNarrow) addLatency("p95", 95);
    addLatency("p99", 99);
    totals.push_back({text::count(world.asked, "request"), Ink::muted, "requests"});
    if (isNarrow) addLatency("p95", 95);
    return totals;
}

// Wide enough for the longest name and the last number.
double pickWidth(const Scene& scene) {
    double most = textWidth(std::to_string(scene.after.picked), size::label);
    for (std::size_t i = 0; i < scene.size(); ++i)
        most = std::max(most, textWidth(scene.label(serverAt(i)), size::label, Weight::semibold));
    return std::clamp(most + 12, leastWidth, 5 * leastWidth);
}

std::string nameIn(const Scene& scene, ServerId id, double width) {
    return scene.names.shortened(scene.label(id), width - cellPadding, size::label,
                                 Weight::semibold);
}

std::vector<StripCell> picksOf(const Scene& scene, std::size_t room, double width) {
    const core::World& world = scene.after;
    std::vector<StripCell> cells;
    const std::size_t kept = std::min(world.picks.size(), room);
    for (std::size_t i = 0; i < kept; ++i) {
        const std::uint64_t number = world.picked - kept + i;
        const ServerId id{world.picks[number % core::picksKept]};
        StripCell cell;
        cell.id = {"pick", number + 1};
        cell.description = "Pick " + std::to_string(number + 1) + " was " + scene.label(id) + '.';
        cell.top = {std::to_string(number + 1), Ink::muted};
        cell.bottom = {nameIn(scene, id, width), Ink::text, Scene::ink(id), true};
        cell.lit = number >= scene.before.picked;
        cells.push_back(std::move(cell));
    }
    return cells;
}

void addPicks(Figure& figure, const Scene& scene, const Rect& area) {
    const double width = pickWidth(scene);
    const auto room = static_cast<std::size_t>(area.width / width);
    const std::vector<StripCell> cells = picksOf(scene, room, width);
    addStrip(figure, "RECENT PICKS", cells, area, width);
    addOmitted(figure, scene.after.picked - cells.size(), "earlier pick",
               {area.right(), area.y + 8});
}

using core::Policy;

double lookupWidth(const Scene& scene) { return std::max(52.0, pickWidth(scene)); }

bool isRing(Policy policy) { return policy == Policy::ringHash || policy == Policy::boundedHash; }

StripCell cellOf(const Scene& scene, std::size_t number, const std::string& above, ServerId id,
                 bool wins) {
    StripCell cell;
    cell.id = {"lookup", number};
    cell.top = {above, Ink::muted};
    cell.bottom = {nameIn(scene, id, lookupWidth(scene)), Ink::text, Scene::ink(id), wins};
    cell.lit = wins;
    cell.description = scene.label(id) + (above.empty() ? "." : ": " + above + '.');
    return cell;
}

// The points from the hash on, to the winner and a few beyond.
std::vector<StripCell> walked(const Scene& scene, const Pick& pick, std::size_t room) {
    const ring::HashRing& ring = scene.after.lookup.value->ring;
    std::vector<StripCell> cells;
    std::size_t at = ring.find(core::placeOf(pick.client));
    bool found = false;
    for (std::size_t i = 0; i < std::min(room, ring.size()); ++i) {
        const ServerId id = serverAt(ring.points()[at].server);
        const bool wins = !found && id == pick.server;
        const char* skipped = scene.usable(scene.before, id) ? "full" : "out";
        cells.push_back(cellOf(scene, i, wins ? "✓" : found ? "" : skipped, id, wins));
        found = found || wins;
        at = at + 1 < ring.size() ? at + 1 : 0;
    }
    return cells;
}

// The entry in the middle of its neighbours.
std::vector<StripCell> entries(const Scene& scene, const Pick& pick, std::size_t room) {
    const core::Lookup& lookup = *scene.after.lookup.value;
    const std::size_t size = lookup.table.size();
    const std::size_t count = std::min(room, size);
    const std::size_t entry = core::entryOf(pick.client, lookup);
    const std::size_t first = (entry + size - count / 2) % size;
    std::vector<StripCell> cells;
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t at = (first + i) % size;
        cells.push_back(
            cellOf(scene, i, std::to_string(at), serverAt(lookup.table[at]), at == entry));
    }
    return cells;
}

void addLookup(Figure& figure, const Scene& scene, const Rect& area) {
    if (scene.picks.empty() || !scene.after.lookup.value) return;
    const Pick& pick = scene.picks.back();
    const bool ring = isRing(scene.after.settings.policy);
    if (ring == scene.after.lookup.value->ring.empty()) return;
    const double cellWidth = lookupWidth(scene);
    const auto room = static_cast<std::size_t>(area.width / cellWidth);
    const std::string client = "“" + scene.after.setup->label(pick.client) + "”";
    const std::size_t header = figure.marks.size();
    if (ring) {
        addStrip(figure, "CLOCKWISE FROM THE HASH OF " + client + " →", walked(scene, pick, room),
                 area, cellWidth);
    } else {
        const auto& lookup = *scene.after.lookup.value;
        addStrip(figure,
                 "THE HASH OF " + client + " MOD " + std::to_string(lookup.table.size()) + " = " +
                     std::to_string(core::entryOf(pick.client, lookup)),
                 entries(scene, pick, room), area, cellWidth);
    }
    figure.marks[header].id = {"lookup", "header"};
}

}  // namespace

Panel picksPanel(const Scene& scene) {
    return {"picks",
            {{Dock::bottom, stripSize}},
            [scene](Figure& figure, const Rect& area) { addPicks(figure, scene, area); },
            PanelKind::optional};
}

Panel totalsPanel(const Scene& scene) {
    const core::World& world = scene.after;
    return {"totals",
            {{Dock::bottom, {stripSize.width, 18}}},
            [&world](Figure& figure, const Rect& area) {
                addTotals(figure, totalsOf(world, area.width < 600), area);
            },
            PanelKind::optional};
}

std::optional<Panel> lookupPanel(const Scene& scene) {
    const Policy policy = scene.after.settings.policy;
    if (!isRing(policy) && policy != Policy::maglev) return std::nullopt;
    return Panel{"lookup",
                 {{Dock::bottom, stripSize}},
                 [scene](Figure& figure, const Rect& area) { addLookup(figure, scene, area); },
                 PanelKind::optional};
}

}  // namespace lockstep::figures::balance
