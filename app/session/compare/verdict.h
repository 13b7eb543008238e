// SPDX-License-Identifier: GPL-3.0-or-later
// Describes one run of each lane. It makes a sweep's checks, and so never names a winner.
#pragma once

#include "experiment/conclusion.h"
#include "experiment/findings.h"

namespace lockstep::session {

struct Contender {
    std::string name;
    experiment::RunResult result;
    experiment::Changes changes = {};
};

struct RunComparison {
    std::vector<experiment::Measure> measures;
    std::vector<Contender> runs = {};
    std::size_t chosen = 0;  // of the measures
    Duration warmUp{};
    std::vector<std::string> cautions = {};  // as in experiment::Warning
};

// With `json`, it also adds the conclusion's fields to that open object.
experiment::Verdict judge(const RunComparison& comparison, script::JsonWriter* json = nullptr);

}  // namespace lockstep::session
