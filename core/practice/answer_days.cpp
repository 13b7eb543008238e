// SPDX-License-Identifier: GPL-3.0-or-later
#include "practice/answer_days.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace lockstep::practice {

namespace {

// Consecutive equal readings, and the best series that ends with them.
struct DayRun {
    std::size_t first = 0;
    std::size_t end = 0;
    lesson::Day day = 0;
    std::pair<std::size_t, std::int64_t> score = {};  // runs, sum of their days
    const DayRun* previous = nullptr;
};

}  // namespace

std::vector<bool> findPlausibleDays(const std::vector<lesson::Day>& days,
                                    lesson::Day today) {
    const bool isOrderly = std::is_sorted(days.begin(), days.end()) &&
                           (days.empty() || days.back() <= today);
    std::vector<bool> isPlausible(days.size(), isOrderly);
    if (isOrderly) return isPlausible;

    std::vector<DayRun> runs;
    for (std::size_t at = 0; at < days.size(); ++at) {
        if (days[at] > today) continue;
        if (at == 0 || days[at - 1] != days[at])
            runs.push_back({at, at, days[at]});
        ++runs.back().end;
    }
    const DayRun* best = nullptr;
    for (DayRun& run : runs) {
        for (const DayRun* before = runs.data(); before != &run; ++before) {
            if (before->day > run.day || before->score < run.score) continue;
            run.score = before->score;
            run.previous = before;
        }
        run.score = {run.score.first + 1, run.score.second + run.day};
        if (!best || run.score >= best->score) best = &run;
    }
    for (; best; best = best->previous) {
        for (std::size_t at = best->first; at < best->end; ++at)
            isPlausible[at] = true;
    }
    return isPlausible;
}

}  // namespace lockstep::practice
