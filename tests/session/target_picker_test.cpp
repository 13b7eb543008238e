// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/target_picker.h"

#include "session/item_menu.h"
#include "session/running.h"

namespace lockstep::testing {
namespace {

class TargetPickerTest : public Running {
protected:
    session::TargetPicker open(Verb verb) const {
        return session::pickerFor(lesson::Tool{.verb = verb}, run.timeline());
    }
};

TEST_F(TargetPickerTest, OnlyACrashedServerCanBeRestarted) {
    const auto crash = open(Verb::crash).choices.at(1).next();
    ASSERT_TRUE(crash.isDone());
    ASSERT_EQ(run.act(crash.offer->action), "");
    const auto restart = open(Verb::restart);
    ASSERT_EQ(restart.choices.size(), 5U);
    for (const auto& choice : restart.choices)
        EXPECT_EQ(choice.refusal.empty(), choice.item.key() == "server/S2");
}

TEST_F(TargetPickerTest, ChoosingASlowServerRestoresItsSpeed) {
    for (const bool isSlow : {true, false}) {
        ASSERT_EQ(run.act(open(Verb::slow).choices.at(0).next().offer.value().action), "");
        EXPECT_EQ(run.timeline().world().slowness({0}) > 1, isSlow);
    }
}

TEST_F(TargetPickerTest, ALinkNeedsTwoDifferentServers) {
    EXPECT_NE(open(Verb::heal).offer.value().refusal, "");
    const auto otherEnd = open(Verb::cut).choices.at(0).next();
    EXPECT_NE(otherEnd.choices.at(0).refusal, "");
    ASSERT_EQ(run.act(otherEnd.choices.at(2).next().offer.value().action), "");
    EXPECT_EQ(open(Verb::heal).offer.value().refusal, "");
}

TEST_F(TargetPickerTest, APartitionLeavesAServerOnEachSide) {
    auto picker = open(Verb::partition);
    EXPECT_FALSE(picker.offer);
    for (std::size_t server = 0; server < 4; ++server)
        picker = picker.choices.at(server).next();
    for (const auto& choice : picker.choices)
        EXPECT_NE(choice.refusal, "");
    EXPECT_TRUE(picker.offer.value().action ==
                session::isolate({"S1", "S2", "S3", "S4"}, run.timeline()));
}

TEST_F(TargetPickerTest, ListsTheMessagesInFlight) {
    EXPECT_NE(open(Verb::drop).offer.value().refusal, "");
    ASSERT_EQ(run.act("timeout S1"), "");
    ASSERT_EQ(run.act(open(Verb::drop).choices.at(0).next().offer.value().action), "");
    EXPECT_EQ(open(Verb::drop).choices.size(), 3U);
}

}  // namespace
}  // namespace lockstep::testing
