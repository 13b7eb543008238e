// SPDX-License-Identifier: GPL-3.0-or-later
#include "kernel/event.h"

#include <algorithm>

#include "base/text.h"
#include "kernel/label.h"
#include "kernel/setup.h"
#include "kernel/short_text.h"
#include "kernel/words.h"

namespace lockstep {
namespace {

// Walks through a template: plain(text) for what stands between places,
// place(name, index) for {name}; the same name has the same index.
template <class Plain, class Place>
void walk(std::string_view text, Plain plain, Place place) {
    std::vector<std::string_view> names;
    while (!text.empty()) {
        const std::size_t open = text.find('{');
        plain(text.substr(0, open));
        if (open == std::string_view::npos) return;
        const std::size_t close = text.find('}', open);
        const auto name = text.substr(open + 1, close - open - 1);
        auto found = std::find(names.begin(), names.end(), name);
        if (found == names.end()) found = names.insert(names.end(), name);
        place(name, static_cast<std::size_t>(found - names.begin()));
        text.remove_prefix(close + 1);
    }
}

// Appends the pieces of a template. An aside in square brackets can span
// several pieces, but brackets in a field's value are ordinary text.
class AsideWriter {
public:
    explicit AsideWriter(Citations citations)
        : keepsAsides_(citations == Citations::keep) {}

    void appendTemplate(std::string& text, std::string_view plain) {
        while (true) {
            const std::string_view mark = isInAside_ ? "]" : " [";
            const std::size_t at = plain.find(mark);
            appendValue(text, plain.substr(0, at));
            if (at == std::string_view::npos) return;
            if (keepsAsides_) text += isInAside_ ? ")" : " (";
            isInAside_ = !isInAside_;
            plain.remove_prefix(at + mark.size());
        }
    }
    void appendValue(std::string& text, std::string_view value) const {
        if (keepsAsides_ || !isInAside_) text += value;
    }

private:
    bool keepsAsides_;
    bool isInAside_ = false;
};

// Labels a name, or each name in a partition's groups: "S1 S2 | S3".
std::string withLabels(const std::string& value, const Setup& setup) {
    if (value.find(" | ") == std::string::npos) return labelNames(value, setup);
    std::optional<Fault> ignored;
    std::vector<std::string> groups(1);
    for (const Word& word : splitWords(value, ignored)) {
        if (word.is("|")) {
            groups.emplace_back();
            continue;
        }
        if (!setup.find(word.text)) return setup.label(value);
        if (!groups.back().empty()) groups.back() += ", ";
        groups.back() += setup.label(word.text);
    }
    return text::join(groups, " | ");
}

// A field as a sentence shows it, with the scenario's labels.
std::string labelOf(const Field& field, const Setup& setup) {
    using enum Field::Kind;
    if (setup.scenario.labels.empty() || field.kind == number)
        return toText(field, setup);
    if (field.kind == duration || field.kind == word)
        return setup.label(toText(field, setup));
    if (field.kind != servers || field.value == 0)
        return withLabels(toText(field, setup), setup);
    std::vector<std::string> labels;
    for (ServerId id : ServerSet(static_cast<std::uint64_t>(field.value)))
        labels.push_back(setup.label(id));
    return text::list(labels);
}

}  // namespace

void addEvent(Events& events, const EventKind& kind, Sentence sentence,
              std::initializer_list<Field> fields, const ServerId* where,
              MessageId cause) {
    events.push_back({&kind, sentence, fields, where ? *where : ServerId{},
                      where != nullptr, cause});
}

std::string toText(const Field& field, const Setup& setup) {
    switch (field.kind) {
        case Field::Kind::number: return std::to_string(field.value);
        case Field::Kind::server:
            return setup.name({static_cast<std::uint16_t>(field.value)});
        case Field::Kind::servers: {
            std::string text;
            for (ServerId id :
                 ServerSet(static_cast<std::uint64_t>(field.value))) {
                if (!text.empty()) text += ' ';
                text += setup.name(id);
            }
            return text.empty() ? "nobody" : text;
        }
        case Field::Kind::symbol:
            return std::string(
                setup.symbols.text(static_cast<Symbol>(field.value)));
        case Field::Kind::duration: return toShortText(Duration(field.value));
        case Field::Kind::word:
            // NOLINTNEXTLINE(performance-no-int-to-ptr): a literal, kept so.
            return reinterpret_cast<const char*>(
                static_cast<std::intptr_t>(field.value));
    }
    return {};
}

std::string toText(const Event& event, const Setup& setup) {
    Telling telling = told(event, setup);
    if (!telling.why.empty()) telling.what.append(" ").append(telling.why);
    return std::move(telling.what);
}

Telling told(const Event& event, const Setup& setup, Citations citations) {
    Telling telling;
    std::string* current = &telling.what;
    AsideWriter writer(citations);
    walk(
        event.sentence.text,
        [&](std::string_view plain) {
            const std::size_t end =
                current == &telling.what ? plain.find(". ") : plain.npos;
            if (end != plain.npos) {
                writer.appendTemplate(*current, plain.substr(0, end + 1));
                plain.remove_prefix(end + 2);
                current = &telling.why;
            }
            writer.appendTemplate(*current, plain);
        },
        [&](std::string_view, std::size_t index) {
            if (index < event.fields.size()) {
                writer.appendValue(*current,
                                   labelOf(event.fields[index], setup));
            }
        });
    return telling;
}

std::vector<std::pair<std::string, std::string>> fieldsOf(const Event& event,
                                                          const Setup& setup) {
    std::vector<std::pair<std::string, std::string>> fields;
    walk(
        event.sentence.text, [](std::string_view) {},
        [&](std::string_view name, std::size_t index) {
            if (index == fields.size() && index < event.fields.size()) {
                fields.emplace_back(name, toText(event.fields[index], setup));
            }
        });
    return fields;
}

}  // namespace lockstep
