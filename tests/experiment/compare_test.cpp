// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "experiment/built_in.h"
#include "experiment/experiment_file.h"
#include "session/compare/compare_controls.h"
#include "session/compare/experiment_edits.h"
#include "session/compare/sweep_table.h"
#include "session/compare/verdict.h"
#include "session/run/simulation.h"

namespace lockstep::session {
namespace {

using experiment::Experiment;
using experiment::Measure;
using ::testing::HasSubstr;

class CompareModel : public ::testing::Test {
protected:
    void start(const std::string& topic) {
        ASSERT_EQ(simulation.sandbox.openTopic(*catalog.find(topic), false), "");
    }
    void compare() { ASSERT_EQ(controller.openRun(simulation.run.timeline()), ""); }
    void pick(const std::string& label) {
        const auto& buttons = controls.popups().form()->form.buttons;
        for (std::size_t i = 0; i < buttons.size(); ++i)
            if (buttons[i].label.find(label) != std::string::npos)
                return controls.popups().pressButton(i);
        FAIL() << "no entry has " << label;
    }
    void finishSweep(std::size_t seeds = 5) {
        controller.showSweep(true);
        controller.edit([seeds](Experiment& next) { next.sweep.seeds = seeds; });
        ASSERT_NE(controller.sweep(), nullptr) << controller.verdict().detail;
        controller.sweep()->work();
        controller.tick(1);
    }
    const Timeline& lane(std::size_t index) { return controller.lanes().timeline(index); }

