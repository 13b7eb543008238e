// SPDX-License-Identifier: GPL-3.0-or-later
// What the student is told about a wrong rule that they keep following.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/study/skill_book.h"

namespace lockstep::session {

struct HeldRule {
    std::shared_ptr<const practice::WrongRule> rule;
    std::string finding;  // "Three times, you chose the longer log"
    int passesNeeded = 0;
    StudyAction action;  // shows its refutation, and then problems that test it
};

std::vector<HeldRule> heldRulesOf(const SkillProgress& skill);
std::optional<HeldRule> findHeldRule(const std::vector<SkillProgress>& skills,
                                     const std::string& id);
// Null if no skill has it.
const practice::WrongRule* findWrongRule(const std::vector<SkillProgress>& skills,
                                         const std::string& id);

std::shared_ptr<const ShelfLesson> refutationOf(const HeldRule& held);
// "Solve 2 more in a row to clear this mistake."
std::string describeClearing(const HeldRule& held);

}  // namespace lockstep::session
