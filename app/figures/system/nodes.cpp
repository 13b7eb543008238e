// SPDX-License-Identifier: GPL-3.0-or-later
// What both halves of the graph are made of.
#include <fmt/format.h>

#include "figures/system/scene.h"

namespace lockstep::figures::system {

void addColumnTitle(Figure& figure, const char* id, const std::string& title, Point top) {
    addMark(figure, {"heading", id}, Role::decoration, Layer::labels, top)
        .label("title", title, {0, 8}, size::label, Weight::semibold, Ink::text);
}

void addElbow(Figure& figure, ItemId id, const Flight& route, double turnX, Traffic traffic) {
    Mark& mark = addArrow(figure, std::move(id), {{turnX, route.to.y}, route.to}, traffic);
    // Arrows share their trunk, so the ones in use go on top.
    if (traffic != Traffic::active) mark.layer = Layer::backdrop;
    const Style style = mark.parts.front().style;
    mark.add("trunk", segment(route.from, {turnX, route.from.y}).lineTo({turnX, route.to.y}),
             style);
}

Mark& addMachine(Figure& figure, const core::World& world, ServerId id, MachineLook look) {
    GraphNode node{look.center, look.radius, world.setup->label(id), {}, look.ink};
    node.isDown = !world.cluster.up(id);
    if (node.isDown) look.state = "crashed";
    if (const int slow = world.cluster.machine(id).slow; slow > 1 && !node.isDown)
        look.notes.insert(look.notes.begin(), {fmt::format("{}× slower", slow), Ink::no});
    if (stateFits(look.state.text, look.radius)) {
        node.state = look.state;
    } else {
        const auto& spoilers = look.state.spoilers;
        look.notes.insert(look.notes.begin(),
                          {look.state.text, node.isDown ? Ink::down : look.ink,
                           spoilers.empty() ? std::string_view() : spoilers.front().fact});
    }
    Mark& mark = addNode(figure, {"server", world.setup->name(id)}, node,
                         node.name + ": " + look.state + '.');
    addNotes(
        mark, look.notes,
        {-look.noteSpace.width / 2, look.radius + 4, look.noteSpace.width, look.noteSpace.height});
    return mark;
}

}  // namespace lockstep::figures::system
