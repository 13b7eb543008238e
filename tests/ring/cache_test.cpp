// SPDX-License-Identifier: GPL-3.0-or-later
// With a database, a moved key is a cache miss.
#include <gmock/gmock.h>

#include "lab.h"

namespace lockstep::ring {
namespace {

// Each server starts with three of k1 to k12.
Lab modCaches() {
    return Lab(
        {.dials = {{"database", "on"}, {"scheme", "mod"}, {"hash", "number"}, {"keys", "12"}}});
}

TEST(RingCaches, AMovedKeyMissesOnce) {
    Lab lab = modCaches();
    lab.plays("read-all");
    EXPECT_EQ(lab.fact("misses"), "0");
    lab.plays("remove d");
    EXPECT_EQ(lab.fact("uncached"), "9");
    lab.plays("lookup k3");
    EXPECT_EQ(lab.fact("misses"), "1");
    lab.plays("lookup k3");
    EXPECT_EQ(lab.fact("misses"), "0");
    lab.plays("read-all");
    EXPECT_EQ(lab.fact("misses"), "8");
    EXPECT_EQ(lab.fact("uncached"), "0");
}

TEST(RingCaches, AKeyThatMovesTwiceIsCountedOnce) {
    Lab lab = modCaches();
    lab.plays("remove d");
    lab.plays("add d");
    EXPECT_EQ(lab.fact("uncached"), "9");
    lab.plays("keys 5");
    EXPECT_EQ(lab.fact("uncached"), "0");
}

TEST(RingCaches, OnlyASettingBeforeTheFirstReadIsFree) {
    Lab fresh = modCaches();
    fresh.plays("scheme jump");
    EXPECT_EQ(fresh.fact("uncached"), "0");
    Lab used = modCaches();
    used.plays("lookup k1");
    used.plays("scheme jump");
    EXPECT_NE(used.fact("uncached"), "0");
    EXPECT_EQ(used.fact("uncached"), used.fact("moved"));
}

TEST(RingCaches, AReplicaThatBecomesTheOwnerDoesNotMiss) {
    Lab lab({.dials = {{"database", "on"}, {"replicas", "2"}}});
    lab.plays("remove a");
    EXPECT_NE(lab.fact("moved"), "0");
    EXPECT_EQ(lab.fact("uncached"), "0");
}

TEST(RingCaches, ReadingNeedsADatabaseAndAServer) {
    Lab plain;
    plain.plays("add e");
    EXPECT_EQ(plain.world().caches, Caches());
    EXPECT_THAT(plain.tries("read-all"), ::testing::HasSubstr("no database"));
    Lab empty({.servers = "a", .dials = {{"database", "on"}}});
    empty.plays("remove a");
    EXPECT_THAT(empty.tries("read-all"), ::testing::HasSubstr("no servers"));
}

// The first scenario says so. One ring with a single point per server can be far from the average.
TEST(RingCaches, TheHundredthServerMakes99PercentMissWithModNAnd1PercentOnARing) {
    const auto averageMisses = [](const char* scheme, int rings) {
        double misses = 0;
        for (int ring = 0; ring < rings; ++ring) {
            Lab lab(
                {.servers = manyServers(99),
                 .dials = {
                     {"database", "on"}, {"scheme", scheme}, {"vnodes", "1"}, {"keys", "5000"}}});
            lab.plays("add new" + std::to_string(ring));
            lab.plays("read-all");
            misses += lab.number("misses");
        }
        return misses / 5000 / rings;
    };
    EXPECT_NEAR(averageMisses("mod", 1), 0.99, 0.004);
    EXPECT_NEAR(averageMisses("ring", 200), 0.01, 0.003);
}

}  // namespace
}  // namespace lockstep::ring
