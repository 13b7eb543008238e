// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/reach/search.h"

#include <gmock/gmock.h>

#include "reach/paper_states.h"
#include "script/player.h"
#include "script/reader.h"

namespace lockstep::reach {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class Reach : public ::testing::Test {
protected:
    // Limited by states, so that a slow machine gives the same answers.
    Result ask(const std::string& start, const std::string& target, std::uint64_t states = 500) {
        return search(start, target, catalog, {.seconds = 1000, .states = states});
    }

    Result expectRun(const std::string& start, const std::string& target) {
        SCOPED_TRACE(start + '\n' + target);
        Result result = ask(start, target, 60'000);
        EXPECT_EQ(result.verdict, Verdict::yes) << result.explanation;
        if (result.verdict != Verdict::yes) return result;
        EXPECT_TRUE(result.script.starts_with(start));
        EXPECT_TRUE(result.script.ends_with("\nexpect " + target + '\n'));
        std::vector<Fault> errors;
        const auto parsed = script::readScript(result.script, catalog, errors).value();
        script::Listener silent;
        EXPECT_EQ(script::Player(*script::open(parsed), silent).play(parsed.commands),
                  script::Outcome::done);
        return result;
    }

    std::string invariantAgainst(const std::string& start, const std::string& target) {
        const Result result = ask(start, target);
        return result.verdict == Verdict::no && result.invariant ? result.invariant->id : "none";
    }

    Catalog catalog = allTopics();
    std::string three = "topic raft\nservers 3\n";
    std::string mismatch = "S1.terms = 1 3 and S2.terms = 2 3";
    std::string twoLeaders = "S1.role = leader and S2.role = leader and S1.term = S2.term";
};

TEST_F(Reach, FindsTheFiguresOfTheRaftPaper) {
    for (const testing::PaperState& state : testing::paperStates) {
        const Result result = expectRun(state.header, state.expression);
        EXPECT_LT(result.states, 1000U) << state.name;
        EXPECT_LT(result.steps, 400U) << state.name;
        EXPECT_THAT(result.script, HasSubstr("\nnote "));
        EXPECT_THAT(result.script, Not(HasSubstr("batch")));
    }
}

TEST_F(Reach, RespectsRaftSettings) {
    const testing::PaperState& state = testing::paperStates[4];
    for (const char* setting : {"noop on", "batch 4", "backup fast", "prevote on", "sticky on",
                                "reads lease", "check-quorum on", "loss 30 %"})
        expectRun(state.header + std::string(setting), state.expression);
}

TEST_F(Reach, TakesAnyExpression) {
    for (const char* target :
         {"count(S*.role = leader) = 2", "count(S*.commit >= 4) = 3 and same(S*.log)",
          "not (S1.term < 7 or S1.role != candidate)", "S1.term > S2.term and S2.role = leader",
          "S2.terms contains 3 and S2.terms contains 5", "S2.log = 1:1=a:7 2:3=noop 3:3=b:8",
          "S1.terms = 1 1 2 and S1.term = 3 and S1.next.S2 = 1 and S1.match.S3 = 3",
          "S1.snapshot = 2:1 and S1.terms = 2", "S3.kv.color = red", "time >= 2 s",
          "S1.kv.x = a and S2.kv.x = b and S3.kv.x = c", "S2.match.S1 >= 3", "S1.config = S1 S2",
          "partition = S1 | S2 S3"})
        expectRun(three, target);
    expectRun(three, mismatch + " or S3.terms = 2 2");
}

TEST_F(Reach, ContinuesAScript) {
    for (const char* start : {"timeout S1\nsettle\nrequest S1 x=9\ncrash S3\npartition S1 | S2\n",
                              "given S1 term=2 log=1\n", "timeout S1\nsettle\nback 2\n"})
        expectRun(three + start, "S3.terms = 1 4 and S3.commit = 2");
    EXPECT_EQ(expectRun(three, "leaders = none").steps, 0U);
}

// With one entry per request, the leader must commit index 2 before it sends index 3.
TEST_F(Reach, ChangesTheBatchSizeOnlyIfTheScriptLeavesItOpen) {
    const std::string target =
        "count(S*.terms = 1 1 1) = 3 and leaders = S1 and count(S*.term = 1) = 3 and S1.commit = 1";
    EXPECT_THAT(expectRun(three, target).explanation, HasSubstr("batch"));
    EXPECT_EQ(ask(three + "batch 1\n", target, 20'000).verdict, Verdict::notFound);
}

TEST_F(Reach, NamesTheInvariantThatExcludesAState) {
    EXPECT_EQ(invariantAgainst(three, mismatch), "log-matching");
    EXPECT_EQ(invariantAgainst(three, "S1.log = 1:1=x:1 and S2.log = 1:1=x:2"), "log-matching");
    EXPECT_EQ(ask(three, "S1.terms = 3 3 and S2.terms = 3 4 and S3.terms = 3 5").verdict,
              Verdict::no);
    EXPECT_EQ(invariantAgainst("topic paxos", "count(A*.accepted = 1.P1=x) = 2 and chosen = y"),
              "agreement");
    EXPECT_EQ(invariantAgainst(three, twoLeaders), "election-safety");
    EXPECT_EQ(invariantAgainst(three, "count(S*.role = leader) > 1 and same(S*.term)"),
              "election-safety");
    EXPECT_EQ(invariantAgainst("topic paxos", "A1.accepted = 1.P1=x and A2.accepted = 1.P1=y"),
              "agreement");
    EXPECT_EQ(invariantAgainst("topic paxos", "chosen = x and L1.learned = y"), "agreement");
    EXPECT_EQ(ask(three, "S1.term = 2 and S1.term > 4").verdict, Verdict::no);
}

TEST_F(Reach, FindsASplitVote) {
    EXPECT_LT(
        expectRun("topic raft", "S1.votes = S1 S2 and S3.votes = S3 S4 and same(S*.term)").states,
        1000U);
}

TEST_F(Reach, RulesOutStatesByCountingQuorums) {
    EXPECT_EQ(invariantAgainst(three, "count(S*.role = leader) = 3"), "election-safety");
    EXPECT_EQ(invariantAgainst(three, "S1.commit = 2 and S2.terms = 1 and S3.terms = 1"),
              "leader-completeness");
    const std::string duel = "A1.accepted = 1.P1=x and A2.accepted = 2.P2=y and ";
    for (const char* rest : {"A3.accepted = 3.P1=z", "chosen = x"})
        EXPECT_EQ(invariantAgainst("topic paxos", duel + rest), "chosen-stays") << rest;
    expectRun("topic paxos", duel + "chosen = y");
    expectRun("topic paxos\nacceptors 5", duel + "A3.accepted = 3.P1=z");
    EXPECT_EQ(invariantAgainst("topic paxos", "chosen = none and L1.learned = x"), "learns-chosen");
    EXPECT_EQ(invariantAgainst("topic paxos",
                               "count(P*.phase = done) = 2 and P1.value = x and P2.value = y"),
              "agreement");
}

TEST_F(Reach, RulesOutWhatCannotFollowTheStartingState) {
    const std::string logs = three + "given S1 log=1,2\ngiven S2 log=\"1 2\"\ngiven S3 log=1";
    for (const char* target : {"S3.role = leader and S3.terms = 1", "S1.terms = 1 3"})
        EXPECT_EQ(invariantAgainst(logs, target), "leader-completeness") << target;
    EXPECT_EQ(invariantAgainst(logs, twoLeaders), "election-safety");
    expectRun(logs + ",3", "S1.terms = 1 3");
    const std::string oneVote = "topic paxos\ngiven A1 accepted=1.P1=x\n";
    expectRun(oneVote, "chosen = y");
    EXPECT_EQ(invariantAgainst(oneVote + "given A2 accepted=1.P1=x", "chosen = y"), "agreement");
    EXPECT_EQ(invariantAgainst("topic paxos\npropose P1 x\nsettle", "L1.learned = y"), "agreement");
}

TEST_F(Reach, ExplainsNotationInsteadOfSearching) {
    const Result log = ask(three, "S1.log = 1 1 2");
    EXPECT_EQ(log.verdict, Verdict::notFound);
    EXPECT_THAT(log.explanation, HasSubstr("S1.terms"));
    EXPECT_THAT(ask("topic paxos", "A1.promised = 5").explanation, HasSubstr("2.P1"));
    expectRun(three, "S1.log = 1 or S1.term = 1");
}

TEST_F(Reach, DoesNotSayNoWhereTheInvariantsNeedNotHold) {
    for (const char* start : {"flaw skips-consistency-check", "given S1 log=1,3\ngiven S3 log=2,3",
                              "crash S1\nrestart S1 empty", "timeout S1\nflaw half-quorum on"})
        EXPECT_NE(ask(three + start, mismatch).verdict, Verdict::no) << start;
    expectRun(three, "S1.terms = 3 4 and S2.terms = 3 4 and S3.terms = 3 5");
    expectRun("topic paxos", R"(chosen = "New York" and L1.learned = "New York")");
    expectRun(three, "S1.terms = none and S1.commit != 0");
    expectRun(three + "flaw forgets-vote", twoLeaders);
    expectRun(three + "flaw half-quorum", "broken contains election-safety");
    expectRun("topic paxos\nflaw ignores-promises", "chosen = x y");
    expectRun("topic paxos\nflaw accepts-below-promise", "broken contains agreement");
}

TEST_F(Reach, PlansPaxosBallotsWithoutForgingMessages) {
    EXPECT_THAT(expectRun("topic paxos\nacceptors 5",
                          "A1.accepted = 1.P1=x and A2.accepted = 2.P2=y and A3.accepted = 5.P1=x "
                          "and A4.promised = 6.P2 and A5.accepted = none")
                    .script,
                Not(HasSubstr("\nsend ")));
    expectRun("topic paxos", "L1.learned = tea and P2.phase = done");
    expectRun("topic paxos\nmulti on",
              "A1.accepted = 1=1.P1=a 3=1.P1=c and A2.accepted.2 = 2.P2=noop and L1.learned.1 = a");
}

TEST_F(Reach, SearchesOtherTopics) {
    expectRun("topic breaker", "state = half-open and rejected = 3 and openings = 2");
    expectRun("topic balance\nservers 3", "active.S1 = 4 and active.S2 = 0 and active.S3 = 2");
    expectRun("topic clocks\nservers A B C", "A.vector = 4 2 3 and B.vector = 1 3 0");
    expectRun("topic cap", "S1.kv.cart = milk and S2.kv.cart = eggs");
}

TEST_F(Reach, ReportsTheLimitThatEndedTheSearch) {
    const std::string target = "S1.term = 4000000000";
    const Result limited = ask(three, target, 200);
    EXPECT_EQ(limited.verdict, Verdict::notFound);
    EXPECT_EQ(limited.stop, Stop::states);
    EXPECT_EQ(limited.states, 200U);
    const Result canceled = reach::search(three, target, catalog, {}, [](auto&) { return false; });
    EXPECT_EQ(canceled.verdict, Verdict::notFound);
    EXPECT_EQ(canceled.stop, Stop::canceled);
    EXPECT_EQ(search(three, "S1.commit = 3", catalog, {.states = 500, .steps = 5}).verdict,
              Verdict::notFound);
}

}  // namespace
}  // namespace lockstep::reach
