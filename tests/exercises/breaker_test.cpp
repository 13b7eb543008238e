// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "sheet_checks.h"

namespace lockstep::exercises::breaker_test {
namespace {

using ::testing::HasSubstr;
using namespace checks;

testing::AskedSheet ask(const std::string& header, const std::string& exercise,
                        const std::string& outcome) {
    const bool isMarking = exercise == "passes";
    return testing::askSheet(
        "topic breaker\n" + header, "",
        (isMarking ? "kind: mark\nexercise: " : "kind: fill\nexercise: ") + exercise, outcome);
}

TEST(BreakerSheets, OverridingWithTheCorrectDecisionDoesNoHarm) {
    expectCorrectOverridesAreHarmless("breaker");
}

const std::string outage = "fail\nfail\nsucceed\nrun 5 s\nsucceed\nsucceed";

TEST(BreakerSheets, TracesStatesAndPassingCalls) {
    EXPECT_EQ(answers(ask("trip consecutive 2\nprobes 2", "states", outage)),
              "closed open open half-open closed");
    EXPECT_EQ(answers(ask("trip consecutive 2", "passes", outage)), "yes yes no yes yes");
    EXPECT_EQ(answers(ask("servers a b\nscope host\ntrip consecutive 1", "passes",
                          "fail a\nfail b\nfail a")),
              "yes yes no");
}

TEST(BreakerSheets, AMissedOpeningIsOneMistake) {
    const auto asked = ask("trip consecutive 2\nprobes 2", "states", outage);
    ASSERT_TRUE(asked.sheet) << asked.error;
    const Check result = checkBlanks(*asked.sheet, Values(5, "closed"));
    EXPECT_EQ(result.count(Verdict::mistake), 1U);
    EXPECT_EQ(result.count(Verdict::follows), 2U);
    EXPECT_THAT(result.explanation.text, HasSubstr("2 failures in a row"));
}

TEST(BreakerSheets, AMiscountCarriesIntoTheState) {
    const auto asked =
        ask("trip count-window 2\nfailure-rate 100 %", "counts", "fail\nsucceed\nfail");
    ASSERT_EQ(answers(asked), "1 closed 1 closed 1 closed");
    EXPECT_EQ(checkBlanks(*asked.sheet, {"1", "closed", "1", "closed", "2", "open"})
                  .count(Verdict::follows),
              1U);
}

TEST(BreakerSheets, UnsuitableRunsAreReported) {
    EXPECT_THAT(ask("callers 2", "states", "fail").error, HasSubstr("one caller"));
    EXPECT_THAT(ask("", "states", "fail\nreset").error, HasSubstr("before the question"));
    EXPECT_THAT(ask("", "states", "run 1 s").error, HasSubstr("1 to 16"));
    EXPECT_THAT(ask("", "node", "call\ncall").error, HasSubstr("one step"));
}

TEST(BreakerSheets, ClosingAfterAFailedProbeSendsCallsToADeadService) {
    const auto asked = ask("given dependency state=half-open calls=1", "node", "fail 1");
    ASSERT_EQ(answers(asked), "record open restart");
    const Consequence result = consequenceOf(asked, {"record", "closed", "keep"});
    EXPECT_TRUE(result.isHarmful);
    EXPECT_TRUE(runCommands(result.script + "expect failed = 6", *asked.run));
}

TEST(BreakerSheets, DecideRefusesInvalidOptions) {
    for (const std::string bad : {"nothing state=open", "call", "fail number=1 state=open",
                                  "call state=open call=maybe", "timer state=open failures=x"})
        EXPECT_FALSE(runScript("topic breaker\ndecide " + bad, testing::catalog())) << bad;
}

}  // namespace
}  // namespace lockstep::exercises::breaker_test
