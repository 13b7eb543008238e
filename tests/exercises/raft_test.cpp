// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <map>

#include "asked.h"
#include "base/text.h"
#include "exercises/registry.h"
#include "exercises/runs.h"

namespace lockstep::exercises::raft_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using Changes = std::map<std::string, std::string>;

const std::string diverged =
    "topic raft\nservers 3\ngiven S1 role=leader term=4 log=1,3,4\n"
    "given S2 term=4 log=1,2,2,2\ngiven S3 term=4 log=1,3\n";
const std::string roundTrip = "deliver append S1->S2\ndeliver append-reply S2->S1\n";

testing::AskedSheet ask(const std::string& kind, const std::string& exercise,
                        const std::string& outcome) {
    return testing::askSheet(diverged, "", "kind: " + kind + "\nexercise: " + exercise, outcome);
}

std::string answers(const testing::AskedSheet& asked) {
    if (!asked.sheet) return asked.error;
    Values values;
    for (const Item& item : asked.sheet->items)
        if (!item.isGiven) values.push_back(item.answer);
    return text::join(values, " ");
}

// The value "last" stands for an item's last option.
Values changed(const Sheet& sheet, const Changes& changes) {
    Values values = solutionOf(sheet);
    for (std::size_t at = 0; at < values.size(); ++at) {
        const auto found = changes.find(sheet.items[at].id);
        if (found == changes.end()) continue;
        values[at] = found->second == "last" ? sheet.items[at].options.back().value : found->second;
    }
    return values;
}

void expectOneMistake(const testing::AskedSheet& asked, const Changes& changes) {
    const Check result = check(*asked.sheet, changed(*asked.sheet, changes));
    EXPECT_EQ(result.count(Verdict::mistake), 1U);
    EXPECT_EQ(result.count(Verdict::follows), changes.size() - 1);
    EXPECT_NE(result.explanation.text, "");
}

TEST(RaftExercises, RepairReplacesTheConflictingSuffix) {
    const auto asked = ask("fill", "log S2", "heartbeat S1\nsettle");
    ASSERT_EQ(answers(asked), "1 3 4 none");
    expectOneMistake(asked, {{"entry2", "2"}, {"entry3", "2"}, {"entry4", "2"}});
}

TEST(RaftExercises, EachRequestAppliesToTheStudentsPreviousLog) {
    const auto asked =
        ask("fill", "appends S2", "heartbeat S1\n" + roundTrip + roundTrip + roundTrip);
    ASSERT_EQ(answers(asked), "1 2 2 2 1 2 2 2 1 3 none none");
    expectOneMistake(asked, {{"request1-entry4", "-"}, {"request2-entry4", "-"}});
}

TEST(RaftExercises, ProgressBacktracksAndThenAdvances) {
    const auto asked = ask("fill", "progress S1 S2", "heartbeat S1\nsettle");
    ASSERT_EQ(answers(asked), "false 0 3 false 0 2 true 2 3 true 3 4");
    expectOneMistake(asked, {{"match3", "3"}, {"next3", "4"}});
}

TEST(RaftExercises, OldEntriesCommitOnlyWithANewOne) {
    const std::string upToTwo = "heartbeat S1\n" + roundTrip + roundTrip + roundTrip;
    EXPECT_EQ(answers(ask("mark", "committed S1", upToTwo)), "no no no");
    EXPECT_EQ(answers(ask("mark", "committed S1", upToTwo + roundTrip)), "yes yes yes");
}

TEST(RaftExercises, ElectionsCompareLastTermsFirst) {
    EXPECT_EQ(answers(ask("mark", "votes S3", "timeout S3\nsettle")), "no yes");
    EXPECT_EQ(answers(ask("mark", "electable", "heartbeat S1")), "yes no yes");
    EXPECT_EQ(answers(ask("mark", "electable", "crash S2")), "yes no");
    EXPECT_EQ(answers(ask("fill", "states", "timeout S2\nsettle")),
              "5 none follower 5 S2 candidate 5 none follower");
}

TEST(RaftExercises, UnsuitableRunsAreExplained) {
    EXPECT_THAT(ask("fill", "log S9", "heartbeat S1").error, HasSubstr("must be a server"));
    EXPECT_THAT(ask("fill", "log S2", "heartbeat S1").error, HasSubstr("no AppendEntries"));
    EXPECT_THAT(ask("fill", "log S2 0", "heartbeat S1\nsettle").error, HasSubstr("index"));
    EXPECT_THAT(ask("mark", "committed S2", "heartbeat S1").error, HasSubstr("leader"));
    EXPECT_THAT(ask("fill", "node S1", "read S1 x").error, HasSubstr("cannot be asked"));
}

TEST(RaftExercises, DecideRefusesInvalidOptions) {
    const auto run = runScript(diverged + "heartbeat S1\n", testing::catalog());
    ASSERT_TRUE(run);
    for (const std::string options :
         {"message=2", "message=9", "term=x", "role=king", "voted=S7", "store=1",
          "message=1 store=0", "message=1 store=6", "command=x", "reply=true", "next=1", "prev=1",
          "timer=on", "to=S1"})
        EXPECT_FALSE(runCommands("decide S2 " + options, *run)) << options;
    EXPECT_TRUE(
        runCommands("decide S2 message=1 length=1 reply=true\nexpect S2.terms = 1\n"
                    "deliver append-reply S2->S1\nexpect S1.commit = 3",
                    *run));
}

