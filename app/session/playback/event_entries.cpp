// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/event_entries.h"

#include <algorithm>
#include <string>
#include <unordered_map>

#include "kernel/network_events.h"

namespace lockstep::session {
namespace {

using EventWording = lesson::Sandbox::Wording;

// A topic's entry for a shared event may leave some of its parts to the shared entry.
const EventWording* findWording(const Event& event, const lesson::Sandbox& content,
                                bool (*hasPart)(const EventWording&)) {
    const auto matches = [&](const EventWording& one) {
        return (!one.isFlawed || event.sentence.flaw) &&
               (one.field.empty() || event.find(one.field));
    };
    const std::string_view id = event.kind->id;
    for (const lesson::Sandbox::EventEntry& entry : content.events) {
        if (entry.event.name != id) continue;
        const auto found = std::find_if(entry.wordings.begin(), entry.wordings.end(), matches);
        if (found != entry.wordings.end() && hasPart(*found)) return &*found;
    }
    return nullptr;
}

std::string topicOfEvent(std::string_view id) { return std::string(id.substr(0, id.find('.'))); }

}  // namespace

Condition fillCondition(std::string_view pattern, const Event& event, const Setup& setup,
                        script::Asking asking) {
    // A condition that names a message or a value is rarely used twice, so a small cache is faster.
    constexpr std::size_t maxCompiled = 512;
    thread_local std::unordered_map<std::string, Condition> compiled;
    thread_local std::string filled;  // keeps its capacity
    filled.clear();
    for (std::size_t open = 0; (open = pattern.find('{')) != std::string_view::npos;) {
        const std::size_t close = pattern.find('}', open);
        const Field* field = event.find(pattern.substr(open + 1, close - open - 1));
        if (!field || close == std::string_view::npos) return nullptr;
        filled.append(pattern.substr(0, open)).append(quotedPart(toText(*field, setup)));
        pattern.remove_prefix(close + 1);
    }
    filled.append(pattern);
    const std::size_t length = filled.size();
    if (asking == script::Asking::forValue) filled += '?';
    if (compiled.size() == maxCompiled) compiled.clear();
    const auto [entry, isNew] = compiled.try_emplace(filled);
    if (!isNew) return entry->second;
    std::vector<Fault> ignored;  // `lockstep check` reports a condition that cannot be read
    if (auto read = script::readExpression({filled.data(), length}, 1, ignored, asking))
        entry->second = std::make_shared<const script::Expression>(std::move(*read));
    return entry->second;
}

const EventWording* findTitles(const Event& event, const lesson::Sandbox& content) {
    const auto hasTitles = [](const EventWording& one) {
        return !one.labels.empty() || !one.titles.empty();
    };
    if (const EventWording* own = findWording(event, content, hasTitles)) return own;
    return findWording(event, lesson::builtInSandbox(topicOfEvent(event.kind->id)), hasTitles);
}

const EventWording& wordingOf(const Event& event, const lesson::Sandbox& content) {
    static const EventWording blank;
    const EventWording* found = findWording(event, content, [](const EventWording& one) {
        return !one.sentences.empty() || !one.reasons.empty() || !one.subjects.empty() ||
               !one.condition.name.empty() || one.sends;
    });
    return found ? *found : blank;
}

lesson::Sandbox::EventEntry::Telling tellingOf(const EventKind& kind,
                                               const lesson::Sandbox& content) {
    for (const lesson::Sandbox::EventEntry& entry : content.events)
        if (entry.event.name == kind.id) return entry.telling;
    return lesson::Sandbox::EventEntry::Telling::usual;
}

bool isTrueIn(const AnyWorld& world, const Event& event, const lesson::Sandbox& content) {
    const std::string& pattern = wordingOf(event, content).condition.name;
    const Condition condition =
        pattern.empty() ? nullptr : fillCondition(pattern, event, world.setup());
    return !condition || condition->holds(FactsOfWorld{world});
}

bool listsName(const std::vector<lesson::Reference>& list, std::string_view name) {
    return std::ranges::find(list, name, &lesson::Reference::name) != list.end();
}

bool isDecisionEvent(const Event& event) {
    return event.kind->weight == Weight::milestone || event.kind->glyph != Glyph::none ||
           event.sentence.flaw || !event.deciders.empty();
}

bool isSharedEvent(const EventKind& kind) { return std::ranges::count(network::all, &kind) > 0; }

std::vector<CauseRule> causeRulesOf(const TopicInfo& topic) {
    std::vector<std::string> owners{topic.id};
    for (const EventKind* kind : topic.eventKinds) {
        const std::string owner = topicOfEvent(kind->id);
        if (!isSharedEvent(*kind) && std::ranges::count(owners, owner) == 0)
            owners.push_back(owner);
    }
    std::vector<CauseRule> rules;
    for (const std::string& owner : owners)
        for (const lesson::Sandbox::EventEntry& entry : lesson::builtInSandbox(owner).events)
            rules.insert(rules.end(), entry.causes.begin(), entry.causes.end());
    return rules;
}

}  // namespace lockstep::session
