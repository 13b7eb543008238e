// SPDX-License-Identifier: GPL-3.0-or-later
// Failure detection in the figure builder: as a small cluster, and as a space-time diagram.
#include "detector/events.h"
#include "figures/detector/scene.h"
#include "figures/kit/sequence_story.h"
#include "figures/kit/state_graph.h"

namespace lockstep::figures::detector {
namespace {

// What a server knows or has decided.
std::vector<std::string> beliefLines(const AnyWorld& any, ServerId id) {
    const auto& world = any.as<World>();
    const Setup& setup = *world.setup;
    const std::string own = quotedPart(setup.name(id)) + '.';
    std::vector<std::string> lines;
    const auto add = [&](const std::string& prefix, const std::string& fact, const char* initial) {
        const std::string value = factText(any, fact);
        if (value != "none" && value != initial) lines.push_back(prefix + setup.label(value));
    };
    if (world.isGenerals()) add("decides: ", own + "decision", "");
    if (world.isLease() && id.index == 0) add("lease: ", "holder", "");
    if (world.isLease() && id.index == 1) add("data of ", "writer", "");
    if (world.isLease() && id.index > 0)
        add("token ", id.index == 1 ? "highest-token" : own + "token", "0");
    for (const ServerId other : world.cluster.servers()) {
        if (other == id) continue;
        if (world.isSwim())
            add(setup.label(other) + ": ", own + "sees." + quotedPart(setup.name(other)), "alive");
        if (world.isHeartbeat() && id == core::watcher &&
            world.watch(other).by(core::Detector::timeout).suspects)
            lines.push_back("suspects " + setup.label(other));
    }
    return lines;
}

void styleStoryMessage(SequenceMessage& message, const MessageView& view, const AnyWorld& any) {
    GraphMessage styled;
    styleMessage(any, view, styled);
    message.name = styled.label;
    message.isReply = styled.look != PacketLook::request;
    message.isRejection = styled.look == PacketLook::no;
    const auto& world = any.as<World>();
    const core::Message& body = world.cluster.find(view.id)->body;
    // A ping carries what its sender has learned.
    if (world.isSwim()) message.name = storyText("SERVER.sees.SERVER", styled.label.text);
    if (std::holds_alternative<core::LeaseRequest>(body)) message.name = "acquire";
    if (std::holds_alternative<core::LeaseGrant>(body)) message.name = "grant";
    if (const auto* write = std::get_if<core::WriteRequest>(&body)) {
        message.name = "write";
        message.contents = storyText("SERVER.token", fmt::format("token {}", write->token));
    }
}

void styleStoryStep(SequenceEvent& event, const Moment& moment, const Action&) {
    const Step step(moment);
    const ServerId id = serverAt(event.lane);
    if (step.before.paused(id) != step.after.paused(id)) {
        event.state = {{step.after.paused(id) ? "pauses" : "resumes"}};
        event.ink = Ink::candidate;
        event.isGiven = true;
    } else if (hasEvent(step.events, core::events.expired)) {
        event.state = {{storyText("holder", "expires")}};
    } else if (step.after.isGenerals()) {
        // Both generals decide in the same step.
        for (const ServerId general : {serverAt(0), serverAt(1)}) {
            const auto lines = beliefLines(*moment.after, general);
            if (!lines.empty() && lines != beliefLines(*moment.before, general))
                event.state.push_back(
                    {storyText("SERVER.decision", step.label(general) + ' ' + lines.front())});
        }
    } else if (std::any_of(step.events.begin(), step.events.end(), [](const Event& one) {
                   return one.kind->weight != lockstep::Weight::small;
               })) {
        const auto before = beliefLines(*moment.before, id);
        const auto after = beliefLines(*moment.after, id);
        addNewLines(event, "SERVER.by-timeout", before, after);
        if (event.state.empty() && after.size() < before.size())
            event.state = {{storyText("SERVER.by-timeout", "trusts again")}};
    }
}

LegendItem heartLegend(const char* text, const Style& style) {
    return {text, [style](Mark& mark) { mark.add("heart", heartShape({}, 6.5), style); }};
}

}  // namespace

void makeFrame(Diagram& diagram, const Moment& moment, const ViewState& view) {
    const auto& world = moment.after->as<World>();
    for (Panel& panel : diagram.panels) {
        const bool isMonitor = panel.name == "timeout" || panel.name == "phi";
        freezePanel(panel, isMonitor ? ViewState() : view);
        if (!isMonitor) continue;
        panel.placements.front().preferred.width = 480;
        panel.frame.legend = {heartLegend("heartbeat received", filled(Ink::request))};
        if (!view.isBlank)
            panel.frame.legend.push_back(
                heartLegend("heartbeat missed", stroked(Ink::no, 1.2, Dash::dashed)));
    }
    StateGraph graph{.key = "Each box shows what a server knows or has decided.",
                     .style = styleMessage};
    for (const ServerId id : world.cluster.servers()) {
        StateGraph::Node& node = graph.add(world, id);
        node.lines = beliefLines(*moment.after, id);
        if (world.paused(id)) node.lines.emplace_back("paused");
        if (id == core::watcher) node.node.tier = 1;
    }
    if (!world.isHeartbeat()) graph.splitIntoRows();
    diagram.heading = shortTime(world.cluster.now);
    replaceCluster(diagram, stateGraphPanel(std::move(graph), moment, view));
}

}  // namespace lockstep::figures::detector

lockstep::figures::SequenceStyle lockstep::figures::detectorStory() {
    return {.message = detector::styleStoryMessage, .step = detector::styleStoryStep};
}
