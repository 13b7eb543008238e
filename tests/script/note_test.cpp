// SPDX-License-Identifier: GPL-3.0-or-later
// A note's options: reading them, their errors, and saving them with a run.
#include <gmock/gmock.h>

#include "script/lab.h"
#include "script/recording.h"

namespace lockstep::script {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr const char* noteWithEveryOption =
    R"(note "S1 is the **leader**." at S1 why "It has \"3 # votes\"." offer "Crash it" )"
    R"(title "A leader" while "leaders = none" beside main hide term "at" show tally )"
    R"(try "Two crashes" "crash S1" "crash S2" over auto)";

Note firstNoteOf(const std::string& line) {
    const auto run = played("topic raft\n" + line + '\n');
    return run ? run->notesOn(0, 0).at(0) : Note();
}

TEST(Notes, HaveTheirOptionsInAnyOrder) {
    const Note note = firstNoteOf(noteWithEveryOption);
    EXPECT_EQ(note.text, "S1 is the **leader**.");
    EXPECT_EQ(note.options, (NoteOptions{.subject = "S1",
                                         .reason = "It has \"3 # votes\".",
                                         .title = "A leader",
                                         .offer = "Crash it",
                                         .condition = "leaders = none",
                                         .hidden = {"term", "at"},
                                         .shown = {"tally"},
                                         .experiment = {"Two crashes", "crash S1", "crash S2"},
                                         .lane = "main",
                                         .startsOver = true,
                                         .isAutomatic = true}));
    EXPECT_EQ(firstNoteOf("note \"A.\" auto at S2 # why").options.subject, "S2");
    EXPECT_EQ(firstNoteOf("note “A b.” why “C d.”").options.reason, "C d.");
}

TEST(Notes, OfEarlierVersionsAreAllText) {
    for (const auto& [line, text] : std::vector<std::pair<std::string, std::string>>{
             {"note \"Look at S1 while it waits.\"", "Look at S1 while it waits."},
             {"note Look at S1 while it waits", "Look at S1 while it waits"},
             {"note try again", "try again"},
             {"note \"Quorum\" means a majority at least", "Quorum means a majority at least"}}) {
        const Note note = firstNoteOf(line);
        EXPECT_EQ(note.text, text);
        EXPECT_EQ(note.options, NoteOptions()) << line;
    }
}

TEST(Notes, ReportTheOptionThatIsWrong) {
    for (const auto& [options, error] : std::vector<std::pair<std::string, std::string>>{
             {"at", "2:11: invalid option of note; write it as at S1"},
             {"at S1 S2", "write it as at S1"},
             {"at S1 why it won", "2:17: invalid option of note; write it as why \"a reason\""},
             {"auto on", "write it as auto"},
             {"hide", "write it as hide term"},
             {"try \"Crash\"", "write it as try \"Crash S1\" \"crash S1\""},
             {"try \"Crash\" \"crash S1\" \"crsh S2\"", "crsh"},
             {"while \"leaders =\"", "2:11: "},
             {"at S1 at S2", "2:17: the note has at twice"},
             {"try A \"crash S1\" try B \"crash S2\"", "has try twice"}}) {
        EXPECT_THAT(faultOf("topic raft\nnote \"A.\" " + options + '\n'), HasSubstr(error));
    }
}

TEST(Notes, KeepTheirOptionsInRecordingsAndSessions) {
    const std::string script = std::string("topic raft\nrun 20 ms\n") + noteWithEveryOption +
                               "\ncrash S1\nnote \"Down.\"\ngo 0\nbranch \"a b\"\ncrash S2\n"
                               "note \"Or S2.\" over beside main\n";
    const auto run = played(script);
    ASSERT_TRUE(run);
    const auto session = played(writeSession(*run));
    ASSERT_TRUE(session);
    for (const auto& [branch, step] : {std::pair{0, 0}, {0, 1}, {1, 1}}) {
        ASSERT_EQ(run->notesOn(branch, static_cast<Step>(step)).size(), 1U);
        EXPECT_EQ(session->notesOn(branch, static_cast<Step>(step)),
                  run->notesOn(branch, static_cast<Step>(step)));
    }
    EXPECT_EQ(writeSession(*session), writeSession(*run));
    run->switchTo(0, 1);
    const auto recording = played(writeRecording(*run));
    ASSERT_TRUE(recording);
    EXPECT_THAT(recording->notesOn(0, 0), ElementsAre(run->notesOn(0, 0).front()));
}

TEST(Notes, DoNotChangeTheRun) {
    const std::string rest = "timeout S1\nsettle\nrequest S1 y=2\nrun 1 s\n";
    const auto noted = played("topic raft\nnote \"A.\" try B \"request S1 x=1\"\n" + rest);
    const auto plain = played("topic raft\n" + rest);
    ASSERT_TRUE(noted && plain);
    EXPECT_TRUE(noted->world().digest() == plain->world().digest());
}

}  // namespace
}  // namespace lockstep::script
