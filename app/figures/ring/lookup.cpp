// SPDX-License-Identifier: GPL-3.0-or-later
// A look-up on the ring: from the key's hash clockwise to the point that was found, on past what
// does not count, and to each holder in turn. In the middle stands the way in words, a line for
// each thing it comes to; else the scheme and its rule.
#include <algorithm>
#include <cmath>

#include "figures/ring/scene.h"
#include "ring/lookup.h"
#include "ring/schemes.h"

namespace lockstep::figures::ring {
namespace {

using protocol::Stop;
using protocol::StopKind;

constexpr double walkOut = bandHalf + 9;    // from the ring's line outwards
constexpr double badgeOut = bandHalf + 24;  // the numbers of the holders
// Crosses of points that are passed over, and numbers, keep so many pixels between them.
constexpr double crossApart = 10;
constexpr double badgeApart = 2 * badgeRadius + 2;
constexpr double mostKeyWidth = 90;

// The walk in degrees, unrolled: each stop further on than the one before it.
class Walk {
public:
    Walk(const Scene& scene, double start) : scene_(scene), start_(start), end_(start) {}

    void go(Mark& mark, const Stop& stop) {
        const std::size_t size = listSize();
        if (stop.kind == StopKind::full || stop.kind == StopKind::passed) {
            for (std::size_t i = 0; i < stop.count; ++i)
                pass(mark, further((stop.at + i) % size));
            return;
        }
        end_ = further(stop.at);
        if (stop.kind == StopKind::landing) return;
        found_.emplace_back(end_, stop.server);
    }

    // The way so far, and each holder's number beside its point.
    void draw(Mark& mark) const {
        const double sweep = std::max(end_ - start_, 0.5);
        const double radius = scene_.radius + walkOut;
        mark.add("walk", Arc{{}, radius, start_, sweep}, stroked(Ink::request, 2.5));
        const double tip = start_ + sweep;
        mark.add("tip", arrowHead(onCircle({}, radius, tip), onCircle({}, 1, tip + 90), 9, 10),
                 filled(Ink::request));
        double last = -1e9;
        const double apart = degreesAlong(badgeApart, badgeOut);
        for (std::size_t i = 0; i < found_.size(); ++i) {
            const auto& [degrees, server] = found_[i];
            last = std::max(degrees, last + apart);
            const std::string key = std::to_string(i + 1);
            const Point badge = onCircle({}, scene_.radius + badgeOut, last);
            mark.add("thread" + key,
                     segment(onCircle({}, scene_.radius - bandHalf, degrees),
                             onCircle({}, radius, degrees)),
                     stroked(Ink::text, 2));
            if (last > degrees)
                mark.add("lead" + key, segment(onCircle({}, radius, degrees), badge),
                         stroked(Ink::text, 1));
            addBadge(mark, "stop" + key, badge, static_cast<unsigned>(i + 1), scene_.ink(server));
        }
    }

private:
    std::size_t listSize() const {
        const auto& table = scene_.placement().table;
        return table.empty() ? scene_.placement().ring.size() : table.size();
    }

    double degreesOf(std::size_t at) const {
        const auto& placement = scene_.placement();
        if (!placement.table.empty()) return scene_.degreesOf(at);
        return ring::degreesOf(placement.ring.points()[at].position);
    }

    double further(std::size_t at) const {
        double degrees = degreesOf(at);
        while (degrees < end_ - 1e-9)
            degrees += 360;
        return degrees;
    }

    double degreesAlong(double pixels, double out) const {
        return pixels / (scene_.radius + out) * 180 / 3.14159265358979;
    }

    void pass(Mark& mark, double degrees) {
        end_ = degrees;
        if (degrees < lastCross_ + degreesAlong(crossApart, walkOut)) return;
        lastCross_ = degrees;
        mark.add("passed" + std::to_string(crosses_++),
                 crossGlyph(onCircle({}, scene_.radius + walkOut, degrees), 5),
                 stroked(Ink::text, 1.6));
    }

