// SPDX-License-Identifier: GPL-3.0-or-later
// An analysis in words, and as JSON.
#pragma once

#include <set>

#include "experiment/analysis.h"
#include "script/json.h"

namespace lockstep::experiment {

struct Conclusion {
    std::string headline;                   // one sentence, without its period
    std::vector<std::string> details = {};  // sentences, without the warnings
    std::set<std::size_t> values = {};      // those that it quotes

    // The details, and then the warnings that the headline does not state.
    std::string detailText(const Analysis& analysis) const;
};

// With a target, it also says where the whole interval meets it.
Conclusion conclude(const ResultTable& table, const Analysis& analysis,
                    std::optional<double> target = {});
// For one run of each lane, which never has a winner.
Conclusion describeRuns(const ResultTable& table, const Analysis& analysis);

// Adds a capital and a period.
std::string asSentence(std::string clause);

// Adds the fields that resources/manual/comparing.md lists to an open object.
void writeConclusion(script::JsonWriter& json, const ResultTable& table,
                     const Analysis& analysis, const Conclusion& conclusion);

}  // namespace lockstep::experiment
