// SPDX-License-Identifier: GPL-3.0-or-later
// From a sentence of the narration to the code that it tells of, in the sources inside the program.
#pragma once

#include "session/sandbox/rule_finder.h"

namespace lockstep::session {

struct LitRule {
    Rule rule;
    std::vector<int> lit;  // line numbers in the rule's file
};

// The rule of a link such as "raft/election#grant-vote"; no lines if there is none.
Rule ruleBehind(const std::string& link);

// The rule of the sentence at this place, and its lines that did it; where a link above the
// sentence names the rule, its head. Nothing if the program does not hold the source.
LitRule ruleOfSentence(std::string_view file, int line);

}  // namespace lockstep::session
