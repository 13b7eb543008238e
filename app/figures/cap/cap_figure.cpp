// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster, with the consistency models and the costs beside it and the history below.
#include <algorithm>
#include <cmath>

#include "cap/topic.h"
#include "figures/cap/imported.h"
#include "figures/cap/scene.h"
#include "figures/legend.h"

namespace lockstep::figures::cap {
namespace {

// An imported history has no cluster to show.
bool isRecorded(const core::World& world) {
    const core::History& history = world.history;
    if (history.size() == 0) return !world.nemesis.events.empty();
    return history.at(history.size()).isReported;
}

Phrase describe(const core::World& world) {
    std::vector<std::string> replicas;
    for (const ServerId id : world.allServers())
        replicas.push_back(world.setup->name(id) + " has " + textOf(world, world.at(id).copy.rows) +
                           '.');
    const char* const verdict =
        world.history.isUndecided()      ? " It is unknown whether the history is linearizable."
        : world.history.isLinearizable() ? " The history is linearizable."
                                         : " The history is not linearizable.";
    return text::join(replicas, " ") + revealing("linearizable", verdict);
}

Panel modelsPanel(const core::World& world) {
    return {"models",
            {{Dock::right, {160, 172}, {310, 230}}},
            [&world](Figure& figure, const Rect& area) { addModels(figure, world, area); },
            PanelKind::optional};
}

std::vector<Panel> recordedPanels(const Step& step) {
    // The lanes show a shorter history in full.
    constexpr std::uint32_t minOverviewOperations = 8;
    std::vector<Panel> panels;
    if (step.after.history.size() >= minOverviewOperations) {
        panels.push_back(
            {"overview", {{Dock::top, {360, 108}}}, [step](Figure& figure, const Rect& area) {
                 addHistoryOverview(figure, step.after.history, area);
             }});
    }
    panels.push_back({"history",
                      {{Dock::center, {360, 220}, {540, 420}}},
                      [step](Figure& figure, const Rect& area) {
                          addLanes(figure, step, addHint(figure, step.after, area));
                      }});
    panels.push_back(modelsPanel(step.after));
    return panels;
}

std::vector<Panel> simulatedPanels(const Moment& moment) {
    const auto& world = moment.after->as<core::World>();
    const auto servers = static_cast<double>(world.servers.size());
    const auto clients = static_cast<double>(world.clients.size());
    // Each server has a column that is wide enough for its clients.
    const double width = std::clamp(64 * servers * std::ceil(clients / servers), 360.0, 500.0);
    const double lanes = std::clamp(clients, 2.0, 5.0);
    return {{"cluster",
             {{Dock::center, {width, 232}, {540, 360}}},
             [&moment](Figure& figure, const Rect& area) { addNetwork(figure, moment, area); }},
            {"history",
             {{Dock::bottom, {360, 20 + 24 * lanes}, {360, 20 + 38 * lanes}}},
             [&moment](Figure& figure, const Rect& area) { addLanes(figure, moment, area); }},
            modelsPanel(world),
            {"costs",
             {{Dock::right, {190, 108}}},
             [&world](Figure& figure, const Rect& area) { addCosts(figure, world, area); },
             PanelKind::optional}};
}

Diagram capDiagram(const Moment& moment, const ViewState&) {
    const auto& world = moment.after->as<core::World>();
    return {"No requests yet. Click a client to write or read.", describe(world),
            isRecorded(world) ? recordedPanels(moment) : simulatedPanels(moment)};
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
                       {"Satisfied", "by this history so far", chip(true)},
                       {"Violated", "by at least one response", chip(false)}}}},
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
    TopicFigures figures{"cap"};
    figures.diagram = capDiagram;
    figures.legend = capLegend;
    figures.emblem = emblem;
    figures.isImported = [](const Moment& moment) {
        return beginsWith(moment, core::CapVerb::asked) ||
               beginsWith(moment, core::CapVerb::initial) ||
               beginsWith(moment, core::CapVerb::nemesis);
    };
    catalog.add(std::move(figures));
}

}  // namespace lockstep::figures::cap
