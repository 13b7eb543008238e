// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "asked.h"
#include "base/text.h"
#include "exercises/registry.h"
#include "exercises/runs.h"

namespace lockstep::exercises::breaker_test {
namespace {

using ::testing::HasSubstr;

testing::AskedSheet ask(const std::string& header, const std::string& exercise,
                        const std::string& outcome) {
    const bool isMarking = exercise == "passes";
    return testing::askSheet(
        "topic breaker\n" + header, "",
        (isMarking ? "kind: mark\nexercise: " : "kind: fill\nexercise: ") + exercise, outcome);
}

std::string answers(const testing::AskedSheet& asked) {
    if (!asked.sheet) return asked.error;
    Values values;
    for (const Item& item : asked.sheet->items)
        if (!item.isGiven) values.push_back(item.answer);
    return text::join(values, " ");
}

Check checkBlanks(const Sheet& sheet, const Values& blanks) {
    Values values;
    std::size_t next = 0;
    for (const Item& item : sheet.items)
        values.push_back(item.isGiven ? "" : blanks.at(next++));
    return check(sheet, values);
}

Consequence consequenceOf(const testing::AskedSheet& asked, const Values& values) {
    return asked.sheet->consequence(*asked.run, values, testing::catalog());
}

// Otherwise, some of the harm would come from the override itself.
TEST(BreakerSheets, OverridingWithTheCorrectDecisionDoesNoHarm) {
    Random random(7);
    for (const Role& role : allExercises().roles) {
        if (role.topic != std::string("breaker")) continue;
        for (std::size_t at = 0; at < 4 * role.rules.size(); ++at) {
            const auto round = role.generate(at / 4, random, testing::catalog());
            if (!round) continue;
            const auto asked = testing::askSheet(round->header, round->setup,
                                                 "kind: fill\nexercise: node", round->outcome);
            ASSERT_TRUE(asked.sheet) << asked.error;
            const Consequence result = consequenceOf(asked, solutionOf(*asked.sheet));
            SCOPED_TRACE(round->header + round->setup + result.script);
            EXPECT_FALSE(result.isHarmful) << result.summary;
            EXPECT_TRUE(runCommands(result.script, *asked.run));
            EXPECT_EQ(asked.run->brokenSoFar(), 0U);
        }
    }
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
