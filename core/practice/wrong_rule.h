// SPDX-License-Identifier: GPL-3.0-or-later
// The wrong rules that students commonly follow, as code that answers problems.
// README.md in this folder describes the file format.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "practice/definition.h"

namespace lockstep::practice {

using NamedFormulas = std::vector<std::pair<std::string, Formula>>;

// How a wrong rule answers the problems of some sources.
struct WrongMethod {
    std::vector<std::string> sources;
    std::vector<std::string> otherSources;  // `also`
    Place place;
    NamedFormulas values;  // `let`
    std::optional<Formula> when;

    // These change the simulation, which then gives the answer.
    NamedFormulas assumptions;
    std::vector<TextTemplate> header;
    std::vector<TextTemplate> commands;

    // These calculate the answer.
    std::optional<Formula> answer;
    NamedFormulas items;
    std::optional<Formula> each;

    bool simulates() const {
        return !assumptions.empty() || !header.empty() || !commands.empty();
    }
};

struct WrongRule {
    std::string id;          // saved with answers: "SKILL/NAME"
    std::string habit;       // follows "Three times, you"
    std::string correction;  // the real rule
    std::string lessonId;    // that teaches the real rule
    std::string refutation;  // a lesson of two pages in which the rule fails
    std::vector<WrongMethod> methods;
    Place place;

    // Null if the rule does not affect this source.
    const WrongMethod* methodFor(std::string_view source) const;
    // Whether practice can turn to this source to test the rule.
    bool isTestedBy(std::string_view source) const;
};

using WrongRules = std::vector<std::shared_ptr<const WrongRule>>;

struct WrongRuleFile {
    WrongRules rules;
    // Release 0.6.0 lacked these, so mastery from then does not require them.
    std::vector<std::string> addedSources;
    std::vector<Fault> faults;
};

WrongRuleFile readWrongRules(std::string_view text);
// Empty if the course has none, or if the browser has not downloaded them.
WrongRuleFile builtInWrongRules(const std::string& course);

std::string skillOfRule(const std::string& ruleId);

}  // namespace lockstep::practice
