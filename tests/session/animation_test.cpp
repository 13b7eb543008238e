// SPDX-License-Identifier: GPL-3.0-or-later
// How playback gives screen time to tokens, sampled without a clock.
#include <gmock/gmock.h>

#include <cmath>
#include <set>

#include "session/playback/playback.h"
#include "support/lab.h"

namespace lockstep::testing {
namespace {

using ::testing::ElementsAre;

constexpr const char* steadyTraffic =
    "topic balance\nservers a b c\narrivals 6\nservice 200..400 ms\nseed 3\n";

// Only picks move, for two seconds or for half of one.
figures::StepTiming timePicks(const Events& events, const AnyWorld&) {
    for (const Event& event : events) {
        if (std::string_view(event.kind->id) == "balance.picked")
            return {2, 0.5, true, {"request", event.number("request")}};
    }
    return {};
}

// The numbers of the picks that get the slow animation, from 1.
std::vector<std::size_t> slowPicks(const Timeline& timeline, const drawing::ItemId& followed = {}) {
    session::Pacer pacer(timeline, {session::Pace::Kind::guided, 1, timePicks, followed});
    std::vector<std::size_t> slow;
    for (std::size_t pick = 1; timeline.find("balance.picked", pick) > 0; ++pick)
        if (pacer.at(timeline.find("balance.picked", pick)).motion > 0) slow.push_back(pick);
    return slow;
}

std::size_t requestsSoFar(const std::string& script) {
    const Lab lab(script);
    std::size_t picks = 0;
    while (lab.timeline().find("balance.picked", picks + 1) > 0)
        ++picks;
    return picks;
}

TEST(Examples, TheFirstThreePicksAreSlowAndSoIsTheFirstAfterAnyChange) {
    const std::string start = std::string(steadyTraffic) + "run 4 s\n";
    for (const char* change : {"weight a 3", "down b", "policy least-connections"}) {
        const Lab lab(start + change + "\nrun 4 s");
        EXPECT_THAT(slowPicks(lab.timeline()), ElementsAre(1, 2, 3, requestsSoFar(start) + 1))
            << change;
    }
}

TEST(Examples, AFollowedRequestIsSlowAtFullSpeed) {
    const Lab lab(std::string(steadyTraffic) + "run 4 s");
    EXPECT_THAT(slowPicks(lab.timeline(), {"request", 9}), ElementsAre(1, 2, 3, 9));
}

TEST(Examples, AVideoShowsThePicksAfterEachStopSlowly) {
    std::string script = "topic balance\nservers a b c\n";
    for (int i = 0; i < 9; ++i)
        script += "request\n";
    const Lab lab(script);
    const int branch = lab.timeline().branch();
    std::vector<Step> slowSteps;
    for (const session::Beat& beat :
         session::beatsBetween(lab.timeline(), {branch, 5}, {branch, 9}, {.timeStep = timePicks}))
        if (beat.motion > 0) slowSteps.push_back(beat.step);
    EXPECT_THAT(slowSteps, ElementsAre(6, 7, 8));
}

class AnimatedPlayback : public ::testing::Test {
protected:
    AnimatedPlayback() {
        const auto lab = std::make_shared<Lab>(steadyTraffic);
        run_.adopt({lab, &lab->timeline()}, {});
        playback_.setTopicSpeed(1);
        playback_.setStepTimer(timePicks);
    }
    void pass(double seconds) {
        for (int frame = 0; frame < std::lround(seconds * 50); ++frame)
            playback_.tick(0.02);
    }

    session::Run run_{catalog()};
    session::Playback playback_{run_};
};

TEST_F(AnimatedPlayback, AStepMovesAndThenRestsWhileAStepBackShowsTheStillPicture) {
    run_.step();
    pass(1);
    EXPECT_NEAR(playback_.animation().ageOf(1), 1, 0.001);
    pass(1.1);
    EXPECT_FALSE(playback_.isAnimating());
    run_.back();
    run_.step();
    EXPECT_TRUE(playback_.isAnimating());
    run_.back();
    EXPECT_FALSE(playback_.isAnimating());
}

TEST_F(AnimatedPlayback, TheClockStopsForASlowStepAndTokensArriveAfterAPause) {
    playback_.play();
    while (run_.timeline().step() == 0)
        pass(0.02);
    pass(1.9);
    EXPECT_EQ(run_.timeline().step(), 1U);
    EXPECT_EQ(run_.shownTime(), run_.timeline().time());
    pass(20);
    while (playback_.animation().steps.size() < 2)
        pass(0.02);
    EXPECT_TRUE(playback_.animation().isFullSpeed);
    playback_.pause();
    pass(0.6);
    EXPECT_FALSE(playback_.isAnimating());
    EXPECT_FALSE(playback_.animation().isFullSpeed);
}

TEST_F(AnimatedPlayback, ALessonShowsThePicksAfterEachQuestionSlowly) {
    std::string script = "topic balance\nservers a b c\n";
    for (int i = 0; i < 9; ++i)
        script += "request\n";
    const auto lab = std::make_shared<Lab>(script);
    run_.adopt({lab, &lab->timeline()}, {});
    playback_.setStepTimer(timePicks);
    run_.goTo(5);
    playback_.playRecording({lesson::Recording::Kind::event, 5, {run_.timeline().branch(), 9}});
    std::set<Step> slowSteps;
    while (playback_.isPlaying() || playback_.isAnimating()) {
        pass(0.02);
        for (const figures::MovingStep& step : playback_.animation().steps)
            if (step.isSlow && step.step == run_.timeline().step() && step.age > 1.9)
                slowSteps.insert(step.step);
    }
    EXPECT_THAT(slowSteps, ElementsAre(6, 7, 8, 9));
}

TEST_F(AnimatedPlayback, AnotherRunDoesNotInheritTheTopicsTimer) {
    const auto lab = std::make_shared<Lab>(steadyTraffic);
    run_.adopt({lab, &lab->timeline()}, {});
    run_.step();
    EXPECT_FALSE(playback_.isAnimating());
}

TEST_F(AnimatedPlayback, TravelDoesNotChangeTheResults) {
    playback_.play();
    pass(30);
    const Timeline& played = run_.timeline();
    const Lab lab(steadyTraffic);
    while (lab.timeline().step() < played.step())
        lab.timeline().stepClock();
    ASSERT_GT(played.step(), 100U);
    EXPECT_EQ(played.time(), lab.timeline().time());
    EXPECT_EQ(played.world().digest(), lab.timeline().world().digest());
}

}  // namespace
}  // namespace lockstep::testing
