// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/sorted_latencies.h"

#include <algorithm>

namespace lockstep::observe {

void SortedLatencies::add(Duration latency) {
    constexpr std::size_t sizeRatio = 8;  // between neighboring runs, at least
    Run run{{latency}, smallest_};
    while (run.larger &&
           run.larger->values.size() < sizeRatio * run.values.size()) {
        const std::vector<Duration>& other = run.larger->values;
        std::vector<Duration> merged(run.values.size() + other.size());
        std::merge(run.values.begin(), run.values.end(), other.begin(),
                   other.end(), merged.begin());
        run = Run{std::move(merged), run.larger->larger};
    }
    smallest_ = std::make_shared<const Run>(std::move(run));
}

std::uint64_t SortedLatencies::countAtMost(Duration limit) const {
    std::uint64_t count = 0;
    for (const Run* run = smallest_.get(); run; run = run->larger.get()) {
        const auto end =
            std::upper_bound(run->values.begin(), run->values.end(), limit);
        count += static_cast<std::uint64_t>(end - run->values.begin());
    }
    return count;
}

// Searches for the smallest latency that has enough values at or below it.
std::optional<Duration> SortedLatencies::percentile(std::uint32_t parts,
                                                    std::uint32_t of) const {
    if (!smallest_) return std::nullopt;
    std::uint64_t count = 0;
    Duration low = Duration::max();
    Duration high = Duration::min();
    for (const Run* run = smallest_.get(); run; run = run->larger.get()) {
        // The result lies between the runs' own percentiles.
        const std::uint64_t size = run->values.size();
        const Duration own = run->values[(size * parts + of - 1) / of - 1];
        low = std::min(low, own);
        high = std::max(high, own);
        count += size;
    }
    const std::uint64_t rank = (count * parts + of - 1) / of;
    while (low < high) {
        const Duration middle = low + (high - low) / 2;
        if (countAtMost(middle) >= rank) {
            high = middle;
        } else {
            low = middle + Duration(1);
        }
    }
    return low;
}

}  // namespace lockstep::observe
