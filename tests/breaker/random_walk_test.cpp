// SPDX-License-Identifier: GPL-3.0-or-later
// Chance calls, ends, turns and waits. LOCKSTEP_LONG=1 walks a million steps.
#include "support/random_walk.h"

#include <gmock/gmock.h>

namespace lockstep::breaker {
namespace {

using testing::RandomWalk;

std::string anyLine(RandomWalk& walk) {
    switch (walk.below(18)) {
        case 0:
        case 1:
        case 2: return "fail";
        case 15: return walk.below(3) == 0 ? "bad-request" : "";
        case 3: return "succeed";
        case 4: return "slow";
        case 5:
        case 6: return "call";
        case 7:
        case 8: {
            const std::string calls = walk.fact("calls");
            return walk.oneOf({"finish ", "fail "}) + calls.substr(0, calls.find(' '));
        }
        case 9: return walk.below(10) == 0 ? "down" : "up";
        case 10: return walk.below(20) == 0 ? "open" : "reset";
        case 11: return walk.below(20) == 0 ? "disable" : "fail";
        case 12: return walk.below(8) == 0 ? "down b" : "call b";
        case 13: return walk.below(4) == 0 ? "half-open" : "reopen";
        case 14: return walk.below(30) == 0 ? "throttle 2" : "throttle none";
        default: return {};
    }
}

// Breakers of every kind: how they trip, how many hosts and callers there are.
RandomWalk::Plan plan(std::uint64_t seed, const std::string& flaw) {
    const char* const trips[] = {"consecutive 3", "count-window 6", "time-window 3 s"};
    std::string head = testing::headOf("breaker", seed, flaw) + "wait 1 s\nminimum-calls 3\n";
    head += std::string("trip ") + trips[seed % 3] + '\n';
    head += "probes " + std::to_string(1 + seed / 3 % 3) + '\n';
    if (seed % 2 == 0) head += "automatic-half-open on\n";
    if (seed % 5 == 0) head += "arrivals 20\nservice 10..400 ms\nerrors 30 %\nthreads 3\n";
    if (seed % 4 == 1) head += "servers a b c\n";
    if (seed % 7 == 1) head += "callers 4\n";
    if (seed % 8 == 1) head += "scope host\n";
    if (seed % 6 == 1) head += "wait-jitter 40 %\nhalf-open-wait 2 s\n";
    if (seed % 9 == 1) head += "late-outcomes counted\nslow-rate 40 %\n";
    if (seed % 15 == 0) head += "bad-requests 20 %\n";
    if (seed % 11 == 2) head += "client-errors failure\n";
    if (seed % 10 == 3) head += "capacity 2\nfallback on\n";
    if (seed % 20 == 15) head += "checkouts 5\n";
    return {head, 600, anyLine};
}

TEST(BreakerRandomWalk, KeepsEveryClaim) {
    EXPECT_EQ(testing::firstFailure(plan, "", testing::isLong() ? 1700 : 60), "");
}

TEST(BreakerRandomWalk, OpensAndClosesAgain) {
    std::size_t opened = 0;
    std::size_t closed = 0;
    std::size_t refused = 0;
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        RandomWalk::Plan narrated = plan(seed, "");
        narrated.narrate = true;
        RandomWalk walk(narrated);
        walk.walk();
        opened += walk.count("breaker.opened");
        closed += walk.count("breaker.closed");
        refused += walk.count("breaker.call_refused");
    }
    // A walk on which nothing happens proves nothing.
    EXPECT_GT(opened, 300U);
    EXPECT_GT(closed, 30U);
    EXPECT_GT(refused, 300U);
}

TEST(BreakerRandomWalk, IsTheSameEachTime) { EXPECT_EQ(testing::firstDifference(plan, 10), ""); }

TEST(BreakerRandomWalk, EachFlawIsCaught) {
    EXPECT_NE(testing::firstFailure(plan, "forgets-opening", 10), "");
    EXPECT_NE(testing::firstFailure(plan, "open-door", 10), "");
}

}  // namespace
}  // namespace lockstep::breaker
