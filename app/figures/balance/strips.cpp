// SPDX-License-Identifier: GPL-3.0-or-later
// Below the servers: the sums and the picks so far; and of a policy that hashes how it found the
// server: the places behind the hash on the ring, or the entries around the one it points at.
#include <algorithm>

#include "balance/hashing.h"
#include "figures/balance/scene.h"
#include "figures/board.h"

namespace lockstep::figures::balance {
namespace {

constexpr double leastWidth = 32;

std::string sumsOf(const core::World& world) {
    const auto number = [](auto value) { return std::to_string(value); };
    std::string text = number(world.asked) + (world.asked == 1 ? " request" : " requests");
    text += " · " + number(world.open) + " open · " + number(world.finished) + " done · " +
            number(world.failed) + " failed · " + number(world.rejected) + " rejected";
    for (const int percent : {50, 95, 99}) {
        const auto time = world.latencies.percentile(percent);
        if (time) text += " · p" + number(percent) + ' ' + shortDuration(*time);
    }
    return text;
}

std::string briefSumsOf(const core::World& world) {
    std::string text =
        std::to_string(world.open) + " open · " + std::to_string(world.finished) + " done";
    if (world.failed > 0) text += " · " + std::to_string(world.failed) + " failed";
    if (world.rejected > 0) text += " · " + std::to_string(world.rejected) + " rejected";
    return text;
}

// Wide enough for the longest name and the last number.
double pickWidth(const Scene& scene) {
    double most = textWidth(std::to_string(scene.after.picked), size::label);
    for (std::size_t i = 0; i < scene.size(); ++i)
        most = std::max(most, textWidth(scene.name(serverAt(i)), size::label, Weight::semibold));
    return std::clamp(most + 12, leastWidth, 3 * leastWidth);
}

std::string nameIn(const Scene& scene, ServerId id, double width) {
    return scene.names.shortened(scene.name(id), width - cellPadding, size::label,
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
        cell.id = "pick/" + std::to_string(number + 1);
        cell.description = "Pick " + std::to_string(number + 1) + " was " + scene.name(id) + '.';
        cell.top = {std::to_string(number + 1), Ink::muted};
        cell.bottom = {nameIn(scene, id, width), Ink::text, Scene::ink(id), true};
        cell.lit = number >= scene.before.picked;
        cells.push_back(std::move(cell));
    }
    return cells;
}

}  // namespace

void addTotals(Figure& figure, const Scene& scene, const Rect& area) {
    const std::string text = scene.brief ? briefSumsOf(scene.after) : sumsOf(scene.after);
    Mark& mark = addMark(figure, "totals", Role::note, Layer::labels, area.corner(), text + '.');
    // In a brief picture they share a line with the strip's title.
    mark.write("totals", elided(text, area.width, size::label, Weight::medium),
               scene.brief ? Point{area.width, 32} : Point{0, 12}, size::label, Weight::medium,
               Ink::text, scene.brief ? Anchor::end : Anchor::start);
    const double width = pickWidth(scene);
    const auto room = static_cast<std::size_t>(area.width / width);
    addStrip(figure, "PICKS", picksOf(scene, room, width), {area.x, area.y + 20, area.width, 66},
             width);
}

namespace {

using core::Policy;

constexpr double cellWidth = 52;

bool isRing(Policy policy) { return policy == Policy::ringHash || policy == Policy::boundedHash; }

StripCell cellOf(const Scene& scene, std::size_t number, const std::string& above, ServerId id) {
    StripCell cell;
    cell.id = "lookup/" + std::to_string(number);
    cell.top = {above, Ink::muted};
    cell.bottom = {nameIn(scene, id, cellWidth), Ink::text, Scene::ink(id), true};
    cell.description = scene.name(id) + (above.empty() ? "." : ": " + above + '.');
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
        std::string above;
        if (!found) {
            found = id == pick.server;
            const bool usable = scene.usable(scene.before, id);
            above = found ? "✓" : usable ? "full" : "out";
        }
        cells.push_back(cellOf(scene, i, above, id));
        cells.back().lit = above == "✓";
        if (!cells.back().lit) cells.back().bottom.bold = false;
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
        cells.push_back(cellOf(scene, i, std::to_string(at), serverAt(lookup.table[at])));
        cells.back().lit = at == entry;
        if (!cells.back().lit) cells.back().bottom.bold = false;
    }
    return cells;
}

}  // namespace

double lookupHeight(const Scene& scene) {
    const Policy policy = scene.after.settings.policy;
    return isRing(policy) || policy == Policy::maglev ? 84 : 0;
}

void addLookup(Figure& figure, const Scene& scene, const Rect& area) {
    if (area.height == 0 || scene.picks.empty() || !scene.after.lookup.value) return;
    const Pick& pick = scene.picks.back();
    const bool ring = isRing(scene.after.settings.policy);
    if (ring == scene.after.lookup.value->ring.empty()) return;
    const auto room = static_cast<std::size_t>(area.width / cellWidth);
    const std::string client = pick.client.empty() ? "NOBODY" : "“" + pick.client + "”";
    Figure strip;
    if (ring) {
        addStrip(strip, "ON THE RING FROM THE HASH OF " + client + " ON →",
                 walked(scene, pick, room), area, cellWidth);
    } else {
        const auto& lookup = *scene.after.lookup.value;
        addStrip(strip,
                 "THE HASH OF " + client + " MOD " + std::to_string(lookup.table.size()) + " = " +
                     std::to_string(core::entryOf(pick.client, lookup)),
                 entries(scene, pick, room), area, cellWidth);
    }
    strip.marks.front().id = "lookup/header";
    figure.marks.insert(figure.marks.end(), strip.marks.begin(), strip.marks.end());
}

}  // namespace lockstep::figures::balance
