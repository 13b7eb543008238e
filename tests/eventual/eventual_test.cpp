// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "eventual/world.h"
#include "support/lab.h"

namespace lockstep::eventual {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using testing::Lab;

TEST(Eventual, WhatDoesNotFitTheTypeIsRefused) {
    Lab counter("topic eventual");
    EXPECT_EQ(counter.refusal("add S1 milk"),
              "'add' does not apply to a counter; put 'type set' in the header");
    EXPECT_EQ(counter.refusal("increment S1 x"), "'x' is not a whole number from 1 to 1000000");
    EXPECT_EQ(counter.refusal("increment S1 0"), "'0' is not a whole number from 1 to 1000000");
    EXPECT_EQ(counter.refusal("sync S1 S1"), "a replica cannot send its state to itself");
    counter.plays("crash S1");
    EXPECT_EQ(counter.refusal("increment S1"), "S1 is down");
    Lab list("topic eventual\ntype list");
    EXPECT_EQ(list.refusal("insert S1 0 \"\""),
              "the text to insert is empty; enter at least one word");
    EXPECT_THAT(list.refusal("write S1 x"), HasSubstr("type register"));
}

TEST(Eventual, AConcurrentWriteIsLostButAnOverwrittenOneIsNot) {
    Lab lab("topic eventual\ntype register\nwrite S1 park\nwrite S2 zoo");
    const auto hasLostWrite = [&] { return lostWriteOf(lab.world<World>(), {0}) != Symbol::none; };
    EXPECT_FALSE(hasLostWrite());
    lab.plays("sync S2 S1\nsettle");
    EXPECT_TRUE(hasLostWrite());
    lab.plays("write S1 beach\nsync S1 S2\nsettle\nwrite S2 museum\nsync S2 S1\nsettle");
    EXPECT_EQ(lab.fact("S1.value"), "museum");
    EXPECT_FALSE(hasLostWrite());
}

TEST(Eventual, OnlyTheTwoCountersCanFollowEachOther) {
    Lab lab("topic eventual");
    lab.plays("type set\ntype counter\nincrement S1\ntype pn-counter\ndecrement S1 3");
    EXPECT_EQ(lab.fact("S1.value"), "-2");
    EXPECT_EQ(lab.refusal("type set"),
              "the data type cannot change after the first update; put 'type set' in the header");
}

TEST(Eventual, ACrashTakesNothingFromACopyAndMessagesAreMissed) {
    Lab lab("topic eventual\ntype set\nadd S1 milk\nsync S1 S2");
    lab.plays("crash S2\nsettle\nrestart S2");
    EXPECT_EQ(lab.fact("S2.value"), "none");
    lab.plays("sync S1 S2\nsettle\ncrash S2\nrestart S2");
    EXPECT_EQ(lab.fact("S2.value"), "milk");
}

TEST(Eventual, BothSidesOfACutGoOnAndBecomeTheSame) {
    Lab lab("topic eventual\ntype set\nservers 2");
    lab.plays("partition S1 | S2\nadd S1 milk\nadd S2 bread\nsync S1 S2\nsettle");
    EXPECT_EQ(lab.fact("S2.value"), "bread");
    EXPECT_EQ(lab.fact("converged"), "no");
    lab.plays("heal\nsync S1 S2\nsync S2 S1\nsettle");
    EXPECT_EQ(lab.fact("converged"), "yes");
    EXPECT_EQ(lab.fact("S1.value"), "bread milk");
    EXPECT_THAT(lab.broken(), IsEmpty());
}

TEST(Eventual, RemovingConcernsOnlyWhatItsServerHasSeen) {
    Lab lab("topic eventual\ntype set\nadd S1 milk\nremove S2 milk\nsync S2 S1\nsettle");
    EXPECT_TRUE(lab.happened("eventual.nothing_to_remove"));
    EXPECT_EQ(lab.fact("S1.value"), "milk");
}

TEST(Eventual, AGrowOnlyCounterForgetsAMinusWhoeverMadeIt) {
    Lab lab("topic eventual\nservers 2\nincrement S1 5\nsync S1 S2\nsettle\ndecrement S2 2");
    EXPECT_EQ(lab.fact("S2.value"), "3");
    lab.plays("sync S1 S2\nsettle");
    EXPECT_EQ(lab.fact("S2.value"), "5");
    EXPECT_THAT(lab.broken(), IsEmpty()) << "the promise is not made of a minus";
}

TEST(Eventual, ASetIsInAlphabeticalOrderAndAListInItsOwn) {
    Lab set("topic eventual\ntype set\nadd S1 milk\nadd S1 bread\nadd S1 milk");
    EXPECT_EQ(set.fact("S1.value"), "bread milk");
    Lab list("topic eventual\ntype list\nadd S1 milk\nadd S1 bread\ninsert S1 1 eggs");
    EXPECT_EQ(list.fact("S1.value"), "milk eggs bread");
    list.plays("insert S1 99 salt\nremove S1 bread");
    EXPECT_EQ(list.fact("S1.value"), "milk eggs salt");
}

// --- Each flaw --------------------------------------------------------------

TEST(EventualFlaws, SummedCountsCountTwice) {
    Lab lab("topic eventual\nflaw sums-counters\nincrement S1\nsync S1 S2\nsync S1 S2\nsettle");
    EXPECT_EQ(lab.fact("S2.value"), "2");
    EXPECT_THAT(lab.broken(), Contains("same-value"));
    EXPECT_THAT(lab.broken(), Contains("merging"));
}

TEST(EventualFlaws, TheRemovedMilkComesBack) {
    Lab lab("topic eventual\ntype set\nflaw plain-remove\nadd S1 milk\nsync S1 S2\nsettle");
    lab.plays("remove S1 milk\nsync S2 S1\nsettle");
    EXPECT_EQ(lab.fact("S1.value"), "milk");
    EXPECT_THAT(lab.broken(), Contains("same-value"));
}

TEST(EventualFlaws, ALaterWriteIsLostToAFastClock) {
    const std::string lines = "write S1 tea\nsync S1 S2\nsettle\nrun 1 s\nwrite S2 milk";
    Lab lab("topic eventual\ntype register\nflaw latest-clock\n" + lines);
    EXPECT_EQ(lab.fact("S2.value"), "tea");
    EXPECT_THAT(lab.broken(), Contains("later-write"));
    Lab set("topic eventual\ntype register\nflaw latest-clock\nclock S1 0 ms\n" + lines);
    EXPECT_EQ(set.fact("S2.value"), "milk") << "with clocks that agree it goes well";
    Lab well("topic eventual\ntype register\n" + lines);
    EXPECT_EQ(well.fact("S2.value"), "milk");
    EXPECT_THAT(well.broken(), IsEmpty());
}

TEST(EventualFlaws, WhatArrivesLastIsSwappedForEver) {
    Lab lab("topic eventual\ntype register\nservers 2\nflaw last-arrival");
    lab.plays("write S1 tea\nwrite S2 milk\nsync S1 S2\nsync S2 S1\nsettle");
    EXPECT_EQ(lab.fact("S1.value"), "milk");
    EXPECT_EQ(lab.fact("S2.value"), "tea");
    EXPECT_THAT(lab.broken(), Contains("merging"));
}

TEST(EventualFlaws, TwoTextsComeOutMixed) {
    const std::string lines =
        "insert S1 0 milk and honey\ninsert S2 0 salt and pepper\n"
        "sync S1 S2\nsync S2 S1\nsettle";
    Lab lab("topic eventual\ntype list\nservers 2\nflaw mixes-words\n" + lines);
    EXPECT_EQ(lab.fact("S1.value"), "milk salt and and honey pepper");
    EXPECT_EQ(lab.fact("converged"), "yes") << "they agree, on nonsense";
    EXPECT_THAT(lab.broken(), Contains("words-together"));
    Lab well("topic eventual\ntype list\nservers 2\n" + lines);
    EXPECT_EQ(well.fact("S1.value"), "milk and honey salt and pepper");
    EXPECT_THAT(well.broken(), IsEmpty());
}

}  // namespace
}  // namespace lockstep::eventual