class RaftRounds : public ::testing::Test {
protected:
    RaftRounds() {
        for (const Role& one : allExercises().roles)
            if (one.topic == std::string("raft")) role = one;
    }

    testing::AskedSheet generate(const std::string& id) {
        for (std::size_t rule = 0; rule < role.rules.size(); ++rule) {
            if (role.rules[rule].id != id) continue;
            if (const auto round = role.generate(rule, random, testing::catalog()))
                return testing::askSheet(round->header, round->setup,
                                         "kind: fill\nexercise: " + round->exercise,
                                         round->outcome);
        }
        return {nullptr, nullptr, "no round"};
    }

    // Returns the invariants that the student's run violates.
    static std::string playOut(const testing::AskedSheet& asked, const Values& values) {
        const auto copy = [&] { return copyRun(*asked.run, asked.run->step(), asked.run->time()); };
        const Consequence result = asked.sheet->consequence(*copy(), values, testing::catalog());
        EXPECT_FALSE(values == solutionOf(*asked.sheet) && result.isHarmful) << result.summary;
        const auto run = copy();
        EXPECT_TRUE(runCommands(result.script, *run)) << result.script;
        std::string broken;
        for (const Break& one : run->breaks())
            broken += run->topic().info().invariants[static_cast<std::size_t>(one.invariant)].id;
        return broken;
    }

    Role role{};
    Random random{7};
};

TEST_F(RaftRounds, EveryStoryPlaysAndHasCompleteReasons) {
    for (const Rule& rule : role.rules) {
        for (int round = 0; round < 16; ++round) {
            const auto asked = generate(rule.id);
            ASSERT_TRUE(asked.sheet) << rule.id << ": " << asked.error;
            EXPECT_LE(asked.sheet->items.size(), 5U);
            for (const Item& item : asked.sheet->items) {
                EXPECT_LE(item.options.size(), 4U);
                EXPECT_THAT(item.reason, Not(HasSubstr("{")));
            }
        }
    }
}

TEST_F(RaftRounds, TheCorrectDecisionIsHarmlessAndAnyOtherPlays) {
    for (const Rule& rule : role.rules) {
        SCOPED_TRACE(rule.id);
        const auto asked = generate(rule.id);
        ASSERT_TRUE(asked.sheet) << asked.error;
        EXPECT_EQ(playOut(asked, solutionOf(*asked.sheet)), "");
        Values values;
        for (const Item& item : asked.sheet->items)
            values.push_back(item.options[random.below(item.options.size())].value);
        playOut(asked, values);
    }
}

TEST_F(RaftRounds, NewerAndEqualLogsGetTheVoteUnderTheirOwnRule) {
    const std::string id = "qualified-log";
    std::size_t rule = 0;
    while (role.rules.at(rule).id != id)
        ++rule;
    for (int draw = 0; draw < 16; ++draw) {
        EXPECT_THAT(answers(generate(id)), ::testing::EndsWith("restart true"));
        const auto round = role.generate(rule, random, testing::catalog());
        EXPECT_TRUE(round && !round->otherRules.contains("reply"));
    }
}

TEST_F(RaftRounds, TypicalMistakesViolateSafety) {
    const struct {
        const char* rule;
        const char* item;
        const char* value;
        const char* invariant;
    } cases[] = {
        {"one-vote", "reply", "true", "election-safety"},
        {"await-votes", "role", "leader", "election-safety"},
        {"duplicate-vote", "role", "leader", "election-safety"},
        {"stale-vote", "role", "leader", "election-safety"},
        {"older-log", "reply", "true", "leader-completeness"},
        {"shorter-log", "reply", "true", "state-machine-safety"},
        {"old-term-entry", "commit", "last", "leader-completeness"},
        {"await-replicas", "commit", "last", "leader-completeness"},
        {"stale-reply", "commit", "last", "leader-completeness"},
        {"mismatch", "commit", "last", "state-machine-safety"},
    };
    for (const auto& one : cases) {
        for (int round = 0; round < 6; ++round) {
            const auto asked = generate(one.rule);
            ASSERT_TRUE(asked.sheet) << asked.error;
            EXPECT_THAT(playOut(asked, changed(*asked.sheet, {{one.item, one.value}})),
                        HasSubstr(one.invariant))
                << one.rule;
        }
    }
}

TEST_F(RaftRounds, AHigherTermAlwaysAsksForTheVoteAndTheReasonsFitTheRound) {
    for (const Rule& rule : role.rules) {
        for (int round = 0; round < 4; ++round) {
            SCOPED_TRACE(rule.id);
            const auto asked = generate(rule.id);
            ASSERT_TRUE(asked.sheet) << asked.error;
            const NodeView& node = asked.sheet->node;
            bool raisesTerm = false;
            bool asksVote = false;
            for (const Item& item : asked.sheet->items) {
                raisesTerm |= item.id == "term" && item.answer != node.state[0].value;
                asksVote |= item.id == "voted";
                EXPECT_THAT(item.reason, Not(HasSubstr(node.name)));
                EXPECT_THAT(item.reason, Not(HasSubstr("its winner")));
            }
            EXPECT_TRUE(asksVote || !raisesTerm);
        }
    }
}

}  // namespace
}  // namespace lockstep::exercises::raft_test
