// SPDX-License-Identifier: GPL-3.0-or-later
// Servers around a ring; a question mark at one points to whom it suspects.
#include "drawing/layout.h"
#include "figures/legend.h"
#include "figures/server_ring.h"
#include "ping/topic.h"

namespace lockstep::figures::ping {
namespace {

using lockstep::ping::World;
using Step = StepOf<World>;

void addDoubt(Mark& mark, const std::string& key, Point at) {
    mark.add(key, Circle{at, 8}, outlined(Ink::no.soft(), Ink::no, 1.5));
    mark.label(key + "-sign", "?", at, size::body, Weight::bold, Ink::no);
}

ServerRing ringOf(const World& world, const Rect& area) {
    const Rect inner =
        around(area.center(), {area.width - 120, area.height - 120});
    ServerRing ring{{}, area, 56, world.cluster.partitioned};
    for (const Point& place : ringPlaces(world.cluster.size(), inner)) {
        const ServerId id = serverAt(ring.size());
        const Machine& machine = world.cluster.machine(id);
        ring.servers.push_back({world.setup->name(id),
                                place,
                                {},
                                machine.up,
                                machine.cutTo,
                                machine.group});
    }
    return ring;
}

void addServer(Figure& figure, const Step& step, const ServerRing& ring,
               ServerId id) {
    const auto& server = ring.servers[id.index];
    Mark& mark = addMark(figure, {"server", server.name}, Role::node,
                         Layer::nodes, server.place,
                         server.name + (server.up ? " is up." : " is down."));
    addServerShape(mark, server.up, 26, server.name);
    const ServerSet suspects = step.after.at(id).suspects;
    mark.lit = step.before.cluster.up(id) != server.up ||
               step.before.at(id).suspects != suspects;
    for (const ServerId other : suspects) {
        const auto& suspect = ring.servers[other.index];
        addDoubt(mark, "doubt-" + suspect.name,
                 unit(suspect.place - server.place) * 42);
        mark.description += " It suspects " + suspect.name + '.';
    }
}

void addBeats(Figure& figure, const Moment& moment, const ServerRing& ring) {
    std::vector<FlyingMessage> beats;
    for (const auto& packet : Step(moment).after.cluster.packets) {
        beats.push_back({packet.id, packet.from, packet.to, packet.sent,
                         packet.due, PacketLook::beat});
        beats.back().description = "A heartbeat.";
    }
    const auto next = moment.after->next();
    std::vector<Label> labels;
    addMessages(figure, ring, beats, next ? next->time.count() : figure.time,
                labels);
}

// One panel, with its minimum and preferred sizes. It is drawn after this
// function has returned, so the lambda captures by value.
Diagram pingDiagram(const Moment& moment, const ViewState&) {
    const auto draw = [moment](Figure& figure, const Rect& area) {
        const Step step(moment);
        const ServerRing ring = ringOf(step.after, area);
        addSides(figure, ring);
        addLinks(figure, ring);
        for (const ServerId id : step.after.cluster.servers())
            addServer(figure, step, ring, id);
        addBeats(figure, moment, ring);
    };
    const Panel cluster{
        "cluster", {{Dock::center, {400, 340}, {720, 500}}}, draw};
    return {"No server is suspected yet.",
            "Which servers suspect which.",
            {cluster}};
}

Figure pingLegend(Size room) {
    const auto down = [](Mark& mark) { addServerShape(mark, false, 19, "S2"); };
    const auto doubt = [](Mark& mark) { addDoubt(mark, "doubt", {}); };
    const auto beat =
        packetIcon(PacketLook::beat, inkOfPacket(PacketLook::beat));
    return legendOf("Heartbeats",
                    {{"",
                      {{"Down", "it has crashed", down},
                       {"Suspicion", "points to whom it is about", doubt},
                       {"Heartbeat", "on its way", beat}}}},
                    room);
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add(
        {.topic = "ping", .diagram = pingDiagram, .legend = pingLegend});
}

}  // namespace lockstep::figures::ping
