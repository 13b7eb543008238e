// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/timeline_model.h"

#include <gmock/gmock.h>

#include "every_scenario.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::testing {
namespace {

class TimelinePages : public EveryScenario {
protected:
    const session::TimelineView& view() { return model.update(520); }
    Step stepLabeled(const std::string& label) {
        for (const auto& milestone : view().milestones)
            if (milestone.label == label) return milestone.step;
        return 0;
    }
    void expectNoOverlap(double width) {
        double diamondEdge = 0;
        double labelEdge = -session::labelOverhang;
        for (const auto& milestone : model.update(width).milestones) {
            EXPECT_GE(milestone.x, diamondEdge - 0.01);
            EXPECT_LE(milestone.x, width);
            EXPECT_EQ(model.stepAt(milestone.x), milestone.step);
            diamondEdge = milestone.x + session::diamondPitch;
            if (milestone.label.empty()) continue;
            EXPECT_GE(milestone.labelLeft, labelEdge - 0.01);
            labelEdge = milestone.labelLeft + milestone.labelWidth;
            EXPECT_LT(milestone.labelLeft, milestone.x);
            EXPECT_GT(labelEdge, milestone.x);
        }
        EXPECT_LE(labelEdge, width + session::labelOverhang + 0.01);
    }

    session::TimelineModel model{simulation};
};

TEST_F(TimelinePages, NothingOverlapsAndLookingAheadRecordsNothing) {
    forEachScenario([&] {
        const Step recorded = run.timeline().stepCount();
        for (const double width : {140, 360, 520})
            expectNoOverlap(width);
        EXPECT_EQ(run.timeline().stepCount(), recorded);
    });
}

TEST_F(TimelinePages, AnUpcomingMilestoneCanBeVisitedAndOnlyThenGetsItsLabel) {
    open("raft", "first-election");
    const Step elected = run.timeline().find("raft.leader_elected", 1);
    EXPECT_THAT(view().milestones,
                ::testing::Contains(::testing::Field(&session::TimelineMilestone::step, elected)));
    EXPECT_EQ(stepLabeled("S3 elected"), 0U);
    EXPECT_THAT(model.describe(elected), ::testing::Not(::testing::HasSubstr("S3")));
    const double x = model.placeOf(elected);
    model.goTo(elected);
    EXPECT_EQ(stepLabeled("S3 elected"), elected);
    EXPECT_EQ(model.handle(), x);
}

TEST_F(TimelinePages, AnActionChangesTheMilestonesButNotTheScale) {
    open("raft", "first-election");
    const std::string end = view().ticks.back().label;
    ASSERT_EQ(run.act("crash S3"), "");
    EXPECT_EQ(view().ticks.back().label, end);
    EXPECT_EQ(stepLabeled("S3 crashes"), 1U);
    EXPECT_EQ(view().lanes.size(), 1U) << "the scenario is another branch now";
}

TEST_F(TimelinePages, ThePageTurnsAtTheEndOfTheScale) {
    open("raft", "first-election");
    view();
    run.advance(std::chrono::milliseconds(2000), 1000);
    EXPECT_EQ(view().ticks.front().label, "1.6");
    model.goTo(view().previousPage.value_or(0));
    EXPECT_EQ(view().ticks.back().label, "1600 ms");
    EXPECT_EQ(view().nextPage, run.timeline().step() + 1);
}

TEST_F(TimelinePages, QuestionsAreNotGivenAway) {
    open("raft", "first-election");
    const Step elected = run.timeline().find("raft.leader_elected", 1);
    run.setAsker([] { return false; });
    for (const session::TimelineMilestone& milestone : view().milestones)
        EXPECT_LE(milestone.step, run.timeline().step());
    EXPECT_THAT(model.describe(elected), ::testing::Not(::testing::HasSubstr("S3")));
    run.setAsker({});
    simulation.flow.openPage("Page", run.sharedTimeline());
    EXPECT_LE(view().milestones.back().step, run.timeline().stepCount());
    run.goToTip();
    lesson::View asking;
    asking.isAsking = true;
    simulation.flow.setView(asking);
    EXPECT_TRUE(view().milestones.empty());
}

TEST_F(TimelinePages, ARunInWhichNoTimePassesIsMeasuredInSteps) {
    open("ring");
    EXPECT_THAT(view().ticks.back().label, ::testing::EndsWith("steps"));
    EXPECT_LT(model.placeOf(1), model.placeOf(2));
}

TEST_F(TimelinePages, AUsersProgramIsNeverRunAhead) {
    open("maelstrom");
    EXPECT_TRUE(session::mayLookAhead(simulation.sandbox.content(), run.timeline()));
    ASSERT_EQ(run.restart([](Scenario& header) {
        header.dials.push_back({"program", "own", {}, {}});
    }),
              "");
    EXPECT_FALSE(session::mayLookAhead(simulation.sandbox.content(), run.timeline()));
    view();
    EXPECT_EQ(model.stepAt(500), 0U);
}

}  // namespace
}  // namespace lockstep::testing
