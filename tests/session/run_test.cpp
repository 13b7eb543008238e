// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "session/running.h"

namespace lockstep::testing {
namespace {

using RunTest = Running;

TEST_F(RunTest, AStepChangesFactsAndABackStepUndoesItExactly) {
    const std::uint64_t start = run.timeline().world().digest();
    ASSERT_TRUE(run.step());
    EXPECT_NE(run.timeline().world().digest(), start);
    EXPECT_FALSE(run.facts()->changedServers().empty());
    ASSERT_TRUE(run.back());
    EXPECT_EQ(run.timeline().world().digest(), start);
    EXPECT_TRUE(run.facts()->changedServers().empty());
    EXPECT_FALSE(run.back());
}

TEST_F(RunTest, FactsTellOldAndNew) {
    ASSERT_EQ(run.act("timeout S3"), "");
    const session::FactRow* role = run.facts()->find("S3.role");
    ASSERT_NE(role, nullptr);
    EXPECT_TRUE(role->changed);
    EXPECT_EQ(role->old, "follower");
    EXPECT_EQ(role->value, "candidate");
    EXPECT_EQ(role->server, "S3");
    EXPECT_EQ(role->shortName, "role");
    EXPECT_EQ(run.facts()->changedServers().front(), "S3");
}

TEST_F(RunTest, WhatIsRefusedSaysWhyAndChangesNothing) {
    const std::uint64_t before = run.timeline().world().digest();
    EXPECT_NE(run.act("restart S1"), "");
    EXPECT_NE(run.act("frobnicate S1"), "");
    EXPECT_NE(run.act("crash S77"), "");
    EXPECT_EQ(run.timeline().world().digest(), before);
    EXPECT_EQ(run.timeline().stepCount(), 0u);
}

TEST_F(RunTest, ActingInThePastOpensABranchAndKeepsTheOther) {
    for (int i = 0; i < 8; ++i)
        ASSERT_TRUE(run.step());
    const std::uint64_t tip = run.timeline().world().digest();
    run.goTo(3);
    int changes = 0;
    run.historyChanged.subscribe([&] { ++changes; });
    ASSERT_EQ(run.act("crash S1"), "");
    EXPECT_EQ(run.timeline().branches().size(), 2u);
    EXPECT_EQ(run.timeline().step(), 4u);
    EXPECT_EQ(changes, 1);
    run.goTo(0, 8);
    EXPECT_EQ(run.timeline().world().digest(), tip);
}

TEST_F(RunTest, ARestartKeepsWhatWasTurned) {
    ASSERT_EQ(run.act("latency 1..2 ms"), "");
    ASSERT_EQ(run.restart([](Scenario& scenario) { scenario.servers = numberedServers(3); }), "");
    EXPECT_EQ(run.timeline().setup().serverCount(), 3u);
    EXPECT_EQ(run.timeline().step(), 0u);
    const Scenario now = run.presentScenario();
    ASSERT_EQ(now.dials.size(), 1u);
    EXPECT_EQ(now.dials[0].name, "latency");
    EXPECT_EQ(now.dials[0].value, "1..2 ms");
}

TEST_F(RunTest, AFlawThatIsOnIsRememberedByARestart) {
    const std::string flaw = run.timeline().topic().info().flaws.front().name;
    ASSERT_EQ(run.act("flaw " + flaw + " on"), "");
    ASSERT_EQ(run.restart([](Scenario& scenario) { scenario.seed = 9; }), "");
    EXPECT_THAT(run.presentScenario().flaws, ::testing::ElementsAre(flaw));
}

TEST_F(RunTest, AnActionHappensWhenItIsSeenToHappen) {
    elect();
    const Time at = run.timeline().time();
    playback.speed.setPace(session::Pace::Kind::steady);
    playback.speed.set(1);
    playback.play();
    playback.tick(0.0005);
    const Time shown = run.shownTime();
    ASSERT_GT(shown, at);
    ASSERT_EQ(run.act("crash S1"), "");
    EXPECT_EQ(run.timeline().time(), shown);
}

TEST_F(RunTest, AnUnknownTopicIsRefusedInWords) {
    Scenario scenario;
    scenario.topic = "weather";
    EXPECT_NE(run.start(scenario), "");
    EXPECT_TRUE(run.hasTimeline());
}

}  // namespace
}  // namespace lockstep::testing
