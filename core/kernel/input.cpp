// SPDX-License-Identifier: GPL-3.0-or-later
#include "kernel/input.h"

#include <algorithm>
#include <set>

#include "base/message.h"
#include "base/text.h"
#include "kernel/offers.h"
#include "kernel/words.h"

namespace lockstep {
namespace {

constexpr std::size_t maxInputValues = 100;
constexpr double maxInputNumber = 1'000'000;

const char* inputPrefix(const Input& input, const InputValues& values) {
    return input.prefixFor ? input.prefixFor(values) : input.prefix.c_str();
}

std::string numberInUnit(const std::string& duration, const std::string& unit) {
    const auto length = parseDuration(duration);
    const auto one = parseDuration("1 " + unit);
    return length && one ? text::fixedPoint(length->count(), one->count()) : "";
}

}  // namespace

Input& Input::after(std::string_view text) {
    prefix = text;
    return *this;
}

Input& Input::optional(std::string_view labelIfEmpty) {
    isOptional = true;
    emptyLabel = labelIfEmpty;
    values.insert(values.begin(), "");
    return *this;
}

std::vector<Input> Inputs::of(const AnyWorld& world, const TopicInfo& topic,
                              const Action& action, std::size_t first) {
    Inputs in(world, topic, action);
    if (action.verb == Verb::slow)
        in.number("Slowdown factor", 1, 1000, 10, "×").after(" x");
    if (!isTopicVerb(action.verb)) return std::move(in.all_);
    const VerbSpec& verb = topic.verbs[topicVerbIndex(action.verb)];
    if (verb.partOf) in.part_ = verb.partOf(world);
    for (auto i = first; verb.declared.empty() && i < verb.shape.size(); ++i)
        in.addDefault({"Value", verb.shape[i]});
    for (std::size_t i = first; i < verb.declared.size(); ++i) {
        if (verb.declared[i].inputs) {
            verb.declared[i].inputs(in);
        } else if (verb.introduces && i == 0) {
            in.newName();
        } else {
            in.addDefault(verb.declared[i]);
        }
    }
    return std::move(in.all_);
}

void Inputs::addDefault(const VerbArgument& argument) {
    switch (argument.kind) {
        case Argument::server: server("Server"); break;
        case Argument::duration: duration("Duration", 1, "s"); break;
        case Argument::keyValue:
            key("Key", "x");
            text("Value", "1").after("=");
            break;
        case Argument::number:
            number(argument.name, 0, maxInputNumber, 1);
            break;
        case Argument::word:
        case Argument::words: text(argument.name, "x"); break;
        case Argument::optionalWord: text(argument.name, "").optional(); break;
        case Argument::options: break;
    }
}

InputValues Inputs::factWords(std::string_view pattern) const {
    InputValues words;
    world_.visitFacts(Glob(pattern), [&](std::string_view, const Value& value) {
        if (value.isNone()) return;
        std::optional<Fault> ignored;
        for (const Word& word : splitWords(value.text(), ignored))
            if (words.size() < maxInputValues) words.push_back(word.text);
    });
    return words;
}

Input& Inputs::add(std::string_view label, Input::Kind kind,
                   InputValues values) {
    all_.push_back({std::string(label), kind, std::move(values)});
    return all_.back();
}

Input& Inputs::text(std::string_view label, std::string_view value) {
    return add(label, Input::Kind::text, {std::string(value)});
}

Input& Inputs::key(std::string_view label, std::string_view fallback,
                   InputValues existing) {
    existing.emplace_back(fallback);
    return add(label, Input::Kind::key, std::move(existing));
}

Input& Inputs::newName() {
    Input& input = add("Name", Input::Kind::newName, {});
    const Setup& setup = world_.setup();
    const std::size_t joined = world_.serverCount() - setup.serverCount();
    if (joined < setup.scenario.spares.size())
        input.values.push_back(setup.scenario.spares[joined]);
    return input;
}

Input& Inputs::number(std::string_view label, double min, double max,
                      double value, std::string_view unit) {
    Input& input = add(label, Input::Kind::number,
                       {text::decimal(std::clamp(value, min, max), 3)});
    input.min = min;
    input.max = max;
    input.unit = unit;
    return input;
}

Input& Inputs::duration(std::string_view label, double value,
                        std::string_view unit) {
    Input& input = number(label, 0, maxInputNumber, value, unit);
    input.kind = Input::Kind::duration;
    input.decimals = 3;
    return input;
}

Input& Inputs::choice(std::string_view label, InputValues values) {
    return add(label, Input::Kind::choice, std::move(values));
}

Input& Inputs::server(std::string_view label) {
    Input& input = choice(label);
    const auto& shape = topic_.verbs[topicVerbIndex(action_.verb)].shape;
    const bool isPair =
        shape == std::vector{Argument::server, Argument::server};
    for (const ServerId one : serversInUse(world_, topic_)) {
        if (!isPair || one != actor())
            input.values.push_back(world_.setup().name(one));
    }
    return input;
}

Input& Inputs::id(std::string_view label, std::uint64_t latest) {
    std::set<std::uint64_t> ids;
    const auto& shape = topic_.verbs[topicVerbIndex(action_.verb)].shape;
    for (const Action& due : world_.pending()) {
        if (ids.size() == maxInputValues || shape[0] != Argument::number) break;
        if (due.verb == action_.verb) ids.insert(due.n);
    }
    for (std::uint64_t i = 0; i < latest && i < maxInputValues; ++i)
        ids.insert(latest - i);
    Input& input = choice(label);
    for (const std::uint64_t one : ids)
        input.values.push_back(std::to_string(one));
    return input;
}

Input& Inputs::toggle(std::string_view label, std::string_view word) {
    return add(label, Input::Kind::toggle, {})
        .optional()
        .after(' ' + std::string(word));
}

std::string writeInputs(const std::vector<Input>& inputs,
                        const InputValues& values, std::string& error) {
    std::string line;
    std::size_t previous = 0;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const Input& input = inputs[i];
        const char* const before = inputPrefix(input, values);
        if (!before || (input.isOptional && values[i].empty())) continue;
        const std::string_view prefix = before;
        const bool isOption = prefix.starts_with(' ') && prefix.ends_with('=');
        if (values[i].empty()) {
            error = text::message("“{field}” cannot be empty.",
                                  {{"field", input.label}});
        } else if (isOption && asWord(values[i]) != values[i]) {
            error = text::message("“{field}” must be a single word.",
                                  {{"field", input.label}});
        } else if (!prefix.starts_with(' ') &&
                   values[previous].find(prefix) != std::string::npos) {
            error = text::message(
                "“{field}” cannot contain “{text}”.",
                {{"field", inputs[previous].label}, {"text", prefix}});
        }
        line += prefix;
        if (input.kind != Input::Kind::toggle) line += asWord(values[i]);
        if (input.kind == Input::Kind::duration) line += ' ' + input.unit;
        previous = i;
    }
    return line;
}

