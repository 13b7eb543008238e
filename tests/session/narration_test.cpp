// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/narration.h"

#include <gmock/gmock.h>

#include "session/running.h"

namespace lockstep::testing {
namespace {

using NarrationTest = Running;

TEST_F(NarrationTest, TheStartSaysWhatCanBeDone) {
    const session::Narration narration = session::narrate(run.timeline().moment());
    EXPECT_FALSE(narration.what.empty());
    EXPECT_FALSE(narration.why.empty());
    EXPECT_EQ(narration.event, nullptr);
}

TEST_F(NarrationTest, TheMilestoneIsWhatTheStepIsAbout) {
    elect();
    const session::Narration narration = session::narrate(run.timeline().moment());
    ASSERT_NE(narration.event, nullptr);
    EXPECT_STREQ(narration.event->kind->id, "raft.leader_elected");
    EXPECT_THAT(narration.what, ::testing::HasSubstr("becomes the leader of term 1"));
    EXPECT_FALSE(narration.why.empty());
}

TEST_F(NarrationTest, AVoteSaysMoreThanTheTermAdoptedForIt) {
    ASSERT_EQ(run.act("timeout S3"), "");
    ASSERT_EQ(run.act("deliver request-vote S3->S1"), "");
    const session::Narration narration = session::narrate(run.timeline().moment());
    EXPECT_STREQ(narration.event->kind->id, "raft.vote_granted");
    EXPECT_EQ(run.timeline().setup().name(narration.event->where), "S1");
}

TEST_F(NarrationTest, AStepWithoutAnEventStillSaysWhatHappened) {
    elect();
    for (const char* name : {"S1", "S2", "S3", "S4", "S5"})
        run.act(std::string("request ") + name + " x=1");
    bool any = false;
    while (run.timeline().step() < 400 && run.step()) {
        if (!run.timeline().events().empty()) continue;
        any = true;
        const std::string what = session::narrate(run.timeline().moment()).what;
        EXPECT_THAT(what, ::testing::HasSubstr("receives"));
    }
    EXPECT_TRUE(any);
}

// Two leaders in one term: that is what the step is about, whatever else it did.
TEST_F(NarrationTest, ABrokenPromiseGoesBeforeAllElse) {
    for (const char* line :
         {"flaw forgets-vote on", "timeout S1", "deliver request-vote S1->S2",
          "deliver request-vote S1->S3", "deliver vote S2->S1", "deliver vote S3->S1", "crash S2",
          "restart S2", "crash S3", "restart S3", "timeout S4", "deliver request-vote S4->S2",
          "deliver request-vote S4->S3", "deliver vote S2->S4", "deliver vote S3->S4"})
        ASSERT_EQ(run.act(line), "") << line;
    const session::Narration narration = session::narrate(run.timeline());
    EXPECT_TRUE(narration.breaksPromise);
    EXPECT_EQ(session::firstViolation(run.timeline()).value().step, 8U) << "S2 forgot its vote";
    EXPECT_THAT(narration.what, ::testing::StartsWith("Invariant violated. "));
    EXPECT_THAT(narration.why, ::testing::StartsWith("Expected: "));
    EXPECT_FALSE(narration.why.empty());
    run.back();
    EXPECT_FALSE(session::narrate(run.timeline()).breaksPromise);
}

TEST_F(NarrationTest, CitationsCanBeLeftOut) {
    ASSERT_EQ(run.act("timeout S1"), "");
    const std::string plain = session::narrate(run.timeline(), Citations::omit).why;
    EXPECT_EQ(session::narrate(run.timeline()).why, plain.substr(0, plain.size() - 1) + " (§5.2).");
}

TEST_F(NarrationTest, TheStartOfARecordedRunCountsItsSteps) {
    ASSERT_TRUE(run.step() && run.step());
    run.goToStart();
    EXPECT_THAT(session::narrate(run.timeline()).why, ::testing::HasSubstr("has 2 steps"));
}

}  // namespace
}  // namespace lockstep::testing
