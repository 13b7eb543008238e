// SPDX-License-Identifier: GPL-3.0-or-later
// A lookup on the ring: from the key's hash clockwise to the point that was found, past skipped
// points, and to each holder in turn. Also the same route as text, and the title in the ring.
#include <fmt/format.h>

#include <algorithm>

#include "figures/ring/scene.h"
#include "ring/lookup.h"
#include "ring/positions.h"
#include "ring/schemes.h"
#include "ring/write.h"

namespace lockstep::figures::ring {
namespace {

using protocol::Stop;
using protocol::StopKind;

constexpr double walkOut = bandHalf + 9;    // from the ring's line outwards
constexpr double badgeOut = bandHalf + 21;  // the numbers of the holders
// Crosses of points that are passed over, and numbers, keep so many pixels between them.
constexpr double crossApart = 10;
constexpr double badgeApart = 2 * badgeRadius + 2;
constexpr double mostKeyWidth = 130;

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
        if (!placement.table.empty()) return scene_.degreesInTable(at);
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

bool isWalked(const Scene& scene) {
    const auto& placement = scene.placement();
    return !placement.table.empty() || (!placement.ring.empty() && placement.ring.sorted());
}

}  // namespace

Rect lookupPlate(const Scene& scene) {
    const std::string text =
        elided(scene.label(scene.after.lookedUp), mostKeyWidth, size::label, Weight::bold);
    const double width = textWidth(text, size::label, Weight::bold) + 12;
    const double inwards = bandHalf + 26 + width / 4;
    return around(scene.at(scene.degreesOfKey(scene.name(scene.after.lookedUp)), -inwards),
                  {width, 19});
}

void addLookup(Figure& figure, const Scene& scene) {
    if (!scene.isLookup) return;
    const std::string key = scene.name(scene.after.lookedUp);
    const double start = scene.degreesOfKey(key);
    const auto stops = protocol::stopsSoFar(scene.after);
    Mark& mark = addMark(figure, "lookup", Role::decoration, Layer::packets, scene.center,
                         stops.empty() ? key + " has no owner." : "Looking up " + key + '.');
    mark.lit = true;
    for (const Stop& stop : stops)
        if (stop.kind == StopKind::owner) mark.description = describeKey(scene, key, stop.server);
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
    const std::string text = elided(scene.label(key), mostKeyWidth, size::label, Weight::bold);
    mark.add("plate", Box{plate, 6}, outlined(Ink::panel, Ink::request, 1.2));
    mark.label("label", text, label, size::label, Weight::bold, Ink::text);
}

namespace {

using protocol::Scheme;

constexpr double lineHeight = 19;
constexpr double keysDepth = 32;

// A line of the route. One about a server has the server's name before its text.
struct Line {
    unsigned holder = 0;  // from 1, if the server holds a replica
    std::string text;
    protocol::ServerIndex server = protocol::noServer;
    bool passed = false;
};

// Rounded down, as in the narration.
std::string percentRound(protocol::Position place) {
    const std::uint64_t hundredths = (place >> 32) * 10'000 >> 32;
    return fmt::format("{}.{:02}%", hundredths / 100, hundredths % 100);
}

std::string hashLine(const Scene& scene, const std::string& key) {
    const auto& placement = scene.placement();
    const auto hash = placement.keys->hashOf(key);
    switch (placement.plan.scheme) {
        case Scheme::ring:
        case Scheme::bounded:
            if (isLaidOutByHand(placement))
                return "at position " +
                       protocol::positionText(positionOfKey(placement, key), placement.plan.points);
            return "at " + percentRound(positionOfKey(placement, key)) + " of the ring";
        case Scheme::mod: return "hash mod " + std::to_string(scene.size());
        case Scheme::jump: return "hash seeds the jumps";
        case Scheme::maglev:
            return "hash mod " + std::to_string(placement.table.size()) + " = entry " +
                   std::to_string(hash % placement.table.size());
        case Scheme::rendezvous: return "one score per server";
    }
    return "";
}

std::string landingText(const Scene& scene, const Stop& stop, const std::string& key) {
    const auto& placement = scene.placement();
    switch (placement.plan.scheme) {
        case Scheme::ring:
        case Scheme::bounded:
            return ", point " + std::to_string(placement.ring.points()[stop.at].number);
        case Scheme::maglev: return ", entry " + std::to_string(stop.at);
        case Scheme::mod:
        case Scheme::jump: return ", number " + std::to_string(stop.server);
        case Scheme::rendezvous: {
            const auto score = protocol::rendezvousScore(placement.servers[stop.server].name,
                                                         placement.keys->scoredText(key)) >>
                               32;
            return ", score " + std::to_string(score * 1000 >> 32) + " of 1000";
        }
    }
    return "";
}

std::string passedText(const Scene& scene, const Stop& stop) {
    const bool table = scene.placement().plan.scheme == Scheme::maglev;
    const std::string what =
        table ? counted(stop.count, "entry", "entries") : counted(stop.count, "point");
    return what + (stop.kind == StopKind::full ? " skipped (full)" : " skipped");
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

std::string fullText(const Scene& scene, const Line& line) {
    return (line.server == protocol::noServer ? "" : scene.label(line.server)) + line.text;
}

// The line, or only its server's name; empty if it does not fit and names no server.
std::string fittedText(const Scene& scene, const Line& line, double width) {
    const std::string text = fullText(scene, line);
    if (textWidth(text, size::label, Weight::medium) <= width) return text;
    if (line.server == protocol::noServer) return "";
    return scene.names.shortened(scene.label(line.server), width, size::label, Weight::medium);
}

}  // namespace

void addBadge(Mark& mark, const std::string& key, Point at, unsigned number, Ink ink) {
    mark.add(key, Circle{at, badgeRadius}, outlined(ink, Ink::ground, 1.5));
    mark.label(key + "-number", std::to_string(number), at, size::small, Weight::bold, ink.on());
}

void addRoute(Figure& figure, const Scene& scene, const Rect& area) {
    constexpr double indent = 22;
    const std::string key = scene.name(scene.after.lookedUp);
    auto lines = linesOf(scene, key);
    const bool usesRing = protocol::usesRing(scene.placement().plan.scheme);
    const bool crashes = usesRing && scene.after.has(protocol::Flaw::emptyRing);
    if (scene.size() == 0) lines.push_back({0, crashes ? "reads past the end" : "no servers"});
    std::vector<std::string> steps;
    steps.reserve(lines.size());
    for (const Line& line : lines)
        steps.push_back(fullText(scene, line));
    const std::string route = ": " + text::join(steps, "; ");
    Mark& mark = addMark(figure, "way", Role::note, Layer::labels, area.corner(),
                         key + (usesRing ? revealing("trace", route) : route) + '.');
    mark.lit = true;
    mark.write("key", elided(scene.label(key), area.width, size::heading, Weight::bold), {0, 14},
               size::heading, Weight::bold, Ink::text);

    const double width = area.width - indent;
    std::erase_if(lines, [&](const Line& line) { return fittedText(scene, line, width).empty(); });
    const auto fitting = static_cast<std::size_t>(area.height / lineHeight) - 1;
    // The hash goes first, because the caption also says where the key lies.
    if (lines.size() > fitting && lines.front().holder == 0) lines.erase(lines.begin());
    if (lines.size() > fitting) {
        const std::string rest = std::to_string(lines.size() + 1 - fitting) + " more";
        lines.resize(fitting - 1);
        lines.push_back({0, rest});
    }
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const Line& line = lines[i];
        const std::string id = std::to_string(i);
        const Point sign{badgeRadius, 10 + lineHeight * static_cast<double>(i + 1)};
        if (line.holder != 0)
            addBadge(mark, "badge" + id, sign, line.holder, scene.ink(line.server));
        if (line.passed) mark.add("passed" + id, crossGlyph(sign, 5), stroked(Ink::muted, 1.6));
        mark.label("line" + id, fittedText(scene, line, width), {indent, sign.y}, size::label,
                   Weight::medium, line.passed ? Ink::muted : Ink::text, Anchor::start);
    }
}

namespace {

// Where the latest write is, and whether this step's lookup found it.
void addWriteStatus(Figure& figure, const Scene& scene) {
    const protocol::World& world = scene.after;
    const bool isRead =
        scene.isLookup && world.lookedUp == world.write.key && !world.trace.next.running;
    const bool isHit = ownerHasWrite(world);
    const std::string key = scene.label(world.write.key);
    const std::string place = "on " + writeHolders(world);
    Mark& mark = addMark(figure, "scheme", Role::note, Layer::labels, scene.center,
                         key + " is stored " + place + '.');
    const std::string title = !isRead ? key : isHit ? "Hit" : "Miss";
    mark.write("title", elided(title, scene.radius, size::heading, Weight::bold), {0, -8},
               size::heading, Weight::bold, isRead && !isHit ? Ink::no : Ink::text, Anchor::middle);
    mark.write("stored", "stored", {0, 10}, size::label, Weight::regular, Ink::text,
               Anchor::middle);
    mark.write("holders", elided(place, 1.4 * scene.radius, size::label), {0, 26}, size::label,
               Weight::regular, Ink::text, Anchor::middle);
}

}  // namespace

void addMiddle(Figure& figure, const Scene& scene) {
    if (scene.after.write.key != Symbol::none) return addWriteStatus(figure, scene);
    Mark& mark =
        addMark(figure, "scheme", Role::note, Layer::labels, scene.center, describe(scene.after));
    mark.write("title", schemeTitle(scene.after), {0, -8},
               std::clamp(scene.radius / 8, size::heading, size::title), Weight::bold, Ink::text,
               Anchor::middle);
    // The keys lie inside the band, and so do their names if they are few.
    const std::size_t keys = scene.placement().keys->size();
    const double room = 2 * (scene.radius - bandHalf - keysDepth - (keys <= mostNames ? 44 : 0));
    double y = 10;
    const auto addLine = [&](const char* key, const Phrase& text, Weight weight, Ink ink) {
        mark.write(key, text, {0, y}, size::label, weight, ink, Anchor::middle);
        // The key that is being looked up matters more.
        const Rect line = moved(textRect(std::get<Text>(mark.parts.back().shape)), scene.center);
        if (scene.isLookup && overlap(line, lookupPlate(scene))) mark.parts.pop_back();
        y += 18;
    };
    // This flaw sends keys to servers that do not own their arcs.
    if (!scene.placement().ring.empty() && !scene.placement().ring.sorted())
        addLine("rule", revealing("points.SERVER", "unsorted"), Weight::semibold, Ink::no);
    else if (const std::string rule = schemeRule(scene.after); textWidth(rule, size::label) <= room)
        addLine("rule", revealing("points.SERVER", rule), Weight::regular, Ink::muted);
    if (const std::string count = counted(keys, "key"); textWidth(count, size::label) <= room)
        addLine("keys", count, Weight::regular, Ink::muted);
    if (scene.isChange && scene.after.change->kind != protocol::ChangeKind::otherKeys)
        addLine("moved",
                revealing("moved", text::grouped(scene.after.change->moved.size()) + " moved"),
                Weight::bold, Ink::accent);
}

}  // namespace lockstep::figures::ring
