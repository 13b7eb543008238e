// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "kernel/time.h"

namespace lockstep::observe {

// Exact percentiles of a growing set of latencies, cheap enough to read after
// every step. The values are stored in a few immutable sorted runs of rapidly
// increasing size, which copies of a world share.
class SortedLatencies {
public:
    // It only indexes `Service::took`, so digests and comparisons ignore it.
    static constexpr bool isDerived = true;
    bool operator==(const SortedLatencies&) const { return true; }

    void add(Duration latency);

    // The nearest-rank percentile; p99.9 is 999 of 1000. Empty if there are no
    // values. Requires 0 < parts <= of.
    std::optional<Duration> percentile(std::uint32_t parts,
                                       std::uint32_t of = 100) const;

private:
    struct Run {
        std::vector<Duration> values;
        std::shared_ptr<const Run> larger;
    };

    std::uint64_t countAtMost(Duration limit) const;

    std::shared_ptr<const Run> smallest_;
};

}  // namespace lockstep::observe
