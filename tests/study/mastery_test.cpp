// SPDX-License-Identifier: GPL-3.0-or-later
#include "practice/mastery.h"

#include <gtest/gtest.h>

#include <cctype>
#include <string_view>

#include "kernel/random.h"

namespace lockstep::practice {
namespace {

class MasteryModel : public ::testing::Test {
protected:
    // Each letter is a source, and a capital one is a correct answer.
    void answer(std::string_view letters, int guessPercent = 0) {
        for (const char letter : letters) {
            const auto fingerprint = static_cast<std::uint32_t>(history.size());
            history.push_back({today, Evidence::Origin::practice,
                               std::string(1, static_cast<char>(std::tolower(letter))), fingerprint,
                               guessPercent, letter < 'a'});
        }
    }
    Mastery estimate() const { return estimateMastery(history, {{"a"}, {"b"}}, today); }

    std::vector<Evidence> history;
    lesson::Day today = 100;
};

TEST_F(MasteryModel, FollowsBayesRule) {
    answer("A", 25);
    const double posterior = 0.2 * 0.9 / (0.2 * 0.9 + 0.8 * 0.25);
    EXPECT_NEAR(estimate().probability, posterior + (1 - posterior) * 0.1, 1e-9);
}

TEST_F(MasteryModel, ARepeatedProblemDoesNotCount) {
    answer("AB");
    const Evidence first = history.front();
    history.insert(history.end(), 20, first);
    EXPECT_EQ(estimate().answersNeeded, 1);
    EXPECT_EQ(estimate().state, SkillState::learning);
    answer("A");
    EXPECT_EQ(estimate().state, SkillState::mastered);
}

TEST_F(MasteryModel, CoinTossesCountForLess) {
    answer("ABABA", 50);
    EXPECT_EQ(estimate().state, SkillState::learning);
}

TEST_F(MasteryModel, EveryKindOfProblemMustBeSolved) {
    answer("AAAAAA");
    EXPECT_EQ(estimate().state, SkillState::learning);
    answer("bAAAA");
    EXPECT_EQ(estimate().state, SkillState::learning);
    EXPECT_TRUE(estimate().hasOpenMistake);
    answer("B");
    EXPECT_EQ(estimate().state, SkillState::mastered);
}

TEST_F(MasteryModel, ARecordThatIsMostlyWrongNeedsWork) {
    answer("aaaAA");
    EXPECT_EQ(estimate().state, SkillState::needsWork);
    answer("A");
    EXPECT_EQ(estimate().state, SkillState::learning);
}

TEST_F(MasteryModel, ABlindGuesserMastersInUnderOnePercentOfTrials) {
    constexpr int trials = 1000;
    Random random(1);
    for (const unsigned percent : {12U, 20U, 25U, 33U, 50U}) {
        int mastered = 0;
        for (int trial = 0; trial < trials; ++trial) {
            for (history.clear(); history.size() < 50;) {
                const bool isLucky = random.below(100) < percent;
                answer(isLucky ? "A" : "a", static_cast<int>(percent));
                if (!isLucky) continue;
                const auto mastery = estimateMastery(history, {{"a"}}, today);
                if (mastery.state != SkillState::mastered) continue;
                ++mastered;
                break;
            }
        }
        RecordProperty("mastered at " + std::to_string(percent), mastered);
        EXPECT_LT(mastered * 100, trials) << percent;
    }
}

TEST_F(MasteryModel, TheStateAgreesWithTheRecentCounts) {
    Random random(1);
    while (history.size() < 500) {
        answer(std::string_view("AAABBBab").substr(random.below(8), 1));
        const Mastery mastery = estimate();
        if (!mastery.hasGoodRecord()) {
            EXPECT_NE(mastery.state, SkillState::mastered);
        } else if (!mastery.repeatsMistake()) {
            EXPECT_NE(mastery.state, SkillState::needsWork);
        }
    }
}

TEST_F(MasteryModel, TheSameClicksProveNothing) {
    answer("ABABABA");
    for (Evidence& one : history)
        one.findings.pattern = 1;
    EXPECT_EQ(estimate().state, SkillState::learning);
}

TEST_F(MasteryModel, OnlyProblemsThatTestAWrongRuleGetPastIt) {
    const auto state = [this] { return estimateMastery(history, {{"a"}}, today, {{"r"}}).state; };
    const auto test = [this](std::string_view letter, const Findings& findings) {
        for (int count = 0; count < 3; ++count) {
            answer(letter);
            history.back().findings = findings;
        }
    };
    answer("AAAAAAAAAA");
    EXPECT_EQ(state(), SkillState::learning);
    test("a", {0, {"r"}, {"r"}});
    answer("AAAAAAAAAA");
    EXPECT_EQ(state(), SkillState::needsWork);
    test("A", {0, {"r"}});
    answer("A");
    EXPECT_EQ(state(), SkillState::mastered);
}

TEST_F(MasteryModel, MasteryFromAnEarlierReleaseIsKept) {
    answer("aaaaAAAA", 25);
    for (Evidence& one : history)
        one.isFromEarlierRelease = true;
    EXPECT_EQ(
        estimateMastery(history, {{"a"}, {.id = "new", .isAdded = true}}, today, {{"r"}}).state,
        SkillState::mastered);
}

TEST_F(MasteryModel, ReviewsGetFurtherApartUntilAMistake) {
    answer("ABA");
    for (int wait = 0; today < 200;) {
        ASSERT_GT(estimate().daysUntilReview, wait);
        wait = estimate().daysUntilReview;
        today += wait - 1;
        EXPECT_EQ(estimate().state, SkillState::mastered);
        ++today;
        EXPECT_EQ(estimate().state, SkillState::due);
        answer("A");
    }
    answer("bB");
    EXPECT_EQ(estimate().state, SkillState::learning);
}

}  // namespace
}  // namespace lockstep::practice
