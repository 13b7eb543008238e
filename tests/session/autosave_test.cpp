// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/run/autosave.h"

#include <gmock/gmock.h>

#include <future>

#include "kernel/offers.h"
#include "script/player.h"
#include "script/reader.h"
#include "script/recording.h"
#include "session/running.h"

namespace lockstep::testing {
namespace {

using session::Autosave;
using AutosaveTest = Running;

TEST_F(AutosaveTest, SavesOnlyAfterAChange) {
    Autosave autosave(run);
    EXPECT_TRUE(autosave.beginSave({}));
    EXPECT_FALSE(autosave.beginSave({}));
    autosave.markChanged();
    EXPECT_TRUE(autosave.beginSave({}));
    EXPECT_TRUE(autosave.beginSave({"raft/election", false}));
    EXPECT_FALSE(autosave.beginSave({"raft/election", false}));
}

TEST_F(AutosaveTest, OnlyTheLastRunThatWasLeftStaysInMemory) {
    Autosave autosave(run);
    autosave.rememberLeft({newTimeline(), {}}, "first");
    autosave.rememberLeft({newTimeline(), {}}, "second");
    EXPECT_FALSE(autosave.find("first"));
    EXPECT_EQ(autosave.previousKey(), "second");
    run.adopt(autosave.find("second").value().timeline, {});
    EXPECT_EQ(autosave.previousKey(), "");
    EXPECT_EQ(autosave.forget(run.sharedTimeline()), "second");
    EXPECT_FALSE(autosave.find("second"));
}

TEST_F(AutosaveTest, ARunWithoutStepsIsKeptIfItsHeaderHoldsWork) {
    const auto isKept = [&](const std::string& header) {
        std::vector<Fault> errors;
        const auto source = script::readScript("topic raft\n" + header, catalog, errors);
        return Autosave::isWorthKeeping({script::open(source.value()), {}});
    };
    EXPECT_FALSE(isKept(""));
    EXPECT_TRUE(isKept("servers paris london rome\n"));
    EXPECT_TRUE(isKept("label S1 Paris\n"));
    EXPECT_TRUE(isKept("invariant early count(*.term > 1) = 0\n"));
}

TEST_F(AutosaveTest, ASnapshotOfAnyTopicIsUnaffectedByLaterChanges) {
    script::SessionSnapshots snapshots;
    for (const auto& topic : catalog.topics()) {
        Scenario scenario;
        scenario.topic = topic->info().id;
        ASSERT_EQ(run.start(scenario), "");
        const auto play = [&] {
            for (const Offer& offer : offersAtWorld(run.timeline().world(), topic->info()))
                if (offer.refusal.empty() && offer.open.empty()) run.act(offer.action);
            run.advance(Time::max(), 20);
        };
        for (const char* line : {"timeout S1", "request S1 x=1", "add key", "latency 1..2 ms"})
            run.act(line);  // each topic accepts some of these
        play();
        run.back();
        run.change([](Timeline& timeline) {
            timeline.openBranch("other");
            timeline.note("A note");
        });
        play();
        run.back();
        const std::string expected = script::writeSession(run.timeline());
        auto written = std::async(std::launch::async, snapshots.take(run.timeline()));
        play();
        EXPECT_EQ(written.get(), expected) << scenario.topic;
    }
}

}  // namespace
}  // namespace lockstep::testing
