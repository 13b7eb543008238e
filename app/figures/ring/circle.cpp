// SPDX-License-Identifier: GPL-3.0-or-later
// The ring itself: the arcs in the servers' inks, their points, and what changed hands.
#include <algorithm>
#include <cmath>

#include "figures/ring/scene.h"

namespace lockstep::figures::ring {
namespace {

// More stretches than this cannot be told apart.
constexpr std::size_t mostSectors = 720;
// So few may be long, and change their lengths much.
constexpr std::size_t fewSectors = 60;
// An arc's ends may slide about so far, in degrees.
constexpr int mostSlide = 24;
// A point is drawn as a tick while ticks do not touch.
constexpr std::size_t mostTicks = 240;
constexpr double headRadius = 4.5;
// A name stands on a stretch of the band that is long enough for it.
constexpr double nameSize = size::small;
// With more servers or points than this, there is no room for their names outside.
constexpr std::size_t mostNamesOutside = 12;

std::string keyOf(const std::string& server, const Sector& sector) {
    return server + '_' + std::to_string(sector.number);
}

// The longest piece of a sector without a tick in it: neighbouring arcs of one server are one
// sector, but each of its points has its tick.
std::pair<double, double> withoutTicks(const Scene& scene, const Sector& sector) {
    const auto& points = scene.placement().ring.points();
    std::pair<double, double> whole{sector.from, sector.to};
    if (points.size() > mostTicks) return whole;
    std::vector<double> ends;
    for (const auto& point : points)
        for (const double degrees : {degreesOf(point.position), degreesOf(point.position) + 360})
            if (degrees > sector.from && degrees < sector.to) ends.push_back(degrees);
    std::sort(ends.begin(), ends.end());
    ends.push_back(sector.to);
    std::pair<double, double> longest{sector.from, sector.from};
    double from = sector.from;
    for (const double end : ends) {
        if (end - from > longest.second - longest.first) longest = {from, end};
        from = end;
    }
    return longest;
}

// A name beside the ring, shortened if it would leave the panel.
Part outsideLabel(const Scene& scene, std::string key, const std::string& name, double degrees) {
    const Point outward = onCircle({}, 1, degrees);
    const Point edge = outward * (scene.radius + outsideGap);
    const double room = (scene.circle.width - 2 * std::abs(edge.x)) / (1 + std::abs(outward.x));
    const std::string shown =
        scene.names.shortened(scene.label(name), room, nameSize, Weight::bold);
    const Point middle =
        edge + Point{outward.x * textWidth(shown, nameSize, Weight::bold) / 2, outward.y * 9};
    return words(std::move(key), shown, {middle.x, baselineAt(middle.y, nameSize)}, nameSize,
                 Weight::bold, Ink::text, Anchor::middle);
}

// Adds the label's rectangle to `taken`, unless it overlaps one of them.
bool claim(std::vector<Rect>& taken, const Part& label) {
    const Rect rect = grown(textRect(std::get<Text>(label.shape)), 1);
    const auto covers = [&](const Rect& other) { return overlap(rect, other); };
    if (std::any_of(taken.begin(), taken.end(), covers)) return false;
    taken.push_back(rect);
    return true;
}

// A short name is written on each arc that is long enough. A server that gets none has its name
// outside, at one of its longest arcs, because two colors may look alike.
void addServerNames(Mark& mark, const Scene& scene, std::vector<Sector> sectors) {
    std::vector<bool> named(scene.size());
    for (const Sector& sector : sectors) {
        const std::string name = scene.name(sector.server);
        const double width = textWidth(scene.label(name), nameSize, Weight::bold);
        if (width > 2 * bandHalf - 2) continue;
        const auto [from, to] = withoutTicks(scene, sector);
        if ((to - from) / 180 * 3.14159265 * scene.radius < width + 10) continue;
        const Ink own = scene.ink(sector.server);
        mark.label("name-" + keyOf(name, sector), scene.label(name),
                   onCircle({}, scene.radius, (from + to) / 2), nameSize, Weight::bold,
                   scene.shade(sector.server) == own ? own.on() : Ink::text);
        named[sector.server] = true;
    }
    if (scene.isLookup || scene.size() > mostNamesOutside || labelsPoints(scene)) return;
    std::stable_sort(sectors.begin(), sectors.end(), [](const Sector& a, const Sector& b) {
        return a.to - a.from > b.to - b.from;
    });
    std::vector<Rect> taken;
    for (const Sector& sector : sectors) {
        if (named[sector.server]) continue;
        const std::string name = scene.name(sector.server);
        const double degrees = (sector.from + sector.to) / 2;
        Part label = outsideLabel(scene, "outside-" + name, name, degrees);
        if (!claim(taken, label)) continue;
        named[sector.server] = true;
        mark.add("lead-" + name,
                 segment(onCircle({}, scene.radius + bandHalf, degrees),
                         onCircle({}, scene.radius + outsideGap - 2, degrees)),
                 stroked(Ink::text, 1.2));
        mark.add(std::move(label));
    }
}

void addBand(Figure& figure, const Scene& scene) {
    const auto sectors = sectorsOf(scene.placement(), mostSectors);
    Mark& band = addMark(figure, "ring", Role::decoration, Layer::nodes, scene.center,
                         describe(scene.after));
    const double inner = scene.radius - bandHalf;
    const double outer = scene.radius + bandHalf;
    if (sectors.empty()) band.add("line", Circle{{}, scene.radius}, stroked(Ink::line, 1.5));
    const int pieces = sectors.size() <= fewSectors ? 6 : 0;
    for (const Sector& sector : sectors) {
        const Ink ink = scene.shade(sector.server);
        const bool whole = sector.to - sector.from > 359.9;
        if (whole) {
            band.add("arc0", Circle{{}, scene.radius}, stroked(ink, 2 * bandHalf));
            continue;
        }
        // Of one key as long as its point stands, so that an arc is seen to shrink or to grow. If
        // by much, its corners would cut across the ring on their way: then it is of another
        // length, and fades.
        const int length = static_cast<int>(sector.to - sector.from) / mostSlide;
        band.add(keyOf(scene.name(sector.server), sector) + '/' + std::to_string(length),
                 bandPiece({}, inner, outer, sector.from, sector.to, pieces), filled(ink));
    }
    addServerNames(band, scene, sectors);
    if (hidesOwners(scene)) {
        for (Part& part : band.parts)
            part.reveals = "owner.KEY";
        band.add("unowned", Circle{{}, scene.radius}, stroked(Ink::line, 2 * bandHalf))
            .standsInFor = "owner.KEY";
    }
}

// Each virtual node: a tick across the band, where its server's arc ends.
void addTicks(Figure& figure, const Scene& scene) {
    const auto& points = scene.placement().ring.points();
    if (points.empty() || points.size() > mostTicks) return;
    Mark& mark = addMark(figure, "points", Role::decoration, Layer::nodes, scene.center);
    std::vector<Rect> taken;
    for (std::size_t i = 0; i < points.size(); ++i) {
        const double degrees = degreesOf(points[i].position);
        const std::string name = scene.name(points[i].server);
        const std::string key = name + '_' + std::to_string(points[i].number);
        mark.add(key,
                 segment(onCircle({}, scene.radius - bandHalf - 3, degrees),
                         onCircle({}, scene.radius + bandHalf + 3, degrees)),
                 stroked(Ink::text, points.size() > 80 ? 1 : 1.6));
        if (points.size() > mostHeads) continue;
        mark.add("head-" + key,
                 Circle{onCircle({}, scene.radius + headDistance, degrees), headRadius},
                 outlined(scene.ink(points[i].server), Ink::text, 1.6));
        if (!hidesOwners(scene) || labelsPoints(scene)) continue;
        // The name moves clockwise to clear a lookup's badge and the names of nearby points.
        Part label;
        for (int shift = scene.isLookup ? 10 : 0; shift < 360; shift += 2) {
            label = outsideLabel(scene, "owner-" + key, name, degrees + shift);
            if (claim(taken, label)) break;
        }
        mark.add(std::move(label)).standsInFor = "owner.KEY";
    }
}

// The stretches that have another owner than before the step, outside the band.
void addMovedArcs(Figure& figure, const Scene& scene) {
    const auto& arcs = scene.after.change->arcs;
    if (!scene.isChange || arcs.empty()) return;
    Mark& mark = addMark(figure, "moved-arcs", Role::decoration, Layer::backdrop, scene.center);
    mark.lit = true;
    std::vector<std::pair<double, double>> pieces;
    for (const auto& arc : arcs) {
        const double from = degreesOf(arc.from);
        // A stretch too thin to see still shows that something is there.
        const double to = std::max(degreesOf(arc.to), from + 0.4);
        if (!pieces.empty() && pieces.back().second >= from) {
            pieces.back().second = std::max(pieces.back().second, to);
        } else {
            pieces.emplace_back(from, to);
        }
    }
    const double inner = scene.radius + bandHalf + 2;
    for (const auto& [from, to] : pieces) {
        // Of a key by its place: it comes where it is, and does not fly there from another.
        mark.add("arc" + std::to_string(std::lround(from * 100)) + '-' +
                     std::to_string(std::lround(to * 100)),
                 bandPiece({}, inner, inner + 7, from, std::min(to, from + 359.9)),
                 outlined(Ink::lit, Ink::text, 1.2));
    }
    mark.description =
        revealing("moved", counted(movedArcCount(scene.after), "arc") + " moved to a new owner.");
}

}  // namespace

Ink Scene::ink(Symbol server) const {
    const auto& servers = after.setup->scenario.servers;
    if (const auto found = after.setup->find(after.setup->symbols.text(server)))
        return Ink::series(found->index);
    auto number = static_cast<unsigned>(servers.size());
    for (const auto& member : after.members) {
        if (member.name == server) return Ink::series(number);
        if (!after.setup->find(after.setup->symbols.text(member.name))) ++number;
    }
    return Ink::down;
}

double Scene::degreesInTable(std::uint64_t hash) const {
    const std::size_t entries = placement().table.size();
    return (static_cast<double>(hash % entries) + 0.5) / static_cast<double>(entries) * 360;
}

double Scene::degreesOfKey(protocol::KeyIndex key) const {
    const protocol::Keys& keys = *placement().keys;
    return placement().table.empty() ? degreesOf(keys.placeOf(key))
                                     : degreesInTable(keys.hashes[key]);
}

double Scene::degreesOfKey(std::string_view key) const {
    if (placement().table.empty()) return degreesOf(protocol::positionOfKey(placement(), key));
    return degreesInTable(placement().keys->hashOf(key));
}

void addCircle(Figure& figure, const Scene& scene) {
    addMovedArcs(figure, scene);
    addBand(figure, scene);
    addTicks(figure, scene);
}

void addZero(Figure& figure, const Scene& scene) {
    if (!protocol::usesRing(scene.placement().plan.scheme)) return;
    const auto zero = positionOf(0, protocol::HashKind::number);
    if (labelsPoints(scene) && scene.placement().ring.points().front().position == zero) return;
    constexpr double labelDistance = bandHalf + 20;  // beyond a lookup's arrow
    constexpr double clearance = 4;
    constexpr int maxShift = 20;  // degrees
    std::vector<Rect> taken = textBounds(figure, clearance);
    for (Rect& rect : taken)
        rect = moved(rect, scene.center * -1);
    Mark& mark = addMark(figure, "zero", Role::decoration, Layer::nodes, scene.center);
    const Style dotted = stroked(Ink::text, 1.4, Dash::dotted);
    const Point edge = onCircle({}, scene.radius + bandHalf, 0);
    // The label leans to either side to clear a server's name or a lookup's badge.
    for (int shift = 0; shift <= maxShift; shift = shift < 0 ? -shift : -shift - 2) {
        const Point middle = onCircle({}, scene.radius + labelDistance, shift);
        Part label = words("label", "0", {middle.x, baselineAt(middle.y, nameSize)}, nameSize,
                           Weight::semibold, Ink::text, Anchor::middle);
        if (!claim(taken, label)) continue;
        mark.add("line", segment(edge, middle + unit(edge - middle) * (2 * clearance)), dotted);
        mark.add(std::move(label));
        return;
    }
    mark.add("line", segment(edge, onCircle({}, scene.radius + outsideGap, 0)), dotted);
}

namespace {

using lockstep::ring::HashRing;
using lockstep::ring::Placement;
using lockstep::ring::Scheme;
using lockstep::ring::ServerIndex;

void add(std::vector<Sector>& sectors, const Sector& next) {
    if (next.to <= next.from) return;
    if (!sectors.empty() && sectors.back().server == next.server) {
        sectors.back().to = next.to;
        sectors.back().number = next.number;
    } else {
        sectors.push_back(next);
    }
}

// What one server has on both sides of the top is one stretch, from before it to beyond it.
std::vector<Sector> joinedAtTheTop(std::vector<Sector> sectors) {
    if (sectors.size() < 2 || sectors.front().server != sectors.back().server) return sectors;
    sectors.back().to = 360 + sectors.front().to;
    sectors.back().number = sectors.front().number;
    sectors.erase(sectors.begin());
    return sectors;
}

std::vector<Sector> ofRing(const HashRing& ring) {
    std::vector<lockstep::ring::Point> points = ring.points();
    if (!ring.sorted())
        std::sort(points.begin(), points.end(), [](const auto& a, const auto& b) {
            return a.position != b.position ? a.position < b.position : a.server < b.server;
        });
    std::vector<Sector> sectors;
    double from = 0;
    for (const auto& point : points) {
        add(sectors, {from, degreesOf(point.position), point.server, point.number});
        from = std::max(from, degreesOf(point.position));
    }
    if (!points.empty()) add(sectors, {from, 360, points.front().server, points.front().number});
    return sectors;
}

std::vector<Sector> ofTable(const std::vector<ServerIndex>& table) {
    std::vector<Sector> sectors;
    const double step = 360.0 / static_cast<double>(table.size());
    for (std::size_t i = 0; i < table.size(); ++i) {
        const auto at = static_cast<double>(i);
        add(sectors, {at * step, (at + 1) * step, table[i], static_cast<std::uint32_t>(i)});
    }
    return sectors;
}

// Each of `most` equal stretches for whoever has most of it.
std::vector<Sector> coarser(const std::vector<Sector>& fine, std::size_t most,
                            std::size_t servers) {
    std::vector<Sector> sectors;
    const double step = 360.0 / static_cast<double>(most);
    std::size_t at = 0;
    for (std::size_t i = 0; i < most; ++i) {
        const double from = static_cast<double>(i) * step;
        const double to = from + step;
        std::vector<double> parts(servers, 0.0);
        while (at < fine.size() && fine[at].to <= from)
            ++at;
        for (std::size_t j = at; j < fine.size() && fine[j].from < to; ++j)
            parts[fine[j].server] += std::min(to, fine[j].to) - std::max(from, fine[j].from);
        const auto best = std::max_element(parts.begin(), parts.end());
        add(sectors, {from, to, static_cast<ServerIndex>(best - parts.begin()),
                      static_cast<std::uint32_t>(i)});
    }
    return sectors;
}

// A quarter or less of a circle as one curve.
void curveAlong(Path& path, Point center, double radius, double from, double to) {
    const double radians = (to - from) * 3.14159265358979323846 / 180;
    const double handle = radius * 4.0 / 3.0 * std::tan(radians / 4);
    const Point start = onCircle(center, radius, from);
    const Point end = onCircle(center, radius, to);
    const Point alongStart = onCircle({}, handle, from + 90);
    const Point alongEnd = onCircle({}, handle, to + 90);
    path.curveTo(start + alongStart, end - alongEnd, end);
}

void curvesAlong(Path& path, Point center, double radius, double from, double to, int pieces) {
    for (int i = 0; i < pieces; ++i)
        curveAlong(path, center, radius, from + (to - from) * i / pieces,
                   from + (to - from) * (i + 1) / pieces);
}

}  // namespace

std::vector<Sector> sectorsOf(const Placement& placement, std::size_t most) {
    std::vector<Sector> sectors;
    if (lockstep::ring::usesRing(placement.plan.scheme)) {
        sectors = ofRing(placement.ring);
    } else if (placement.plan.scheme == Scheme::maglev) {
        sectors = ofTable(placement.table);
    }
    if (sectors.size() > most) sectors = coarser(sectors, most, placement.servers.size());
    return joinedAtTheTop(std::move(sectors));
}

Path bandPiece(Point center, double inner, double outer, double from, double to, int pieces) {
    if (pieces == 0) pieces = std::max(1, static_cast<int>(std::ceil((to - from) / 60)));
    Path path;
    path.moveTo(onCircle(center, outer, from));
    curvesAlong(path, center, outer, from, to, pieces);
    path.lineTo(onCircle(center, inner, to));
    curvesAlong(path, center, inner, to, from, pieces);
    return path.close();
}

bool hidesOwners(const Scene& scene) {
    const auto& ring = scene.placement().ring;
    return !ring.empty() && ring.size() <= mostNamesOutside;
}

}  // namespace lockstep::figures::ring
