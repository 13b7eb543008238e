// SPDX-License-Identifier: GPL-3.0-or-later
// SWIM: what each server thinks of the others, as signs on its rim that point to them.
#include "drawing/layout.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

using core::State;

constexpr double signRadius = 8;

// A question mark or a cross; around the first the time that is left runs out.
void addOpinion(Mark& mark, const std::string& about, const core::Member& member, Point at) {
    const bool dead = member.state == State::dead;
    const Ink ink = dead ? Ink::no : Ink::candidate;
    mark.add("disc-" + about, Circle{at, signRadius}, outlined(ink.soft(), ink, 1.5));
    if (dead) {
        mark.add("sign-" + about, crossGlyph(at, signRadius), stroked(ink, 1.8));
    } else {
        mark.label("sign-" + about, "?", at, size::body, Weight::bold, ink);
    }
    if (!member.suspicion.running) return;
    Part ring = part("left-" + about, Arc{at, signRadius + 3, 0, 360}, stroked(ink, 2));
    ring.countdown = Countdown{member.suspicion.started.count(), member.suspicion.due.count()};
    mark.add(std::move(ring));
}

void addOpinions(Figure& figure, const Step& step, const ServerRing& ring, ServerId id,
                 double radius) {
    if (!step.after.cluster.up(id)) return;
    const std::string& name = step.name(id);
    Mark mark = markAt({"opinions", name}, Role::note, Layer::nodes, ring.servers[id.index].place);
    mark.of = {"server", name};
    for (const ServerId other : step.after.cluster.servers()) {
        const core::Member& member = step.after.seen(id, other);
        if (other == id || member.state == State::alive) continue;
        const Point way = unit(ring.servers[other.index].place - mark.place);
        addOpinion(mark, step.name(other), member, way * (radius + signRadius + 6));
        mark.description += (mark.description.empty() ? "" : " ") + name + " believes that " +
                            step.name(other) +
                            (member.state == State::dead ? " is dead." : " may be down.");
        const bool known = step.before.isSwim() && step.before.cluster.up(id);
        mark.lit = mark.lit || !known || step.before.seen(id, other).state != member.state;
    }
    const std::uint32_t incarnation = step.after.seen(id, id).incarnation;
    if (incarnation > 0) {
        mark.label("incarnation", "incarnation " + std::to_string(incarnation), {0, radius + 26},
                   size::small, Weight::medium, Ink::muted);
        mark.description += (mark.description.empty() ? "" : " ") + name +
                            " has refuted a suspicion " + text::count(incarnation, "time") + '.';
    }
    if (!mark.parts.empty()) figure.marks.push_back(std::move(mark));
}

}  // namespace

void addSwimRing(Figure& figure, const Moment& moment, const Rect& area) {
    const Step step(moment);
    const std::size_t servers = step.after.cluster.size();
    const double radius = servers > 9 ? 18 : std::clamp(area.height / 16, 18.0, 26.0);
    // In a crowded ring, a message to a neighbor overshoots it and needs a wider margin.
    const bool isCrowded = servers > 6;
    const double side = std::max(isCrowded ? 95.0 : 42.0, 0.11 * area.width);
    const double top = std::max(isCrowded ? 55.0 : 30.0, 0.11 * area.height);
    const double bottom = std::max(top, radius + 32);  // room for the incarnation number
    const Rect inner{area.x + side, area.y + top, area.width - 2 * side,
                     area.height - top - bottom};
    ServerRing ring = ringAt(step.after, ringPlaces(servers, inner), area, radius);
    // Messages begin and end outside the signs.
    ring.rim = radius + 2 * signRadius + 12;
    addSides(figure, ring);
    addLinks(figure, ring);
    for (const ServerId id : step.after.cluster.servers()) {
        addServer(figure, step, ring, id, radius);
        addOpinions(figure, step, ring, id, radius);
    }
    addTraffic(figure, moment, ring);
}

}  // namespace lockstep::figures::detector
