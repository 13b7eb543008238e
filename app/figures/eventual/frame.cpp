// SPDX-License-Identifier: GPL-3.0-or-later
// Replicas in the figure builder: as a small cluster, and as a space-time diagram.
#include <fmt/format.h>

#include <set>

#include "eventual/events.h"
#include "eventual/spread.h"
#include "eventual/topic.h"
#include "figures/eventual/scene.h"
#include "figures/kit/sequence_story.h"
#include "figures/kit/state_graph.h"

namespace lockstep::figures::eventual {
namespace {

// "[2, 0, 1]", with an entry for each replica.
std::string countVector(const core::World& world, const core::State& state,
                        std::int64_t core::Count::*field) {
    std::vector<std::string> counts(world.cluster.size(), "0");
    for (const core::Count& count : state.counts)
        counts[count.server.index] = std::to_string(count.*field);
    return '[' + text::join(counts, ", ") + ']';
}

// The value, and what a merge compares.
std::vector<std::string> replicaLines(const core::World& world, ServerId id) {
    const core::State& state = world.stateOf(id);
    const std::string value = valueText(world, id);
    if (world.isCounter()) {
        if (world.cluster.size() > mostCopies) return {"value " + value};
        std::string counts = countVector(world, state, &core::Count::plus);
        if (world.settings.type != core::Type::counter)
            counts += " − " + countVector(world, state, &core::Count::minus);
        return {"value " + value, counts};
    }
    if (state.write.id.number > 0) {
        const auto stamp = static_cast<std::int64_t>(state.write.stamp);
        return {value,
                "timestamp " + (world.has(core::Flaw::latestClock) ? shortTime(Duration(stamp - 1))
                                                                   : std::to_string(stamp))};
    }
    if (world.settings.type != core::Type::set) return {value.empty() ? "empty" : value};
    std::set<std::string> items;
    std::size_t tombstones = 0;
    for (const core::Item& item : state.items) {
        if (item.removed) ++tombstones;
        if (!item.removed) items.insert(world.setup->label(world.setup->symbols.text(item.word)));
    }
    std::vector<std::string> lines{'{' + text::join(std::vector(items.begin(), items.end()), ", ") +
                                   '}'};
    if (tombstones > 0) lines.push_back(text::count(tombstones, "tombstone"));
    return lines;
}

void styleStoryStep(SequenceEvent& event, const Moment& moment, const Action& action) {
    const Step step(moment);
    const ServerId id = serverAt(event.lane);
    event.changesState = step.before.stateOf(id) != step.after.stateOf(id);
    if (event.changesState || event.received > 0)
        addNewLines(event, "SERVER.value", {}, replicaLines(step.after, id));
    using Update = core::EventualVerb;
    static constexpr std::pair<Update, const char*> prefixes[] = {
        {Update::increment, "+"},    {Update::decrement, "−"},  {Update::add, "add "},
        {Update::remove, "remove "}, {Update::write, "write "}, {Update::insert, "insert "}};
    for (const Event& one : step.events) {
        for (const auto& [verb, prefix] : prefixes) {
            if (one.kind == &core::events.updated && action.verb == topicAction(verb).verb)
                event.labels = {
                    {storyText({}, prefix + toText(one.fields[1], *step.after.setup)).text}};
        }
    }
}

}  // namespace

void makeFrame(Diagram& diagram, const Moment& moment, const ViewState& view) {
    const auto& world = moment.after->as<core::World>();
    for (Panel& panel : diagram.panels)
        freezePanel(panel, view);
    if (world.cluster.size() > mostCopies) {
        diagram.heading = fmt::format("{} of {}", world.reached, world.cluster.size());
        return replaceCluster(diagram, fieldFrame(moment, view.isBlank));
    }
    StateGraph graph{.key = world.isCounter()
                                ? "Each box shows the value, and one count for each replica."
                                : "Each box shows a replica's state."};
    for (const ServerId id : world.cluster.servers())
        graph.add(world, id).lines = replicaLines(world, id);
    graph.splitIntoRows();
    diagram.heading = core::isConverged(world) ? "converged" : "diverged";
    replaceCluster(diagram, stateGraphPanel(std::move(graph), moment, view));
}

}  // namespace lockstep::figures::eventual

lockstep::figures::SequenceStyle lockstep::figures::eventualStory() {
    return {.step = eventual::styleStoryStep};
}
