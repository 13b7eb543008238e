// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/spread.h"
#include "figures/eventual/scene.h"
#include "figures/legend.h"
#include "figures/server_ring.h"

namespace lockstep::figures::eventual {
namespace {

std::string verdictOf(const core::World& world) {
    if (core::isConverged(world)) return "All copies are the same";
    if (world.cluster.size() > mostCopies) return "The copies differ";
    const std::string first = core::valueOf(world, world.stateOf({0}));
    bool lookAlike = true;
    core::eachServer(
        world, [&](ServerId id) { lookAlike &= core::valueOf(world, world.stateOf(id)) == first; });
    return lookAlike ? "Same value, different updates" : "The copies differ";
}

// Whether the copies are the same, and what it has cost so far.
void addStatus(Figure& figure, const core::World& world, const Rect& area) {
    const bool isSame = core::isConverged(world);
    const std::string said = verdictOf(world);
    Mark& mark = addMark(figure, "status", Role::note, Layer::labels, area.corner(),
                         revealing("converged", said + '.'));
    const Ink ink = isSame ? Ink::yes : Ink::candidate;
    mark.add("disc", Circle{{9, 11}, 8}, outlined(ink.soft(), ink, 1.6));
    if (isSame) {
        mark.add("sign", checkGlyph({9, 11}, 8), stroked(ink, 1.9));
    } else {
        mark.add("sign", segment({5.5, 9}, {12.5, 9}), stroked(ink, 1.6));
        mark.add("sign-2", segment({5.5, 13}, {12.5, 13}), stroked(ink, 1.6));
        mark.add("sign-3", segment({11.5, 5.5}, {6.5, 16.5}), stroked(ink, 1.4));
    }
    mark.label("words", said, {24, 11}, size::label, Weight::semibold, Ink::text, Anchor::start);
    for (Part& part : mark.parts)
        part.reveals = "converged";
    std::string cost = text::count(world.sent, "message");
    if (world.rounds > 0) cost += " · " + text::count(world.rounds, "round");
    const double room = area.width - 34 - textWidth(said, size::label, Weight::semibold);
    if (world.sent > 0 && textWidth(cost, size::label) <= room)
        mark.label("cost", cost, {area.width, 11}, size::label, Weight::regular, Ink::muted,
                   Anchor::end);
}

Phrase descriptionOf(const core::World& world) {
    Phrase text = revealing("converged", verdictOf(world) + '.');
    if (world.cluster.size() > mostCopies)
        return text + ' ' + std::to_string(world.reached) + " of " +
               std::to_string(world.cluster.size()) + " servers have the newest update.";
    core::eachServer(world, [&](ServerId id) {
        const std::string value = core::valueOf(world, world.stateOf(id));
        text += ' ' + world.setup->name(id) + " has " + (value.empty() ? "nothing" : value) + '.';
    });
    return text;
}

// Two replicas need little room, so they are enlarged sooner.
Placement clusterPlacement(std::size_t servers) {
    if (servers <= 2) return {Dock::center, {340, 170}, {568, 284}};
    const Size minimum = servers == 3            ? Size{360, 288}
                         : servers == 4          ? Size{420, 328}
                         : servers <= 7          ? Size{620, 348}
                         : servers <= mostCopies ? Size{748, 418}
                                                 : Size{360, 190};
    return {Dock::center, minimum, {868, servers <= mostCopies ? 504.0 : 368.0}};
}

Diagram eventualDiagram(const Moment& moment, const ViewState&) {
    const auto& world = moment.after->as<core::World>();
    const bool isField = world.cluster.size() > mostCopies;
    std::vector<Panel> panels{
        {"status",
         {{Dock::top, {300, 22}}},
         [&world](Figure& figure, const Rect& area) { addStatus(figure, world, area); }},
        {"cluster",
         {clusterPlacement(world.cluster.size())},
         [&moment, isField](Figure& figure, const Rect& area) {
             isField ? addField(figure, moment, area) : addCopies(figure, moment, area);
         }}};
    if (isField) {
        panels.push_back(
            {"waves",
             {{Dock::bottom, {300, 84}, {300, 118}}},
             [&world](Figure& figure, const Rect& area) { addWaves(figure, world, area); },
             PanelKind::optional});
    }
    return {"Every server has a replica. There have been no updates yet.", descriptionOf(world),
            std::move(panels)};
}

Figure eventualLegend(Size room) {
    const auto chip = [](const char* word, ChipLook look) {
        return [=](Mark& mark) { addChip(mark, "word", word, look, {}); };
    };
    const auto packet = [](PacketLook look) {
        return packetIcon(look, inkOfPacket(look), largePacket);
    };
    const auto down = [](Mark& mark) { addServerShape(mark, false, 19, "S2"); };
    const auto cell = [](bool full) {
        return [=](Mark& mark) {
            mark.add("cell", Box{around({}, {26, 26}), 4},
                     full ? outlined(Ink::request.soft(), Ink::request, 1)
                          : outlined(Ink::panel, Ink::line, 1));
            if (full) mark.label("wave", "3", {}, size::small, Weight::semibold, Ink::text);
        };
    };
    return legendOf("Eventual consistency",
                    {{"COPIES",
                      {{"Element", "of a set, or a word of a list", chip("milk", ChipLook::here)},
                       {"New", "this step brought it", chip("milk", ChipLook::fresh)},
                       {"Removed", "and remembered as removed", chip("milk", ChipLook::removed)},
                       {"Down", "keeps its copy, and hears nothing", down}}},
                     {"MESSAGES",
                      {{"State", "all that a server has", packet(PacketLook::row)},
                       {"Update", "a single change, passed on", packet(PacketLook::request)},
                       {"Lost", "ends on the way", addLostIcon},
                       {"Cut", "messages this way do not arrive", addCutIcon}}},
                     {"MANY SERVERS",
                      {{"Reached", "has the newest update, since wave 3", cell(true)},
                       {"Not yet", "has not heard of it", cell(false)}}}},
                    room);
}

// Two copies tell each other what they have.
void emblem(Mark& mark) {
    for (const double side : {-1.0, 1.0}) {
        const std::string key = side < 0 ? "left" : "right";
        const double x = side * 40;
        mark.add(key, Box{around({x, 0}, {34, 46}), 5}, outlined(Ink::panel, Ink::follower, 2.4));
        for (const double y : {-11.0, 0.0, 11.0})
            mark.add(key + std::to_string(static_cast<int>(y)), segment({x - 9, y}, {x + 9, y}),
                     stroked(Ink::follower, 2.4));
        const double way = side * 8;
        mark.add(key + "-way", segment({-side * 14, way}, {side * 8, way}),
                 stroked(Ink::request, 2.4));
        mark.add(key + "-tip", arrowHead({side * 11, way}, {side, 0}, 9, 9), filled(Ink::request));
    }
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "eventual",
                 .diagram = eventualDiagram,
                 .legend = eventualLegend,
                 .charts = charts(),
                 .emblem = emblem,
                 .opening = "topic eventual\ntype set\nadd S1 milk\nadd S2 bread\n"});
}

}  // namespace lockstep::figures::eventual
