// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/sandbox_rules.h"

#include <algorithm>

#include "kernel/step_words.h"
#include "lesson/run.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::session {
namespace {

// Events of one kind can have different fields. The result is empty if this one lacks a field.
std::string fillValues(std::string_view pattern, const Event& event, const Setup& setup) {
    if (pattern.empty()) return {};
    const auto fields = fieldsOf(event, setup);
    std::string result;
    while (true) {
        const std::size_t open = pattern.find('{');
        const std::size_t close = pattern.find('}', open);
        if (close == std::string_view::npos) return result.append(pattern);
        const std::string_view name = pattern.substr(open + 1, close - open - 1);
        const auto field = std::find_if(fields.begin(), fields.end(),
                                        [&](const auto& one) { return one.first == name; });
        if (field == fields.end()) return {};
        result.append(pattern.substr(0, open)).append(field->second);
        pattern.remove_prefix(close + 1);
    }
}

bool applies(const lesson::Sandbox::Line& line, const Timeline& timeline) {
    if (line.when.empty()) return true;
    std::vector<Fault> ignored;  // `lockstep check` reports them
    const auto condition = lesson::readCondition(line.when, timeline, ignored);
    return condition && condition->holds(timeline);
}

bool breaksLine(std::size_t flaw, const lesson::Sandbox::Line& line, const Timeline& timeline) {
    const std::string_view name = timeline.topic().info().flaws[flaw].name;
    return std::any_of(line.flaws.begin(), line.flaws.end(),
                       [&](const lesson::Reference& one) { return one.name == name; });
}

void addLinesOf(const Event& event, const lesson::Sandbox& content, const Timeline& timeline,
                std::vector<ActiveLine>& active) {
    const Setup& setup = timeline.setup();
    const auto isThisEvent = [&](const lesson::Reference& id) { return id.name == event.kind->id; };
    for (std::size_t rule = 0; rule < content.rules.size(); ++rule) {
        const auto& lines = content.rules[rule].lines;
        for (std::size_t line = 0; line < lines.size(); ++line) {
            const auto& events = lines[line].events;
            const auto isThisLine = [&](const ActiveLine& one) {
                return one.rule == rule && one.line == line;
            };
            const auto flaw = event.sentence.flaw;
            const bool isBroken = flaw && breaksLine(*flaw, lines[line], timeline);
            if ((!isBroken && std::none_of(events.begin(), events.end(), isThisEvent)) ||
                std::any_of(active.begin(), active.end(), isThisLine) ||
                !applies(lines[line], timeline) || !isRuleShown(content.rules[rule], timeline))
                continue;
            active.push_back({rule, line, event.atServer ? setup.label(event.where) : std::string(),
                              fillValues(lines[line].values, event, setup), isBroken});
        }
    }
}

}  // namespace

std::vector<ActiveLine> activeLines(const lesson::Sandbox& content, const Timeline& timeline) {
    std::vector<ActiveLine> active;
    const Event* primary = mainEvent(timeline.events());
    if (primary) addLinesOf(*primary, content, timeline, active);
    for (const Event& event : timeline.events())
        if (&event != primary) addLinesOf(event, content, timeline, active);
    std::stable_partition(active.begin(), active.end(),
                          [](const ActiveLine& line) { return line.isBroken; });
    return active;
}

bool isStruckOut(const lesson::Sandbox::Line& line, const Timeline& timeline) {
    const FlawSet on = timeline.world().flaws();
    for (std::size_t flaw = 0; flaw < timeline.topic().info().flaws.size(); ++flaw)
        if (on.has(flaw) && breaksLine(flaw, line, timeline)) return true;
    return false;
}

}  // namespace lockstep::session
