// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "asked.h"

namespace lockstep::exercises::clocks_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// B-1, B-2, B-3 and C-1
constexpr const char* history = "event A\nsend A B\nevent B\ndeliver 1\nevent B\nevent C";

Sheet sheetOf(const std::string& fields, const std::string& header = {},
              const std::string& outcome = history) {
    const auto asked =
        testing::askSheet("topic clocks\nservers A B C\n" + header, "", fields, outcome);
    EXPECT_EQ(asked.error, "");
    return asked.sheet ? *asked.sheet : Sheet{};
}

TEST(ClockSheets, AnInheritedErrorIsNotCountedAgain) {
    const Sheet sheet = sheetOf("kind: fill\nexercise: vector");
    Values values = solutionOf(sheet);
    ASSERT_THAT(values, ElementsAre("1 0 0", "2 0 0", "0 1 0", "2 2 0", "2 3 0", "0 0 1"));
    values[3] = "[2,1,0]";
    values[4] = "2 2 0";
    const Check result = check(sheet, values);
    EXPECT_EQ(result.firstMistake, 3U);
    EXPECT_EQ(result.explanation.text, "You took the maximum but did not add 1.");
    EXPECT_EQ(result.verdicts[4], Verdict::follows);
    values[4] = "2 9 0";
    EXPECT_EQ(check(sheet, values).verdicts[4], Verdict::mistake);
}

TEST(ClockSheets, EachMistakeHasItsOwnExplanation) {
    const Sheet sheet = sheetOf("kind: fill\nexercise: vector");
    const auto explain = [&](const char* value) {
        return check(sheet, {"1 0 0", "2 0 0", "0 1 0", value}).explanation.text;
    };
    EXPECT_THAT(explain("0 2 0"), HasSubstr("as a local event"));
    EXPECT_THAT(explain("2 0 0"), HasSubstr("left out the previous"));
    EXPECT_THAT(explain("2 two"), HasSubstr("Enter 3 counters"));
}

TEST(ClockSheets, AStartingValueIsGivenAndAFlawIsFollowed) {
    const Sheet sheet =
        sheetOf("kind: fill\nexercise: lamport", "given A lamport=7\nflaw no-maximum");
    ASSERT_THAT(solutionOf(sheet), ElementsAre("8", "9", "1", "2", "3", "1"));
    EXPECT_TRUE(sheet.items[0].isGiven);
    EXPECT_EQ(check(sheet, {"", "9", "1", "10"}).explanation.title, "This clock has a bug");
}

TEST(ClockSheets, HybridTimestampsShowThePhysicalClock) {
    const Sheet sheet = sheetOf("kind: fill\nexercise: hybrid", "given A clock=10",
                                "send A B\ndeliver 1\nrun 12 ms\nevent B");
    ASSERT_THAT(solutionOf(sheet), ElementsAre("10.0", "10.1", "12.0"));
    EXPECT_EQ(sheet.items[2].caption, "B-2 at 12 ms");
    EXPECT_EQ(check(sheet, {"10.0", "10.10", "12.0"}).firstMistake, 1U);
}

TEST(ClockSheets, AMissedEventIsExplainedByItsPath) {
    const Sheet sheet = sheetOf("kind: mark\nexercise: past B-3");
    ASSERT_THAT(solutionOf(sheet), ElementsAre("yes", "yes", "yes", "yes", "no", "no"));
    const Check result = check(sheet, {"", "", "yes", "yes"});
    EXPECT_THAT(result.explanation.text, HasSubstr("A-1 → A-2 → B-2 → B-3"));
    EXPECT_EQ(result.count(Verdict::mistake), 1U);
    EXPECT_THAT(solutionOf(sheetOf("kind: mark\nexercise: concurrent B-1")),
                ElementsAre("yes", "yes", "no", "no", "no", "yes"));
}

}  // namespace
}  // namespace lockstep::exercises::clocks_test
