// SPDX-License-Identifier: GPL-3.0-or-later
// `check` verifies a script's notes against its run, and `run --cues` prints its cues.
#include <gmock/gmock.h>

#include <algorithm>

#include "cli/process.h"

namespace lockstep::testing {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

// The lines after it start at line 4.
const std::string electedLeader = "topic raft\ntimeout S1\nsettle\n";

Ended checkNotes(const std::string& lines) {
    const Folder folder;
    return lockstep({"check", folder.write("a.lockstep", electedLeader + lines)});
}

TEST(CheckNotes, AcceptsAScenarioThatIsTrue) {
    const Ended ended = checkNotes(
        "note \"S1 leads.\" at S1 while \"leaders = S1\" offer \"Crash S1\"\nrun 200 ms\ncrash S1\n"
        "note \"Nobody leads.\" while \"leaders = none\"\nrun until leaders != none\n"
        "note \"Or S2 fails.\" beside other try Twice \"restart S1\" \"crash S1\"\n"
        "go 0\nbranch other\ncrash S2\nnote \"Again.\" over beside main\n");
    EXPECT_EQ(ended.errors, "");
    EXPECT_EQ(ended.output, "1 script checked, no errors found\n");
}

TEST(CheckNotes, ReportsEachErrorOnOneLine) {
    std::string words;
    for (int i = 0; i < 25; ++i)
        words += "word ";
    for (const auto& [lines, error] : std::vector<std::pair<std::string, std::string>>{
             {"note \"A.\" at S9", "the diagram has no item 'S9' at this note; use "},
             {"note \"A.\" while \"leaders = S2\"", "does not hold at step"},
             {"note \"A.\" while \"S1.rol = leader\"", "in while: "},
             {"note \"A.\" while \"messages = none\"\nrun 200 ms\nnote B", "does not hold at step"},
             {"note \"A.\" offer Go\nrun 1 s\nnote B\ncrash S1", "no action follows this offer"},
             {"note \"A.\" offer Go", "no action follows this offer"},
             {"note \"A.\" try A \"crash S2\" \"crash S2\"", "try 'crash S2' is not possible here"},
             {"note \"A.\" hide terms", "unknown notation 'terms'"},
             {"note \"A.\" beside main", "beside needs another branch"},
             {"note \"" + words + "\" at S1", "the note has 25 words"},
             {"expect leaders = S2", "failed"}}) {
        const Ended ended = checkNotes(lines + '\n');
        EXPECT_EQ(ended.status, 1) << lines;
        EXPECT_THAT(ended.errors, HasSubstr("a.lockstep:4:1: ")) << lines;
        EXPECT_THAT(ended.errors, HasSubstr(error));
        EXPECT_EQ(std::ranges::count(ended.errors, '\n'), 1) << ended.errors;
    }
    EXPECT_EQ(checkNotes("note \"" + words + "\"\n").status, 0) << "it has no options";
    EXPECT_EQ(lockstep({"check", "missing.lockstep"}).status, 2);
}

TEST(CheckNotes, CoversASandboxFilesScenariosAndTheLessonsOfItsRules) {
    const Folder folder;
    std::filesystem::create_directory(folder.path("raft"));
    const std::string file = folder.write("raft/sandbox.yaml", R"(scenarios:
  - name: A
    description: B.
    panels: [cluster]
    script: |
      topic raft
      note "Look." at S9
rules:
  - title: C
    lesson: raft/electoin
    lines:
      - text: vote
)");
    const Ended ended = lockstep({"check", file});
    EXPECT_EQ(ended.status, 1);
    EXPECT_THAT(ended.errors, HasSubstr("sandbox.yaml:7:7: the diagram has no item 'S9'"));
    EXPECT_THAT(ended.errors, ContainsRegex("sandbox.yaml:10:13: unknown lesson .*raft/election"));
}

TEST(RunCues, PrintsOneRowForEachCueOfEachBranch) {
    const Ended automatic = lockstep({"run", "--cues", "-"}, electedLeader);
    EXPECT_EQ(automatic.status, 0);
    EXPECT_THAT(automatic.output, ContainsRegex("^ +Step +Time +Source +Subject +Sentence\n"));
    EXPECT_THAT(automatic.output, ContainsRegex(" S1 +[^\n]*leader"));

    const Ended authored = lockstep(
        {"run", "--cues", "-"},
        "topic raft\nnote \"A **term**.\" at S2\ntimeout S1\nsettle\nnote B.\ngo 0\nbranch other\n"
        "note \"C.\" over\nexpect leaders = S1\n");
    EXPECT_EQ(authored.status, 1);
    EXPECT_THAT(authored.output, ContainsRegex("note +S2 +A term.\n[^\n]*B.\n\nBranch: other\n"
                                               "[^\n]*\n[^\n]*C.\n$"));
    EXPECT_THAT(authored.output, Not(HasSubstr("event")));
    EXPECT_EQ(lockstep({"run", "--cues", "--json", "-"}, electedLeader).status, 2);
}

}  // namespace
}  // namespace lockstep::testing
