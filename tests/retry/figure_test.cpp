// SPDX-License-Identifier: GPL-3.0-or-later
// What the picture of retries says.
#include <gmock/gmock.h>

#include "figures/view.h"
#include "support/lab.h"

namespace lockstep::retry {
namespace {

using testing::Lab;

std::string wordsIn(const Lab& lab, const std::string& id, const figures::View& view = {}) {
    static const figures::FigureCatalog catalog = figures::allFigures();
    const drawing::Figure figure =
        buildFigure(*catalog.find("retry"), lab.timeline().moment(), view);
    const drawing::Mark* mark = findMark(figure, id);
    std::string all;
    if (!mark) return all;
    all = mark->description.text + '\n';
    for (const drawing::Part& part : mark->parts)
        if (const auto* text = std::get_if<drawing::Text>(&part.shape)) all += text->words + '\n';
    return all;
}

TEST(RetryFigure, ACallThatIsAskedForNoRetryIsGivenUp) {
    Lab lab("topic retry\n");
    lab.plays("call\nforbid");
    EXPECT_THAT(wordsIn(lab, "call/1"), ::testing::HasSubstr("× given up"));
}

// Half a token more decides whether somebody may try again.
TEST(RetryFigure, TheThrottleShowsPartsOfAToken) {
    Lab lab("topic retry\nthrottle 10\nattempts 1\nclients 5\n");
    lab.plays("call\nfail\ncall\nsucceed");
    EXPECT_THAT(wordsIn(lab, "totals"), ::testing::HasSubstr("Throttle: 5.5 of 10 tokens"));
}

TEST(RetryFigure, ADependencyThatFailsEveryAttemptHasNoCheckMark) {
    Lab lab("topic retry\nerrors 50 %\n");
    EXPECT_THAT(wordsIn(lab, "totals"), ::testing::HasSubstr("✓ up"));
    lab.plays("errors 100 %");
    EXPECT_THAT(wordsIn(lab, "totals"), ::testing::HasSubstr("× up, all attempts fail"));
}

TEST(RetryFigure, HidesTheCountsButNotTheBarsWhileAQuestionIsOpen) {
    const auto expectHidden = [](const Lab& lab, const char* fact, const char* id,
                                 const char* text) {
        figures::View view;
        view.hiddenFacts = {fact};
        EXPECT_THAT(wordsIn(lab, id), ::testing::HasSubstr(text));
        EXPECT_THAT(wordsIn(lab, id, view), ::testing::Not(::testing::HasSubstr(text)));
        EXPECT_THAT(wordsIn(lab, "call/1", view), ::testing::HasSubstr("call 1"));
    };
    const Lab single("topic retry\nattempts 3\nbase 10 ms\ndown\ncall\nrun 1 s");
    expectHidden(single, "attempts", "totals", "attempts 3");
    expectHidden(single, "peak", "crowd", "most 2");
    expectHidden(Lab("topic retry\nattempts 3\nlayers 2\nbase 10 ms\ndown\ncall"), "attempts",
                 "layers", "9 attempts");
    expectHidden(Lab("topic retry\nattempts 3\ncall\nlose\nrun 100 ms\nsucceed"), "duplicates",
                 "totals", "1 duplicate");
}

}  // namespace
}  // namespace lockstep::retry
