// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "editing/driver.h"
#include "explorer/reach/given_search.h"
#include "session/run/timed_replay.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

// Operations such as "1wx1" (C1 writes x = 1), one after the other.
std::string capHistory(const std::vector<std::string>& operations) {
    std::string script = "topic cap\nmode local\nclients 4\ngiven C1 initial.x=0 initial.y=0\n";
    for (std::size_t i = 0; i < operations.size(); ++i) {
        const std::string& one = operations[i];
        script += "given C" + one.substr(0, 1) + (one[1] == 'w' ? " op=write" : " op=read") +
                  " key=" + one[2] + " value=" + one[3] + " from=" + std::to_string(4 * i) +
                  " to=" + std::to_string(4 * i + 4) + '\n';
    }
    return script;
}

std::string markedBars(Driver& user) {
    std::string bars;
    for (char bar = '1'; user.has(std::string("bar/") + bar); ++bar) {
        const auto& parts = findMark(user.figure(), std::string("bar/") + bar)->parts;
        if (parts.back().key.starts_with("offending")) bars += bar;
    }
    return bars;
}

session::ReachAnswer capAnswer(Driver& user) {
    if (const auto question = user.setUp.ask())
        user.setUp.finishSearch(session::answerReach(*question, user.run.catalog(), {}));
    return user.setUp.view().answer.value();
}

// With "x=1" for an equation that cannot break across lines.
std::string capVerdict(Driver& user) {
    std::string verdict = user.textOf("verdict");
    const std::string space = "\u00A0";
    for (auto at = verdict.find(space); at != std::string::npos; at = verdict.find(space))
        verdict.erase(at, space.size());
    return verdict;
}

TEST(CapEditor, EachNewBarOffersReadsAndWrites) {
    using drawing::Point;
    Driver user("topic cap");
    user.openSetUp();
    const Point start = user.centerOf("lane/C1");
    user.dragAlong({start - Point{240, 0}, start - Point{120, 0}});
    user.press("Write x = 1");
    user.dragAlong({start - Point{90, 0}, start});
    user.press("Read y = 0 (as the initial value)");
    user.click("append/C2");
    user.press("Write y = 1");
    user.click("append/C2");
    user.press("Read x = 0 (as the initial value)");
    EXPECT_EQ(user.fact("sequential"), "no");
    EXPECT_EQ(user.fact("causal"), "yes");
    user.click("append/C1");
    user.press("Other…");
    user.fill("Value", "a");
    ASSERT_EQ(user.submit(), "");
    user.click("append/C1");
    EXPECT_EQ(user.fact("S1.kv.x"), "b");
    user.press("Other…");
    user.press("Compare-and-set…");
    user.fill("Expected value", "a");
    ASSERT_EQ(user.submit(), "");
    EXPECT_THAT(user.header(), HasSubstr("op=cas key=x expected=a value=b"));
}

TEST(CapEditor, NamesTheContradiction) {
    const std::pair<std::vector<std::string>, std::string> cases[] = {
        {{"1wx1", "2wx2", "3rx2", "3rx1", "4rx1", "4rx2"},
         "C3 reads x=2 before C3 reads x=1, so x=2 must be written before x=1."},
        {{"1wx1", "2rx1", "2wx2", "3rx2", "3rx1"},
         "C1 writes x=1→ C2 reads x=1→ C2 writes x=2→ C3 reads x=2→ C3 reads x=1."},
        {{"1wx1", "2wy1", "1ry0", "2rx0"},
         "cycle: C1 writes x=1→ C1 reads y=0→ C2 writes y=1→ C2 reads x=0→ C1 writes x=1."},
        {{"1wx1", "2wx2", "3rx1", "3rx2", "3rx1"}, "No single order can satisfy both."},
        // Either write could be the source, so no chain is certain.
        {{"1wx1", "2wx1", "3rx1", "3rx0"}, "C3 reads x=1, then reads x=0."},
    };
    for (const auto& [operations, reason] : cases) {
        Driver user(capHistory(operations));
        user.openSetUp();
        EXPECT_THAT(capVerdict(user), HasSubstr(reason));
    }
}

TEST(CapEditor, SaysWhatAQuorumReadCanReturn) {
    Driver user(
        "topic cap\ngiven S1 kv.x=c version.x=3\ngiven S2 kv.x=b version.x=2\ngiven S3 kv.x=none");
    user.openSetUp();
    EXPECT_THAT(user.textOf("quorums"), HasSubstr("can return c or b."));
    user.click("quorums");
    user.fill("Read quorum (R)", "1");
    ASSERT_EQ(user.submit(), "");
    EXPECT_THAT(user.textOf("quorums"), HasSubstr("1 + 2 ≤ 3"));
    EXPECT_THAT(user.textOf("quorums"), HasSubstr("c or b or no value."));
}

