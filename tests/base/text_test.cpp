// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text.h"

#include <gtest/gtest.h>

#include <limits>

namespace lockstep::text {
namespace {

TEST(Text, DecimalsHaveNoTrailingZerosAndNoNegativeZero) {
    EXPECT_EQ(decimal(1.5), "1.5");
    EXPECT_EQ(decimal(100, 0), "100");
    EXPECT_EQ(decimal(2.0 / 3), "0.67");
    EXPECT_EQ(decimal(-0.001), "0");
    EXPECT_EQ(percent(0.125), "12.5%");
}

TEST(Text, FixedPointIsExact) {
    EXPECT_EQ(fixedPoint(1500, 1000), "1.5");
    EXPECT_EQ(fixedPoint(-5, 1000), "-0.005");
    EXPECT_EQ(fixedPoint(20'000, 1000), "20");
    EXPECT_EQ(fixedPoint(std::numeric_limits<std::int64_t>::min(), 1000), "-9223372036854775.808");
}

TEST(Text, GroupsThousands) {
    EXPECT_EQ(grouped(999), "999");
    EXPECT_EQ(grouped(1'002'030), "1,002,030");
}

TEST(Text, CountsAndLists) {
    EXPECT_EQ(count(1, "vote"), "1 vote");
    EXPECT_EQ(count(0U, "reply", "replies"), "0 replies");
    EXPECT_EQ(list({}), "");
    EXPECT_EQ(list({"a"}), "a");
    EXPECT_EQ(list({"a", "b", "c"}, "or"), "a, b or c");
    EXPECT_EQ(join({"", "b"}, "-"), "-b");
}

}  // namespace
}  // namespace lockstep::text
