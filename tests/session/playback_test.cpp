// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "session/running.h"

namespace lockstep::testing {
namespace {

// cursor_test.cpp covers the Guided pace.
class PlaybackTest : public Running {
protected:
    PlaybackTest() { playback.speed.setPace(session::Pace::Kind::steady); }
};

TEST_F(PlaybackTest, ASecondHereIsSoMuchThere) {
    elect();
    ASSERT_EQ(playback.speed.value(), session::SpeedSetting::usual);
    const Time from = run.shownTime();
    playback.play();
    for (int frame = 0; frame < 10; ++frame)
        playback.tick(0.01);
    EXPECT_EQ((run.shownTime() - from).count(), 2000);
}

TEST_F(PlaybackTest, TheTimeShownNeverRunsPastWhatIsDue) {
    playback.play();
    playback.speed.set(1);
    for (int frame = 0; frame < 200; ++frame) {
        playback.tick(0.003);
        const auto next = run.nextTime();
        ASSERT_TRUE(next);
        ASSERT_LE(run.shownTime(), *next);
        ASSERT_GE(run.shownTime(), run.timeline().time());
    }
    EXPECT_GT(run.timeline().step(), 5u);
}

TEST_F(PlaybackTest, WhereNothingIsInFlightItGlides) {
    playback.play();
    playback.speed.set(session::SpeedSetting::slowest);
    double waited = 0;
    while (run.timeline().step() == 0 && waited < 60) {
        playback.tick(0.05);
        waited += 0.05;
    }
    EXPECT_LT(waited, 2.5);
    EXPECT_GT(run.timeline().step(), 0u);
}

TEST_F(PlaybackTest, TheSlowestSpeedMovesToo) {
    elect();
    playback.speed.set(session::SpeedSetting::slowest);
    const Time from = run.shownTime();
    playback.play();
    for (int frame = 0; frame < 100; ++frame)
        playback.tick(0.0001);
    EXPECT_NEAR(static_cast<double>((run.shownTime() - from).count()), 10, 1);
}

TEST_F(PlaybackTest, PlayedIsWhatSteppedWouldBe) {
    session::Run other(catalog);
    ASSERT_EQ(other.start(run.timeline().setup().scenario), "");
    playback.play();
    playback.speed.set(10);
    for (int frame = 0; frame < 50; ++frame)
        playback.tick(0.016);
    playback.pause();
    while (other.timeline().step() < run.timeline().step())
        ASSERT_TRUE(other.step());
    EXPECT_EQ(run.timeline().world().digest(), other.timeline().world().digest());
}

TEST_F(PlaybackTest, ItPlaysToAStepAndStops) {
    elect();
    const Step end = run.timeline().step();
    run.goTo(0);
    playback.playTo(end, 1.0);
    for (int frame = 0; frame < 200 && playback.isPlaying(); ++frame) {
        playback.tick(0.016);
    }
    EXPECT_FALSE(playback.isPlaying());
    EXPECT_EQ(run.timeline().step(), end);
    EXPECT_EQ(run.timeline().branches().size(), 1u);
}

TEST_F(PlaybackTest, ItStopsWhenNothingIsDue) {
    for (const char* crash : {"crash S1", "crash S2", "crash S3", "crash S4", "crash S5"}) {
        ASSERT_EQ(run.act(crash), "");
    }
    messages.clear();
    playback.play();
    EXPECT_FALSE(playback.isPlaying());
    EXPECT_EQ(messages.size(), 1U);
}

TEST_F(PlaybackTest, SteppingPauses) {
    playback.play();
    ASSERT_TRUE(playback.isPlaying());
    run.step();
    EXPECT_FALSE(playback.isPlaying());
}

TEST(Speed, HasWords) {
    session::SpeedSetting speed;
    speed.togglePace();
    const auto wordsFor = [&](double value) {
        speed.set(value);
        return speed.label() + ": " + speed.hint().substr(0, speed.hint().find('.'));
    };
    EXPECT_EQ(wordsFor(0.02), "1/50: 1 s of playback = 20 ms");
    EXPECT_EQ(wordsFor(0.001), "1/1000: 1 s of playback = 1 ms");
    EXPECT_EQ(wordsFor(10), "10: 1 s of playback = 10 s");
}

TEST(Speed, GoesThroughTheUsualOnes) {
    const Catalog catalog = allTopics();
    session::Run run(catalog);
    session::Playback playback(run);
    playback.speed.set(0.02);
    playback.speed.faster();
    EXPECT_DOUBLE_EQ(playback.speed.value(), 0.05);
    playback.speed.slower();
    playback.speed.slower();
    EXPECT_DOUBLE_EQ(playback.speed.value(), 0.01);
    for (int i = 0; i < 30; ++i)
        playback.speed.slower();
    EXPECT_DOUBLE_EQ(playback.speed.value(), session::SpeedSetting::slowest);
}

}  // namespace
}  // namespace lockstep::testing
