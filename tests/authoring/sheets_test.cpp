// SPDX-License-Identifier: GPL-3.0-or-later
#include <set>

#include "fixture.h"

namespace lockstep::testing {
namespace {

TEST_F(Authoring, EveryProposedSheetIsAValidQuestion) {
    const std::vector<std::vector<std::string>> runs{
        {"raft", "servers 3\ntimeout S1\nsettle\n", "request S1 x=1\nsettle\n"},
        {"paxos", "", "propose P1 x\nsettle\n"},
        {"balance", "", "burst 4\n"},
        {"eventual", "servers A B\n", "increment A 2\n"},
        {"queue", "", "publish\npublish\n"}};
    std::set<std::string> kinds;
    for (const auto& parts : runs) {
        const std::string start = "topic " + parts[0] + '\n' + parts[1];
        Document document = newLecture(parts[0]);
        capture(document, *run(start));
        const auto proposals = document.proposals(authoring::pathOf(*run(start + parts[2])), true);
        EXPECT_FALSE(proposals.empty()) << start;
        for (const authoring::Proposal& proposal : proposals) {
            ASSERT_EQ(document.addQuestion(proposal), "") << proposal.sheetFields;
            EXPECT_EQ(errorsIn(document), "");
            const auto question = document.stop(0).questions.at(0);
            EXPECT_EQ(solutionOf(*question.sheet), solutionOf(*proposal.sheet));
            kinds.insert(wordOf(question.kind) + proposal.sheetFields.front());
            document.undo();
        }
    }
    EXPECT_EQ(kinds.size(), 4U) << "fill and mark, each from an exercise and from items";
}

TEST_F(Authoring, AnyBlankButTheLastCanBeGiven) {
    const std::string start = "topic eventual\nservers A B\n";
    Document document = newLecture("eventual");
    capture(document, *run(start));
    const auto future = authoring::pathOf(*run(start + "increment A 2\n"));
    ASSERT_EQ(document.addQuestion(document.proposals(future, true).at(0)), "");
    const std::string before = document.bytes();
    EXPECT_EQ(document.setGiven(0, 0, true), "");
    EXPECT_TRUE(document.stop(0).questions[0].sheet->items[0].isGiven);
    EXPECT_NE(document.setGiven(0, 1, true), "");
    EXPECT_EQ(document.setGiven(0, 0, false), "");
    EXPECT_EQ(document.bytes(), before);
}

TEST_F(Authoring, FieldsWithoutAControlSurviveEditing) {
    const std::string kept = "distractors: |\n  crash S2\nexplain: A crashed server cannot lead.\n";
    Document document = open(replaced(handWritten, "kind: one\n", "kind: one\nshuffle: no\n") +
                             "\n```goal\ntext: Stop the leader.\nwhen: leaders = none\nhints: "
                             "[Crash it.]\nsolution: crash S1\n" +
                             kept + "```\n");
    document.select(1);
    EXPECT_EQ(document.setQuestionText({}, "Who wins?"), "");
    EXPECT_EQ(document.addWrongChoice(0), "");
    document.select(2);
    EXPECT_EQ(document.duplicateStop(), "");
    EXPECT_EQ(countOf(document.bytes(), "shuffle: no\n"), 1U);
    EXPECT_EQ(countOf(document.bytes(), kept), 2U);
}

}  // namespace
}  // namespace lockstep::testing
