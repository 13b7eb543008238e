// SPDX-License-Identifier: GPL-3.0-or-later
// Proposes questions about what happens after a moment.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "authoring/run_path.h"
#include "exercises/sheet.h"

namespace lockstep::authoring {

// The texts are as the author would type them.
struct Proposal {
    struct Choice {
        std::string text;
        std::string value;  // compared with `answer`
        std::string when;   // used if there is no `answer`
        std::string feedback;
        bool isCorrect = false;
    };

    std::string text;
    std::string answer;  // a fact, or empty
    std::vector<Choice> choices;
    std::string explanation;
    RunPath outcome;  // where the answer is computed

    // A `fill` or `mark` question has these instead of choices.
    std::shared_ptr<const exercises::Sheet> sheet;
    std::string sheetFields;  // its `exercise:` or `items:`, as YAML
    bool mayDependOnChance = false;

    const Choice& correctChoice() const;
};

// `future` continues `moment`, and the clock takes over where it ends. If
// `endsAtStop`, the outcomes stay within `future`, and one of them is its end.
// The best proposals come first. Each has the same answer with other seeds.
std::vector<Proposal> proposeQuestions(const RunPath& moment,
                                       const RunPath& future, bool endsAtStop,
                                       const Catalog& catalog);

// The body of the question's `ask` block.
std::string askBlockOf(const Proposal& proposal, const std::string& id);

}  // namespace lockstep::authoring
