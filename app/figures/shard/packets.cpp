// SPDX-License-Identifier: GPL-3.0-or-later
// What is on its way, with a word beside it, and what this step lost.
#include <algorithm>
#include <cmath>

#include "drawing/bounds.h"
#include "drawing/motion.h"
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double headRadius = 9;
constexpr double laneShift = 6;
constexpr double queueGap = 20;
constexpr std::size_t mostLabels = 40;

PacketLook lookOf(const core::Message& message) {
    if (std::holds_alternative<core::Moved>(message) || std::holds_alternative<core::Ask>(message))
        return PacketLook::redirect;
    if (std::holds_alternative<core::MoveRow>(message) ||
        std::holds_alternative<core::Copy>(message))
        return PacketLook::row;
    if (std::holds_alternative<core::Beat>(message)) return PacketLook::beat;
    if (std::holds_alternative<core::TryAgain>(message) ||
        std::holds_alternative<core::Abort>(message))
        return PacketLook::no;
    if (const auto* vote = std::get_if<core::Vote>(&message))
        return vote->yes ? PacketLook::yes : PacketLook::no;
    const bool asks = std::holds_alternative<core::Request>(message) ||
                      std::holds_alternative<core::Where>(message) ||
                      std::holds_alternative<core::Import>(message) ||
                      std::holds_alternative<core::HandOver>(message) ||
                      std::holds_alternative<core::News>(message) ||
                      std::holds_alternative<core::Scan>(message) ||
                      std::holds_alternative<core::Prepare>(message) ||
                      std::holds_alternative<core::Commit>(message) ||
                      std::holds_alternative<core::Inquire>(message) ||
                      std::holds_alternative<core::Propose>(message) ||
                      std::holds_alternative<core::Join>(message);
    return asks ? PacketLook::request : PacketLook::yes;
}

// The boxes at this end of the way, and how many of them stand to the left of this one.
std::pair<double, double> placeInRow(const Scene& scene, ServerId id) {
    std::vector<Rect> row = scene.isShard(id) ? scene.shards : scene.clients;
    if (!scene.isShard(id)) row.push_back(scene.router);
    const double left = scene.box(id).x;
    const auto before =
        std::count_if(row.begin(), row.end(), [&](const Rect& box) { return box.x < left; });
    return {static_cast<double>(before), static_cast<double>(row.size())};
}

// Where a box sends to another row, and gets from there: each partner has a place of its own along
// the edge, so that what leaves for several at one moment does not lie on each other.
double portAt(const Scene& scene, const Rect& box, ServerId partner) {
    const auto [before, all] = placeInRow(scene, partner);
    return box.x + box.width * (before + 1) / (all + 1);
}

// From shard to shard and between the heads along a lane, where whoever has further to go starts
// and ends further from the box; else straight from box to box. Keeping to the right, so that a
// request and its answer pass each other.
Flight wayOf(const Scene& scene, ServerId from, ServerId to, drawing::Time sent,
             drawing::Time due) {
    const Rect& start = scene.box(from);
    const Rect& end = scene.box(to);
    Point a = start.center();
    Point b = end.center();
    if (scene.isShard(from) == scene.isShard(to)) {
        const double lane = scene.isShard(from) ? scene.lowerLane : scene.upperLane;
        const double sense = a.x < b.x ? 1 : -1;
        const double between =
            std::abs(placeInRow(scene, to).first - placeInRow(scene, from).first) - 1;
        const double off =
            std::min(16 + queueGap * std::max(0.0, between), 0.4 * std::abs(b.x - a.x));
        a = {a.x + sense * off, lane - sense * laneShift};
        b = {b.x - sense * off, lane - sense * laneShift};
        return {a, b, sent, due};
    }
    const bool down = scene.isShard(to);
    constexpr double off = 16;
    a = {portAt(scene, start, to), down ? start.bottom() + off : start.y - off};
    b = {portAt(scene, end, from), down ? end.y - off : end.bottom() + off};
    const Point along = unit(b - a);
    const Point right = Point{-along.y, along.x} * laneShift;
    return {a + right, b + right, sent, due};
}

std::vector<Point> spotsAround(Size label) {
    std::vector<Point> spots;
    for (const double away : {headRadius + 4, headRadius + 16, headRadius + 30}) {
        const double dy = away + label.height / 2;
        const double dx = away + label.width / 2;
        for (const Point spot :
             {Point{dx, 0}, Point{-dx, 0}, Point{0, dy}, Point{0, -dy}, Point{0.6 * dx, dy},
              Point{-0.6 * dx, dy}, Point{0.6 * dx, -dy}, Point{-0.6 * dx, -dy}})
            spots.push_back(spot);
    }
    return spots;
}

