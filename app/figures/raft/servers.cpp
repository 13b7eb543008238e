// SPDX-License-Identifier: GPL-3.0-or-later
// A server: its role by shape, ink and word, its term below, its timer around it.
#include <algorithm>

#include "figures/raft/scene.h"

namespace lockstep::figures::raft {
namespace {

constexpr double usualRadius = 32;

void addBody(Mark& mark, Look look, double radius) {
    switch (look) {
        case Look::follower:
            mark.add("body", Circle{{}, radius},
                     outlined(Ink::follower.soft(), Ink::follower, 2.5));
            break;
        case Look::learner:
            mark.add("body", Circle{{}, radius},
                     outlined(Ink::follower.soft(), Ink::follower, 2.5, Dash::dotted));
            break;
        case Look::candidate:
            mark.add("body", hexagon({}, radius * 1.09),
                     outlined(Ink::candidate.soft(), Ink::candidate, 2.5));
            break;
        case Look::precandidate:
            mark.add("body", hexagon({}, radius * 1.09),
                     outlined(Ink::candidate.soft(), Ink::candidate, 2.5, Dash::dashed));
            break;
        case Look::leader: {
            mark.add("body", Circle{{}, radius}, outlined(Ink::leader.soft(), Ink::leader, 2.5));
            mark.add("inner", Circle{{}, radius - 5}, stroked(Ink::leader, 1.4));
            const Point badge = onCircle({}, radius + 1, 45);
            mark.add("badge", Circle{badge, 9.5}, outlined(Ink::leader, Ink::ground, 2));
            mark.add("star", star(badge, 5.8), filled(Ink::leader.on()));
            break;
        }
        case Look::down:
            mark.add("body", Circle{{}, radius},
                     outlined(Ink::down.soft(), Ink::down, 1.6, Dash::dashed));
            break;
    }
}

// One size for all roles: the longest word has to fit the hexagon.
double roleSizeFor(double radius) {
    const double small = size::small;
    const double wanted = small * radius / usualRadius;
    const double room = 1.888 * radius - 7;
    const double width = textWidth("candidate", wanted, Weight::semibold);
    return std::max(small, wanted * std::min(1.0, room / width));
}

}  // namespace

Ink inkOf(Look look) {
    switch (look) {
        case Look::follower:
        case Look::learner: return Ink::follower;
        case Look::precandidate:
        case Look::candidate: return Ink::candidate;
        case Look::leader: return Ink::leader;
        case Look::down: return Ink::down;
    }
    return Ink::text;
}

Look lookOf(const protocol::World& world, ServerId id) {
    if (!world.up(id)) return Look::down;
    if (isLearner(world, id)) return Look::learner;
    switch (world.server(id).role) {
        case protocol::Role::follower: return Look::follower;
        case protocol::Role::precandidate: return Look::precandidate;
        case protocol::Role::candidate: return Look::candidate;
        case protocol::Role::leader: return Look::leader;
    }
    return Look::follower;
}

void addServerShape(Mark& mark, Look look, double radius, const std::string& name,
                    const std::string& role, const Names& names) {
    const std::size_t firstPart = mark.parts.size();
    addBody(mark, look, radius);
    for (std::size_t i = firstPart; i < mark.parts.size(); ++i)
        mark.parts[i].reveals = roleFact;
    mark.add("blank", Circle{{}, radius}, outlined(Ink::panel, Ink::muted, 2)).standsInFor =
        roleFact;
    const double scale = radius / usualRadius;
    const double fitting =
        (nameWidthIn(radius) - 0.1) / std::max(0.1, textWidth(name, 1, Weight::bold));
    const double nameSize = std::clamp(fitting, size::small, std::max(14.0, 16 * scale));
    const double roleSize = roleSizeFor(radius);
    const bool isDown = look == Look::down;
    // A leader's words stand within its inner ring.
    const double room = 2 * radius - (look == Look::leader ? 14 : 4);
    const bool hasRole = textWidth(role, roleSize, Weight::semibold) < room;
    const double nameLine = hasRole ? -3 * scale : baselineAt(0, nameSize);
    mark.write("name", names.shortened(name, nameWidthIn(radius), nameSize, Weight::bold),
               {0, nameLine}, nameSize, Weight::bold, isDown ? Ink::down : Ink::text,
               Anchor::middle);
    if (hasRole)
        mark.write("role", role, {0, 13 * scale}, roleSize, Weight::semibold, inkOf(look),
                   Anchor::middle)
            .reveals = roleFact;
}

namespace {

// Whole when the timer is started, down to nothing when it fires.
void addTimer(Mark& mark, const Scene& scene, ServerId id) {
    const protocol::Server& server = scene.after.server(id);
    if (!scene.after.up(id)) return;
    const bool leads = server.role == protocol::Role::leader;
    const Timer& timer = leads ? server.heartbeatTimer : server.electionTimer;
    mark.add("timer-ground", Circle{{}, scene.timerRadius()}, stroked(Ink::line, 3));
    if (!timer.running) return;
    mark.add("timer", Arc{{}, scene.timerRadius(), 0, 360},
             stroked(inkOf(lookOf(scene.after, id)), 3))
        .countdown = Countdown{timer.started.count(), timer.due.count()};
}

void addChip(Mark& mark, const Scene& scene, ServerId id) {
    const protocol::Server& server = scene.after.server(id);
    if (scene.chipWords(id).empty()) return;
    const Rect chip = moved(scene.chip(id), scene.place(id) * -1);
    const bool isNew = scene.was(id).currentTerm != server.currentTerm;
    mark.add("chip", Box{chip, 9}, outlined(isNew ? Ink::lit : Ink::panel, Ink::line, 1));
    const Ink ink = scene.after.up(id) ? scene.inks.of(server.currentTerm) : Ink::down;
    const double line = baselineAt(chip.center().y, size::small);
    mark.write("term", scene.chipWords(id), {chip.center().x, line}, size::small, Weight::semibold,
               ink, Anchor::middle);
}

}  // namespace

void addServers(Figure& figure, const Scene& scene) {
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        Mark& mark = addMark(figure, {"server", scene.name(id)}, Role::node, Layer::nodes,
                             scene.place(id), sentenceOf(scene.after, id));
        mark.lit = scene.changed(id);
        mark.tip = tipOf(scene.after, id);
        if (mark.lit) mark.add("halo", Circle{{}, scene.timerRadius() + 8}, filled(Ink::lit));
        addTimer(mark, scene, id);
        // "pre-candidate" would find no room.
        const Look look = lookOf(scene.after, id);
        addServerShape(
            mark, look, scene.radius, scene.fitsLabel(id) ? scene.label(id) : scene.name(id),
            look == Look::precandidate ? "pre-vote" : roleWord(scene.after, id), scene.names);
        addChip(mark, scene, id);
    }
}

}  // namespace lockstep::figures::raft
