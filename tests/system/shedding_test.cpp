// SPDX-License-Identifier: GPL-3.0-or-later
// An overload, and what is left of the service while it lasts.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "support/lab.h"

namespace lockstep::system {
namespace {

using ::testing::IsEmpty;
using testing::Lab;

// Three servers that can do 30 calls a second, and 60 come; nobody waits for more than a second.
Lab overloaded(const std::string& more) {
    return Lab("topic system\nbreaker off\nservice 100 ms\ntimeout 1 s\nattempts 1\narrivals 60\n" +
                   more + "\nrun 60 s",
               {.narrate = false});
}

TEST(SystemShedding, WithoutItTheServersWorkInVain) {
    Lab none = overloaded("shed none");
    Lab queue = overloaded("shed queue");
    Lab deadline = overloaded("shed deadline");
    EXPECT_LT(none.number("goodput"), 300) << "each waits in a queue that is too long";
    EXPECT_GT(queue.number("goodput"), 1500);
    EXPECT_GT(deadline.number("goodput"), 1500) << "of 1800 that can be done";
    EXPECT_GT(deadline.number("shed"), 1000);
    EXPECT_THAT(deadline.broken(), IsEmpty());
}

TEST(SystemShedding, ByPriorityTheImportantCallsGetThrough) {
    Lab lab = overloaded("shed priority\nimportant 20 %");
    const double calls = lab.number("calls");
    EXPECT_GT(lab.number("goodput.important"), 0.19 * calls * 0.9);
    EXPECT_LT(lab.number("goodput.rest"), 0.5 * calls);
    EXPECT_EQ(lab.number("goodput.important") + lab.number("goodput.rest"), lab.number("goodput"));
}

TEST(SystemShedding, AnOlderAnswerIsBetterThanNone) {
    Lab lab = overloaded("shed deadline\nfallback stale");
    EXPECT_EQ(lab.fact("degraded"), lab.fact("shed"));
    EXPECT_GT(lab.number("goodput"), 0.9 * lab.number("calls"));
    EXPECT_THAT(lab.broken(), IsEmpty());
}

TEST(SystemShedding, DoesNotOpenTheBreaker) {
    Lab lab("topic system\nshed priority\narrivals 60\nservice 100 ms\ntimeout 1 s\nrun 20 s");
    EXPECT_EQ(lab.number("openings"), 0);
    EXPECT_GT(lab.number("goodput"), 550);
}

TEST(SystemShedding, GoesByTheDeadlineWhereThereIsNoTimeout) {
    Lab lab(
        "topic system\nshed deadline\narrivals 60\nservice 100 ms\ndeadline 1 s\nbreaker off\nrun "
        "20 s");
    EXPECT_GT(lab.number("goodput"), 450);
}

TEST(SystemShedding, WhomNoServerTakesFallsBack) {
    Lab lab("topic system\nservers 1\nfallback stale\ncrash S1\ncall");
    EXPECT_EQ(lab.fact("degraded"), "1");
    EXPECT_THAT(lab.broken(), IsEmpty());
}

TEST(SystemShedding, AnOpenBreakerFallsBackToo) {
    Lab lab("topic system\nfallback default\nopen\ncall");
    EXPECT_EQ(lab.fact("degraded"), "1");
    EXPECT_EQ(lab.fact("gaveup"), "0");
}

}  // namespace
}  // namespace lockstep::system
