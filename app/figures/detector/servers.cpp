// SPDX-License-Identifier: GPL-3.0-or-later
// The servers and what flies between them, in both pictures.
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

PacketLook lookOf(const std::string& kind) {
    if (kind == core::Heartbeat::kind) return PacketLook::beat;
    return kind == core::Ack::kind ? PacketLook::yes : PacketLook::request;
}

FlyingMessage drawn(const MessageView& view, const Setup& setup) {
    const MessageWords words = wordsOf(view, setup);
    const PacketLook look = lookOf(view.kind);
    FlyingMessage message{view.id, view.from, view.to, view.sent, view.due, look};
    if (look != PacketLook::beat) message.label = view.kind;
    message.description = words.sentence();
    message.tip = words.tip(view.sent, view.due, view.id);
    return message;
}

std::vector<FlyingMessage> messagesOf(const AnyWorld& world) {
    std::vector<FlyingMessage> messages;
    world.visitMessages(
        [&](const MessageView& view) { messages.push_back(drawn(view, world.setup())); });
    return messages;
}

const char* stateWords(const World& world, ServerId id) {
    if (!world.cluster.up(id)) return " is down.";
    return world.paused(id) ? " is up, and paused." : " is up.";
}

// It runs out when the server goes on.
void addPause(Mark& mark, const Timer& pause, double radius) {
    Part ring = part("pause", Arc{{}, radius + 5, 0, 360}, stroked(Ink::candidate, 3));
    ring.countdown = Countdown{pause.started.count(), pause.due.count()};
    mark.add(std::move(ring));
    addPauseSign(mark, {radius * 0.8, -radius * 0.8});
}

}  // namespace

void addPauseSign(Mark& mark, Point at) {
    mark.add("pause-disc", Circle{at, 8}, outlined(Ink::candidate.soft(), Ink::candidate, 1.5));
    mark.add("pause-left", segment(at + Point{-2.2, -3.5}, at + Point{-2.2, 3.5}),
             stroked(Ink::candidate, 2));
    mark.add("pause-right", segment(at + Point{2.2, -3.5}, at + Point{2.2, 3.5}),
             stroked(Ink::candidate, 2));
}

ServerRing ringAt(const World& world, const std::vector<Point>& places, const Rect& area,
                  double radius) {
    ServerRing ring{{}, area, radius + 8, world.cluster.partitioned};
    for (const Point& place : places) {
        const ServerId id = serverAt(ring.size());
        const Machine& machine = world.cluster.machine(id);
        ring.servers.push_back(
            {world.setup->name(id), place, {}, machine.up, machine.cutTo, machine.group});
    }
    return ring;
}

void addServer(Figure& figure, const Step& step, const ServerRing& ring, ServerId id,
               double radius) {
    const auto& server = ring.servers[id.index];
    const core::Server& before = step.before.at(id);
    Mark& mark = addMark(figure, {"server", server.name}, Role::node, Layer::nodes, server.place,
                         server.name + stateWords(step.after, id));
    mark.lit =
        step.before.cluster.up(id) != server.up || before.pause.running != step.after.paused(id);
    if (mark.lit) mark.add("halo", Circle{{}, radius + 9}, filled(Ink::lit));
    addServerShape(mark, server.up, radius, server.name, step.names);
    if (step.after.paused(id)) addPause(mark, step.after.at(id).pause, radius);
}

void addTraffic(Figure& figure, const Moment& moment, const ServerRing& ring) {
    auto messages = messagesOf(*moment.after);
    const auto old = moment.before ? messagesOf(*moment.before) : std::vector<FlyingMessage>();
    const auto find = [&](MessageId id) -> std::optional<FlyingMessage> {
        const auto found = std::find_if(old.begin(), old.end(),
                                        [&](const FlyingMessage& one) { return one.id == id; });
        if (found == old.end()) return std::nullopt;
        return *found;
    };
    for (FlyingMessage& message : messages)
        message.isNew = !find(message.id);
    const auto next = moment.after->next();
    const drawing::Time until = next ? next->time.count() : figure.time;
    std::vector<Label> labels;
    addMessages(figure, ring, messages, until, labels);
    if (moment.events) addLostMessages(figure, ring, *moment.events, find, labels);
    std::erase_if(labels, [&](const Label& label) {
        // Heartbeats say nothing but that they are there.
        const auto* text = std::get_if<Text>(&label.mark.parts.back().shape);
        return text && text->words.empty();
    });
    addLabels(figure, ring, std::move(labels), until);
}

}  // namespace lockstep::figures::detector
