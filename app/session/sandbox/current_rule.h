// SPDX-License-Identifier: GPL-3.0-or-later
// The one rule that the Rules tab shows. It follows the cue.
#pragma once

#include <string>
#include <vector>

#include "session/run/simulation.h"

namespace lockstep::session {

struct RuleView {
    struct Line {
        std::string text;
        bool isStruckOut = false;
        bool isHighlighted = false;
        std::string values = {};  // "3 of 5", on a highlighted line

        bool operator==(const Line&) const = default;
    };

    std::size_t index = 0;  // in Sandbox::rules
    std::string heading;    // "S3 is running this rule"
    std::string title;      // empty if the topic has no rules
    std::vector<Line> lines;
    std::string reason;
    std::string code;  // the link to its C++; may be empty

    bool operator==(const RuleView&) const = default;
};

// At most one line is highlighted. If no rule ran, the rule with the index `previous` stays,
// without a highlight. Requires a run.
RuleView currentRule(const Simulation& simulation, std::size_t previous = 0);

// Every rule that applies, with all the lines highlighted that the current step ran. They have no
// reasons, and only the active ones have headings.
std::vector<RuleView> allRules(const Simulation& simulation);

}  // namespace lockstep::session
