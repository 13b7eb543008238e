// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "session/running.h"

namespace lockstep::testing {
namespace {

using LessonFlowTest = Running;

TEST_F(LessonFlowTest, ALessonIsLeftByActingAndReturnedTo) {
    Scenario scenario;
    scenario.topic = run.timeline().topic().info().id;
    scenario.seed = 5;
    std::vector<Fault> faults;
    std::shared_ptr<Timeline> page = Timeline::start(*catalog.find("raft"), scenario, faults);
    ASSERT_TRUE(page);
    run.step();
    flow.openPage("Electing a leader", page);
    EXPECT_TRUE(flow.isOpen());
    EXPECT_TRUE(flow.hasOwnRun());
    run.step();
    flow.holdPosition();
    const std::uint64_t place = run.timeline().world().digest();
    EXPECT_FALSE(flow.hasLeft());

    ASSERT_EQ(run.act("crash S2"), "");
    EXPECT_TRUE(flow.hasLeft());
    const std::uint64_t own = run.timeline().world().digest();
    flow.returnToPage();
    EXPECT_FALSE(flow.hasLeft());
    EXPECT_EQ(run.timeline().world().digest(), place);
    flow.resumeOwnRun();
    EXPECT_TRUE(flow.hasLeft());
    EXPECT_EQ(run.timeline().world().digest(), own);
}

TEST_F(LessonFlowTest, APageWhereOnlyTimeHasPassedFindsItsTimeAgain) {
    constexpr Time quiet = std::chrono::milliseconds(20);
    flow.openPage("A quiet page", newTimeline());
    run.change([&](Timeline& timeline) { timeline.runUntil(quiet); });
    flow.holdPosition();
    ASSERT_EQ(run.timeline().stepCount(), 0u);
    run.goToStart();
    ASSERT_EQ(run.timeline().time(), Time{});
    ASSERT_EQ(run.act("crash S2"), "");
    flow.returnToPage();
    EXPECT_EQ(run.timeline().time(), quiet);
    EXPECT_EQ(run.timeline().stepCount(), 0u) << "what was done is on a branch of its own";
}

TEST_F(LessonFlowTest, WhereTheLearnerIsToActActingIsNotLeaving) {
    flow.openPage("A goal", newTimeline());
    flow.setLearnerActs(true);
    ASSERT_EQ(run.act("crash S2"), "");
    EXPECT_FALSE(flow.hasLeft());
}

TEST_F(LessonFlowTest, ARunIsSaidToBeLeftWhileItIsStillThere) {
    using Why = session::LeftRun::Why;
    std::vector<std::pair<Why, std::uint64_t>> left;
    flow.runLeft.subscribe([&](const session::LeftRun& gone) {
        EXPECT_EQ(gone.timeline, run.sharedTimeline());
        left.emplace_back(gone.why, gone.timeline->world().digest());
    });
    run.setFile({"/runs/mine.lockstep", "0123"});
    const std::uint64_t first = run.timeline().world().digest();
    ASSERT_EQ(run.restart([](Scenario& scenario) { scenario.seed = 9; }), "");
    EXPECT_EQ(run.file(), session::RunFile());
    const std::uint64_t second = run.timeline().world().digest();
    Scenario scenario;
    scenario.topic = "ring";
    ASSERT_EQ(run.start(scenario), "");
    EXPECT_THAT(left, ::testing::ElementsAre(std::pair(Why::restarted, first),
                                             std::pair(Why::replaced, second)));
}

TEST_F(LessonFlowTest, APageGoesByUnlessTheLearnerActedInIt) {
    const auto open = [&] { flow.openPage("A page", newTimeline()); };
    open();
    int left = 0;
    flow.runLeft.subscribe([&](const session::LeftRun& gone) {
        ++left;
        EXPECT_TRUE(gone.ofLesson);
    });
    run.change([](Timeline& timeline) { timeline.stepClock(); });
    EXPECT_FALSE(flow.isOwnWork());
    open();
    EXPECT_EQ(left, 0);
    flow.setLearnerActs(true);
    ASSERT_EQ(run.act("crash S2"), "");
    EXPECT_TRUE(flow.isOwnWork());
    open();
    EXPECT_EQ(left, 1);
    EXPECT_FALSE(flow.isOwnWork());
}

TEST_F(LessonFlowTest, TheOwnRunComesBackWithItsFile) {
    const session::RunFile file{"/runs/mine.lockstep", "0123"};
    run.setFile(file);
    flow.openPage("A page", newTimeline());
    EXPECT_EQ(run.file(), session::RunFile());
    flow.resumeOwnRun();
    EXPECT_EQ(run.file(), file);
}

TEST_F(LessonFlowTest, AWaitingQuestionHoldsBackOnlyTheStepsAfterIt) {
    flow.openPage("A page", newTimeline());
    run.step();
    flow.holdPosition();
    flow.setQuestionWaits(true);
    int heldBack = 0;
    flow.heldBack.subscribe([&] { ++heldBack; });
    EXPECT_FALSE(run.step());
    playback.play();
    EXPECT_FALSE(playback.isPlaying());
    EXPECT_EQ(heldBack, 2);
    run.back();
    EXPECT_TRUE(run.step());
}

TEST_F(LessonFlowTest, AnswersAreWithheldOnlyInThePagesRun) {
    flow.openPage("A page", newTimeline());
    lesson::View view;
    view.isAsking = true;
    flow.setView(view);
    EXPECT_TRUE(flow.isAsking());
    flow.resumeOwnRun();
    EXPECT_FALSE(flow.isAsking());
}

}  // namespace
}  // namespace lockstep::testing
