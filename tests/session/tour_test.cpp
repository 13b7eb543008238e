// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "catalog/embedded.h"
#include "figures/catalog.h"
#include "kernel/random.h"
#include "lesson/run.h"
#include "session/start/tour_controller.h"

namespace lockstep::session {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

class Tour : public ::testing::Test {
protected:
    void SetUp() override {
        simulation.playback.setTopicSpeed(figures::allFigures().find("raft")->pace);
        ASSERT_TRUE(tour.start());
    }
    std::string leader() { return simulation.run.facts()->find("leaders")->value; }

    const Catalog catalog = allTopics();
    Simulation simulation{catalog};
    TourController tour{simulation};
};

TEST_F(Tour, ItsFileNamesOnlyThingsThatExist) {
    lesson::Faults faults;
    const auto content = lesson::readStartContent(embeddedLesson("lessons/start.yaml"), faults);
    EXPECT_TRUE(faults.none());
    EXPECT_FALSE(embeddedLesson("lessons/" + content.lesson + ".md").empty());
    std::vector<Fault> errors;
    lesson::readCondition(content.stuck, simulation.run.timeline(), errors);
    for (const auto& caption : content.captions) {
        if (!caption.when.empty())
            lesson::readCondition(caption.when, simulation.run.timeline(), errors);
    }
    EXPECT_TRUE(errors.empty());
}

TEST_F(Tour, OneButtonStepsThroughTheElection) {
    std::vector<std::string> headlines;
    while (!tour.view().isDone && headlines.size() < 10) {
        tour.proceed();
        headlines.push_back(tour.view().headline);
        EXPECT_FALSE(simulation.playback.isPlaying());
    }
    EXPECT_THAT(headlines, ElementsAre(HasSubstr("crashed"), HasSubstr("times out"),
                                       HasSubstr("votes"), leader() + " is the new leader."));
}

TEST_F(Tour, EachCaptionStaysLongEnoughToRead) {
    tour.setPlaying(true);
    tour.click("server/" + leader());
    for (int caption = 0; caption < 3; ++caption) {
        const std::string headline = tour.view().headline;
        int tenths = 0;
        for (; tour.view().headline == headline && tenths < 200; ++tenths)
            simulation.playback.tick(0.1);
        EXPECT_GE(tenths, 35) << headline;
        EXPECT_LE(tenths, 100) << headline;
    }
    EXPECT_TRUE(tour.view().isDone);
}

TEST_F(Tour, TheTimersAreNotDimmedWhileTheCaptionPointsToThem) {
    tour.setPlaying(true);
    tour.click("server/" + leader());
    ASSERT_THAT(tour.view().detail, HasSubstr("election timer"));
    for (int tenths = 0; tenths < 30; ++tenths) {
        EXPECT_TRUE(simulation.playback.spotlight(simulation.flow.view()).servers.empty());
        simulation.playback.tick(0.1);
    }
}

TEST_F(Tour, ExplainsACrashedFollowerAndALostMajority) {
    const std::string first = leader();
    int crashed = 0;
    for (const std::string name : {"S1", "S2", "S3", "S4"}) {
        if (name == first || crashed == 3) continue;
        tour.click("server/" + name);
        EXPECT_THAT(tour.view().headline,
                    HasSubstr(++crashed < 3 ? "not the leader" : "lost its majority"));
    }
    tour.click("server/" + first);
    for (int step = 0; step < 100; ++step)
        simulation.run.step();
    EXPECT_THAT(tour.view().headline, HasSubstr("majority of the servers is down"));
    for (int press = 0; press < 20 && !tour.view().isDone; ++press)
        tour.proceed();
    EXPECT_TRUE(tour.view().isDone);
}

TEST_F(Tour, RandomClicksLeaveNoPlaceholderOrWrongButton) {
    Random random(1);
    for (int move = 0; move < 3000; ++move) {
        if (random.below(12) == 0) tour.click("server/S" + std::to_string(1 + random.below(5)));
        simulation.run.step();
        ASSERT_THAT(tour.view().headline + tour.view().detail, Not(HasSubstr("{"))) << move;
        ASSERT_FALSE(leader() == "none" && tour.view().button == "Crash the leader") << move;
    }
}

TEST_F(Tour, StopsWhenNobodyWatchesAndContinuesOnAClick) {
    tour.setPlaying(true);
    for (int second = 0; second < 1000; ++second)
        simulation.playback.tick(1);
    EXPECT_FALSE(simulation.playback.isPlaying());
    tour.click("server/" + leader());
    EXPECT_TRUE(simulation.playback.isPlaying());
}

}  // namespace
}  // namespace lockstep::session