    const Scene& scene_;
    double start_;
    double end_;
    double lastCross_ = -1e9;
    int crosses_ = 0;
    std::vector<std::pair<double, protocol::ServerIndex>> found_;
};

std::uint64_t hashOfLookedUp(const Scene& scene) {
    return protocol::hashOfKey(scene.name(scene.after.lookedUp),
                               protocol::keyHash(scene.placement().plan));
}

bool isWalked(const Scene& scene) {
    const auto& placement = scene.placement();
    return !placement.table.empty() || (!placement.ring.empty() && placement.ring.sorted());
}

}  // namespace

Rect lookupPlate(const Scene& scene) {
    const std::string text =
        elided(scene.name(scene.after.lookedUp), mostKeyWidth, size::label, Weight::bold);
    const double width = textWidth(text, size::label, Weight::bold) + 12;
    const double inwards = bandHalf + 26 + width / 4;
    return around(scene.at(scene.degreesOf(hashOfLookedUp(scene)), -inwards), {width, 19});
}

void addLookup(Figure& figure, const Scene& scene) {
    if (!scene.isLookup) return;
    const std::string key = scene.name(scene.after.lookedUp);
    const double start = scene.degreesOf(hashOfLookedUp(scene));
    const auto stops = protocol::stopsSoFar(scene.after);
    Mark& mark = addMark(figure, "lookup", Role::decoration, Layer::packets, scene.center,
                         key + (stops.empty() ? " has no owner." : " is looked up."));
    mark.lit = true;
    for (const Stop& stop : stops)
        if (stop.kind == StopKind::owner)
            mark.description = key + " belongs to " + scene.name(stop.server) + '.';
    if (isWalked(scene))
        mark.add("stem",
                 segment(onCircle({}, scene.radius - bandHalf - 8, start),
                         onCircle({}, scene.radius + walkOut, start)),
                 stroked(Ink::request, 2));
    if (stops.size() > 1 && isWalked(scene)) {
        Walk walk(scene, start);
        for (std::size_t i = 1; i < stops.size(); ++i)
            walk.go(mark, stops[i]);
        walk.draw(mark);
    }
    const Point dot = onCircle({}, scene.radius - bandHalf - 11, start);
    mark.add("key", Circle{dot, 6}, outlined(Ink::request, Ink::ground, 2));
    const Rect plate = moved(lookupPlate(scene), scene.center * -1);
    const Point label = plate.center();
    const std::string text = elided(key, mostKeyWidth, size::label, Weight::bold);
    mark.add("plate", Box{plate, 6}, outlined(Ink::panel, Ink::request, 1.2));
    mark.label("label", text, label, size::label, Weight::bold, Ink::text);
}

namespace {

using protocol::Scheme;
using protocol::Stop;
using protocol::StopKind;

constexpr double lineHeight = 19;
constexpr double keysDepth = 32;
constexpr double wayHeight = 126;

// A line of the way: the number of the holder that it finds, or none.
struct Line {
    unsigned holder = 0;
    std::string text;
    protocol::ServerIndex server = protocol::noServer;
    bool passed = false;
};

// Hundredths of a percent, cut off as the sentences have them.
std::string percentRound(protocol::Position place) {
    const std::uint64_t hundredths = (place >> 32) * 10'000 >> 32;
    return std::to_string(hundredths / 100) + '.' +
           std::to_string(hundredths % 100 + 100).substr(1) + " %";
}

std::string hashLine(const Scene& scene, const std::string& key) {
    const auto& placement = scene.placement();
    const auto hash = protocol::hashOfKey(key, protocol::keyHash(placement.plan));
    switch (placement.plan.scheme) {
        case Scheme::ring:
        case Scheme::bounded:
            return "at " + percentRound(protocol::positionOf(hash, placement.keys->hash)) +
                   " of the ring";
        case Scheme::mod: return "hash mod " + std::to_string(scene.size());
        case Scheme::jump: return "hash, then jumps ahead";
        case Scheme::maglev:
            return "hash mod " + std::to_string(placement.table.size()) + " = entry " +
                   std::to_string(hash % placement.table.size());
        case Scheme::rendezvous: return "a score with each server";
    }
    return "";
}

std::string landingText(const Scene& scene, const Stop& stop, const std::string& key) {
    const auto& placement = scene.placement();
    const std::string server = scene.name(stop.server);
    switch (placement.plan.scheme) {
        case Scheme::ring:
        case Scheme::bounded:
            return server + ", point " + std::to_string(placement.ring.points()[stop.at].number);
        case Scheme::maglev: return server + ", entry " + std::to_string(stop.at);
        case Scheme::mod:
        case Scheme::jump: return server + ", number " + std::to_string(stop.server);
        case Scheme::rendezvous: {
            const auto score =
                protocol::rendezvousScore(placement.servers[stop.server].name, key) >> 32;
            return server + ", score " + std::to_string(score * 1000 >> 32) + " of 1000";
        }
    }
    return server;
}

std::string passedText(const Scene& scene, const Stop& stop) {
    const bool table = scene.placement().plan.scheme == Scheme::maglev;
    const std::string what =
        counted(stop.count, table ? "entry" : "point", table ? "entries" : "points");
    return what + (stop.kind == StopKind::full ? " of full servers" : " of a holder");
}

std::vector<Line> linesOf(const Scene& scene, const std::string& key) {
    std::vector<Line> lines;
    unsigned holder = 0;
    std::string buckets;
    for (const Stop& stop : protocol::stopsSoFar(scene.after)) {
        switch (stop.kind) {
            case StopKind::hash: lines.push_back({0, hashLine(scene, key)}); break;
            case StopKind::bucket:
                if (buckets.empty()) lines.push_back({});
                buckets += (buckets.empty() ? "buckets " : " → ") + std::to_string(stop.at);
                lines.back().text = buckets;
                break;
            case StopKind::landing:
                lines.push_back({0, landingText(scene, stop, key), stop.server});
                break;
            case StopKind::owner:
                ++holder;
                // The point that was found is the owner's, unless full ones were passed.
                if (!lines.empty() && lines.back().server == stop.server) {
                    lines.back().holder = holder;
                } else {
                    lines.push_back({holder, landingText(scene, stop, key), stop.server});
                }
                break;
            case StopKind::full:
            case StopKind::passed:
                lines.push_back({0, passedText(scene, stop), protocol::noServer, true});
                break;
            case StopKind::replica:
                lines.push_back({++holder, landingText(scene, stop, key), stop.server});
                break;
        }
    }
    return lines;
}

// A line about a server begins with its name.
std::string withShortName(const Scene& scene, const Line& line, double width) {
    if (line.server == protocol::noServer) return line.text;
    const std::string name = scene.name(line.server);
    const std::string rest = line.text.substr(name.size());
    const double room = width - textWidth(rest, size::label, Weight::medium);
    return scene.names.shortened(name, room, size::label, Weight::medium) + rest;
}

void addLine(Mark& mark, const Scene& scene, const Line& line, std::size_t number, double y,
             double width) {
    const std::string id = std::to_string(number);
    const std::string text =
        elided(withShortName(scene, line, width - 23), width - 23, size::label, Weight::medium);
    const Ink ink = line.passed ? Ink::muted : Ink::text;
    const double left = isWide(scene) ? -width / 2 : 0;
    if (line.holder != 0) {
        addBadge(mark, "badge" + id, {left + 8, y}, line.holder, scene.ink(line.server));
    } else if (line.passed) {
        mark.add("passed" + id, crossGlyph({left + 8, y}, 5), stroked(Ink::muted, 1.6));
    }
    mark.label("line" + id, text, {left + 24, y}, size::label, Weight::medium, ink, Anchor::start);
}

// In the middle of a large ring, else below the shares.
Rect wayBox(const Scene& scene) {
    if (isWide(scene)) return around(scene.center, {1.2 * scene.radius, 1.2 * scene.radius});
    const Rect& area = scene.shares;
    return {area.x, area.bottom() - below(scene), area.width, below(scene)};
}

void addRule(Figure& figure, const Scene& scene) {
    Mark mark = markAt("scheme", Role::note, Layer::labels, scene.center, describe(scene.after));
    // Within the keys, which lie inside the band; a small ring has its name alone.
    const double room = std::min(1.2 * scene.radius, 2 * (scene.radius - bandHalf - keysDepth));
    mark.write("title", schemeTitle(scene.after), {0, -8},
               scene.brief ? size::heading : size::title, Weight::bold, Ink::text, Anchor::middle);
    double y = 12;
    const auto line = [&](const char* key, const std::string& text) {
        if (textWidth(text, size::label) > room) return;
        if (scene.brief && scene.placement().keys->size() <= mostNames) return;
        mark.write(key, text, {0, y}, size::label, Weight::regular, Ink::muted, Anchor::middle);
        y += 18;
    };
    line("rule", schemeRule(scene.after));
    line("keys", counted(scene.placement().keys->size(), "key", "keys"));
    figure.marks.push_back(std::move(mark));
}

}  // namespace

void addBadge(Mark& mark, const std::string& key, Point at, unsigned number, Ink ink) {
    mark.add(key, Circle{at, badgeRadius}, outlined(ink, Ink::ground, 1.5));
    mark.label(key + "-number", std::to_string(number), at, size::small, Weight::bold, ink.on());
}

void addWay(Figure& figure, const Scene& scene) {
    const std::string key = scene.name(scene.after.lookedUp);
    auto lines = linesOf(scene, key);
    const bool crashes = scene.after.has(protocol::Flaw::emptyRing) &&
                         protocol::usesRing(scene.placement().plan.scheme);
    if (scene.size() == 0)
        lines.push_back({0, crashes ? "reads past the end" : "there is no server"});
    const Rect box = wayBox(scene);
    const double room = box.width;
    const bool wide = isWide(scene);
    const auto fitting = static_cast<std::size_t>(std::max(2.0, box.height / lineHeight - 1));
    // Where room is scarce, the sentence below the picture says where the key lies.
    if (!wide && lines.size() > fitting) lines.erase(lines.begin());
    if (lines.size() > fitting) {
        lines.resize(fitting - 1);
        lines.push_back({0, "and so on"});
    }
    Mark& mark = addMark(figure, "way", Role::note, Layer::labels);
    // In the middle of the ring around its centre, beside it under the list of servers.
    mark.place = wide ? box.center() : Point{box.x, box.center().y};
    mark.lit = true;
    double width = 0;
    for (const Line& line : lines)
        width = std::max(width, textWidth(line.text, size::label, Weight::medium) + 24);
    width = std::min(width, room);
    const double height = lineHeight * static_cast<double>(lines.size());
    double y = wide ? -height / 2 + 2 : 14 - box.height / 2;
    mark.write("key", elided(key, room, size::heading, Weight::bold), {0, y}, size::heading,
               Weight::bold, Ink::text, wide ? Anchor::middle : Anchor::start);
    mark.description = key + ':';
    for (std::size_t i = 0; i < lines.size(); ++i) {
        y += lineHeight;
        addLine(mark, scene, lines[i], i, y, width);
        mark.description += (i == 0 ? " " : "; ") + lines[i].text;
    }
    mark.description += '.';
}

bool isWide(const Scene& scene) { return scene.radius >= 170; }

double below(const Scene& scene) {
    return scene.isLookup && !isWide(scene) ? wayHeight : movedHeight;
}

void addMiddle(Figure& figure, const Scene& scene) {
    if (scene.isLookup && !scene.brief) addWay(figure, scene);
    if (!scene.isLookup || !(isWide(scene) || scene.brief)) addRule(figure, scene);
}

}  // namespace lockstep::figures::ring
