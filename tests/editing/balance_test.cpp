// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "driver.h"
#include "script/recording.h"

namespace lockstep::testing {
namespace {

TEST(BalanceEditing, TheDiagramSendsRequestsAndChangesServers) {
    Driver user("topic balance\nservers a b");
    user.click("clients");
    EXPECT_EQ(user.fact("active.a"), "1");
    user.click("request/1");
    user.press("Finish");
    EXPECT_EQ(user.fact("finished"), "1");
    user.openMenu("server/b");
    user.press("Weight, speed and health…");
    user.fill("Weight", "5");
    user.fill("Speed", "0.25×");
    EXPECT_EQ(user.fact("weight.b"), "5");
    EXPECT_EQ(user.timeline().world().slowness({1}), 4);
    for (const char* health : {"hangs", "well", "crashed", "hangs", "crashed", "well"}) {
        user.fill("Health", health);
        EXPECT_EQ(user.fact("state.b"), health);
    }
    user.fill("Backup server", "on");
    EXPECT_EQ(user.fact("backup.b"), "yes");
    user.diagram.closeForm();
    user.click("add-node");
    EXPECT_EQ(user.fact("weight.c"), "1");
}

TEST(BalanceEditing, TheAlgorithmSitsOnTheBalancer) {
    Driver user("topic balance\nservers a b\nrequest");
    EXPECT_EQ(user.textOf("setting/policy"), "Round robin");
    user.click("setting/policy");
    user.press("Least connections");
    EXPECT_EQ(user.fact("dial.policy"), "least-connections");
    EXPECT_EQ(user.fact("active.a"), "1") << "the run continues";
    user.diagram.undo();
    EXPECT_EQ(user.fact("dial.policy"), "round-robin");
    user.flow.openPage("Lesson", user.run.sharedTimeline());
    EXPECT_FALSE(user.has("setting/policy"));
}

TEST(BalanceEditing, AServersSliderSetsItsSpeedInOneStep) {
    Driver user("topic balance\nservers a b\nservice 300 ms\nrequest");
    user.openMenu("speed/b");
    user.press("0.333×");
    EXPECT_EQ(user.timeline().world().slowness({1}), 3);
    EXPECT_EQ(user.timeline().step(), 2U);
    user.openMenu("speed/b");
    user.press("3×");
    EXPECT_EQ(user.timeline().world().slowness({1}), 1);
    EXPECT_EQ(user.fact("speed.b"), "3");
}

TEST(BalanceEditing, WithServiceTimesARequestsMenuStillEndsIt) {
    Driver user("topic balance\nservers a b\nservice 1 s\nrequest");
    user.click("request/1");
    EXPECT_FALSE(user.diagram.form()) << "a click follows the request";
    user.openMenu("request/1");
    user.press("Fail");
    EXPECT_EQ(user.fact("failed"), "1");
}

TEST(BalanceEditing, LoadsAndTheRotationDecideTheNextPicks) {
    Driver user("topic balance\nservers a b c\npolicy least-connections");
    user.openSetUp();
    ASSERT_EQ(user.type("given/a/active", "2"), "");
    user.click("given/c/turn");
    user.setUp.runFromHere();
    ASSERT_EQ(user.run.act("burst 4"), "");
    EXPECT_EQ(user.fact("picks"), "c b c b");
    EXPECT_EQ(user.fact("broken"), "none");
}

TEST(BalanceEditing, ImpossibleStatesRunAndHaveAFix) {
    for (const std::string lines : {"given a current=3", "given a active=2 condition=crashed",
                                    "queue 1\ngiven a active=5", "given b turn=4"}) {
        SCOPED_TRACE(lines);
        Driver user("topic balance\nservers a b\nservice 5 ms\n" + lines + "\nburst 9\nrun 1 s");
        user.openSetUp();
        const auto problems = user.topic().editor.problems(user.timeline().world());
        ASSERT_EQ(problems.size(), 1U);
        EXPECT_TRUE(user.has(problems[0].items[0].key()));
        user.diagram.respond({problems[0].fix});
        EXPECT_EQ(user.setUp.view().problems, 0U);
    }
}

TEST(BalanceEditing, ACapturedStateContinuesLikeTheRun) {
    for (const std::string policy : {"round-robin", "weighted-round-robin", "least-connections",
                                     "smooth-weighted-round-robin", "weighted-least-connections"}) {
        Driver user("topic balance\nservers a:5 b:2 c d\npolicy " + policy +
                    "\nburst 6\nfail 2\nweight c 3\nbackup d");
        Scenario scenario = user.run.presentScenario();
        user.topic().editor.capture(user.timeline().world(), scenario);
        const Driver copy(script::writeHead(scenario) + "burst 12");
        ASSERT_EQ(user.run.act("burst 12"), "");
        EXPECT_THAT(user.fact("picks"), ::testing::EndsWith(copy.fact("picks"))) << policy;
        EXPECT_EQ(copy.fact("broken"), "none") << policy;
    }
}

TEST(BalanceEditing, TheSearchReachesADrawnState) {
    Driver user("topic balance\npolicy least-connections\ngiven S1 active=4\ngiven S3 active=1");
    user.openSetUp();
    const auto question = user.setUp.ask();
    ASSERT_TRUE(question);
    const auto answer = session::answerReach(*question, user.run.catalog(),
                                             [](const std::string&) { return true; });
    ASSERT_EQ(answer.verdict, session::ReachAnswer::Verdict::yes) << answer.explanation;
    user.setUp.finishSearch(answer);
    EXPECT_THAT(user.setUp.view().answer->explanation, ::testing::HasSubstr("may differ"));
    EXPECT_EQ(Driver(answer.script).fact("active.S1"), "4");
}

TEST(BalanceEditing, APhoneShowsOnlyTheTableAndPagesIt) {
    Driver user("topic balance\nservers 5", {385, 330});
    user.view.minScale = 1;
    user.openSetUp();
    EXPECT_FALSE(user.has("clients"));
    user.click("servers-table/later");
    user.click("given/S5/name");
    user.press("Remove");
    EXPECT_EQ(user.timeline().world().serverCount(), 4U);
}

}  // namespace
}  // namespace lockstep::testing
