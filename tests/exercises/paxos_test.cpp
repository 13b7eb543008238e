// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "asked.h"
#include "exercises/registry.h"
#include "exercises/runs.h"

namespace lockstep::exercises::paxos_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

testing::AskedSheet ask(const std::string& header, const std::string& kind,
                        const std::string& exercise, const std::string& outcome) {
    return testing::askSheet("topic paxos\n" + header, "",
                             "kind: " + kind + "\nexercise: " + exercise, outcome);
}

Values answersOf(const Sheet& sheet) {
    Values answers;
    for (const Item& item : sheet.items)
        if (!item.isGiven) answers.push_back(item.answer);
    return answers;
}

void expectOneMistake(const Sheet& sheet, const Values& blanks, std::size_t follows,
                      const char* title) {
    Values values;
    std::size_t next = 0;
    for (const Item& item : sheet.items)
        values.push_back(item.isGiven ? "" : blanks.at(next++));
    const Check result = check(sheet, values);
    EXPECT_EQ(result.count(Verdict::mistake), 1U);
    EXPECT_EQ(result.count(Verdict::follows), follows);
    EXPECT_THAT(result.explanation.title, HasSubstr(title));
}

constexpr const char* requests =
    "send accept 2.P1=x A1\nsend accept 1.P2=y A1\nsettle\ncrash A1\nrestart A1";

TEST(PaxosExercises, ATraceCarriesAWrongPromiseForward) {
    const auto asked = ask("", "fill", "trace A1", requests);
    ASSERT_TRUE(asked.sheet) << asked.error;
    EXPECT_THAT(answersOf(*asked.sheet),
                ElementsAre("2.P1", "x (2.P1)", "2.P1", "x (2.P1)", "2.P1", "x (2.P1)"));
    expectOneMistake(*asked.sheet, {"none", "x (2.P1)", "1.P2", "y (1.P2)", "1.P2", "y (1.P2)"}, 4,
                     "also promising");
}

TEST(PaxosExercises, GrantsFollowTheStudentsOwnPromise) {
    const auto asked = ask("together on", "mark", "granted", requests);
    ASSERT_TRUE(asked.sheet) << asked.error;
    EXPECT_THAT(answersOf(*asked.sheet), ElementsAre("yes", "no"));
    expectOneMistake(*asked.sheet, {"no", "yes"}, 1, "Only the promise");
}

constexpr const char* tie = "given A1 accepted=1.P1=x\ngiven A2 accepted=1.P2=y";

TEST(PaxosExercises, APromiseClosesOnlyTheLowerCellsOfItsRow) {
    const auto asked = ask(tie, "mark", "closed", "send prepare 1.P2 A3\nsettle");
    ASSERT_TRUE(asked.sheet) << asked.error;
    EXPECT_THAT(answersOf(*asked.sheet), ElementsAre("no", "yes", "yes", "no"));
    EXPECT_EQ(asked.sheet->items[2].anchor, "vote/A3/1.P1");
    EXPECT_EQ(asked.sheet->note, "Promised so far: ballot 1 (A1), ballot 2 (A2).");
    expectOneMistake(*asked.sheet, {"yes", "yes", "yes", "no"}, 0, "higher ballots open");
    expectOneMistake(*asked.sheet, {"no", "no", "yes", "no"}, 0, "A vote also closes");
    expectOneMistake(*asked.sheet, {"no", "yes", "yes", "yes"}, 0, "its own ballot");
}

TEST(PaxosExercises, ABallotCanWinUntilTooManyOfItsCellsAreClosed) {
    const auto open = ask(tie, "mark", "possible", "crash A3");
    ASSERT_TRUE(open.sheet) << open.error;
    EXPECT_THAT(answersOf(*open.sheet), ElementsAre("yes", "yes"));
    const auto closed = ask(tie, "mark", "possible", "send prepare 1.P2 A3\nsettle");
    ASSERT_TRUE(closed.sheet) << closed.error;
    expectOneMistake(*closed.sheet, {"yes", "yes"}, 0, "Too many cells");
}

