// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/state.h"

#include <algorithm>
#include <iterator>

namespace lockstep::eventual {

bool UpdateSet::contains(UpdateId update) const {
    const auto endsBefore = [](const Run& run, UpdateId wanted) {
        return UpdateId{run.server, run.last} < wanted;
    };
    const auto run =
        std::lower_bound(runs.begin(), runs.end(), update, endsBefore);
    return run != runs.end() && run->server == update.server &&
           run->first <= update.number;
}

std::uint32_t UpdateSet::size() const {
    std::uint32_t count = 0;
    for (const Run& run : runs)
        count += run.last - run.first + 1;
    return count;
}

UpdateSet united(const UpdateSet& a, const UpdateSet& b) {
    using Run = UpdateSet::Run;
    std::vector<Run> all;
    all.reserve(a.runs.size() + b.runs.size());
    std::merge(a.runs.begin(), a.runs.end(), b.runs.begin(), b.runs.end(),
               std::back_inserter(all), [](const Run& one, const Run& other) {
                   return UpdateId{one.server, one.first} <
                          UpdateId{other.server, other.first};
               });
    UpdateSet set;
    for (const Run& run : all) {
        const bool goesOn = !set.runs.empty() &&
                            set.runs.back().server == run.server &&
                            run.first <= set.runs.back().last + 1;
        if (goesOn) {
            set.runs.back().last = std::max(set.runs.back().last, run.last);
        } else {
            set.runs.push_back(run);
        }
    }
    return set;
}

std::int64_t totalOf(const State& state) {
    std::int64_t total = 0;
    for (const Count& count : state.counts)
        total += count.plus - count.minus;
    return total;
}

}  // namespace lockstep::eventual