    const Catalog catalog = allTopics();
    Simulation simulation{catalog};
    CompareController controller{catalog};
    CompareControls controls{controller};
};

TEST_F(CompareModel, EveryScenarioOpensSavesAndHasASweep) {
    for (const auto& topic : catalog.topics()) {
        start(topic->info().id);
        const auto& scenarios = lesson::builtInSandbox(topic->info().id).scenarios;
        for (std::size_t i = 0; i < scenarios.size(); ++i) {
            SCOPED_TRACE(topic->info().id + ": " + scenarios[i].name);
            simulation.sandbox.openScenario(i);
            compare();
            EXPECT_NE(controls.status().lanes[0].name, controls.status().lanes[1].name);
            controller.showSweep(true);
            EXPECT_NE(controller.sweep(), nullptr) << controller.verdict().detail;
            lesson::Faults errors;
            EXPECT_TRUE(experiment::readExperiment(controller.text(), catalog, errors) ==
                        controller.comparison());
        }
    }
}

TEST_F(CompareModel, AScenariosWorkloadRepeatsIt) {
    for (const auto& topic : catalog.topics()) {
        start(topic->info().id);
        for (std::size_t i = 0; i < lesson::builtInSandbox(topic->info().id).scenarios.size();
             ++i) {
            simulation.sandbox.openScenario(i);
            simulation.run.goToTip();
            Timeline& run = *simulation.run.sharedTimeline();
            run.runUntil(run.time() + Duration(1));
            const experiment::Variant variant{experiment::workloadOf(run), {}, run.time()};
            std::string error;
            const auto again =
                playVariant(readVariant(variant, catalog, error).value(), variant, {});
            EXPECT_EQ(again.timeline->world().digest(), run.world().digest())
                << topic->info().id << ' ' << i;
        }
    }
}

TEST_F(CompareModel, EveryPointOpensExactlyItsRun) {
    for (const char* topic : {"balance", "raft", "ring"}) {
        start(topic);
        compare();
        finishSweep();
        const auto sweep = controller.sweep();
        const std::size_t last = controller.plot().series.size() - 2;
        const auto outliers = controller.plot().series[last].points;
        ASSERT_GT(outliers.size(), 5U) << topic;
        for (const experiment::PlotPoint& point : outliers) {
            ASSERT_EQ(controller.openSweptRun(*point.run), "");
            EXPECT_EQ(controller.plot().series.back().points.back().y, point.y) << point.title;
            controller.showSweep(true);
            ASSERT_EQ(controller.sweep(), sweep);
        }
    }
}

TEST_F(CompareModel, StoppingKeepsOnlyTheFinishedPoints) {
    start("balance");
    compare();
    controller.showSweep(true);
    for (std::size_t run = 0; run < 25; ++run)
        controller.sweep()->store(run, controller.sweep()->compute(run));
    controls.press("sweep.toggle");
    EXPECT_EQ(controller.plot().series[1].points.size(), 1U);
    EXPECT_EQ(controls.status().sweepButton, "Run again");
    EXPECT_THAT(controller.verdict().headline, HasSubstr("No verdict"));
    EXPECT_FALSE(controller.isAnimating());
}

TEST_F(CompareModel, AnAlgorithmChosenDuringTheRunBecomesTheSecondLane) {
    start("balance");
    simulation.run.step();
    ASSERT_EQ(simulation.run.act("policy random"), "");
    compare();
    EXPECT_EQ(controls.status().lanes[0].name, "Round robin");
    EXPECT_EQ(controls.status().lanes[1].name, "Random");
    EXPECT_TRUE(controller.comparison().workload.actions.empty());
}

TEST_F(CompareModel, LanesCanBeBranchesAndShareAFault) {
    start("balance");
    simulation.run.act("crash a");
    simulation.run.goToStart();
    simulation.run.act("crash c");
    compare();
    controls.press("lane.1.setting");
    pick("A branch");
    pick("Branch 2");
    controller.seek(5000);
    controls.press("actions");
    pick("Crash");
    pick("b");
    controls.popups().submitForm();
    for (std::size_t i = 0; i < 2; ++i) {
        EXPECT_EQ(lane(i).time(), std::chrono::seconds(5));
        EXPECT_EQ(lane(i).world().up({0}), i == 1);
        EXPECT_FALSE(lane(i).world().up({1}));
        EXPECT_EQ(lane(i).world().up({2}), i == 0);
    }
}

TEST_F(CompareModel, AFaultCanTargetEachLanesOwnLeader) {
    ASSERT_EQ(controller.openText("script: topic raft\nduration: 1 s\nlanes:\n  - set: "
                                  "S1.role=leader\n  - set: S2.role=leader\n",
                                  ""),
              "");
    controls.press("actions");
    pick("Crash");
    pick("The leader");
    controls.popups().submitForm();
    for (std::size_t i = 0; i < 2; ++i) {
        EXPECT_EQ(lane(i).world().up({0}), i == 1);
        EXPECT_EQ(lane(i).world().up({1}), i == 0);
    }
}

TEST_F(CompareModel, AFlawsFirstEffectIsTheFirstDifference) {
    ASSERT_EQ(controller.openText(
                  "script: |\n  topic raft\n  timeout S1\n  deliver S1->S2\n  crash S2\n  restart "
                  "S2\n  timeout S3\n"
                  "duration: 1 s\nlanes:\n  - name: Correct\n  - set: flaw.forgets-vote=on\n",
                  "file"),
              "");
    controller.goToFirstDifference();
    EXPECT_EQ(lane(0).step(), 4U);
    controller.seek(0);
    EXPECT_EQ(lane(0).step(), 0U);
}

TEST_F(CompareModel, BackRetracesTheStepsOfBothLanes) {
    start("balance");
    compare();
    controller.seek(0);
    std::vector<std::pair<Step, Step>> visited;
    for (int i = 0; i < 80; ++i) {
        visited.emplace_back(lane(0).step(), lane(1).step());
        controller.step();
        ASSERT_EQ(lane(0).time(), lane(1).time());
    }
    for (; !visited.empty(); visited.pop_back()) {
        controller.back();
        ASSERT_EQ(std::pair(lane(0).step(), lane(1).step()), visited.back());
    }
}

TEST_F(CompareModel, BadInputChangesNothing) {
    start("balance");
    compare();
    const std::string before = controller.text();
    EXPECT_THAT(controller.edit(settingEdit({"arrivals", "lots"}, std::nullopt)),
                HasSubstr("arrivals"));
    EXPECT_THAT(controller.openText(
                    "script: topic raft\nlanes:\n  - set: loss=1%\n  - set: lose=2%\n", "f"),
                ::testing::StartsWith("f:4:"));
    for (const char* source : {"", "[", "topic raft", "script: topic raft", "\xFF\xFF"})
        EXPECT_NE(controller.openText(source, "f"), "") << source;
    EXPECT_EQ(controller.text(), before);
}

TEST_F(CompareModel, PublishedValuesGoWhenTheirConditionsChange) {
    ASSERT_EQ(controller.openText(experiment::readyMadeSource("raft/election-timeout"), ""), "");
    finishSweep();
    controller.openSweptRun(4);
    EXPECT_FALSE(controller.comparison().sweep.references.empty());
    controller.edit(settingEdit({"loss", "10 %"}, std::nullopt));
    EXPECT_TRUE(controller.comparison().sweep.references.empty());
}

TEST_F(CompareModel, OpenCallsKeepASweepFromMeetingItsTarget) {
    ASSERT_EQ(controller.openText(experiment::readyMadeSource("retry/outage"), ""), "");
    finishSweep();
    // The first four delays add up to 3 s, and the first three to only 1.4 s.
    EXPECT_THAT(controller.verdict().detail, HasSubstr("5 through 8"));
    controller.edit([](Experiment& next) { next.duration = std::chrono::seconds(4); });
    finishSweep();
    EXPECT_THAT(controller.verdict().detail, HasSubstr("No result clearly meets the target"));
}

TEST_F(CompareModel, OneClickRepeatsTheLanesOverThirtySeeds) {
    start("balance");
    compare();
    controls.press("sweep.repeat");
    ASSERT_EQ(controller.sweep()->size(), 60U);
    controller.sweep()->work();
    controller.tick(1);
    EXPECT_THAT(controller.verdict().headline, HasSubstr("Least connections cuts p95 latency"));
    controls.press("sweep.options");
    controls.popups().submitForm();
    EXPECT_EQ(controller.openText(controller.fileText(), "saved"), "");
    EXPECT_EQ(controller.sweep()->doneCount(), 60U);
    EXPECT_EQ(controller.openSweptRun(37), "");
    EXPECT_EQ(lane(1).setup().scenario.seed, 8U);
}

TEST_F(CompareModel, LongLanesAreSimulatedInTheBackgroundAndCanBeStopped) {
    controller.simulateInBackground();
    ASSERT_EQ(
        controller.openText(
            "script: topic raft\nduration: 100000 s\nlanes: [{set: loss=0%}, {set: loss=5%}]", ""),
        "");
    EXPECT_TRUE(controller.isAnimating());
    EXPECT_THAT(controller.verdict().headline, HasSubstr("No verdict"));
    const double progress = controls.status().progress;
    controller.tick(1);
    EXPECT_GT(controls.status().progress, progress);
    ASSERT_EQ(controls.status().sweepButton, "Stop");
    controls.press("sweep.toggle");
    EXPECT_FALSE(controller.isAnimating());
    EXPECT_GT(lane(0).time(), Time{});
    EXPECT_EQ(lane(0).time(), lane(1).time());
    EXPECT_THAT(controller.verdict().headline, HasSubstr("stopped"));
    EXPECT_EQ(controls.status().sweepButton, "Run again");
}

TEST_F(CompareModel, ASweepOfTheHandPlacedRingShowsThatVirtualNodesHelp) {
    start("ring");
    compare();
    controller.edit([](Experiment& next) { next.measure = "deviation"; });
    finishSweep(30);
    ASSERT_EQ(controller.comparison().sweep.setting, "vnodes");
    const auto& points = controller.plot().series[1].points;
    EXPECT_GT(points.front().y, 4 * points.back().y);
    EXPECT_THAT(controller.verdict().detail, HasSubstr("hashed keys"));
}

TEST(CompareVerdict, AnOverloadedOrUnfinishedLaneNeverSimplyLeads) {
    for (const Measure::Role role : {Measure::Role::latency, Measure::Role::lost}) {
        const std::vector<Measure> measures{
            {.id = "a", .label = "cost", .better = Measure::Better::lower, .role = role},
            {.id = "b", .role = Measure::Role::open},
            {.id = "c", .role = Measure::Role::requests},
            {.id = "d", .kind = Measure::Kind::violations}};
        const auto headline = [&](const experiment::Reading& value, const char* open,
                                  const char* violations = "0") {
            const experiment::RunResult old{{{"9"}, {"2"}, {"100"}, {"0"}}};
            const experiment::RunResult changed{{value, {open}, {"100"}, {violations}}};
            return judge({measures, {{"Old", old}, {"New", changed}}}).headline;
        };
        EXPECT_EQ(headline({"3"}, "2"), "New leads on cost in this run (3, against 9 for “Old”)");
        EXPECT_THAT(
            headline({"3"}, "42"),
            HasSubstr("No winner: “New” looks better on cost (3 against 9), but leaves 42%"));
        EXPECT_EQ(headline({"3", true}, "2"),
                  "This run's cost: at least 3 for “New” and 9 for “Old”");
        EXPECT_EQ(headline({"none"}, "50"), "This run's cost: 9 for “Old” and none for “New”");
        EXPECT_EQ(headline({"3"}, "0", "1"), "No winner: “New” violated an invariant");
        EXPECT_EQ(headline({"9.001"}, "2"), "No difference in cost so far: 9");
    }
}

}  // namespace
}  // namespace lockstep::session
