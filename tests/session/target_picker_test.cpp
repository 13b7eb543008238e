// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/task/target_picker.h"

#include "session/diagram/action_form.h"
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

TEST_F(TargetPickerTest, ASlowServerLooksLikeTheOthersAndCanBeRestored) {
    ASSERT_EQ(run.act("slow S2 x10"), "");
    for (const auto& choice : open(Verb::slow).choices) {
        const auto form = session::responseTo(choice.next().offer.value(), run.timeline()).form;
        ASSERT_TRUE(form);
        EXPECT_EQ(form->fields.at(0).value, "10");
        ASSERT_EQ(run.act(form->submit({"1"}, 0).actions.at(0).in(run.timeline().setup())), "");
    }
    EXPECT_EQ(run.timeline().world().slowness({1}), 1);
}

TEST_F(TargetPickerTest, ALinkNeedsTwoDifferentServers) {
    EXPECT_NE(open(Verb::heal).offer.value().refusal, "");
    const auto otherEnd = open(Verb::cut).choices.at(0).next();
    EXPECT_NE(otherEnd.choices.at(0).refusal, "");
    ASSERT_EQ(run.act(otherEnd.choices.at(2).next().offer.value().action), "");
    EXPECT_EQ(open(Verb::heal).offer.value().refusal, "");
}

TEST_F(TargetPickerTest, APartitionLeavesAServerOnEachSide) {
    const auto form = session::responseTo(open(Verb::partition).offer.value(), run.timeline()).form;
    ASSERT_TRUE(form);
    EXPECT_NE(form->submit({"2", "2", "2", "2", "2"}, 0).error, "");
    const lockstep::Setup& setup = run.timeline().setup();
    EXPECT_EQ(form->submit({"1", "2", "1", "1", "2"}, 0).actions.at(0).in(setup),
              partition({{{0}, {2}, {3}}, {{1}, {4}}}, setup));
}

TEST_F(TargetPickerTest, ListsTheMessagesInFlight) {
    EXPECT_NE(open(Verb::drop).offer.value().refusal, "");
    ASSERT_EQ(run.act("timeout S1"), "");
    ASSERT_EQ(run.act(open(Verb::drop).choices.at(0).next().offer.value().action), "");
    EXPECT_EQ(open(Verb::drop).choices.size(), 3U);
}

}  // namespace
}  // namespace lockstep::testing
