// SPDX-License-Identifier: GPL-3.0-or-later
// The servers and their messages, for all protocols.
#include <cctype>

#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

constexpr double minRadiusForState = 27;
constexpr double heartRadius = 10;

// The first piggybacked update: " + S2 suspected".
std::string newsLabel(const World& world, const core::NewsList& news) {
    if (news.empty()) return "";
    if (news.size() > 1) return " + " + text::count(news.size(), "update");
    const core::State state = news.front().state;
    return " + " + world.setup->label(news.front().about) + ' ' +
           (state == core::State::suspect ? "suspected" : core::wordOf(state));
}

std::string messageLabel(const World& world, const core::Message& message) {
    return std::visit(
        Overloaded{[](const core::Heartbeat&) { return std::string("heartbeat"); },
                   [&](const core::Ping& ping) { return "ping" + newsLabel(world, ping.news); },
                   [&](const core::Ack& ack) { return "ack" + newsLabel(world, ack.news); },
                   [&](const core::PingRequest& request) {
                       return "ping-req " + world.setup->label(request.about);
                   },
                   [](const core::Messenger& messenger) {
                       return fmt::format("message {}", messenger.number);
                   },
                   [](const core::LeaseRequest&) { return std::string("request lease"); },
                   [](const core::LeaseGrant& grant) {
                       return fmt::format("grant, token {}", grant.token);
                   },
                   [](const core::LeaseDenial&) { return std::string("denied"); },
                   [](const core::WriteRequest& write) {
                       return fmt::format("write, token {}", write.token);
                   },
                   [](const core::WriteResponse& response) {
                       return std::string(response.accepted ? "accepted" : "rejected");
                   }},
        message);
}

PacketLook lookOf(const core::Message& message) {
    if (const auto* response = std::get_if<core::WriteResponse>(&message))
        return response->accepted ? PacketLook::yes : PacketLook::no;
    if (std::holds_alternative<core::LeaseDenial>(message)) return PacketLook::no;
    if (std::holds_alternative<core::LeaseGrant>(message)) return PacketLook::yes;
    return std::holds_alternative<core::Ack>(message) ? PacketLook::yes : PacketLook::request;
}

}  // namespace

Path heartShape(Point center, double radius) {
    const auto at = [&](double x, double y) { return center + Point{x, y} * radius; };
    Path path;
    path.moveTo(at(0, 0.95))
        .curveTo(at(-0.45, 0.55), at(-1, 0.15), at(-1, -0.35))
        .curveTo(at(-1, -1), at(-0.2, -1.05), at(0, -0.45))
        .curveTo(at(0.2, -1.05), at(1, -1), at(1, -0.35))
        .curveTo(at(1, 0.15), at(0.45, 0.55), at(0, 0.95))
        .close();
    return path;
}

void addPauseSign(Mark& mark, Point at) {
    const Style bar = stroked(Ink::candidate.on(), 2);
    mark.add("pause-disc", Circle{at, 8}, filled(Ink::candidate));
    mark.add("pause-left", segment(at + Point{-2.2, -3.5}, at + Point{-2.2, 3.5}), bar);
    mark.add("pause-right", segment(at + Point{2.2, -3.5}, at + Point{2.2, 3.5}), bar);
}

void addServer(Figure& figure, const Step& step, ServerId id, Point center, double radius,
               const char* role) {
    const bool isUp = step.after.cluster.up(id);
    const bool isPaused = step.after.paused(id);
    GraphNode node{center, radius, step.label(id)};
    node.ink = isPaused ? Ink::candidate : role ? Ink::follower : Ink::yes;
    node.isDown = !isUp;
    if (radius >= minRadiusForState) {
        const char* state = !isUp ? "crashed" : isPaused ? "paused" : role ? role : "running";
        node.state = revealing("SERVER.process", state);
    }
    const char* sentence = !isUp ? " is down" : isPaused ? " is paused" : " is up";
    Mark& mark = addNode(figure, {"server", step.name(id)}, node,
                         node.name + revealing("SERVER.process", sentence) + '.');
    mark.lit = step.before.cluster.up(id) != isUp || step.before.paused(id) != isPaused;
    if (!isPaused) return;
    const Timer& pause = step.after.at(id).pause;
    addTimerRing(mark, "pause", {}, radius + 4, countdownOf(pause), Ink::candidate);
    addPauseSign(mark, onCircle({}, radius, 45));
}

Mark& addTextCard(Figure& figure, ItemId id, const Rect& rect, const Phrase& title,
                  const std::vector<Note>& lines) {
    constexpr double linePitch = 18;
    Mark& mark = addMark(figure, std::move(id), Role::note, Point{}, title + '.');
    addCard(mark, rect, title);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const Note& line = lines[i];
        const double y = rect.y + cardTitleHeight + (static_cast<double>(i) + 0.5) * linePitch;
        const bool fits = textWidth(line.text, size::label, Weight::medium) <= rect.width - 16;
        mark.label("line-" + std::to_string(i), line.text, {rect.x + 10, y},
                   fits ? size::label : size::small, Weight::medium, line.ink, Anchor::start)
            .reveals = line.reveals;
        const std::string sentence =
            ' ' + line.text +
            (std::ispunct(static_cast<unsigned char>(line.text.back())) ? "" : ".");
        mark.description += revealing(line.reveals, sentence);
    }
    return mark;
}

std::string shortLabel(const Step& step, ServerId id) {
    return step.names.shortened(step.label(id), 56, size::label, Weight::semibold);
}

void styleMessage(const AnyWorld& any, const MessageView& view, GraphMessage& message) {
    const World& world = any.as<World>();
    const core::Message& body = world.cluster.find(view.id)->body;
    message.look = lookOf(body);
    message.label = messageLabel(world, body);
    if (std::holds_alternative<core::Heartbeat>(body)) message.head = heartShape({}, heartRadius);
}

}  // namespace lockstep::figures::detector
