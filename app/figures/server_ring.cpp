// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/server_ring.h"

#include <limits>

#include "drawing/motion.h"
#include "kernel/network_events.h"

namespace lockstep::figures {
namespace {

bool isSameSide(const ServerRing& ring, std::size_t a, std::size_t b) {
    return ring.servers[a].side == ring.servers[b].side;
}

constexpr double crossRadius = 8;

void addCross(Mark& mark, const std::string& key, Point at) {
    mark.add(key + "-disc", Circle{at, crossRadius}, outlined(Ink::no.soft(), Ink::no, 1.5));
    mark.add(key, crossGlyph(at, crossRadius), stroked(Ink::no, 1.8));
}

// A link from the rim of one server to that of another.
struct Ends {
    Point a;
    Point b;
};

Ends endsOf(const ServerRing& ring, std::size_t a, std::size_t b) {
    const Point along = unit(ring.servers[b].place - ring.servers[a].place) * ring.rim;
    return {ring.servers[a].place + along, ring.servers[b].place - along};
}

// A one-way cut breaks the half of the link before the server that does not get the messages.
Point crossPlace(Point a, Point b, bool towardsB, bool towardsA) {
    if (towardsA && towardsB) return between(a, b, 0.5);
    return between(a, b, towardsB ? 0.68 : 0.32);
}

void addCutLink(Mark& mark, Point a, Point b, bool towardsB, bool towardsA) {
    const Point middle = between(a, b, 0.5);
    const Style whole = stroked(Ink::line, 1.4);
    const Style broken = stroked(Ink::no, 1.4, Dash::dashed);
    mark.add("half-a", segment(a, middle), towardsA ? broken : whole);
    mark.add("half-b", segment(middle, b), towardsB ? broken : whole);
    addCross(mark, "cross", crossPlace(a, b, towardsB, towardsA));
}

std::string linkWords(const ServerRing& ring, std::size_t a, std::size_t b) {
    const std::string one = ring.servers[a].name;
    const std::string other = ring.servers[b].name;
    const bool there = ring.isCut(a, b);
    const bool back = ring.isCut(b, a);
    if (there && back) return "The link between " + one + " and " + other + " is cut.";
    if (there)
        return "Messages from " + one + " to " + other +
               " are blocked. The other direction still works.";
    if (back)
        return "Messages from " + other + " to " + one +
               " are blocked. The other direction still works.";
    if (!isSameSide(ring, a, b))
        return one + " and " + other + " are on different sides of the partition.";
    return "The link between " + one + " and " + other + ".";
}

void addLink(Figure& figure, const ServerRing& ring, std::size_t a, std::size_t b) {
    Mark& mark = addMark(figure, ItemId::link(ring.servers[a].name, ring.servers[b].name),
                         Role::link, Layer::links, {}, linkWords(ring, a, b));
    const auto [from, to] = endsOf(ring, a, b);
    const bool there = ring.isCut(a, b);
    const bool back = ring.isCut(b, a);
    const bool isQuiet = !isSameSide(ring, a, b) || !ring.servers[a].up || !ring.servers[b].up;
    if (there || back) {
        addCutLink(mark, from, to, there, back);
    } else {
        Style style = stroked(Ink::line, 1.3, isQuiet ? Dash::dotted : Dash::solid);
        // Thirty-six links would make a web that hides what flies on it.
        style.opacity = (isQuiet ? 0.7 : 1) * (ring.size() > 6 ? 0.7 : 1);
        mark.add("line", segment(from, to), style);
    }
}

// The servers of one side that stand beside each other, in ring order.
std::vector<std::vector<std::size_t>> runsOf(const ServerRing& ring, int side) {
    const std::size_t count = ring.size();
    const auto member = [&](std::size_t i) { return ring.servers[i % count].side == side; };
    std::size_t start = 0;
    while (start < count && !(member(start) && !member(start + count - 1)))
        ++start;
    std::vector<std::vector<std::size_t>> runs;
    for (std::size_t i = 0; i < count; ++i) {
        if (!member(start + i)) continue;
        if (i == 0 || !member(start + i - 1)) runs.emplace_back();
        runs.back().push_back((start + i) % count);
    }
    return runs;
}

std::vector<Point> placesOf(const ServerRing& ring, const std::vector<std::size_t>& run) {
    std::vector<Point> places;
    for (const std::size_t id : run)
        places.push_back(ring.servers[id].place);
    return places;
}

// How near the lines between the servers of two runs come to each other.
double nearest(const std::vector<Point>& one, const std::vector<Point>& other) {
    double least = std::numeric_limits<double>::max();
    for (const Point& point : one)
        for (const Point& from : other)
            for (const Point& to : other)
                least = std::min(least, distanceToSegment(point, from, to));
    return least;
}

// Where the ring is low the outlines draw in, so that none lies over another.
double hullMargin(const ServerRing& ring, const std::vector<int>& sides) {
    std::vector<std::vector<Point>> runs;
    for (const int side : sides)
        for (const auto& run : runsOf(ring, side))
            runs.push_back(placesOf(ring, run));
    double margin = ring.rim + 16;
    for (std::size_t a = 0; a < runs.size(); ++a)
        for (std::size_t b = 0; b < runs.size(); ++b)
            if (a != b) margin = std::min(margin, nearest(runs[a], runs[b]) / 2 - 1);
    return std::max(margin, ring.rim + 4);
}

std::vector<int> sidesOf(const ServerRing& ring) {
    std::vector<int> sides;
    for (const ServerRing::Server& server : ring.servers)
        if (std::find(sides.begin(), sides.end(), server.side) == sides.end())
            sides.push_back(server.side);
    return sides;
}

constexpr double laneShift = 5;
constexpr double queueGap = 22;
constexpr double headRadius = 9;

// The way on which neither a head nor its sign covers the plate below a server.
template <class At>
double clearOfPlate(const Rect& plate, const At& at, double away, double step) {
    constexpr double clearance = 10;
    for (int i = 0; i < 24 && distanceToRect(at(away), plate) < clearance; ++i)
        away += step;
    return away;
}

// From beside the sender to beside the receiver, keeping to the right, so that a request and an
// answer pass each other. A message starts a little on its way, where it can be told apart.
Flight wayOf(const ServerRing& ring, ServerId from, ServerId to, drawing::Time sent,
             drawing::Time due) {
    const ServerRing::Server& sender = ring.servers[from.index];
    const ServerRing::Server& receiver = ring.servers[to.index];
    const Point along = unit(receiver.place - sender.place);
    const Point right = Point{-along.y, along.x} * laneShift;
    const double whole = distance(sender.place, receiver.place);
    const double start = ring.rim + 14 + 0.1 * whole;
    const double end = whole - ring.rim - 8;
    const auto at = [&](double away) { return sender.place + along * away + right; };
    return {at(clearOfPlate(sender.plate, at, start, 2)),
            at(clearOfPlate(receiver.plate, at, end, -2)), sent, due};
}

// How far a point lies outside of what these points enclose.
double distanceToHull(const std::vector<Point>& hull, Point point) {
    double nearestEdge = std::numeric_limits<double>::max();
    bool inside = hull.size() > 2;
    for (std::size_t i = 0; i < hull.size(); ++i) {
        const Point from = hull[i];
        const Point to = hull[(i + 1) % hull.size()];
        nearestEdge = std::min(nearestEdge, distanceToSegment(point, from, to));
        const Point edge = to - from;
        const Point away = point - from;
        inside = inside && edge.x * away.y - edge.y * away.x >= 0;
    }
    return inside ? 0 : nearestEdge;
}

// How far from its sender a message leaves the outline of the sender's side.
double edgeOfSide(const ServerRing& ring, ServerId from, Point along, double whole) {
    std::vector<Point> hull;
    for (const auto& run : runsOf(ring, ring.servers[from.index].side))
        if (std::find(run.begin(), run.end(), from.index) != run.end())
            hull = convexHull(placesOf(ring, run));
    const double margin = hullMargin(ring, sidesOf(ring));
    const Point start = ring.servers[from.index].place;
    double away = 0;
    while (away < whole && distanceToHull(hull, start + along * away) < margin)
        away += 2;
    return away;
}

// A message that will not get through flies as fast as others, and stops where its way ends: at the
// edge of its side, or before the cross on a link that is cut.
Flight stoppedAtBorder(const ServerRing& ring, ServerId from, ServerId to, Flight way) {
    const Point sender = ring.servers[from.index].place;
    const Point along = unit(way.to - way.from);
    const double whole = distance(way.from, way.to);
    const double begun = distance(sender, way.from);
    double reach = 0;
    if (ring.isCut(from.index, to.index)) {
        const auto [a, b] = endsOf(ring, from.index, to.index);
        const Point cross = crossPlace(a, b, true, ring.isCut(to.index, from.index));
        reach = distance(sender, cross) - 2 * crossRadius;
    } else if (ring.partitioned && !isSameSide(ring, from.index, to.index)) {
        reach = edgeOfSide(ring, from, along, begun + whole);
    } else {
        return way;
    }
    // The edge may lie before the place where others begin.
    constexpr double shortest = 8;
    if (reach < begun + shortest) way.from = way.from + along * (reach - begun - shortest);
    way.to = way.from + along * std::max(shortest, reach - begun);
    const double share = whole > 0 ? std::min(1.0, distance(way.from, way.to) / whole) : 1;
    way.due =
        way.sent + static_cast<drawing::Time>(share * static_cast<double>(way.due - way.sent));
    return way;
}

// Beside a thing of this radius: above, below, to the sides, then further away. For a thing on its
// way, behind it comes before ahead of it, where it is going to.
constexpr std::size_t spotsInRound = 12;

std::vector<Point> spotsAround(Size label, double radius, Point direction) {
    std::vector<Point> spots;
    const Point ahead = unit(direction);
    for (const double away : {radius + 4, radius + 15, radius + 27}) {
        const double dy = away + label.height / 2;
        const double dx = away + label.width / 2;
        std::vector<Point> round{{0, -dy}, {0, dy}, {dx, 0}, {-dx, 0}};
        for (const double x : {0.45, -0.45, 0.8, -0.8})
            for (const double y : {-dy, dy})
                round.push_back({x * dx, y});
        std::stable_sort(round.begin(), round.end(), [&](Point a, Point b) {
            const auto isAhead = [&](Point p) { return p.x * ahead.x + p.y * ahead.y > 6; };
            return isAhead(a) < isAhead(b);
        });
        spots.insert(spots.end(), round.begin(), round.end());
    }
    return spots;
}

// Elsewhere on its way, if the cross would cover what belongs to a server.
Point clearOfServers(const ServerRing& ring, const Flight& way, Point place) {
    constexpr double lostRadius = 11;
    const auto isClear = [&](Point at) {
        return std::all_of(ring.servers.begin(), ring.servers.end(),
                           [&](const ServerRing::Server& server) {
                               return distanceToRect(at, server.plate) >= lostRadius &&
                                      distance(at, server.place) >= ring.rim + lostRadius - 3;
                           });
    };
    const Point along = unit(way.to - way.from);
    constexpr int stride = 4;
    // Back along its way, but not through its sender: then onwards.
    for (int back = 0; back <= distance(way.from, place); back += stride) {
        if (isClear(place - along * back)) return place - along * back;
    }
    for (int i = 0; i < 30 && !isClear(place); ++i)
        place = place + along * stride;
    return place;
}

// What labels must not cover: the servers, and the crosses on links that are cut.
KeepClear keepClear(const ServerRing& ring) {
    KeepClear clear;
    clear.bounds = grown(ring.area, 6);
    clear.anchorRadius = labelGap;
    for (const ServerRing::Server& server : ring.servers) {
        clear.discs.push_back({server.place, ring.rim + 4});
        clear.rects.push_back(grown(server.plate, 2));
    }
    for (std::size_t a = 0; a < ring.size(); ++a) {
        for (std::size_t b = a + 1; b < ring.size(); ++b) {
            const bool there = ring.isCut(a, b);
            const bool back = ring.isCut(b, a);
            if (!there && !back) continue;
            const auto [from, to] = endsOf(ring, a, b);
            clear.discs.push_back({crossPlace(from, to, there, back), crossRadius + 2});
        }
    }
    return clear;
}

}  // namespace

void addLinks(Figure& figure, const ServerRing& ring) {
    for (std::size_t a = 0; a < ring.size(); ++a)
        for (std::size_t b = a + 1; b < ring.size(); ++b)
            if (!ring.isLinked || ring.isLinked(a, b)) addLink(figure, ring, a, b);
}

void addSides(Figure& figure, const ServerRing& ring) {
    if (!ring.partitioned) return;
    const std::vector<int> sides = sidesOf(ring);
    const double margin = hullMargin(ring, sides);
    for (std::size_t i = 0; i < sides.size(); ++i) {
        const std::string letter(1, static_cast<char>('A' + i % 26));
        Mark& mark = addMark(figure, {"side", letter}, Role::decoration, Layer::backdrop, {},
                             "Side " + letter + " of the partition:");
        int count = 0;
        for (const auto& run : runsOf(ring, sides[i])) {
            for (const std::size_t id : run)
                mark.description += ' ' + ring.servers[id].name;
            const std::string key = "hull-" + std::to_string(++count);
            const Path hull = softHull(placesOf(ring, run), margin);
            mark.add(key, hull, filled(Ink::accent.soft())).style.opacity = 0.6;
            mark.add(key + "-edge", hull, stroked(Ink::accent, 1.2, Dash::dashed));
        }
        mark.description += '.';
    }
}

void addMessages(Figure& figure, const ServerRing& ring, const std::vector<FlyingMessage>& messages,
                 drawing::Time until, std::vector<Label>& labels) {
    // In a crowd the way from one look to the next may be longer.
    const int looks = messages.size() > mostLabels ? 3 : 9;
    for (const FlyingMessage& message : messages) {
        Flight way =
            wayOf(ring, message.from, message.to, message.sent.count(), message.due.count());
        way = stoppedAtBorder(ring, message.from, message.to, way);
        const double behind = queueGap * queuedBehind(messages, message);
        const double most = std::max(0.0, distance(way.from, way.to) - 1);
        way.from = way.from + unit(way.to - way.from) * std::min(behind, most);
        Mark mark = packetMark(message.id, way, message.isNew);
        mark.description = message.description;
        mark.tip = message.tip;
        addPacketShape(mark, message.look, inkOfPacket(message.look), way.to - way.from,
                       largePacket);
        Label label = labelFor(mark.id, message.label);
        label.rank = message.rank;
        label.flies = true;
        label.wish.anchors = placesBetween(mark, figure.time, until, looks);
        label.wish.close = spotsInRound;
        label.wish.ownRadius = headRadius - 1;
        label.wish.leastGap = message.rank <= 1 ? labelGap / 2 : labelGap;
        label.wish.spots = spotsAround(label.wish.size, headRadius, way.to - way.from);
        labels.push_back(std::move(label));
        figure.marks.push_back(std::move(mark));
    }
}

void addLostMessages(Figure& figure, const ServerRing& ring, const Events& events,
                     const FindMessage& find, std::vector<Label>& labels) {
    for (const Event& event : events) {
        const auto id = lostIn(event);
        if (!id) continue;
        Flight way;
        Point place;
        std::string text = "lost";
        if (const auto message = find(*id)) {
            way = stoppedAtBorder(ring, message->from, message->to,
                                  wayOf(ring, message->from, message->to, message->sent.count(),
                                        message->due.count()));
            // The network lost it at the end of its way, whenever that is.
            place = event.kind == &network::lost ? way.to : placeAt(way, figure.time);
            text += ": " + message->label;
        } else if (event.fields.size() >= 3) {
            const auto from = serverAt(static_cast<std::size_t>(event.fields[1].value));
            const auto to = serverAt(static_cast<std::size_t>(event.fields[2].value));
            if (from.index >= ring.size() || to.index >= ring.size()) continue;
            way = wayOf(ring, from, to, figure.time, figure.time + 1);
            place = way.from;
        } else {
            continue;
        }
        Mark mark = lostMark(*id, way, clearOfServers(ring, way, place));
        Label label = labelFor(mark.id, text);
        label.rank = 0;
        label.wish.anchors = {mark.place};
        label.wish.spots = spotsAround(label.wish.size, 10, way.to - way.from);
        labels.push_back(std::move(label));
        figure.marks.push_back(std::move(mark));
    }
}

void addLabels(Figure& figure, const ServerRing& ring, std::vector<Label> labels,
               drawing::Time until) {
    addLabels(figure, std::move(labels), keepClear(ring), {until, mostLabels, headRadius});
}

}  // namespace lockstep::figures
