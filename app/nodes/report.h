// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a run or a search, for people and for programs.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "nodes/search.h"

namespace lockstep::nodes {

// "step 12 (340 ms): n1 exited with status 1; …", without a final period.
std::string describeError(const Verdict& verdict);
// "All invariants hold." or the violation, in one or more sentences.
std::string describeVerdict(const Timeline& timeline, const Verdict& verdict);
// One line for each command: "5.1 s  write n0 0=7".
std::vector<std::string> describeSchedule(const Schedule& schedule);

struct Report {
    const PlayedRun& run;
    const SearchResult* search = nullptr;
    std::vector<std::pair<std::string, std::string>> printed = {};  // by a script's print commands
};

// Several lines. A program error is left to describeError(), but the node's log is included.
std::string toText(const Report& report);
// One line.
std::string toJson(const Report& report);

}  // namespace lockstep::nodes