TEST(PaxosExercises, AProposalFollowsTheHighestVoteThatItsQuorumReports) {
    const auto without = [](const std::string& acceptor) {
        return ask(tie, "fill", "proposal P2",
                   "propose P2 z\ndrop prepare P2->" + acceptor + "\nsettle");
    };
    const auto both = without("A3");
    ASSERT_TRUE(both.sheet) << both.error;
    EXPECT_THAT(answersOf(*both.sheet), ElementsAre("y"));
    expectOneMistake(*both.sheet, {"x"}, 0, "Compare the ballots");
    expectOneMistake(*both.sheet, {"z"}, 0, "may be chosen");
    const auto one = without("A2");
    ASSERT_TRUE(one.sheet) << one.error;
    expectOneMistake(*one.sheet, {"y"}, 0, "not reported");
    EXPECT_THAT(ask(tie, "fill", "proposal P2", "crash A3").error, HasSubstr("promises"));
}

TEST(PaxosExercises, EachQuorumHasItsOwnValue) {
    const auto asked = ask("given A1 accepted=1.P1=x\ngiven A2 accepted=1.P2=y\nlabel x Ann",
                           "fill", "values z", "propose P1 z\nsettle");
    ASSERT_TRUE(asked.sheet) << asked.error;
    EXPECT_THAT(answersOf(*asked.sheet), ElementsAre("y", "Ann", "y"));
    expectOneMistake(*asked.sheet, {"Ann", "Ann", "y"}, 0, "Compare the ballots");
    std::vector<std::string> labels;
    for (const auto& [label, value, isPicked] :
         asked.sheet->explain(2, Values(asked.sheet->items.size(), "Ann")).lines)
        labels.push_back(label);
    EXPECT_THAT(labels, ElementsAre("A1 reports (your pick)", "A2 reports"));
}

TEST(PaxosExercises, BoardValuesHavePlainBallots) {
    const auto asked = ask("given A1 accepted=1.P1=x\ngiven A2 accepted=1.P2=y", "fill",
                           "board-values z A1+A2", "propose P1 z\nsettle");
    ASSERT_TRUE(asked.sheet) << asked.error;
    EXPECT_EQ(asked.sheet->items[1].answer, "y in 2");
    EXPECT_THAT(answersOf(*asked.sheet), ElementsAre("y"));
}

TEST(PaxosExercises, ChosenSlotsNeedOneBallot) {
    const auto asked =
        ask("multi on\ngiven A1 accepted.1..2=1.P1=a\ngiven A2 accepted.1=1.P2=a accepted.2=1.P1=a",
            "mark", "chosen", "crash P1");
    ASSERT_TRUE(asked.sheet) << asked.error;
    expectOneMistake(*asked.sheet, {"yes", "yes"}, 0, "do not add up");
}

TEST(PaxosExercises, ACommandInAGapIsOneMistake) {
    const auto asked =
        ask("multi on\ngiven A1 accepted.2=1.P1=a", "fill", "log P2", "propose P2 w\nsettle");
    ASSERT_TRUE(asked.sheet) << asked.error;
    EXPECT_THAT(answersOf(*asked.sheet), ElementsAre("no-op", "a", "w", "none"));
    expectOneMistake(*asked.sheet, {"w", "a", "none", "none"}, 1, "gap");
}

TEST(PaxosExercises, AWrongDelayIsOneMistake) {
    const auto asked = ask("multi on\nmembers 1\nalpha 2", "fill", "members",
                           "propose P1 A2\npropose P1 A3\nsettle");
    ASSERT_TRUE(asked.sheet) << asked.error;
    Values early{"A1", "A2", "A3"};
    early.resize(8, "unknown");
    expectOneMistake(*asked.sheet, early, 2, "slots back");
}

TEST(PaxosExercises, UnsuitableRunsAreErrors) {
    for (const char* exercise : {"trace", "trace P1", "trace A2", "values", "values z A1", "log P1",
                                 "members", "node A1", "node L1"})
        EXPECT_NE(ask("", "fill", exercise, requests).error, "") << exercise;
}

TEST(PaxosExercises, InvalidDecisionsAreRefused) {
    const testing::Lab lab("topic paxos\npropose P1 x");
    EXPECT_EQ(lab.refusal("decide A1 1 promised=1.P1 reply=promise"), "");
    for (const std::string rest :
         {"A1 1", "A1 2 reply=reject", "A1 0 reply=reject", "A1 1 reply=accepted",
          "A1 1 promised=1.P9", "A1 1 next=wait", "L1 0 next=wait", "P2 0 next=prepare",
          "P1 0 counted=A7", "P1 0 round=0"})
        EXPECT_NE(lab.refusal("decide " + rest), "") << rest;
}

