// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "driver.h"
#include "kernel/random.h"
#include "script/recording.h"

namespace lockstep::testing {
namespace {

TEST(BreakerEditing, CallsToAStoppedHostOpenTheBreaker) {
    Driver user("topic breaker\ntrip consecutive 2");
    user.openMenu("server/dependency");
    user.fill("Health", "Down");
    user.diagram.closeForm();
    user.click("caller");
    user.click("caller");
    EXPECT_EQ(user.fact("state"), "open");
    user.click("gate");
    user.press("End the wait now");
    EXPECT_EQ(user.fact("state"), "half-open");
}

TEST(BreakerEditing, TheTripRuleSitsOnTheBreaker) {
    Driver user("topic breaker\ntrip consecutive 7\nfail");
    EXPECT_EQ(user.textOf("setting/trip-rule"), "7 in a row");
    for (const auto& [label, value] : {std::pair{"Last 10 s", "time-window 10 s"},
                                       {"Last 10 calls", "count-window 10"},
                                       {"3 in a row", "consecutive 3"}}) {
        user.click("setting/trip-rule");
        user.press(label);
        EXPECT_EQ(user.fact("dial.trip"), value);
        EXPECT_EQ(user.textOf("setting/trip-rule"), label);
    }
    user.flow.openPage("Lesson", user.run.sharedTimeline());
    EXPECT_FALSE(user.has("setting/trip-rule"));
}

TEST(BreakerEditing, TheClockAdvancesBetweenManualCalls) {
    Driver user("topic breaker\ntrip consecutive 1\nwait 30 s\nfail");
    for (const char* state : {"open", "closed"}) {
        user.click("gate");
        user.press("Advance the clock…");
        user.fill("Duration", "20");
        ASSERT_EQ(user.submit(), "");
        user.click("caller");
        EXPECT_EQ(user.fact("state"), state);
    }
    EXPECT_EQ(Driver(script::writeRecording(user.timeline())).fact("digest"), user.fact("digest"));
    user.diagram.undo();
    user.diagram.undo();
    EXPECT_EQ(user.timeline().time(), std::chrono::seconds(20));
    EXPECT_EQ(user.fact("last"), "rejected");
}

TEST(BreakerEditing, RecentCallsCountTowardTheThreshold) {
    Driver user("topic breaker\ntrip count-window 4");
    user.openSetUp();
    for (int i = 0; i < 3; ++i)
        user.click("add-outcome/succeed");
    user.click("outcome/dependency/1");
    user.press("Failure");
    EXPECT_EQ(user.fact("window"), "succeed fail succeed");
    user.setUp.runFromHere();
    ASSERT_EQ(user.run.act("fail"), "");
    EXPECT_EQ(user.fact("state"), "open");
}

TEST(BreakerEditing, GivenAgesCountFromBeforeTheStart) {
    const std::string open = "topic breaker\nwait 5 s\ngiven dependency state=open waited=3s\n";
    EXPECT_EQ(Driver(open + "run 1999 ms\ncall").fact("last"), "rejected");
    EXPECT_EQ(Driver(open + "run 2 s\ncall").fact("state"), "half-open");
    const Driver timed(
        "topic breaker\ntrip time-window 10 s\ngiven dependency window=fail@8s,slow@1s\nrun 2 s");
    EXPECT_EQ(timed.fact("window"), "slow");
}

TEST(BreakerEditing, ImpossibleStatesRunAndHaveAFix) {
    for (const std::string rule : {"consecutive 2", "count-window 2"}) {
        for (const std::string options :
             {"window=fail,fail", "state=open window=succeed,succeed",
              "state=half-open window=fail", "state=half-open window=succeed",
              "state=half-open calls=3", "state=disabled window=fail"}) {
            SCOPED_TRACE(rule + ' ' + options);
            Driver user("topic breaker\ntrip " + rule + "\ngiven dependency " + options + "\nfail");
            user.openSetUp();
            const auto problems = user.topic().editor.problems(user.timeline().world());
            ASSERT_EQ(problems.size(), 1U);
            EXPECT_TRUE(user.has(problems[0].items.back().key()));
            user.diagram.respond({problems[0].fix});
            EXPECT_EQ(user.setUp.view().problems, 0U);
        }
    }
}

TEST(BreakerEditing, AnOpenBreakerHasNoResultNewerThanItsWait) {
    Driver user(
        "topic breaker\nservers a b\nscope host\ntrip time-window 9 s\n"
        "given b state=open window=fail@2s");
    user.openSetUp();
    EXPECT_EQ(user.setUp.view().problems, 0U);
    user.click("gate/b");
    ASSERT_EQ(user.type("given/b/waited", "3"), "");
    EXPECT_EQ(user.setUp.view().problems, 1U);
}

TEST(BreakerEditing, NoReachableStateIsCalledImpossible) {
    const char* const actions[] = {"fail", "fail",      "succeed", "succeed",
                                   "slow", "half-open", "reopen"};
    Random random(1);
    for (const std::string rule : {"consecutive 2", "count-window 6", "time-window 5 s"}) {
        Driver user("topic breaker\nprobes 3\nminimum-calls 4\ntrip " + rule);
        for (int i = 0; i < 200; ++i) {
            user.run.act(actions[random.below(std::size(actions))]);
            user.run.change([&](Timeline& run) {
                run.runUntil(run.time() + std::chrono::seconds(random.below(2)));
            });
            Scenario scenario = user.run.presentScenario();
            user.topic().editor.capture(user.timeline().world(), scenario);
            const Driver copy(script::writeHead(scenario));
            ASSERT_EQ(copy.fact("window"), user.fact("window")) << copy.header();
            ASSERT_TRUE(copy.topic().editor.problems(copy.timeline().world()).empty())
                << copy.header();
        }
    }
}

TEST(BreakerEditing, TheSearchReachesADrawnState) {
    Driver user(
        "topic breaker\ntrip count-window 8\ngiven dependency state=open "
        "window=succeed,slow,succeed,fail,succeed,fail,fail,fail");
    user.openSetUp();
    const auto question = user.setUp.ask();
    ASSERT_TRUE(question);
    const auto answer = session::answerReach(*question, user.run.catalog(),
                                             [](const std::string&) { return true; });
    ASSERT_EQ(answer.verdict, session::ReachAnswer::Verdict::yes) << answer.explanation;
    EXPECT_EQ(Driver(answer.script).fact("window"),
              "succeed slow succeed fail succeed fail fail fail");
}

}  // namespace
}  // namespace lockstep::testing
