// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/situation.h"

#include <algorithm>
#include <cmath>

#include "base/decimal.h"
#include "base/text.h"
#include "kernel/setting_facts.h"
#include "kernel/words.h"

namespace lockstep::session {
namespace {

// Empty if a field or a fact is missing.
std::string fillWithFacts(std::string_view pattern, const Situation& situation,
                          const AnyWorld& world) {
    EventFields fields = labeledFields(situation.event, world.setup());
    fields.insert(fields.begin(), situation.measured.begin(), situation.measured.end());
    std::string result;
    while (true) {
        const std::size_t open = pattern.find('<');
        const std::size_t close = pattern.find('>', open);
        const std::string plain(pattern.substr(0, close == std::string_view::npos ? close : open));
        const std::string filled = fillFirstTemplate({{plain, {}}}, fields, std::string::npos);
        if (filled.empty() && !plain.empty()) return {};
        result += filled;
        if (close == std::string_view::npos) return result;
        std::string_view fact = pattern.substr(open + 1, close - open - 1);
        const bool isPercent = fact.ends_with('%');
        if (isPercent) fact.remove_suffix(1);
        const std::optional<std::string> value = situation.valueOf(fact, world);
        if (!value) return {};
        result += factInSentence(*value, isPercent, world.setup());
        pattern.remove_prefix(close + 1);
    }
}

}  // namespace

std::string factInSentence(const std::string& value, bool isPercent, const Setup& setup) {
    constexpr double leastWithoutDecimals = 10;
    const std::optional<double> number = parseDouble(value);
    if (number && isPercent) return text::decimal(100 * *number, 0) + '%';
    if (number && value.find('.') != std::string::npos)
        return text::decimal(*number, std::abs(*number) < leastWithoutDecimals ? 1 : 0);
    std::vector<std::string> labels;
    std::optional<Fault> ignored;
    for (const Word& word : splitWords(value, ignored))
        labels.push_back(setup.label(word.text));
    // "error 11" is one value, not a list.
    const auto isNumber = [](const std::string& word) { return parseDouble(word).has_value(); };
    const auto numbers = std::ranges::count_if(labels, isNumber);
    return numbers > 0 && numbers < std::ssize(labels) ? text::join(labels, " ")
                                                       : text::list(labels);
}

void Situation::visitFacts(const AnyWorld& world, const Glob& glob, const FactSink& sink) const {
    if (glob.exactPart(0) == "event") {
        for (const NamedField& field : namedFields(event)) {
            const std::string name = "event." + std::string(field.name);
            const bool isDuration = field.value.kind == Field::Kind::duration;
            if (glob.matches(name))
                sink(name, isDuration ? Value(Duration(field.value.value))
                                      : Value(toText(field.value, world.setup())));
        }
    }
    if (glob.matches("time")) sink("time", Value(world.now()));
    visitSettings(world, *topic, glob, sink);
    world.visitFacts(glob, sink);
}

bool Situation::meets(const lesson::Reference& condition, const AnyWorld& world) const {
    if (condition.name.empty()) return true;
    const Condition filled = fillCondition(condition.name, event, world.setup());
    return filled && filled->holds([&](const Glob& glob, const FactSink& sink) {
        visitFacts(world, glob, sink);
    });
}

std::optional<std::string> Situation::valueOf(std::string_view pattern,
                                              const AnyWorld& world) const {
    const auto fact = fillCondition(pattern, event, world.setup(), script::Asking::forValue);
    if (!fact) return std::nullopt;
    const Value value =
        fact->value([&](const Glob& glob, const FactSink& sink) { visitFacts(world, glob, sink); });
    return value.isNone() || value.text().empty() ? std::nullopt : std::optional(value.text());
}

bool Situation::showsFacts() const {
    const auto hasFact = [](const lesson::Reference& pattern) {
        return pattern.name.find('<') != std::string::npos;
    };
    return std::any_of(spec->headlines.begin(), spec->headlines.end(), hasFact);
}

std::string Situation::fill(const std::vector<lesson::Reference>& templates,
                            const AnyWorld& world) const {
    for (const lesson::Reference& pattern : templates)
        if (std::string text = fillWithFacts(pattern.name, *this, world); !text.empty())
            return text;
    return {};
}

drawing::Ink Situation::ink() const {
    using Tone = lesson::Sandbox::Situation::Tone;
    return spec->tone == Tone::trouble    ? drawing::Ink::no
           : spec->tone == Tone::recovery ? drawing::Ink::yes
                                          : drawing::Ink::accent;
}

}  // namespace lockstep::session