TEST(CapEditor, TheSearchReportsProgressAndStopsAtItsLimitOrWhenCanceled) {
    Driver user(capHistory({"1wx1", "1wx2", "2rx1"}) + "servers 1");
    user.openSetUp();
    const std::string header = user.setUp.ask().value().header;
    EXPECT_TRUE(user.setUp.view().isSearching);
    int reports = 0;
    const auto cancel = [&](const std::string&) { return ++reports < 2; };
    EXPECT_EQ(reach::searchGiven(header, user.run.catalog(), cancel).stop, reach::Stop::canceled);
    EXPECT_EQ(reports, 2);
    const reach::Result result = reach::searchGiven(header, user.run.catalog(), {}, 500);
    EXPECT_EQ(result.verdict, reach::Verdict::notFound);
    EXPECT_THAT(result.explanation, HasSubstr("500 attempts"));
}

TEST(CapEditor, ADrawnStaleReadIsJudgedAndBecomesLegalOnceItOverlaps) {
    using drawing::Point;
    Driver user("topic cap\nmode local");
    user.openSetUp();
    ASSERT_EQ(user.type("initial/x", "0"), "");
    const Point first = user.centerOf("lane/C1");
    const Point second = user.centerOf("lane/C2");
    user.dragAlong({first - Point{180, 0}, first - Point{60, 0}});
    user.dragAlong({second, second + Point{120, 0}});
    user.click("bar/2");
    user.fill("Operation", "Read");
    user.fill("Value", "0");
    ASSERT_EQ(user.submit(), "");
    EXPECT_EQ(user.fact("history"), "init write x=0 ok; C1 write x=1 ok; C2 read x 0");
    EXPECT_EQ(user.fact("linearizable"), "no");
    EXPECT_EQ(markedBars(user), "12");
    user.click("model/sequential");
    EXPECT_EQ(markedBars(user), "");
    EXPECT_EQ(user.textOf("bar/2"), "read x: 0 1");

    user.dragAlong({second + Point{8, 0}, second - Point{120, 0}});
    EXPECT_EQ(user.fact("linearizable"), "yes");
    user.setUp.undo();
    user.dragTo("bar/2", first + Point{60, 0});
    EXPECT_EQ(user.fact("read-your-writes"), "no");
    user.click("bar/2");
    user.press("Delete");
    EXPECT_FALSE(user.has("bar/2"));
}

TEST(CapEditor, MarksOnlyTheOperationsThatViolateEachModel) {
    const struct {
        std::vector<std::string> operations;
        std::string model;
        std::string bars;
    } cases[] = {
        {{"1wx1", "2wx2", "3rx2", "3rx1", "4rx1", "4rx2", "1wy1"}, "sequential", "123456"},
        {{"1wx1", "2wx2", "3rx2", "3rx1", "4rx1", "4rx2"}, "causal", ""},
        {{"1wx1", "2rx1", "2wx2", "3rx2", "3rx1", "4rx1", "4rx2"}, "causal", "12345"},
        {{"1wx1", "2wy1", "3rx1", "1ry0", "2rx0"}, "sequential", "1245"},
        {{"1wx1", "3wy1", "2rx1", "2rx0"}, "monotonic-reads", "134"},
        {{"1wx1", "1wy1", "2ry1", "2rx0"}, "monotonic-writes", "1234"},
        {{"1wx1", "2rx7"}, "linearizable", "2"},
    };
    for (const auto& one : cases) {
        Driver user(capHistory(one.operations));
        user.openSetUp();
        user.click("model/" + one.model);
        EXPECT_EQ(markedBars(user), one.bars) << user.header() << user.textOf("verdict");
        EXPECT_EQ(user.fact(one.model), one.bars.empty() ? "yes" : "no");
    }
}

TEST(CapEditor, TheRunContinuesFromTheReplicasValues) {
    for (const std::string mode : {"linearizable", "quorum"}) {
        Driver user("topic cap", {385, 330});
        user.openSetUp();
        user.click("store");
        user.fill("Consistency mode", mode);
        user.fill("Read quorum (R)", "3");
        ASSERT_EQ(user.submit(), "");
        EXPECT_THAT(user.header(), HasSubstr("read-quorum 3"));
        ASSERT_EQ(user.type("value/S1/x", "New York"), "");
        ASSERT_EQ(user.type("value/S2/x", "Oslo"), "");
        ASSERT_EQ(user.type("version/S1/x", "7"), "");
        const Driver reader(user.header() + "read C1 x\nsettle");
        EXPECT_EQ(reader.fact("C1.answer"), "New York");
        EXPECT_EQ(reader.fact("linearizable"), "yes");
        EXPECT_EQ(Driver(user.header() + "write C1 x=1\nsettle").fact("S1.kv.x"), "1");
    }
}

