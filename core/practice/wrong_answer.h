// SPDX-License-Identifier: GPL-3.0-or-later
// Answers a problem as a student with a wrong rule would.
#pragma once

#include <string>
#include <vector>

#include "practice/problem.h"
#include "practice/value.h"

namespace lockstep::practice {

// Sets Problem::wrongAnswers for a newly generated problem. Returns the
// mistakes that this reveals in the rules' code.
std::vector<Fault> addWrongAnswers(Problem& problem, const Source& source,
                                   const Catalog& catalog);

// The values that describe a problem to a rule's formulas, as a record.
Value describeForRules(const Problem& problem);

// The ids of the rules that best explain an answer. A large sheet may also have
// a few unrelated slips.
std::vector<std::string> matchWrongRules(const Problem& problem,
                                         const std::string& answer);

}  // namespace lockstep::practice
