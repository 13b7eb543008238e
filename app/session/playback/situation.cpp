// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/situation.h"

#include <algorithm>
#include <cmath>
#include <unordered_map>

#include "base/decimal.h"
#include "base/text.h"
#include "kernel/setting_facts.h"
#include "kernel/words.h"

namespace lockstep::session {
namespace {

// The terms of "A and B and C", in the order of their cost. A setting often rules a situation out,
// and a term that names a field may have to be compiled for each event.
const std::vector<std::string>& termsOf(const std::string& condition) {
    thread_local std::unordered_map<std::string, std::vector<std::string>> known;
    std::vector<std::string>& terms = known[condition];
    if (!terms.empty()) return terms;
    std::size_t start = 0;
    int depth = 0;
    for (std::size_t at = 0; at < condition.size(); ++at) {
        const std::string_view rest = std::string_view(condition).substr(at);
        if (rest.starts_with('"') || (depth == 0 && rest.starts_with(" or ")))
            return terms = {condition};
        if (rest.starts_with('(')) ++depth;
        if (rest.starts_with(')')) --depth;
        if (depth > 0 || !rest.starts_with(" and ")) continue;
        terms.push_back(condition.substr(start, at - start));
        start = at + std::string_view(" and ").size();
    }
    terms.push_back(condition.substr(start));
    std::ranges::stable_sort(terms, {}, [](std::string_view term) {
        const bool isSetting = term.find("dial.") != term.npos || term.starts_with("flaws");
        return std::pair(!isSetting, term.find_first_of("{*") != term.npos);
    });
    return terms;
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
    bool isFound = false;
    const auto report = [&](std::string_view name, const Value& value) {
        isFound = true;
        sink(name, value);
    };
    if (glob.exactPart(0) == "event") {
        for (const NamedField& field : namedFields(event)) {
            const std::string name = "event." + std::string(field.name);
            const bool isDuration = field.value.kind == Field::Kind::duration;
            if (glob.matches(name))
                report(name, isDuration ? Value(Duration(field.value.value))
                                        : Value(toText(field.value, world.setup())));
        }
    }
    visitSettings(world, *topic, glob, report);
    // Most conditions ask about settings, and the world would search its whole table for them.
    if (!isFound || !glob.exact()) FactsOfWorld{world}(glob, sink);
}

bool Situation::meets(const lesson::Reference& condition, const AnyWorld& world) const {
    if (condition.name.empty()) return true;
    const auto facts = std::bind_front(&Situation::visitFacts, this, std::cref(world));
    return std::ranges::all_of(termsOf(condition.name), [&](const std::string& term) {
        const Condition filled = fillCondition(term, event, world.setup());
        return filled && filled->holds(facts);
    });
}

std::optional<std::string> Situation::valueOf(std::string_view pattern,
                                              const AnyWorld& world) const {
    const auto fact = fillCondition(pattern, event, world.setup(), script::Asking::forValue);
    if (!fact) return std::nullopt;
    const Value value =
        fact->value(std::bind_front(&Situation::visitFacts, this, std::cref(world)));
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
    if (templates.empty()) return {};
    EventFields fields = labeledFields(event, world.setup());
    fields.insert(fields.begin(), measured.begin(), measured.end());
    return fillFirstTemplate(templates, fields, std::string::npos, [&](std::string_view fact) {
        const bool isPercent = fact.ends_with('%');
        if (isPercent) fact.remove_suffix(1);
        std::optional<std::string> value = valueOf(fact, world);
        if (value) value = factInSentence(*value, isPercent, world.setup());
        return value;
    });
}

drawing::Ink Situation::ink() const {
    using Tone = lesson::Sandbox::Situation::Tone;
    return spec->tone == Tone::trouble    ? drawing::Ink::no
           : spec->tone == Tone::recovery ? drawing::Ink::yes
                                          : drawing::Ink::accent;
}

}  // namespace lockstep::session
