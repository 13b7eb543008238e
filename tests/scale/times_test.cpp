// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/times.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "kernel/random.h"

namespace lockstep::scale {
namespace {

Duration ms(std::int64_t count) { return std::chrono::milliseconds(count); }

TEST(Times, ArePreciseToAThousandth) {
    Random random(5);
    Times times;
    std::vector<std::int64_t> all;
    for (int i = 0; i < 20'000; ++i) {
        const auto one = static_cast<std::int64_t>(random.below(1ULL << random.below(36)));
        times.add(Duration(one));
        all.push_back(one);
    }
    std::sort(all.begin(), all.end());
    for (const double percent : {1.0, 50.0, 90.0, 99.0, 99.9, 100.0}) {
        const auto rank = static_cast<std::size_t>(std::ceil(200 * percent));
        const auto truth = static_cast<double>(all[rank - 1]);
        const auto read = static_cast<double>(times.percentile(percent)->count());
        EXPECT_GE(read, truth) << percent;
        EXPECT_LE(read, truth * 1.001) << percent;
    }
}

// HdrHistogram's test of coordinated omission: 100 s of answers after 1 ms, one each 10 ms, and
// then one that takes 100 s.
TEST(Times, CountWhatAClosedLoopLeftOut) {
    Times times;
    for (int i = 0; i < 10'000; ++i)
        times.add(ms(1));
    times.add(ms(100'000));
    EXPECT_EQ(times.percentile(99), ms(1));
    const auto truth = *times.truePercentile(99, ms(10));
    EXPECT_NEAR(static_cast<double>(truth.count()), 98e6, 0.1e6);
    EXPECT_EQ(times.truePercentile(50, ms(10)), ms(1));
}

// The same by adding them one by one.
TEST(Times, OmittedJobsAreThoseThatWouldHaveBeenSent) {
    Random random(9);
    const Duration every = ms(7);
    Times times;
    std::vector<std::int64_t> all;
    for (int i = 0; i < 300; ++i) {
        const auto took = static_cast<std::int64_t>(random.below(2000));
        times.add(Duration(took));
        all.push_back(took);
        if (i % 50 == 0) {
            times.add(ms(100));
            for (Duration one = ms(100); one >= every || one == ms(100); one -= every)
                all.push_back(one.count());
        }
    }
    std::sort(all.begin(), all.end());
    for (const double percent : {50.0, 80.0, 90.0, 95.0, 99.0}) {
        const auto rank =
            static_cast<std::size_t>(std::ceil(static_cast<double>(all.size()) * percent / 100));
        EXPECT_EQ(times.truePercentile(percent, every)->count(), all[rank - 1]) << percent;
    }
}

TEST(Times, AreNothingBeforeTheFirst) {
    EXPECT_EQ(Times().percentile(99), std::nullopt);
    EXPECT_EQ(Times().truePercentile(99, ms(1)), std::nullopt);
}

}  // namespace
}  // namespace lockstep::scale
