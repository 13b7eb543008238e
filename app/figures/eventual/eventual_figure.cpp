// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/spread.h"
#include "figures/brief_board.h"
#include "figures/eventual/scene.h"
#include "figures/hush.h"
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
    Mark& mark = addMark(figure, "status", Role::note, Layer::labels, area.corner(), said + '.');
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
    std::string cost = std::to_string(world.sent) + (world.sent == 1 ? " message" : " messages");
    if (world.rounds > 0)
        cost += " · " + std::to_string(world.rounds) + (world.rounds == 1 ? " round" : " rounds");
    const double room = area.width - 34 - textWidth(said, size::label, Weight::semibold);
    if (world.sent > 0 && textWidth(cost, size::label) <= room)
        mark.label("cost", cost, {area.width, 11}, size::label, Weight::regular, Ink::muted,
                   Anchor::end);
}

std::string descriptionOf(const core::World& world) {
    std::string text = verdictOf(world) + '.';
    if (world.cluster.size() > mostCopies)
        return text + ' ' + std::to_string(world.reached) + " of " +
               std::to_string(world.cluster.size()) + " servers have the newest update.";
    core::eachServer(world, [&](ServerId id) {
        const std::string value = core::valueOf(world, world.stateOf(id));
        text += ' ' + world.setup->name(id) + " has " + (value.empty() ? "nothing" : value) + '.';
    });
    return text;
}

// Two copies need little room, and are shown larger.
BoardSizes sizesFor(std::size_t servers, const FigureOptions& options) {
    if (servers > 7 && servers <= mostCopies) return {{780, 540}};
    if (!options.brief) return servers <= 2 ? BoardSizes{{480, 340}, {600, 420}} : BoardSizes{};
    if (servers <= 2) return sizesToFill(options, {300, 220});
    if (servers == 3 || servers > mostCopies) return sizesToFill(options);
    return servers == 4 ? sizesToFill(options, {480, 380}) : BoardSizes{};
}

Figure eventualFigure(const Moment& moment, const FigureOptions& options) {
    const Step step(moment);
    const auto draw = [&](Figure& figure, const Rect& area) {
        addStatus(figure, step.after, area);
        const Rect below{area.x, area.y + statusHeight, area.width, area.height - statusHeight};
        if (step.after.cluster.size() <= mostCopies)
            addCopies(figure, moment, step, below);
        else
            addField(figure, step, below);
    };
    return board(
        moment, options,
        {"Everybody has a copy, and nobody has changed anything yet.", descriptionOf(step.after)},
        draw, sizesFor(step.after.cluster.size(), options));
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

// Whether the copies are the same can be seen; saying so is for later.
void hush(Figure& figure) {
    dropParts(figure, "status", {"words", "disc", "sign", "sign-2", "sign-3"});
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
    TopicFigures figures{"eventual", eventualFigure, eventualLegend, charts(), {}, hush, emblem};
    figures.opening = "topic eventual\ntype set\nadd S1 milk\nadd S2 bread\n";
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::eventual
