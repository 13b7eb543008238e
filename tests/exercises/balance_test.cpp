// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "sheet_checks.h"

namespace lockstep::exercises::balance_test {
namespace {

using ::testing::HasSubstr;
using namespace checks;

testing::AskedSheet ask(const std::string& header, const std::string& exercise,
                        const std::string& outcome) {
    const bool isMarking = exercise == "moved" || exercise == "eligible";
    return testing::askSheet(
        "topic balance\n" + header, "",
        (isMarking ? "kind: mark\nexercise: " : "kind: fill\nexercise: ") + exercise, outcome);
}

TEST(BalanceSheets, OverridingWithTheCorrectDecisionDoesNoHarm) {
    expectCorrectOverridesAreHarmless("balance");
}

const std::string smooth = "servers a:5 b:1 c:1\npolicy smooth-weighted-round-robin";

TEST(BalanceSheets, PicksMatchTheRunUnderEveryPolicy) {
    for (const std::string policy :
         {"round-robin", "weighted-round-robin", "smooth-weighted-round-robin",
          "dynamic-weighted-round-robin", "least-connections", "weighted-least-connections",
          "two-choices", "ewma", "source-hash", "ring-hash", "bounded-hash"}) {
        const std::string outcome = "burst 4\ndown b\nburst 3";
        const auto asked = ask("servers a:3 b:2 c:1\npolicy " + policy, "picks", outcome);
        ASSERT_TRUE(asked.sheet) << asked.error;
        ASSERT_TRUE(runCommands(outcome, *asked.run));
        EXPECT_EQ(answers(asked), readFact(asked.run->world(), "picks")) << policy;
        for (std::size_t at = 0; at < asked.sheet->items.size(); ++at)
            EXPECT_TRUE(asked.sheet->items[at].isGiven ||
                        asked.sheet->follows(at, solutionOf(*asked.sheet)))
                << policy;
    }
}

TEST(BalanceSheets, AShiftedRotationIsOneMistake) {
    const auto asked = ask("servers a b c\nlabel c Cache", "picks", "burst 4");
    ASSERT_EQ(answers(asked), "a b Cache a");
    EXPECT_EQ(checkBlanks(*asked.sheet, {"a", "Cache", "a", "b"}).count(Verdict::mistake), 1U);
    EXPECT_EQ(checkBlanks(*asked.sheet, {"a", "Cache", "b", "b"}).count(Verdict::mistake), 3U);
}

TEST(BalanceSheets, AWrongScoreIsDiagnosedAndCarriedForward) {
    const auto asked = ask(smooth, "scores", "burst 2");
    ASSERT_EQ(answers(asked), "a -2 1 1 a -4 2 2");
    const Check result = checkBlanks(*asked.sheet, {"a", "0", "1", "1", "a", "-2", "2", "2"});
    EXPECT_EQ(result.count(Verdict::follows), 1U);
    EXPECT_THAT(result.explanation.text, HasSubstr("only the server's own weight"));
    EXPECT_EQ(checkBlanks(*asked.sheet, Values(8, "x")).count(Verdict::mistake), 8U);
}

TEST(BalanceSheets, MarksMovedClientsAndEligibleServers) {
    EXPECT_EQ(answers(ask("servers a b c d\npolicy ring-hash", "moved",
                          "request ann\nrequest bob\ndown d\nrequest ann\nrequest bob")),
              "no yes");
    EXPECT_EQ(answers(ask("servers a b c\nfall 2", "eligible",
                          "crash a\ncheck\ncheck\nrestart a\ncrash b\ncheck\ndown c")),
              "no yes no");
}

TEST(BalanceSheets, UnsuitableRunsAreReported) {
    EXPECT_THAT(ask("policy random", "picks", "request").error, HasSubstr("by hand"));
    EXPECT_THAT(ask("", "picks", "burst 25").error, HasSubstr("1 to 24"));
    EXPECT_THAT(ask("servers 13", "picks", "request").error, HasSubstr("12 servers"));
    EXPECT_THAT(ask("", "moved", "request").error, HasSubstr("source-hash"));
    EXPECT_THAT(ask("", "node", "burst 2").error, HasSubstr("one request"));
}

TEST(BalanceSheets, FavoringABusyServerOverloadsIt) {
    const auto asked =
        ask("servers a b c\npolicy least-connections\ngiven a active=4", "node", "request");
    ASSERT_EQ(answers(asked), "b");
    const Consequence result = consequenceOf(asked, {"a"});
    EXPECT_THAT(result.summary, HasSubstr("10 open requests instead of 4"));
    EXPECT_TRUE(runCommands(result.script + "expect active.a = 10", *asked.run));
}

TEST(BalanceSheets, DecideRefusesInvalidOptions) {
    for (const std::string bad : {"nothing", "request to=z", "fail", "fail number=9", "check",
                                  "request turns=-1", "check server=S1 status=maybe"})
        EXPECT_FALSE(runScript("topic balance\ndecide " + bad, testing::catalog())) << bad;
}

}  // namespace
}  // namespace lockstep::exercises::balance_test
