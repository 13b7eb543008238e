// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/lit_rule.h"

#include <optional>

#include "catalog/embedded.h"

namespace lockstep::session {
namespace {

LitRule litAt(const EmbeddedFile& source, int line) {
    Rule rule = ruleAround(source.path, source.bytes, line);
    std::vector<int> lit = doneAt(rule, statementAt(source.bytes, line));
    return {std::move(rule), std::move(lit)};
}

// A function that only narrates is called by the rule: in its own file, or in another of the topic.
std::optional<LitRule> callerOf(const EmbeddedFile& own, std::string_view function) {
    if (!function.starts_with("say")) return std::nullopt;
    if (const int call = callOf(own.bytes, function)) return litAt(own, call);
    const std::string_view folder = own.path.substr(0, own.path.rfind('/') + 1);
    for (const EmbeddedFile& other : embeddedSources()) {
        if (!other.path.starts_with(folder)) continue;
        if (const int call = callOf(other.bytes, function)) return litAt(other, call);
    }
    return std::nullopt;
}

}  // namespace

Rule ruleBehind(const std::string& link) {
    const EmbeddedFile source = sourceOfRule(link);
    return ruleNamed(source.path, source.bytes, link.substr(link.find('#') + 1));
}

LitRule ruleOfSentence(std::string_view file, int line) {
    const EmbeddedFile source{file, embeddedSource(file)};
    if (source.bytes.empty()) return {};
    LitRule linked{ruleBehind(linkAbove(source.bytes, statementAt(source.bytes, line).first)), {}};
    if (linked.rule.lines.empty()) {
        const LitRule here = litAt(source, line);
        return callerOf(source, here.rule.name).value_or(here);
    }
    const LineRange head = headOf(linked.rule);
    for (int lit = head.first; lit <= head.last; ++lit)
        linked.lit.push_back(lit);
    return linked;
}

}  // namespace lockstep::session
