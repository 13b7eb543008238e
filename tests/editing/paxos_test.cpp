// SPDX-License-Identifier: GPL-3.0-or-later
// Paxos in Set up, used through the controllers.
#include <gmock/gmock.h>

#include "driver.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

void pickInCell(Driver& user, const std::string& cell, const std::string& value) {
    user.click(cell);
    user.press(value);
}

session::ReachAnswer askIfReachable(Driver& user) {
    if (const auto question = user.setUp.ask())
        user.setUp.finishSearch(session::answerReach(*question, user.run.catalog(),
                                                     [](const std::string&) { return true; }));
    return user.setUp.view().answer.value_or(session::ReachAnswer{});
}

TEST(PaxosSetUp, ADuelNeedsOnlyTheMouse) {
    Driver user("topic paxos");
    user.openSetUp();
    pickInCell(user, "value/A1/1", "x");
    pickInCell(user, "value/A3/1", "y");
    pickInCell(user, "promised/A1", "3.P1");
    pickInCell(user, "promised/A2", "3.P1");
    EXPECT_EQ(user.fact("A1.accepted"), "1.P1=x");
    EXPECT_EQ(user.fact("A3.accepted"), "2.P2=y");
    EXPECT_EQ(user.textOf("chosen/1"), "none");
    EXPECT_EQ(user.setUp.view().problems, 0U);

    Driver later(user.header() + "crash A1\npropose P2 z\nsettle");
    EXPECT_EQ(later.fact("A2.accepted"), "3.P2=y");
    EXPECT_EQ(later.fact("L1.learned"), "y");
}

TEST(PaxosSetUp, ExplainsAndFixesAValueThatIgnoresTheChosenOne) {
    Driver user("topic paxos\ngiven A1 accepted=1.P1=x\ngiven A2 accepted=1.P1=x");
    user.openSetUp();
    EXPECT_EQ(user.textOf("chosen/1"), "x");
    pickInCell(user, "value/A3/1", "y");
    EXPECT_THAT(user.textOf("problem"), HasSubstr("had to adopt x"));
    user.click("problem/fix");
    EXPECT_EQ(user.fact("A3.accepted"), "2.P2=x");
    EXPECT_FALSE(user.has("problem"));
}

TEST(PaxosSetUp, WarnsOfPromisesThatWouldLetALowerBallotWin) {
    Driver user("topic paxos\ngiven A1 accepted=none\ngiven A3 accepted=2.P2=y");
    const std::string run = "crash A3\npropose P1 x\nsettle";
    user.openSetUp();
    EXPECT_EQ(Driver(user.header() + run).fact("broken"), "chosen-stays");
    EXPECT_EQ(askIfReachable(user).verdict, session::ReachAnswer::Verdict::yes);
    user.click("problem/fix");
    EXPECT_FALSE(user.has("problem"));
    EXPECT_EQ(Driver(user.header() + run).fact("broken"), "none");
}

TEST(PaxosSetUp, AYesIsUnqualifiedOnceThePromisesAreRaised) {
    Driver user("topic paxos\ngiven A1 accepted=1.P1=pizza\ngiven A3 accepted=2.P2=sushi");
    user.openSetUp();
    const auto answer = askIfReachable(user);
    EXPECT_EQ(answer.verdict, session::ReachAnswer::Verdict::yes);
    EXPECT_THAT(answer.explanation, HasSubstr("must be higher than shown"));
    user.click("problem/fix");
    EXPECT_EQ(askIfReachable(user).title, "Yes, this can happen");
}

TEST(PaxosSetUp, AYesSaysWhenItNeedsHigherPromises) {
    Driver user("topic paxos\ngiven A1 accepted=1.P1=x");
    user.openSetUp();
    EXPECT_THAT(askIfReachable(user).explanation, HasSubstr("must be higher than shown"));
}

TEST(PaxosSetUp, AYesNamesTheHigherPromises) {
    Driver user(
        "topic paxos\ngiven A1 accepted=1.P1=tea\ngiven A2 accepted=2.P2=coffee\n"
        "given A3 accepted=3.P1=tea");
    user.openSetUp();
    EXPECT_THAT(askIfReachable(user).explanation,
                ::testing::EndsWith("shown. In this run, A1 has promised 3.P1."));
}

TEST(PaxosNodes, MenusUseTheLabelsOfValues) {
    const auto expectDetail = [](const std::string& script, const char* item, const char* detail) {
        Driver user("topic paxos\nlabel x Ann\nlabel y Bob\n" + script);
        user.openMenu(item);
        ASSERT_TRUE(user.diagram.form());
        EXPECT_THAT(user.diagram.form()->form.details,
                    ::testing::Contains(::testing::Pair(::testing::_, detail)));
    };
    expectDetail("given A1 accepted=1.P1=x", "server/A1", "1.P1=Ann");
    expectDetail("multi on\ngiven A1 accepted.1=1.P1=x accepted.2=1.P1=y", "server/A1",
                 "1=1.P1=Ann 2=1.P1=Bob");
}

TEST(PaxosSetUp, EditsOneSlotOfARange) {
    Driver user("topic paxos\nmulti on\ngiven A1 accepted.1..4=1.P1=a");
    user.openSetUp();
    EXPECT_EQ(user.type("ballot/A1/2", "3.2"), "");
    EXPECT_EQ(user.fact("A1.accepted"), "1=1.P1=a 2=3.P2=a 3=1.P1=a 4=1.P1=a");
    user.click("count/proposers/less");
    EXPECT_EQ(user.fact("A1.accepted"), "1=1.P1=a 3=1.P1=a 4=1.P1=a");
    pickInCell(user, "multi", "Single value");
    EXPECT_EQ(user.fact("A1.accepted"), "1.P1=a");
    EXPECT_THAT(user.type("promised/A2", "2.P2"), HasSubstr("The last proposer is P1"));
}

TEST(PaxosNodes, TheOthersKeepTheirStateWhenOneIsRemoved) {
    Driver user(
        "topic paxos\ngiven A1 accepted=1.P1=x\ngiven A3 accepted=2.P2=y\nlatency P2-A3 15 ms");
    for (const char* node : {"server/P1", "server/A2"}) {
        user.openMenu(node);
        user.press("Remove");
    }
    user.click("add-node");
    EXPECT_EQ(user.fact("A1.accepted"), "none");
    EXPECT_EQ(user.fact("A2.accepted"), "2.P1=y");
    EXPECT_EQ(user.fact("A3.accepted"), "none");
    EXPECT_EQ(user.run.timeline().setup().scenario.dials.front().value, "P1-A2 15 ms");
}

TEST(PaxosSetUp, CapturesTheCurrentStep) {
    const std::string source = "topic paxos\npropose P1 x\nsettle\ncrash A3\npropose P2 y\nsettle";
    Driver user(source);
    user.openSetUp();
    user.setUp.startFrom(1);
    const Driver original(source);
    const Driver saved(user.header());
    for (const char* fact :
         {"chosen", "A1.promised", "A3.accepted", "L1.learned", "P2.highest", "broken"})
        EXPECT_EQ(saved.fact(fact), original.fact(fact)) << fact;
}

}  // namespace
}  // namespace lockstep::testing