TEST(CapEditor, RemovingAClientKeepsTheOthersOperationsAndNames) {
    Driver user(capHistory({"1wx1", "2wx2"}));
    user.openSetUp();
    ASSERT_EQ(user.type("client/C2", "Bob"), "");
    user.click("client/C1");
    user.press("Remove the client");
    EXPECT_EQ(user.textOf("client/C1"), "Bob");
    EXPECT_THAT(user.fact("history"), ::testing::EndsWith("y=0 ok; C1 write x=2 ok"));
    user.click("add-client");
    user.click("append/C4");
    EXPECT_EQ(user.fact("S1.kv.x"), "3");
}

TEST(CapEditor, CapturesTheCurrentStep) {
    const std::string script =
        "topic cap\nmode local\nwrite C1 x=1\nwrite C2 y=2\nsettle\nread C2 x\nsettle";
    Driver user(script);
    user.openSetUp();
    user.setUp.startFrom(1);
    for (const char* fact : {"history", "linearizable", "S1.kv.x", "S2.kv.x", "S2.kv.y"})
        EXPECT_EQ(user.fact(fact), Driver(script).fact(fact)) << fact;
}

TEST(CapEditor, AGivenViolationCountsOnlyWhereTheModeRulesItOut) {
    const std::string history = "given C1 value=1 from=0 to=1\ngiven C2 op=read from=1 to=2";
    EXPECT_EQ(Driver("topic cap\n" + history).fact("broken"), "linearizable");
    EXPECT_EQ(Driver("topic cap\nmode local\n" + history).fact("broken"), "none");
}

TEST(CapEditor, FindsARunWithTheDrawnHistoryOnlyIfTheStoreAllowsIt) {
    using Verdict = session::ReachAnswer::Verdict;
    const std::string inversion =
        "topic cap\ngiven C1 value=1 from=0 to=9\ngiven C2 op=read value=1 from=1 to=3\ngiven C2 "
        "op=read from=4 to=6\n";
    const std::string stale =
        "topic cap\nmode quorum\ngiven C1 value=1 from=0 to=1\ngiven C2 op=read from=1 to=2\n";
    const std::pair<std::string, Verdict> cases[] = {
        {inversion, Verdict::no},
        {inversion + "mode quorum\nclaim linearizable", Verdict::yes},
        {inversion + "flaw no-write-back on", Verdict::yes},
        {stale, Verdict::no},
        {capHistory({"1rx1", "2wx1"}), Verdict::no},
        {"topic cap\ngiven C1 op=cas value=1 to=1", Verdict::notFound},
        {stale + "read-quorum 1", Verdict::yes},
        {capHistory({"1wx1", "2wx2", "3rx2", "3rx1", "4rx1", "4rx2"}), Verdict::yes},
    };
    for (const auto& [header, verdict] : cases) {
        SCOPED_TRACE(header);
        Driver user(header);
        user.openSetUp();
        const session::ReachAnswer answer = capAnswer(user);
        EXPECT_EQ(answer.verdict, verdict);
        if (answer.script.empty()) continue;
        for (const char* fact : {"history", "linearizable", "stale"})
            EXPECT_EQ(Driver(answer.script).fact(fact), user.fact(fact));
    }
}

TEST(CapEditor, FindsARunThatEndsWithTheReplicasValues) {
    Driver user(
        "topic cap\ngiven S1 kv.x=b version.x=2\ngiven S2 kv.x=a version.x=1\ngiven S3 kv.x=none");
    user.openSetUp();
    const Driver found(capAnswer(user).script);
    for (const char* fact : {"S1.kv.x", "S2.kv.x", "S3.kv.x"})
        EXPECT_EQ(found.fact(fact), user.fact(fact));
}

TEST(CapEditor, ReportsInvalidGivenLines) {
    const Catalog catalog = allTopics();
    const auto errorOf = [&](const std::string& lines) {
        return session::replayScript("topic cap\n" + lines, catalog, std::chrono::seconds(10))
            .error.message;
    };
    EXPECT_THAT(errorOf("given S1 x=1"), HasSubstr("kv.KEY"));
    EXPECT_THAT(errorOf("given C1 value=1"), HasSubstr("from=0 to=4"));
    EXPECT_THAT(errorOf("given C1 to=1"), HasSubstr("needs a value"));
    EXPECT_THAT(errorOf("given C1 value=1 to=4\ngiven C1 value=2 from=3 to=5"),
                HasSubstr("one operation at a time"));
    EXPECT_THAT(errorOf("replicas 2\ngiven S3 kv.x=1"), HasSubstr("only a replica"));
}

}  // namespace
}  // namespace lockstep::testing
