// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <filesystem>

#include "cli/process.h"
#include "grading/results_file.h"
#include "grading/sample_lesson.h"
#include "lesson/reader.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

class GradeCommand : public ::testing::Test {
protected:
    GradeCommand() {
        std::filesystem::create_directories(folder.path("in/Ada_12_assignsubmission_file_"));
        std::filesystem::create_directories(folder.path("in/__MACOSX"));
        folder.write("in/__MACOSX/._Ada.txt", "x");
        folder.write("in/.DS_Store", "x");
        lesson::Progress progress;
        progress.submit(leaderQuestion, {lesson::AnswerState::wrong, "0", {}});
        const lesson::Outline outline =
            lesson::outlineOf(lesson::readLesson("week1.md", sampleLesson).lesson, sampleLesson);
        results = folder.write(
            "in/Ada_12_assignsubmission_file_/Ada.txt",
            grading::writeResults({{"Ada Lovelace"}, "Week 1", 0, {{outline, progress}}}));
    }

    Ended grade(std::vector<std::string> more = {}) const {
        more.insert(more.begin(), {"grade", course, folder.path("in"), "-o", output});
        return lockstep(more);
    }

    const Folder folder;
    const std::string course = folder.write("week1.md", sampleLesson);
    std::string output = folder.path("in/grades.csv");
    std::string results;
};

TEST_F(GradeCommand, GradesABulkDownloadAndCanBeRunAgain) {
    for (int time = 0; time < 2; ++time) {
        const Ended ended = grade({"--points", "6"});
        EXPECT_EQ(ended.status, 0);
        EXPECT_EQ(ended.errors, "");
        EXPECT_THAT(ended.output, HasSubstr("Graded 1 student on 1 lesson (3 points)."));
        EXPECT_EQ(
            contentOf(output),
            "Name,ID,Grade,Score,Possible,Percent,After retries,Revealed,Unanswered,"
            "Unverified goals,Week 1 (out of 3),Files\r\nAda Lovelace,,2,1,3,33.3,1,0,2,0,1," +
                results + "\r\n");
    }
}

TEST_F(GradeCommand, WritesTheGradesButExitsWithOneIfAFileIsBad) {
    folder.write("in/essay.pdf", "%PDF");
    const Ended ended = grade({folder.path("missing.txt")});
    EXPECT_EQ(ended.status, 1);
    EXPECT_THAT(ended.errors, HasSubstr("essay.pdf: not graded"));
    EXPECT_THAT(ended.errors, HasSubstr("missing.txt: not graded"));
    EXPECT_THAT(contentOf(output), HasSubstr("Ada Lovelace"));
}

TEST_F(GradeCommand, FillsARosterAndListsWhoIsUnmatched) {
    const std::string head = "Student,ID,Section,Week 1 (7)\nPoints Possible,,,30\n";
    const std::string roster =
        folder.write("roster.csv", head + "\"Lovelace, Ada\",1,A,\nBo,2,A,\n");
    Ended ended = grade({"--roster", roster});
    EXPECT_EQ(ended.status, 0) << ended.errors;
    EXPECT_EQ(contentOf(output), head + "\"Lovelace, Ada\",1,A,10\nBo,2,A,\n");
    EXPECT_THAT(ended.output, HasSubstr("without results (left unchanged):\n  Bo\n"));

    ended = grade({"--roster", folder.write("roster.csv", head + "Bo,2,A,\n")});
    EXPECT_EQ(ended.status, 1);
    EXPECT_THAT(ended.output, HasSubstr("yourself):\n  Ada Lovelace: 10\n"));
}

TEST_F(GradeCommand, WritesNothingAfterABadArgument) {
    const std::string roster = folder.write("roster.csv", "Student,ID\nBo,2\n");
    EXPECT_EQ(grade({"--points", "0"}).status, 2);
    EXPECT_EQ(grade({"--column", "A"}).status, 2);
    EXPECT_EQ(grade({"--roster", folder.write("bad.csv", "a,b\n1,2\n")}).status, 2);
    EXPECT_EQ(lockstep({"grade", "raft/election", results, "-o", output}).status, 2);
    EXPECT_FALSE(std::filesystem::exists(output));
    for (const std::string& input : {roster, results, course}) {
        output = input;
        const std::string before = contentOf(input);
        EXPECT_THAT(grade({"--roster", roster}).errors, HasSubstr("would overwrite an input"));
        EXPECT_EQ(contentOf(input), before);
    }
}

}  // namespace
}  // namespace lockstep::testing
