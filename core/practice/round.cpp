// SPDX-License-Identifier: GPL-3.0-or-later
#include "practice/round.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "lesson/reader.h"

namespace lockstep::practice {
namespace {

std::string roundBlock(const std::string& name, const std::string& body) {
    if (body.empty()) return {};
    return "\n```" + name + '\n' + body +
           (body.ends_with('\n') ? "```\n" : "\n```\n");
}

std::string roundField(const std::string& name, const std::string& value) {
    if (value.empty()) return {};
    std::string field = name + ": |-\n  ";
    for (const char letter : value) {
        field += letter;
        if (letter == '\n') field += "  ";
    }
    return field + '\n';
}

std::map<std::string, std::size_t> otherRulesIn(const exercises::Role& role,
                                                const exercises::Round& round) {
    std::map<std::string, std::size_t> rules;
    for (const auto& [item, id] : round.otherRules) {
        for (std::size_t rule = 0; rule < role.rules.size(); ++rule)
            if (id == role.rules[rule].id) rules[item] = rule;
    }
    return rules;
}

std::string explainRound(const exercises::Role& role,
                         const exercises::Rule& rule,
                         const exercises::Round& round) {
    std::set<std::size_t> others;
    for (const auto& [item, other] : otherRulesIn(role, round))
        others.insert(other);
    std::vector<std::string> titles;
    titles.reserve(others.size());
    for (const std::size_t other : others)
        titles.emplace_back(role.rules[other].title);
    return text::message(
        titles.empty() ? "**Rule: {title}.** {text}"
                       : "**Rule: {title}.** {text} Also applied: {others}.",
        {{"title", rule.title},
         {"text", rule.text},
         {"others", text::join(titles, "; ")}});
}

std::string writeRound(const exercises::Role& role, const exercises::Rule& rule,
                       const exercises::Round& round) {
    std::string file = "---\nid: practice/node\n";
    file += roundField("title", role.title);
    file += roundField("topic", role.topic);
    file += "---\n\n## " + round.title + '\n';
    file += roundBlock("lockstep", round.header);
    file += roundBlock("do", round.setup);
    if (!round.panels.empty())
        file += roundBlock("view",
                           "panels: [" + text::join(round.panels, ", ") + ']');
    std::string ask = "kind: fill\n";
    ask += roundField("exercise", round.exercise);
    ask += roundField("text", round.text);
    ask += roundField("hint", round.hint);
    ask += roundField("explain", explainRound(role, rule, round));
    return file + roundBlock("ask", ask) + roundBlock("do", round.outcome);
}

}  // namespace

std::string keyOf(const exercises::Role& role) {
    return std::string(role.topic) + '/' + role.id;
}

std::optional<RoundLesson> makeRound(const exercises::Role& role,
                                     std::size_t rule, Random& random,
                                     const Catalog& catalog) {
    constexpr int maxDraws = 40;
    for (int draw = 0; draw < maxDraws; ++draw) {
        const auto round = role.generate(rule, random, catalog);
        if (!round) continue;
        std::string file = writeRound(role, role.rules[rule], *round);
        lesson::Reading reading = lesson::readLesson("round.md", file);
        if (!reading.faults.empty()) continue;
        return RoundLesson{std::move(reading.lesson),
                           round->setup.empty() ? 0U : 1U, std::move(file),
                           otherRulesIn(role, *round)};
    }
    return {};
}

RoundDeck::RoundDeck(exercises::Role role, std::uint64_t seed,
                     const Catalog& catalog, std::vector<RuleStatus> statuses)
    : role_(std::move(role)),
      catalog_(&catalog),
      random_(seed),
      statuses_(std::move(statuses)) {
    statuses_.resize(role_.rules.size(), RuleStatus::unseen);
}

void RoundDeck::startPass() {
    // New rules go roughly from easy to hard, but never in a predictable order.
    constexpr std::size_t maxShiftOfNewRule = 3;
    for (const RuleStatus status :
         {RuleStatus::missed, RuleStatus::unseen, RuleStatus::correct}) {
        std::size_t maxShift = 0;
        for (std::size_t rule = 0; rule < statuses_.size(); ++rule) {
            if (statuses_[rule] != status) continue;
            const auto shift =
                static_cast<std::ptrdiff_t>(random_.below(maxShift + 1));
            cards_.insert(cards_.end() - shift, Card{rule});
            if (status != RuleStatus::unseen || maxShift < maxShiftOfNewRule)
                ++maxShift;
        }
    }
    if (cards_.size() > 1 && cards_[0].rule == current_.rule)
        std::swap(cards_[0], cards_[1]);
}

std::optional<RoundLesson> RoundDeck::next() {
    for (auto left = cards_.size() + statuses_.size(); left > 0; --left) {
        if (cards_.empty()) startPass();
        current_ = cards_.front();
        cards_.erase(cards_.begin());
        if (auto round = makeRound(role_, current_.rule, random_, *catalog_)) {
            otherRules_ = round->otherRules;
            return round;
        }
    }
    return {};
}

std::size_t RoundDeck::ruleJudgedBy(
    const std::vector<std::string>& wrongItems) const {
    for (const std::string& item : wrongItems)
        if (!otherRules_.contains(item)) return rule();
    return wrongItems.empty() ? rule() : otherRules_.at(wrongItems.front());
}

void RoundDeck::record(std::size_t rule, bool isCorrect) {
    statuses_[rule] = isCorrect ? RuleStatus::correct : RuleStatus::missed;
    // With one retry per pass, a struggling student still sees every rule.
    if (isCorrect || current_.isRetry || cards_.empty()) return;
    const auto gap =
        std::min<std::uint64_t>(2 + random_.below(2), cards_.size());
    cards_.insert(cards_.begin() + static_cast<std::ptrdiff_t>(gap),
                  Card{rule, true});
}

}  // namespace lockstep::practice