Label labelBeside(const Mark& mark, const std::string& text) {
    Label label = labelFor(mark.id, text);
    label.wish.spots = spotsAround(label.wish.size);
    label.wish.close = 8;
    label.wish.ownRadius = headRadius - 1;
    label.wish.leastGap = 5;
    return label;
}

// A message that has not moved yet has no trail: this line tells from where to where it goes.
void addRoute(Figure& figure, const Scene& scene, const FlyingPacket& packet, const Flight& way) {
    const auto edge = [&](ServerId id, Point near) {
        const Rect& box = scene.box(id);
        return Point{std::clamp(near.x, box.x, box.right()),
                     scene.isShard(id) ? scene.shardTop : box.bottom()};
    };
    Path path;
    path.moveTo(edge(packet.from, way.from))
        .lineTo(way.from)
        .lineTo(way.to)
        .lineTo(edge(packet.to, way.to));
    addMark(figure, {"route", packet.id}, Role::decoration, Layer::links)
        .add("line", path, stroked(Ink::muted, 1.2, Dash::dotted));
}

void addPacket(Figure& figure, const Scene& scene, const FlyingPacket& packet, drawing::Time until,
               std::vector<Label>& labels) {
    const auto& packets = scene.after.cluster.packets;
    Flight way = wayOf(scene, packet.from, packet.to, packet.sent.count(), packet.due.count());
    if (lookOf(packet.body) != PacketLook::beat && packets.size() <= mostLabels)
        addRoute(figure, scene, packet, way);
    const Point along = way.to - way.from;
    const double room = std::max(0.0, length(along) - 40);
    way.from = way.from + unit(along) * std::min(room, queueGap * queuedBehind(packets, packet));
    Mark mark = packetMark(packet.id, way, !scene.before.cluster.find(packet.id));
    const MessageWords words = wordsOf(scene.after, packet);
    mark.description = words.sentence();
    mark.tip = words.tip(packet.sent, packet.due, packet.id);
    const PacketLook look = lookOf(packet.body);
    const bool isRow = look == PacketLook::row;
    addPacketShape(mark, look, isRow ? inkOf(scene.after, packet.from) : inkOfPacket(look), along);
    if (look != PacketLook::beat) {  // these are many, and all alike
        Label label = labelBeside(mark, labelOf(scene.after, packet.body));
        label.flies = true;
        // In a crowd the way from one look to the next may be longer.
        const int looks = packets.size() > mostLabels ? 3 : 9;
        label.wish.anchors = placesBetween(mark, figure.time, until, looks);
        labels.push_back(std::move(label));
    }
    figure.marks.push_back(std::move(mark));
}

void addLost(Figure& figure, const Scene& scene, std::vector<Label>& labels) {
    for (const Event& event : scene.events) {
        const auto id = lostIn(event);
        const FlyingPacket* packet = id ? scene.before.cluster.find(*id) : nullptr;
        if (!packet) continue;
        const Flight way =
            wayOf(scene, packet->from, packet->to, packet->sent.count(), packet->due.count());
        Mark mark = lostMark(*id, way, placeAt(way, figure.time));
        labels.push_back(labelBeside(mark, "lost: " + labelOf(scene.before, packet->body)));
        labels.back().wish.anchors = {mark.place};
        figure.marks.push_back(std::move(mark));
    }
}

KeepClear keepClear(const Figure& figure, const Scene& scene) {
    KeepClear clear;
    clear.bounds = grown(scene.area, 2);
    clear.anchorRadius = headRadius + 1;
    clear.rects = scene.clients;
    for (const Rect& rect : scene.groups.empty() ? scene.shards : scene.groups)
        clear.rects.push_back(rect);
    clear.rects.push_back(scene.router);
    for (const Mark& mark : figure.marks)
        if (mark.id.kind() == "cut-off") clear.rects.push_back(boundsOf(mark));
    return clear;
}

}  // namespace

void addPackets(Figure& figure, const Scene& scene) {
    std::vector<Label> labels;
    std::vector<lockstep::Time> moments;
    for (const FlyingPacket& packet : scene.after.cluster.packets)
        moments.push_back(packet.due);
    const drawing::Time until = nextOf(moments, figure.time);
    addLost(figure, scene, labels);
    for (const FlyingPacket& packet : scene.after.cluster.packets)
        addPacket(figure, scene, packet, until, labels);
    addLabels(figure, std::move(labels), keepClear(figure, scene), {until, mostLabels, headRadius});
}

}  // namespace lockstep::figures::shard
