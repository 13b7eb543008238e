// SPDX-License-Identifier: GPL-3.0-or-later
// The messages in flight with their labels, and those that this step lost.
#include <algorithm>
#include <cmath>

#include "drawing/bounds.h"
#include "drawing/motion.h"
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double packetRadius = 9;
constexpr double laneShift = 3;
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

// Between the two rows of nodes a message follows the link, and within a row it takes that row's
// lane. It starts part of the way along, so that messages sent together can be told apart, and it
// keeps to the right, so that a request and its reply pass each other.
Flight wayOf(const Scene& scene, ServerId from, ServerId to, drawing::Time sent,
             drawing::Time due) {
    Point a = scene.portOf(from);
    Point b = scene.portOf(to);
    const bool isWithinRow = scene.isShard(from) == scene.isShard(to);
    if (isWithinRow) a.y = b.y = scene.laneOf(from);
    const Point along = unit(b - a);
    const Point right = Point{-along.y, along.x} * laneShift;
    return {between(a, b, isWithinRow ? 0.2 : 0.3) + right, between(a, b, 0.92) + right, sent, due};
}

std::vector<Point> spotsAround(Size label) {
    std::vector<Point> spots;
    for (const double away : {packetRadius + 4, packetRadius + 16, packetRadius + 30}) {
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
    label.wish.ownRadius = packetRadius - 1;
    label.wish.leastGap = 5;
    return label;
}

// A message that has not moved yet has no trail, so this line shows where it is going.
void addRoute(Figure& figure, const Scene& scene, const FlyingPacket& packet, Ink ink) {
    const Point from = scene.portOf(packet.from);
    const Point to = scene.portOf(packet.to);
    Path path;
    path.moveTo(from);
    if (scene.isShard(packet.from) == scene.isShard(packet.to)) {
        const double lane = scene.laneOf(packet.from);
        path.lineTo({from.x, lane}).lineTo({to.x, lane});
    }
    path.lineTo(to);
    addMark(figure, {"route", packet.id}, Role::decoration, Layer::links)
        .add("line", path, stroked(ink, 1.6));
}

void addPacket(Figure& figure, const Scene& scene, const FlyingPacket& packet, drawing::Time until,
               std::vector<Label>& labels) {
    const auto& packets = scene.after.cluster.packets;
    Flight way = wayOf(scene, packet.from, packet.to, packet.sent.count(), packet.due.count());
    if (lookOf(packet.body) != PacketLook::beat && packets.size() <= mostLabels)
        addRoute(figure, scene, packet, inkOfPacket(lookOf(packet.body)));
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
    clear.anchorRadius = packetRadius + 1;
    clear.rects = scene.tables;
    clear.rects.push_back(scene.decision);
    for (const Mark& mark : figure.marks)
        if (mark.role == Role::node || mark.id.kind() == "cut-off" || mark.id.kind() == "status" ||
            mark.id.kind() == "stale")
            clear.rects.push_back(boundsOf(mark));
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
    addLabels(figure, std::move(labels), keepClear(figure, scene),
              {until, mostLabels, packetRadius});
}

}  // namespace lockstep::figures::shard