struct TypicalMistake {
    std::string_view rule;
    std::string_view item;
    std::size_t option;
    const char* harm;
};

constexpr TypicalMistake typicalMistakes[] = {
    {"promise", "promised", 0, "Two values"},
    {"accept", "accepted", 0, "Two values"},
    {"reject-prepare", "promised", 1, "Two values"},
    {"reject-accept", "reply", 0, "Two values"},
    {"report", "reply", 0, "Two values"},
    {"replace", "accepted", 0, "Two values"},
    {"accept-higher", "promised", 0, "Two values"},
    {"repeat", "promised", 1, ""},
    {"restart", "promised", 1, "Two values"},
    {"own-value", "next", 0, "progress"},
    {"wait", "next", 1, "Two values"},
    {"not-chosen", "next", 1, "told its client"},
    {"adopt", "next", 1, "Two values"},
    {"highest", "next", 1, "Two values"},
    {"abandon", "highest", 0, "progress"},
    {"retry", "next", 1, "Two values"},
    {"duplicate", "next", 1, "Two values"},
    {"old-promise", "next", 1, "Two values"},
    {"old-accepted", "next", 1, "told its client"},
    {"old-reject", "next", 1, "progress"},
    {"late-promise", "next", 1, "Two values"},
};

void expectHarm(const Round& round, const TypicalMistake& mistake) {
    const auto asked = testing::askSheet(round.header, round.setup,
                                         "kind: fill\nexercise: " + round.exercise, round.outcome);
    ASSERT_TRUE(asked.sheet) << asked.error;
    const auto copy = [&] { return copyRun(*asked.run, asked.run->step()); };
    Values values;
    for (const Item& item : asked.sheet->items)
        values.push_back(item.id == mistake.item ? item.options.at(mistake.option).value
                                                 : item.answer);
    const Consequence result = asked.sheet->consequence(*copy(), values, testing::catalog());
    SCOPED_TRACE(std::string(mistake.rule) + '\n' + round.setup + result.script);
    EXPECT_TRUE(result.isHarmful);
    EXPECT_THAT(result.summary, HasSubstr(mistake.harm));
    const auto run = copy();
    ASSERT_TRUE(runCommands(result.script, *run));
    EXPECT_EQ(run->brokenSoFar() == 0, std::string_view(mistake.harm) == "progress");
}

TEST(PaxosExercises, TypicalMistakesDoRealHarm) {
    Random random(52);
    for (const Role& role : allExercises().roles) {
        if (std::string_view(role.topic) != "paxos") continue;
        for (std::size_t rule = 0; rule < role.rules.size(); ++rule) {
            for (const TypicalMistake& mistake : typicalMistakes) {
                for (int i = 0; i < 5 && mistake.rule == role.rules[rule].id; ++i)
                    expectHarm(role.generate(rule, random, testing::catalog()).value(), mistake);
            }
        }
    }
}

TEST(PaxosExercises, ADefensibleAnswerIsRuledOutOnScreenOrNotOffered) {
    const auto node = [](const std::string& setup, const char* name, const char* outcome) {
        return testing::askSheet("topic paxos",
                                 "propose P1 x\npropose P2 y\ndeliver prepare P2->A1\n" + setup,
                                 std::string("kind: fill\nexercise: node ") + name, outcome);
    };
    const auto repeat =
        node("duplicate prepare P2->A2\ndeliver prepare P2->A2", "A2", "deliver prepare P2->A2");
    const auto rejection = node("deliver prepare P1->A1", "P1", "deliver nack A1->P1");
    for (const auto& asked : {repeat, rejection}) {
        ASSERT_TRUE(asked.sheet) << asked.error;
        EXPECT_NE(asked.sheet->note, "");
    }
    // 2.P2 would beat the promise of 2.P1.
    const auto retry = node(
        "prepare P1\ndrop prepare P1->A2\ndeliver prepare P1->A2\n"
        "deliver prepare P2->A2\ndeliver nack A2->P2",
        "P2", "prepare P2");
    ASSERT_TRUE(retry.sheet) << retry.error;
    EXPECT_EQ(retry.sheet->items[0].answer, "3.P2");
    for (const Option& option : retry.sheet->items[0].options)
        EXPECT_NE(option.value, "2.P2");
}

}  // namespace
}  // namespace lockstep::exercises::paxos_test
