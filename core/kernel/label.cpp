// SPDX-License-Identifier: GPL-3.0-or-later
#include "kernel/label.h"

#include <algorithm>
#include <cstdint>

#include "kernel/setup.h"

namespace lockstep {
namespace {

bool isNameLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
           static_cast<unsigned char>(c) >= 0x80;
}

bool isNameCharacter(char c) {
    return isNameLetter(c) || (c >= '0' && c <= '9');
}

bool hasNameLetter(std::string_view text) {
    return std::any_of(text.begin(), text.end(), isNameLetter);
}

bool startsWithName(std::string_view text, std::string_view name) {
    return text.starts_with(name) &&
           (text.size() == name.size() || !isNameCharacter(text[name.size()]));
}

bool hasOrdinaryWord(std::string_view text, const Setup& setup) {
    while (!text.empty()) {
        std::string_view word = text.substr(0, text.find(' '));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (word.ends_with(',')) word.remove_suffix(1);
        const bool isKnown =
            word == "and" || word == "or" || word == "so" || word == "on" ||
            setup.scenario.labels.contains(word) || setup.find(word);
        if (!word.empty() && !isKnown &&
            std::all_of(word.begin(), word.end(), isNameLetter))
            return true;
    }
    return false;
}

struct NameMatch {
    std::size_t length = 0;
    std::string_view shown;
};

// The longest name at the start of the text. A label such as "S1-east" is kept
// whole, and a number is never taken for a name.
NameMatch matchName(std::string_view text, const Setup& setup, bool nodesOnly) {
    NameMatch best;
    for (const auto& [name, label] : setup.scenario.labels) {
        if (label.size() > best.length && startsWithName(text, label))
            best = {label.size(), label};
        if (name.size() >= best.length && startsWithName(text, name) &&
            hasNameLetter(name) && (!nodesOnly || setup.find(name)))
            best = {name.size(), label};
    }
    return best;
}

// How much is labeled in text that has ordinary words.
enum class InProse : std::uint8_t { nodes, nodesWithValues };

std::string replaceNames(std::string_view text, const Setup& setup,
                         InProse scope) {
    const bool isProse = hasOrdinaryWord(text, setup);
    std::string labeled;
    for (std::size_t at = 0; at < text.size();) {
        NameMatch match;
        if (at == 0 || !isNameCharacter(text[at - 1])) {
            const bool isValue = at > 0 && text[at - 1] == '=';
            match = matchName(text.substr(at), setup, isProse && !isValue);
        }
        const bool isKept = isProse && scope == InProse::nodesWithValues &&
                            !text.substr(at + match.length).starts_with(" = ");
        if (match.length == 0 || isKept) match = {1, text.substr(at, 1)};
        labeled += match.shown;
        at += match.length;
    }
    return labeled;
}

}  // namespace

std::string labelNames(std::string_view value, const Setup& setup) {
    const auto& labels = setup.scenario.labels;
    if (labels.empty() || labels.contains(value)) return setup.label(value);
    return replaceNames(value, setup, InProse::nodesWithValues);
}

std::string labelDetail(std::string_view value, const Setup& setup) {
    if (setup.scenario.labels.empty() || !hasNameLetter(value))
        return std::string(value);
    return replaceNames(value, setup, InProse::nodes);
}

}  // namespace lockstep
