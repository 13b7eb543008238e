// SPDX-License-Identifier: GPL-3.0-or-later
// The store and its clients above, to the right what the run keeps, below what was asked and heard.
#include <algorithm>
#include <cmath>

#include "cap/topic.h"
#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/cap/imported.h"
#include "figures/cap/scene.h"
#include "figures/hush.h"
#include "figures/legend.h"

namespace lockstep::figures::cap {
namespace {

constexpr double gap = 18;
constexpr double leastMap = 200;
constexpr double briefLane = 24;

// Of a history that happened elsewhere there is no network to see.
bool isElsewhere(const core::World& world) {
    const core::History& history = world.history;
    if (history.size() == 0) return !world.nemesis.events.empty();
    return history.at(history.size()).isReported;
}

std::string describe(const core::World& world) {
    std::string text;
    for (const ServerId id : world.allServers())
        text += (text.empty() ? "" : " ") + world.setup->name(id) + " has " +
                textOf(world, world.at(id).copy.rows) + '.';
    if (world.history.isUndecided())
        return text + " It is unknown whether the history is linearizable.";
    return text + (world.history.isLinearizable() ? " The history is linearizable."
                                                  : " The history is not linearizable.");
}

void draw(Figure& figure, const Moment& moment, const Rect& area) {
    const Step step(moment);
    const double models = std::clamp(area.width * 0.36, 232.0, 330.0);
    const auto lanes = static_cast<double>(laneCount(step.after));
    if (isElsewhere(step.after)) {
        const Rect left{area.x, area.y, area.width - models - gap, area.height};
        addLanes(figure, step,
                 addHistoryOverview(figure, step.after.history, addHint(figure, step.after, left)));
        addModels(figure, step.after, {area.right() - models, area.y, models, area.height});
        return;
    }
    const double below = std::clamp(20 + 38 * lanes, 80.0, area.height * 0.4);
    const double above = area.height - below - gap;
    addNetwork(figure, moment, {area.x, area.y, area.width - models - gap, above}, false);
    const Rect right{area.right() - models, area.y, models, above};
    const double map = right.height - priceHeight - gap;
    const bool hasRoom = map >= leastMap;
    addModels(figure, step.after, {right.x, right.y, right.width, hasRoom ? map : right.height});
    if (hasRoom)
        addPrice(figure, step.after,
                 {right.x, right.bottom() - priceHeight, right.width, priceHeight});
    addLanes(figure, step, {area.x, area.bottom() - below, area.width, below});
}

// Without the price, and of the models only the strongest once it is broken.
void drawBrief(Figure& figure, const Moment& moment, const Rect& area) {
    const Step step(moment);
    const double below = 18 + briefLane * static_cast<double>(step.after.clients.size());
    const double top = area.bottom() - below;
    addNetwork(figure, moment, {area.x, area.y, area.width, area.height - below - 10}, true);
    addLanes(figure, step, {area.x, top, area.width, below});
    if (step.after.history.isViolated())
        addLinearizable(figure, step.after, {area.right() - 112, top - 5, 112, 19});
}

// A column for each server or client, and a lane for each client.
Size briefRoom(const core::World& world) {
    const auto servers = static_cast<double>(world.servers.size());
    const auto clients = static_cast<double>(world.clients.size());
    return {std::max(wallRoom.width, 32 + 70 * servers * std::ceil(clients / servers)),
            wallRoom.height + briefLane * std::max(0.0, clients - 3)};
}

Figure capFigure(const Moment& moment, const FigureOptions& options) {
    const auto& world = moment.after->as<core::World>();
    const bool brief = options.brief && !isElsewhere(world);
    return board(
        moment, options,
        {"Nobody has asked for anything yet. Click on a client to let it write or read.",
         describe(world)},
        [&](Figure& figure, const Rect& area) { (brief ? drawBrief : draw)(figure, moment, area); },
        brief ? sizesToFill(options, briefRoom(world)) : BoardSizes{});
}

void hush(Figure& figure) {
    // Only a linearizable history has linearization points.
    std::erase_if(figure.marks,
                  [](const Mark& mark) { return mark.id.key().starts_with("point/"); });
    dropSentences(figure, {"history is linearizable", "history is not linearizable"});
    // A brief picture has no map, and its one chip would answer by being there.
    if (!findMark(figure, "models")) dropParts(figure, "model/", {"body", "title"});
    dropParts(figure, "model/", {"kept", "sign"});
    for (Mark& mark : figure.marks)
        if (mark.id.key().starts_with("model/")) mark.description = mark.tip;
}

std::function<void(Mark&)> bar(BarLook look, const char* text) {
    return [=](Mark& mark) { addBarShape(mark, look, around({}, {iconWidth, 24}), text); };
}

std::function<void(Mark&)> packet(PacketLook look) { return packetIcon(look, inkOfPacket(look)); }

Figure capLegend(Size room) {
    const auto server = [](Mark& mark) { addServerShape(mark, true, 18, "S1"); };
    const auto client = [](Mark& mark) { addClientShape(mark, true, "C1", false); };
    const auto waits = [](Mark& mark) { addClientShape(mark, true, "C1", true); };
    const auto chip = [](std::optional<bool> kept) {
        return [=](Mark& mark) { addChipShape(mark, kept, around({}, {iconWidth, 24}), "causal"); };
    };
    return legendOf("CAP",
                    {{"STORE",
                      {{"Server", "with its copy below it", server},
                       {"Client", "asks the servers that it reaches", client},
                       {"It waits", "for enough answers", waits},
                       {"Side", "of a partition", addSideIcon},
                       {"Question", "read, or write", packet(PacketLook::request)},
                       {"Answer", "a value, or written", packet(PacketLook::yes)},
                       {"Everything", "that a server has, for another", packet(PacketLook::row)}}},
                     {"HISTORY",
                      {{"Write", "from the question to the answer", bar(BarLook::write, "x=1")},
                       {"Read", "with ! if it missed a finished write", bar(BarLook::read, "x: 1")},
                       {"Open", "not answered yet", bar(BarLook::open, "x=2")},
                       {"No answer", "it may have had an effect", bar(BarLook::unavailable, "x=2")},
                       {"No order", "explains these together", bar(BarLook::offending, "x: 1")},
                       {"Linearization point", "when it could have taken effect", addPointShape},
                       {"Nemesis", "a fault injected by a Jepsen test", addNemesisIcon},
                       {"Kept", "by this run so far", chip(true)},
                       {"Not kept", "some answer breaks it", chip(false)}}}},
                    room);
}

// A network cut in two.
void emblem(Mark& mark) {
    const Point servers[] = {{-44, -16}, {-30, 20}, {40, 0}};
    mark.add("link", segment(servers[0], servers[1]), stroked(Ink::line, 2.2));
    for (int i = 0; i < 3; ++i) {
        const std::string key = std::to_string(i);
        if (i < 2) mark.add("way" + key, segment(servers[i], servers[2]), stroked(Ink::line, 2.2));
        mark.add("server" + key, Circle{servers[i], 12},
                 outlined(Ink::follower.soft(), Ink::follower, 2.4));
    }
    mark.add("cut", segment({0, -36}, {12, 36}), stroked(Ink::no, 4, Dash::dashed));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"cap", capFigure, capLegend, {}, {}, hush, emblem};
    figures.isImported = [](const Moment& moment) {
        return beginsWith(moment, core::CapVerb::asked) ||
               beginsWith(moment, core::CapVerb::initial) ||
               beginsWith(moment, core::CapVerb::nemesis);
    };
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::cap
