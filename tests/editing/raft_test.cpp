// SPDX-License-Identifier: GPL-3.0-or-later
// Raft in Set up, used through the controllers.
#include <gmock/gmock.h>

#include "driver.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

std::string raftEntry(int server, std::size_t index) {
    return "entry/S" + std::to_string(server) + '/' + std::to_string(index);
}

TEST(RaftSetUp, Figure7NeedsOnlyTheMouse) {
    Driver user("topic raft");
    user.openSetUp();
    user.click("add-node");
    user.click("add-node");
    const auto append = [&](int server, std::size_t index, const std::string& terms) {
        for (const char term : terms) {
            const std::string cell = raftEntry(server, index++);
            user.click(cell);
            if (user.textOf(cell) == std::string(1, term)) continue;
            user.click(cell);
            user.press(std::string(1, term));
        }
    };
    const auto cut = [&](int server, std::size_t index, const char* button) {
        user.click(raftEntry(server, index));
        user.press(button);
    };
    append(1, 1, "1114455666");
    for (const std::string server : {"S2", "S3", "S4"}) {
        user.click("row/" + server);
        user.press("Copy S1's log to " + server);
    }
    cut(2, 10, "Delete");
    cut(3, 5, "Delete to the end");
    append(4, 11, "6");
    user.drag("row/S1", "row/S5");
    append(5, 11, "77");
    user.drag("row/S3", "row/S6");
    user.clickAt(user.centerOf(raftEntry(6, 7)));
    append(7, 1, "11122233333");
    EXPECT_EQ(user.fact("S7.term"), "3");
    user.click("role/S1");
    user.press("leader");

    int server = 0;
    for (const char* terms :
         {"1 1 1 4 4 5 5 6 6 6", "1 1 1 4 4 5 5 6 6", "1 1 1 4", "1 1 1 4 4 5 5 6 6 6 6",
          "1 1 1 4 4 5 5 6 6 6 7 7", "1 1 1 4 4 4 4", "1 1 1 2 2 2 3 3 3 3 3"})
        EXPECT_EQ(user.fact('S' + std::to_string(++server) + ".terms"), terms);
    EXPECT_EQ(user.fact("S1.term"), "8");
    EXPECT_EQ(user.fact("S1.next.S7"), "11");
    EXPECT_EQ(user.setUp.view().problems, 0U);

    Driver later(user.header() + "request S1 x=1\nrun 1 s");
    EXPECT_EQ(later.fact("S7.terms"), "1 1 1 4 4 5 5 6 6 6 8");
    EXPECT_EQ(later.fact("broken"), "none");
}

TEST(RaftSetUp, TabExtendsALogAndAnEmptyCellMovesToTheNextOne) {
    Driver user("topic raft\nservers 3\ngiven S1 log=1");
    user.openSetUp();
    user.click("entry/S1/1");
    for (const char* typed : {"1", "2", "4", "", "1", "3"}) {
        user.diagram.setField(0, typed);
        user.diagram.submitAndMove(1);
        user.figure();
    }
    EXPECT_EQ(user.fact("S1.terms"), "1 2 4");
    EXPECT_EQ(user.fact("S2.terms"), "1 3");
    user.diagram.setField(0, "0");
    EXPECT_THAT(user.submit(), HasSubstr("from 1 to"));
}

TEST(RaftSetUp, DraggingTheBarCommitsAndAFixRepairs) {
    Driver user("topic raft\nservers 3\ngiven S1 log=1,2,3\ngiven S2 log=1,1,3\nlabel S2 Oslo");
    user.openSetUp();
    EXPECT_THAT(user.textOf("problem"), HasSubstr("S1 and Oslo violate Log Matching"));
    EXPECT_NEAR(user.centerOf("problem/unequal").x, user.centerOf("entry/S1/2").x, 1);
    EXPECT_NEAR(user.centerOf("problem/equal").x, user.centerOf("entry/S1/3").x, 1);
    user.click("problem/fix");
    EXPECT_EQ(user.fact("S2.terms"), "1 2 3");
    user.dragTo("commit-bar/S1", user.centerOf("entry/S1/2") + drawing::Point{12, 0});
    EXPECT_EQ(user.fact("S1.commit"), "2");
    EXPECT_FALSE(user.has("problem"));
}

TEST(RaftSetUp, WarnsOfATermThatCouldBeWonAgain) {
    Driver user("topic raft\nservers 3\ngiven S1 log=1,2\ngiven S2 log=1");
    user.openSetUp();
    EXPECT_TRUE(user.setUp.ask()) << "the logs themselves are possible";
    user.click("problem/fix");
    EXPECT_EQ(user.fact("S2.term"), "2");
    EXPECT_FALSE(user.has("problem"));
}

TEST(RaftSetUp, APhonePagesThroughTheColumns) {
    Driver user("topic raft\ngiven S1 log=1,1,1,1,1,1,1,1,1,1,1,1", {385, 330});
    user.openSetUp();
    EXPECT_FALSE(user.has("voted/S2"));
    user.click("logs/later");
    user.click("voted/S2");
    user.press("S1");
    EXPECT_EQ(user.fact("S2.voted"), "S1");
    EXPECT_EQ(user.fact("S2.term"), "1");
}

TEST(RaftSetUp, CapturesTheCurrentStep) {
    const std::string source =
        "topic raft\nservers 3\ntimeout S2\nsettle\ncrash S3\nrequest S2 x=7\nsettle\n";
    Driver user(source + "snapshot S2");
    user.openSetUp();
    user.setUp.startFrom(1);
    const Driver original(source);
    const Driver saved(user.header());
    for (const char* fact : {"leaders", "S3.role", "S1.voted", "S2.log", "S2.kv.x", "S2.next.S3",
                             "S2.match.S1", "broken"})
        EXPECT_EQ(saved.fact(fact), original.fact(fact)) << fact;
}

TEST(RaftSetUp, AsksOnlyAboutWhatWasSet) {
    Driver user("topic raft\nservers 3\ngiven S1 log=1,2 commit=1\ngiven S2 log=1 term=3");
    user.openSetUp();
    EXPECT_EQ(user.setUp.ask().value().expression,
              "S1.terms = \"1 2\" and S1.commit = 1 and S2.terms = \"1\" and S2.term = 3 and "
              "S3.terms = none");
}

}  // namespace
}  // namespace lockstep::testing
