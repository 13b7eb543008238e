// SPDX-License-Identifier: GPL-3.0-or-later
// The replicas as a space-time diagram.
#include "diagrams/topics/eventual/story.h"

#include <set>

#include "diagrams/kit/sequences/sequence_story.h"
#include "diagrams/topics/eventual/scene.h"
#include "eventual/events.h"
#include "eventual/topic.h"

namespace lockstep::figures::eventual {
namespace {

// What an update adds, removes or writes. A counter's event also has its new value.
std::string operandOf(const Event& update, const Setup& setup) {
    for (const char* name : {"word", "words", "number", "value"})
        if (const auto* field = update.find(name)) return toText(*field, setup);
    return {};
}

// The value, and what a merge compares.
std::vector<std::string> replicaLines(const core::World& world, ServerId id) {
    const core::State& state = world.stateOf(id);
    const std::string value = valueText(world, id);
    if (world.isCounter()) {
        if (world.cluster.size() > mostCopies) return {"value " + value};
        const std::string counts = countsText(world, state);
        if (!fitsStoryText(counts)) return {"value " + value};
        return {"value " + value, counts};
    }
    if (state.write.id.number > 0) return {value, timestampText(world, state)};
    if (world.settings.type != core::Type::set) return {value.empty() ? "empty" : value};
    std::set<std::string> items;
    std::size_t tombstones = 0;
    for (const core::Item& item : state.items.toList()) {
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
                event.labels = {{storyText({}, prefix + operandOf(one, *step.after.setup)).text}};
        }
    }
}

}  // namespace

SequenceStyle stillSequenceStyle() { return {.step = styleStoryStep}; }

}  // namespace lockstep::figures::eventual
