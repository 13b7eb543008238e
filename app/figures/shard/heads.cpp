// SPDX-License-Identifier: GPL-3.0-or-later
// The clients and the router, with notes on their status.
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double notePitch = 20;

void addHeadNote(Figure& figure, const Scene& scene, ItemId id, ServerId head, const Status& status,
                 int line) {
    if (status.texts.empty()) return;
    const GraphNode node = scene.nodeOf(head);
    Mark& mark = addMark(figure, std::move(id), Role::note,
                         node.center - Point{0, node.radius + 11 + notePitch * line},
                         scene.label(head) + ": " + status.texts.front() + '.');
    mark.of = {"server", scene.name(head)};
    mark.reveals = status.fact;
    addPill(mark, "note", fittedText(status.texts, scene.widthOf(head) - 12), {}, status.ink);
}

void addHead(Figure& figure, const Scene& scene, ServerId id, const std::string& role,
             const core::Directory& directory, bool isLit) {
    GraphNode node = scene.nodeOf(id);
    node.isDown = !scene.after.up(id);
    node.state = node.isDown ? "down" : role;
    Mark& mark = addNamedNode(figure, scene, id, node,
                              scene.label(id) + ", a " + role + (node.isDown ? ", is down." : "."));
    mark.lit = isLit;
    const auto stale = staleEntries(scene.after, directory);
    mark.tip =
        mark.description +
        revealing("owner.KEY", stale ? "\nIts routing table is out of date for " + *stale + '.'
                                     : "\nIts routing table is up to date.");
    if (scene.isCutOff(id)) {
        // This takes the place of the role, where no message covers it.
        std::erase_if(mark.parts, [](const Part& one) { return one.key == "state-text"; });
        addCutOff(figure, scene, id, node.center + Point{0, 9});
    }
    if (stale) {
        addHeadNote(figure, scene, {"stale", scene.name(id)}, id,
                    {{"stale routing table", "stale table", "stale"}, Ink::candidate, "owner.KEY"},
                    1);
    }
}

}  // namespace

Mark& addNamedNode(Figure& figure, const Scene& scene, ServerId id, GraphNode node,
                   Phrase description) {
    const std::string label = scene.label(id);
    const double width = 2 * node.radius - 7;
    const auto lines = wrapped(label, width, size::small, Weight::bold, 2);
    const bool wraps = lines.size() == 2 && text::join(lines, " ") == label && !scene.isCutOff(id);
    node.name = scene.names.shortened(label, width, size::small, Weight::bold);
    if (wraps) node.state = {};
    Mark& mark = addNode(figure, {"server", scene.name(id)}, node, std::move(description));
    if (!wraps) return mark;
    std::erase_if(mark.parts, [](const Part& one) { return one.key == "name"; });
    mark.label("name", lines[0], {0, -6}, size::small, Weight::bold, Ink::text);
    mark.label("name-2", lines[1], {0, 7}, size::small, Weight::bold, Ink::text);
    return mark;
}

void addCutOff(Figure& figure, const Scene& scene, ServerId id, Point center) {
    Mark& mark = addMark(figure, {"cut-off", scene.name(id)}, Role::note, center,
                         scene.label(id) + " is cut off from the router.");
    mark.of = {"server", scene.name(id)};
    mark.label("note-text", "cut off", {}, size::small, Weight::semibold, Ink::no);
}

void addHeads(Figure& figure, const Scene& scene) {
    const core::World& world = scene.after;
    for (std::size_t i = 0; i < world.clients.size(); ++i) {
        const core::Client& client = world.clients[i];
        addHead(figure, scene, client.server, "client", client.cache,
                !(client == scene.before.clients[i]));
        // A client's last result would distract from what the router is doing.
        if (client.asked.empty() && scene.focus.decider == world.router.server) continue;
        addHeadNote(figure, scene, {"status", scene.name(client.server)}, client.server,
                    clientStatus(world, client), 0);
    }
    addHead(figure, scene, world.router.server, "router", world.router.directory,
            !(world.router == scene.before.router));
    const bool isCoordinator =
        scene.focus.operation == Focus::Operation::transaction && !world.has(core::Flaw::halfWrite);
    const Status job{{isCoordinator ? "coordinator" : "routing table"}};
    if (pillSize(job.texts.back()).width <= scene.widthOf(world.router.server) + 2)
        addHeadNote(figure, scene, {"status", scene.name(world.router.server)}, world.router.server,
                    job, 0);
}

}  // namespace lockstep::figures::shard
