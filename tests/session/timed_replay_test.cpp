// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/run/timed_replay.h"

#include "session/running.h"
#include "session/sandbox/sandbox_controller.h"

namespace lockstep::testing {
namespace {

using Status = session::Replay::Status;
using TimedReplay = Running;

constexpr std::chrono::hours plentyOfTime{1};

TEST_F(TimedReplay, PlaysAScriptToItsEnd) {
    const session::Replay replay =
        session::replayScript("topic raft\ncrash S1\ncrash S2\n", catalog, plentyOfTime);
    ASSERT_EQ(replay.status, Status::finished);
    EXPECT_EQ(replay.timeline->step(), 2U);
    EXPECT_EQ(replay.failedExpectLine, 0);
}

TEST_F(TimedReplay, ContinuesAfterAFailedExpectAndNamesItsLine) {
    const session::Replay replay = session::replayScript(
        "topic raft\nexpect step = 5\ncrash S1\nexpect step = 5\n", catalog, plentyOfTime);
    ASSERT_EQ(replay.status, Status::finished);
    EXPECT_EQ(replay.timeline->step(), 1U);
    EXPECT_EQ(replay.failedExpectLine, 2);
}

TEST_F(TimedReplay, NamesTheLineOfAnError) {
    session::Replay replay = session::replayScript("topic raft\nfrob\n", catalog, plentyOfTime);
    EXPECT_EQ(replay.status, Status::unreadable);
    EXPECT_EQ(replay.error.place.line, 2);

    replay = session::replayScript("topic raft\ncrash S1\ncrash S1\n", catalog, plentyOfTime);
    EXPECT_EQ(replay.status, Status::refused);
    EXPECT_EQ(replay.error.place.line, 3);
    EXPECT_EQ(replay.timeline, nullptr);
}

TEST_F(TimedReplay, GivesUpAtTheTimeLimit) {
    const session::Replay replay = session::replayScript("topic raft\nrun 10s\n", catalog, {});
    EXPECT_EQ(replay.status, Status::tooLong);
    EXPECT_EQ(replay.timeline, nullptr);
}

using TypedSeed = Running;

TEST_F(TypedSeed, RestartsTheRunOnlyForANewWholeNumber) {
    session::SandboxController sandbox(run, playback, flow);
    ASSERT_EQ(sandbox.changeSeed(" 7 "), "");
    EXPECT_EQ(run.timeline().setup().scenario.seed, 7U);
    ASSERT_TRUE(run.step());

    for (const char* typed : {"", " ", "-1", "7x", "1.5", "99999999999999999999"})
        EXPECT_EQ(sandbox.changeSeed(typed), "The seed must be a whole number, such as 7.");
    EXPECT_EQ(sandbox.changeSeed("7"), "");
    EXPECT_EQ(run.timeline().step(), 1U);
}

}  // namespace
}  // namespace lockstep::testing
