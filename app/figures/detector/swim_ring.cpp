// SPDX-License-Identifier: GPL-3.0-or-later
// SWIM: the members in a ring, each with notes on what it believes about the others.
#include "drawing/bounds.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

constexpr std::size_t maxRoomyMembers = 6;
constexpr double beliefPitch = 19;
constexpr double beliefWidth = 112;
constexpr std::string_view beliefFact = "SERVER.sees.SERVER";

struct Belief {
    const char* key;
    std::string text;
    Ink ink;
    std::string_view fact = {};
    const Timer* timer = nullptr;
    std::string fullText = text;  // with names instead of a count
};

std::size_t beliefRows(bool isCrowded) { return isCrowded ? 2 : 3; }

std::vector<Belief> beliefsOf(const Step& step, ServerId id, bool isCrowded) {
    const World& world = step.after;
    std::vector<std::string> suspected;
    std::vector<std::string> dead;
    const Timer* firstDue = nullptr;
    for (const ServerId other : world.cluster.servers()) {
        const core::Member& member = world.seen(id, other);
        if (other == id || member.state == core::State::alive) continue;
        (member.state == core::State::dead ? dead : suspected).push_back(step.label(other));
        if (member.suspicion.running && (!firstDue || member.suspicion.due < firstDue->due))
            firstDue = &member.suspicion;
    }

    std::vector<Belief> beliefs;
    if (!suspected.empty()) {
        const std::string claim = suspected.size() == 1 ? "suspects " + suspected.front()
                                                        : text::count(suspected.size(), "suspect");
        beliefs.push_back({"suspects", claim, Ink::candidate, beliefFact, firstDue,
                           "suspects " + text::join(suspected, " and ")});
    }
    if (!dead.empty()) {
        const std::string claim = dead.size() == 1 ? dead.front() + " is dead"
                                                   : std::to_string(dead.size()) + " are dead";
        beliefs.push_back({"dead", isCrowded ? claim : "thinks " + claim, Ink::no, beliefFact,
                           nullptr,
                           "thinks " + text::join(dead, " and ") +
                               (dead.size() == 1 ? " is dead" : " are dead")});
    }
    if (const std::uint32_t incarnation = world.seen(id, id).incarnation; incarnation > 0)
        beliefs.push_back(
            {"incarnation", "incarnation " + std::to_string(incarnation), Ink::muted});
    const core::Probe& probe = world.at(id).probe;
    const bool awaitsAck =
        probe.stage == core::Probe::Stage::pinged || probe.stage == core::Probe::Stage::asked;
    if (awaitsAck)
        beliefs.push_back({"probe", "waiting for " + step.label(probe.target), Ink::muted});
    return beliefs;
}

// Returns the rectangle that messages must keep clear of.
Rect addBeliefs(Figure& figure, const Step& step, ServerId id, Point first, bool isCrowded) {
    if (!step.after.cluster.up(id)) return {};
    Mark& mark = addMark(figure, {"opinions", step.name(id)}, Role::note, first, step.label(id));
    mark.of = {"server", step.name(id)};
    const std::vector<Belief> beliefs = beliefsOf(step, id, isCrowded);
    Point at;
    std::size_t row = 0;
    for (const Belief& belief : beliefs) {
        const std::string clause = ", " + belief.fullText;
        mark.description += revealing(belief.fact, clause);
        if (++row > beliefRows(isCrowded)) continue;
        addPill(mark, belief.key, belief.text, at, belief.ink, belief.fact);
        if (row == beliefRows(isCrowded) && row < beliefs.size()) {
            addMuted(mark, "more", '+' + std::to_string(beliefs.size() - row),
                     at + Point{pillSize(belief.text).width / 2 + 8, 0})
                .reveals = beliefFact;
        }
        if (belief.timer) {
            addTimerRing(mark, "left", at + Point{pillSize(belief.text).width / 2 + 10, 0}, 5.5,
                         countdownOf(*belief.timer), belief.ink);
            for (auto part = mark.parts.end() - 2; part != mark.parts.end(); ++part)
                part->reveals = belief.fact;
        }
        at.y += beliefPitch;
    }
    if (beliefs.empty()) mark.description += revealing(beliefFact, " suspects no other member");
    mark.description += '.';
    const Rect bounds = beliefs.empty() ? Rect{} : boundsOf(mark);

    // Otherwise a hidden suspicion would look like no suspicion.
    if (beliefs.empty() || beliefs.front().fact == beliefFact) {
        addPill(mark, "unknown", "suspects ?", {});
        for (auto part = mark.parts.end() - 2; part != mark.parts.end(); ++part)
            part->standsInFor = beliefFact;
    }
    return bounds;
}

}  // namespace

void addSwimRing(Figure& figure, const Moment& moment, const Rect& area) {
    const Step step(moment);
    const auto& cluster = step.after.cluster;
    const bool isCrowded = cluster.size() > maxRoomyMembers;
    const double radius = isCrowded ? 18 : std::clamp(area.height / 12, 27.0, 36.0);
    NodeGraph graph = graphOf(step.after, area, radius + 4);
    graph.countedNoun = "member";
    graph.decorateLink = [&](std::size_t, std::size_t, Mark& link) {
        if (isCrowded && link.parts.size() == 1) link.parts.front().style.opacity = 0.45;
    };
    for (NodeGraph::Node& node : graph.nodes) {
        node.extent = {-beliefWidth / 2, node.radius, beliefWidth,
                       beliefPitch * static_cast<double>(beliefRows(isCrowded))};
    }
    layOut(graph);
    // The top of a small ring has free space beside it, where no link leaves.
    const Point top = graph.nodes[0].center;
    const Rect corner =
        around(top + Point{radius + 4 + beliefWidth / 2, 0}, {beliefWidth, 3 * beliefPitch});
    const bool hasFreeCorner = graph.groups.empty() && cluster.size() < maxRoomyMembers &&
                               graph.nodes[1].center.y > top.y + radius &&
                               contains(graph.area, corner) &&
                               distanceToRect(graph.nodes[1].center, corner) > radius + 4;
    drawGraph(figure, graph, trafficOf(moment, styleMessage), [&] {
        for (NodeGraph::Node& node : graph.nodes) {
            addServer(figure, step, node.server, node.center, radius);
            const Point first = hasFreeCorner && node.server.index == 0
                                    ? corner.center() - top - Point{0, beliefPitch}
                                    : Point{0, node.radius + 10};
            const Rect notes =
                addBeliefs(figure, step, node.server, node.center + first, isCrowded);
            node.plate = moved(notes, node.center * -1);
        }
    });
}

}  // namespace lockstep::figures::detector
