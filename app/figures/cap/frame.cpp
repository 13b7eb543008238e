// SPDX-License-Identifier: GPL-3.0-or-later
// The store in the figure builder: as a small cluster, and as a space-time diagram.
#include <fmt/format.h>

#include "figures/cap/scene.h"
#include "figures/kit/sequence_story.h"
#include "figures/kit/state_graph.h"

namespace lockstep::figures::cap {
namespace {

std::vector<std::string> replicaLines(const core::World& world, ServerId id) {
    std::vector<std::string> lines;
    for (const core::Row& row : shownRows(world, id))
        lines.push_back(rowText(world, row, "="));
    if (lines.empty()) return {"empty"};
    if (!world.isReplica(id)) lines.push_back(hintNoteOf(world, id).front().text);
    return lines;
}

bool isBadResult(const core::Operation& one) {
    return one.missed || (!one.isWaiting() && one.outcome != core::Outcome::ok);
}

Panel clusterFrame(const Moment& moment, const ViewState& view) {
    const auto& world = moment.after->as<core::World>();
    StateGraph graph{.key = "Boxes show each replica's data and each client's last operation."};
    for (const ServerId id : world.allServers())
        graph.add(world, id).lines = replicaLines(world, id);
    for (const core::Client& client : world.clients) {
        StateGraph::Node& node = graph.add(world, client.self);
        node.node.tier = 1;
        const std::uint32_t last = world.history.lastOf(client.name);
        if (last == 0) continue;
        node.lines = {resultOf(world, last).front().text};
        if (isBadResult(world.history.at(last))) node.ink = Ink::no;
    }
    graph.style = [&world](const AnyWorld& any, const MessageView& packet, GraphMessage& message) {
        const core::Message& body = any.as<core::World>().cluster.find(packet.id)->body;
        message.look = lookOf(body);
        message.label = labelOf(world, body, storedRows(world) > 1);
    };
    return stateGraphPanel(std::move(graph), moment, view);
}

void styleStoryMessage(SequenceMessage& message, const MessageView& view, const AnyWorld& any) {
    const auto& world = any.as<core::World>();
    const core::Message& body = world.cluster.find(view.id)->body;
    const auto* found = std::get_if<core::Found>(&body);
    const auto* read = std::get_if<core::Read>(&body);
    message.isReply = lookOf(body) == PacketLook::yes;
    message.name = storyText("SERVER.kv.KEY", found && !world.history.at(found->asked).changes()
                                                  ? rowText(world, found->row, "=")
                                                  : labelOf(world, body, true));
    if (!world.isServer(view.from))
        message.ink = sequenceInk(view.from.index - world.servers.size());
    // What a client asks for is no answer.
    if (lookOf(body) == PacketLook::request) message.name.spoilers.clear();
    if (!read) return;
    const core::Operation& one = world.history.at(read->asked);
    if (one.changes()) {
        message.contents = "for " + symbolText(world, one.key) + '=' + symbolText(world, one.value);
    } else {
        message.name += ' ' + symbolText(world, one.key);
    }
}

void styleStoryEvent(SequenceEvent& event, const AnyWorld& earlier, const AnyWorld& later) {
    const auto& before = earlier.as<core::World>();
    const auto& world = later.as<core::World>();
    const ServerId id = serverAt(event.lane);
    if (world.isServer(id))
        return addNewLines(event, "SERVER.kv.KEY", replicaLines(before, id),
                           replicaLines(world, id));
    const std::uint32_t place = before.client(id).asked;
    if (place == 0 || world.history.at(place).isWaiting()) return;
    event.state = {{storyText("CLIENT.answer", resultOf(world, place).front().text)}};
    event.ink = isBadResult(world.history.at(place)) ? Ink::no : Ink::leader;
}

// Clients face each other across the replicas.
void styleStoryLanes(Sequence& story, const AnyWorld& any) {
    const std::size_t servers = any.as<core::World>().servers.size();
    std::stable_partition(story.rows.begin(), story.rows.end(), [&](std::size_t lane) {
        return lane >= servers && (lane - servers) % 2 == 0;
    });
}

}  // namespace

void makeFrame(Diagram& diagram, const Moment& moment, const ViewState& view) {
    const auto& world = moment.after->as<core::World>();
    const bool isSimulated = diagram.panels.front().name == "cluster";
    for (Panel& panel : diagram.panels) {
        freezePanel(panel, view);
        panel.kind = PanelKind::extra;
        if (panel.name == "history") panel = historyFrame(moment, view.isBlank);
        if (panel.name == "models" && view.isBlank) panel.draw = addBlankModels;
    }
    diagram.initialCaption.clear();
    if (!isSimulated) return;
    replaceCluster(diagram, clusterFrame(moment, view));
    // A history that the user drew is the subject, until the run continues it.
    if (world.history.size() > 1 && moment.after->messagesSent() == 0)
        std::swap(diagram.panels.front().kind, diagram.panels.back().kind);
    if (world.settings.mode != core::Mode::local)
        diagram.heading = fmt::format("W={}, R={}", world.writeQuorum(), world.readQuorum());
}

}  // namespace lockstep::figures::cap

lockstep::figures::SequenceStyle lockstep::figures::capStory() {
    return {cap::styleStoryMessage, cap::styleStoryEvent, cap::styleStoryLanes};
}
