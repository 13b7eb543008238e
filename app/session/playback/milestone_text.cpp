// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/milestone_text.h"

#include <algorithm>
#include <deque>
#include <span>

#include "base/message.h"
#include "base/percent_text.h"
#include "base/text.h"
#include "kernel/network_events.h"
#include "kernel/network_play.h"
#include "kernel/step_words.h"
#include "session/playback/event_entries.h"
#include "session/sandbox/sandbox_settings.h"

namespace lockstep::session {
namespace {

// Null if there is none.
template <class Fields>
auto findEventField(Fields& fields, std::string_view name) -> decltype(&fields.front().second) {
    const auto found = std::ranges::find(fields, name, &EventFields::value_type::first);
    return found == fields.end() ? nullptr : &found->second;
}

// "calls" gives the field's value, and "calls|was|were" the word that agrees with it.
std::optional<std::string> fillPlaceholder(std::string_view inside, const EventFields& fields) {
    const std::size_t first = inside.find('|');
    const std::string* value = findEventField(fields, inside.substr(0, first));
    if (!value) return std::nullopt;
    if (first == std::string_view::npos) return *value;
    const std::string_view words = inside.substr(first + 1);
    const std::size_t second = words.find('|');
    if (second == std::string_view::npos) return std::nullopt;
    return std::string(*value == "1" ? words.substr(0, second) : words.substr(second + 1));
}

// Empty if a field or a fact is missing.
std::string fillTemplate(std::string_view pattern, const EventFields& fields,
                         const FactText& factText = {}) {
    std::string result;
    while (true) {
        std::size_t open = pattern.find('{');
        const std::size_t fact = factText ? pattern.substr(0, open).find('<') : open;
        const bool isFact = fact < open && pattern.find('>', fact) != std::string_view::npos;
        if (isFact) open = fact;
        const std::size_t close = pattern.find(isFact ? '>' : '}', open);
        if (close == std::string_view::npos) return result.append(pattern);
        const std::string_view inside = pattern.substr(open + 1, close - open - 1);
        auto value = isFact ? factText(inside) : fillPlaceholder(inside, fields);
        if (!value) return {};
        result.append(pattern.substr(0, open));
        pattern.remove_prefix(close + 1);
        result += isFact ? *value : text::valueBefore(pattern, *value);
    }
}

// A change of a setting is described with the labels that the settings panel has.
// A setting of a part or an arrow also gets the field `owner`.
EventFields withSettingLabels(EventFields fields, const Event& event, const Setup& setup,
                              const lesson::Sandbox& content) {
    if (event.kind != &network::dialTurned) return fields;
    if (const std::string* part = findEventField(fields, "part")) {
        fields.push_back({"owner", *part});
    } else if (const std::string* from = findEventField(fields, "from");
               from && !setup.scenario.arrows.empty()) {
        fields.push_back({"owner", *from + " → " + *findEventField(fields, "to")});
    }
    std::string& setting = *findEventField(fields, "dial");
    const lesson::Sandbox::Control* control = content.find(setting);
    if (!control) return fields;
    setting = control->label;
    std::string& value = *findEventField(fields, "value");
    for (const lesson::Sandbox::Option& option : control->options)
        if (option.value.name == value) value = option.label;
    value = valueLabel({}, {}, value);
    return fields;
}

// What a change of a setting means for the whole system. Blank if the file does not say.
lesson::Sandbox::Change settingChange(const Event& event, const Setup& setup,
                                      const lesson::Sandbox& content) {
    if (event.kind != &network::dialTurned || event.find("server")) return {};
    if (event.find("from") && setup.scenario.arrows.empty()) return {};
    const auto* control = content.find(toText(event.field("dial"), setup));
    if (!control) return {};
    for (const lesson::Sandbox::Change& change : control->changes)
        if (change.to.empty() || change.to == toText(event.field("value"), setup)) return change;
    return {};
}

// "{S1, S2} and {S3}"
std::string partitionSidesText(const Field& groups, const Setup& setup) {
    const std::vector<std::uint8_t> sideOf =
        simulate::partitionGroups(setup, toText(groups, setup));
    std::vector<std::string> sides;
    const auto addSide = [&](std::size_t side, std::size_t servers) {
        std::vector<std::string> names;
        for (std::size_t i = 0; i < std::min(servers, sideOf.size()); ++i) {
            const ServerId id{static_cast<std::uint16_t>(i)};
            if (sideOf[i] == side) names.push_back(setup.label(id));
        }
        if (!names.empty()) sides.push_back('{' + text::join(names, ", ") + '}');
    };
    for (std::size_t side = 1; side <= sideOf.size(); ++side)
        addSide(side, sideOf.size());
    addSide(0, setup.serverCount());  // the servers that the action did not name
    return text::list(sides);
}

// Transcripts write a set of servers as "A1 A2", but a sentence needs "A1 and A2". Two sets get
// braces, which show where each one ends.
Telling tellWithLists(Event event, const Setup& setup, Citations citations) {
    const auto isSet = [](const Field& field) { return field.kind == Field::Kind::servers; };
    const bool hasSeveral = std::count_if(event.fields.begin(), event.fields.end(), isSet) > 1;
    std::deque<std::string> lists;  // the fields point into these
    for (Field& field : event.fields) {
        if (!isSet(field)) continue;
        std::vector<std::string> names;
        for (const ServerId id : ServerSet(static_cast<std::uint64_t>(field.value)))
            names.push_back(setup.label(id));
        lists.push_back(hasSeveral ? '{' + text::join(names, ", ") + '}' : text::list(names));
        if (names.size() > 1) field = lists.back().c_str();
    }
    return told(event, setup, citations);
}

// "append reply message". A message that is lost as it is sent was never in the world.
std::string messageNoun(const Field& id, const AnyWorld* world) {
    std::string noun = "message";
    if (!world) return noun;
    world->visitMessages([&](const MessageView& message) {
        if (message.id == id.value && noun != message.kind) noun = message.kind + (' ' + noun);
    });
    for (const auto& [kind, name] :
         lesson::builtInSandbox(world->setup().scenario.topic).messageNames)
        if (noun == kind + " message") return name + " message";
    return messageKindInProse(noun);
}

const char* learnerTemplate(const Event& event) {
    if (event.kind == &network::lost) return "The {message} from {from} to {to} is lost.";
    if (event.kind == &network::dropped) return "The {message} from {from} to {to} is dropped.";
    if (event.kind == &network::duplicated) return "The network duplicates the {message}.";
    if (event.kind == &network::delayed) return "The network delays the {message} by {delay}.";
    if (event.kind == &network::partitioned) return "The network is partitioned into {groups}.";
    return event.kind == &network::dialTurned ? event.sentence.text : nullptr;
}

}  // namespace

Telling describeForLearner(const Event& event, const Setup& setup, Citations citations,
                           const AnyWorld* before) {
    Telling telling = tellWithLists(event, setup, citations);
    const char* pattern = learnerTemplate(event);
    if (!pattern) return telling;
    const lesson::Sandbox& content = lesson::builtInSandbox(setup.scenario.topic);
    EventFields fields = withSettingLabels(labeledFields(event, setup), event, setup, content);
    const std::string change = fillTemplate(settingChange(event, setup, content).sentence, fields);
    if (!change.empty()) return {change, telling.why};
    if (event.kind == &network::partitioned)
        *findEventField(fields, "groups") = partitionSidesText(event.field("groups"), setup);
    if (std::string* message = findEventField(fields, "message"))
        *message = messageNoun(event.field("message"), before);
    for (const char* end : {"from", "to"})
        if (std::string* node = findEventField(fields, end)) *node = nodeInProse(*node);
    if (event.kind == &network::duplicated) telling.why.clear();
    if (std::string filled = fillTemplate(pattern, fields); !filled.empty())
        telling.what = std::move(filled);
    return telling;
}

EventFields labeledFields(const Event& event, const Setup& setup) {
    EventFields fields;
    fields.reserve(maxEventFields);
    for (const NamedField& field : namedFields(event))
        fields.emplace_back(field.name, fieldLabel(field.value, setup));
    // A value that JSON leaves out is still there for a template, unless it is empty.
    for (const FieldName& name : std::span(event.kind->fields).first(event.kind->fieldCount)) {
        const Field* value = name.use == FieldName::Use::internal ? event.find(name.name) : nullptr;
        if (value && value->kind == Field::Kind::symbol && *value != Field(Symbol::none))
            fields.emplace_back(name.name, fieldLabel(*value, setup));
    }
    return fields;
}

EventFields labeledFields(const Event& event, const Events& step, const Setup& setup) {
    EventFields fields = labeledFields(event, setup);
    if (std::ranges::count(step, event.kind, &Event::kind) < 2) return fields;
    std::vector<std::string> subjects;
    for (const Event& other : step) {
        const auto subject = other.kind == event.kind ? subjectOf(other) : std::nullopt;
        if (subject && std::ranges::count(subjects, fieldLabel(subject->value, setup)) == 0)
            subjects.push_back(fieldLabel(subject->value, setup));
    }
    if (subjects.size() < 2) return fields;
    std::ranges::sort(subjects, {},
                      [](const std::string& one) { return std::pair(one.size(), one); });
    fields.emplace_back("all", text::list(subjects));
    fields.emplace_back("several", std::to_string(subjects.size()));
    return fields;
}

std::string fillFirstTemplate(const std::vector<lesson::Reference>& templates,
                              const EventFields& fields, std::size_t maxLength,
                              const FactText& factText) {
    std::string result;
    for (const lesson::Reference& pattern : templates) {
        std::string filled = fillTemplate(pattern.name, fields, factText);
        if (filled.empty()) continue;
        result = std::move(filled);
        if (result.size() <= maxLength) break;
    }
    return result;
}

const Event* milestoneEvent(const Events& events) {
    const Event* primary = mainEvent(events);
    if (!primary || primary->kind->weight == Weight::milestone) return primary;
    const auto found = std::find_if(events.begin(), events.end(), [](const Event& event) {
        return event.kind->weight == Weight::milestone;
    });
    return found == events.end() ? primary : &*found;
}

std::string milestoneLabel(const Event& event, const Setup& setup, const lesson::Sandbox& content) {
    const EventFields fields =
        withSettingLabels(labeledFields(event, setup), event, setup, content);
    std::string label = fillTemplate(settingChange(event, setup, content).label, fields);
    if (const auto* entry = findTitles(event, content); entry && label.empty())
        label = fillFirstTemplate(entry->labels, fields, maxMilestoneLabel);
    return label.empty() && event.sentence.flaw ? "Rule broken" : label;
}

std::string milestoneHeadline(const Event& event, EventFields fields, const Setup& setup,
                              const lesson::Sandbox& content) {
    fields = withSettingLabels(std::move(fields), event, setup, content);
    std::string headline = fillTemplate(settingChange(event, setup, content).sentence, fields);
    if (const auto* entry = findTitles(event, content); entry && headline.empty())
        headline = fillFirstTemplate(entry->titles, fields, maxMilestoneHeadline);
    if (headline.empty()) headline = told(event, setup, Citations::omit).what;
    if (!event.sentence.flaw || headline.size() <= maxMilestoneHeadline) return headline;
    return event.atServer ? text::message("{node} breaks a rule of the protocol.",
                                          {{"node", setup.label(event.where)}})
                          : "A broken rule changes the outcome of this step.";
}

}  // namespace lockstep::session
