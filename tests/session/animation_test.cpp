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
            return {2, 0.5, {"request", event.number("request")}};
    }
    return {};
}

TEST(Beats, OnlyTheCuesOwnStepAndThoseOfAFollowedRequestAreSlow) {
    const Lab lab(std::string(steadyTraffic) + "run 4 s");
    const Timeline& run = lab.timeline();
    const auto pick = [&](std::size_t number) { return run.find("balance.picked", number); };
    session::Cue cue{session::Cue::Source::event, 0, pick(12), run.timeAt(pick(12))};
    cue.eventStep = cue.step;
    const session::Pace pace{session::Pace::Kind::guided, 1, timePicks, {"request", 9}};
    std::vector<Step> slowSteps;
    for (const session::Beat& beat : guidedBeats(run, 0, {}, cue, pace))
        if (beat.motion > 0) slowSteps.push_back(beat.step);
    EXPECT_THAT(slowSteps, ElementsAre(pick(9), pick(12)));
}

class AnimatedPlayback : public ::testing::Test {
protected:
    AnimatedPlayback() {
        const auto lab = std::make_shared<Lab>(steadyTraffic);
        run_.adopt({lab, &lab->timeline()}, {});
        playback_.speed.setTopicSpeed(1);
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

TEST_F(AnimatedPlayback, TokensArriveAfterAPause) {
    playback_.speed.setPace(session::Pace::Kind::steady);
    playback_.play();
    for (int frame = 0; frame < 1000 && playback_.animation().steps.size() < 2; ++frame)
        pass(0.02);
    EXPECT_TRUE(playback_.animation().isFullSpeed);
    playback_.pause();
    EXPECT_EQ(playback_.cue(), nullptr) << "the sentence waits for the picture";
    pass(0.6);
    EXPECT_FALSE(playback_.isAnimating());
    EXPECT_FALSE(playback_.animation().isFullSpeed);
    EXPECT_NE(playback_.cue(), nullptr);
}

TEST_F(AnimatedPlayback, ALessonShowsThePickBeforeItsNextQuestionSlowly) {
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
    EXPECT_THAT(slowSteps, ::testing::Contains(9));
}

TEST_F(AnimatedPlayback, AnotherRunDoesNotInheritTheTopicsTimer) {
    const auto lab = std::make_shared<Lab>(steadyTraffic);
    run_.adopt({lab, &lab->timeline()}, {});
    run_.step();
    EXPECT_FALSE(playback_.isAnimating());
}

TEST_F(AnimatedPlayback, TravelDoesNotChangeTheResults) {
    playback_.play();
    pass(90);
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
