// SPDX-License-Identifier: GPL-3.0-or-later
#include <sys/resource.h>

#include <algorithm>

#include "core_measures.h"
#include "explorer/reach/search.h"
#include "reach/paper_states.h"

namespace lockstep::bench {

// Runs before the other measures, because it reads the peak memory of the whole process.
std::vector<Row> reachPaperStates() {
    constexpr double limit = 5000;
    const Catalog catalog = allTopics();
    std::vector<Row> rows;
    for (const testing::PaperState& state : testing::paperStates) {
        const double began = processorSeconds();
        const reach::Result result = reach::search(state.header, state.expression, catalog);
        const double took = (processorSeconds() - began) * 1000;
        const bool isFound = result.verdict == reach::Verdict::yes;
        rows.push_back({std::string("Raft: reach ") + state.name + " from empty logs",
                        isFound ? took : std::max(took, 2 * limit), Wanted::below, limit, "ms",
                        isFound ? std::to_string(result.steps) + " steps" : "not found"});
    }
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    rows.push_back({"Peak memory of these searches", static_cast<double>(usage.ru_maxrss) / 1024,
                    Wanted::below, 500, "MB", ""});
    return rows;
}

}  // namespace lockstep::bench