InputValues readInputs(const std::vector<Input>& inputs, std::string_view line,
                       std::size_t first) {
    // Stands for the spaces inside a word.
    constexpr char innerSpace = '\x1f';
    std::optional<Fault> ignored;
    std::vector<Word> words = splitWords(line, ignored);
    std::string rest;
    for (std::size_t i = first + 1; i < words.size(); ++i) {
        std::string& word = words[i].text;
        std::replace(word.begin(), word.end(), ' ', innerSpace);
        rest += ' ' + word;
    }
    InputValues values(inputs.size());
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const char* const prefix = inputPrefix(inputs[i], values);
        if (!prefix || !rest.starts_with(prefix)) continue;
        rest.erase(0, std::string_view(prefix).size());
        const std::size_t end =
            i + 1 == inputs.size()
                ? rest.size()
                : std::min(rest.find(' '), rest.find(inputs[i + 1].prefix));
        values[i] = rest.substr(0, end);
        rest.erase(0, end);
        std::replace(values[i].begin(), values[i].end(), innerSpace, ' ');
        if (inputs[i].kind == Input::Kind::toggle) values[i] = "on";
        if (inputs[i].kind == Input::Kind::duration)
            values[i] = numberInUnit(values[i], inputs[i].unit);
    }
    return values;
}

}  // namespace lockstep
