// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep export: any point of a script or a lesson as a file, without a display.
#include <gmock/gmock.h>

#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

const std::string shortElection = "topic raft\nservers 3\nseed 4\nrun 400 ms\n";

TEST(CliExport, WritesEachFormat) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", shortElection);
    for (const auto& [name, start] :
         {std::pair{"a.svg", "<"}, std::pair{"a.pdf", "%PDF-"}, std::pair{"a.png", "\x89PNG"}}) {
        const Ended written = lockstep({"export", script, "-o", folder.path(name)});
        EXPECT_EQ(written.status, 0) << written.errors;
        EXPECT_EQ(written.errors, "");
        EXPECT_THAT(contentOf(folder.path(name)), StartsWith(start));
    }
}

TEST(CliExport, OneSvgLoadsNoQt) {
    const Folder folder;
    folder.write("a.lockstep", shortElection);
    const auto librariesFor = [&](const std::string& file) {
        return shell("LD_DEBUG=files lockstep export a.lockstep -o " + file, folder.path(""))
            .errors;
    };
    EXPECT_THAT(librariesFor("a.png"), HasSubstr("libQt6Gui"));
    EXPECT_THAT(librariesFor("a.svg"), ::testing::Not(HasSubstr("libQt6")));
    EXPECT_THAT(contentOf(folder.path("a.svg")), HasSubstr("@font-face"));
}

TEST(CliExport, NeverWritesOverItsScript) {
    const Folder folder;
    const std::string script = folder.write("a.txt", "topic observe\n");
    EXPECT_EQ(lockstep({"export", script, "-o", script}).status, 2);
    EXPECT_EQ(contentOf(script), "topic observe\n");
}

TEST(CliExport, TheSameScriptGivesTheSameBytes) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", shortElection);
    for (const char* ending : {".svg", ".pdf", ".png"}) {
        const std::string one = folder.path(std::string("one") + ending);
        const std::string two = folder.path(std::string("two") + ending);
        EXPECT_EQ(lockstep({"export", script, "-o", one}).status, 0);
        EXPECT_EQ(lockstep({"export", script, "-o", two}).status, 0);
        EXPECT_EQ(contentOf(one), contentOf(two));
    }
}

TEST(CliExport, GoesToStepsMilestonesAndTimes) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", shortElection);
    std::vector<std::string> files;
    for (const char* at : {"0", "4", "raft.leader_elected", "300ms"}) {
        files.push_back(folder.path("at.svg"));
        const Ended written = lockstep({"export", script, "-o", files.back(), "--at", at});
        EXPECT_EQ(written.status, 0) << written.errors;
        files.back() = contentOf(files.back());
    }
    EXPECT_EQ(files[1], files[2]);  // the leader is elected in step 4
    EXPECT_NE(files[0], files[1]);
    EXPECT_NE(files[2], files[3]);
}

TEST(CliExport, TakesSizeScaleAndTheme) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", shortElection);
    for (const char* theme : {"light", "dark", "projector", "print"}) {
        const std::string file = folder.path(std::string(theme) + ".svg");
        const Ended written = lockstep({"export", script, "-o", file, "--theme", theme, "--size",
                                        "800x600", "--scale", "2", "--transparent"});
        EXPECT_EQ(written.status, 0) << written.errors;
    }
    EXPECT_NE(contentOf(folder.path("light.svg")), contentOf(folder.path("dark.svg")));
}

TEST(CliExport, DrawsLessons) {
    const Folder folder;
    const std::string lesson = (sourceFolder() / "lessons" / "raft" / "election.md").string();
    const Ended written = lockstep({"export", lesson, "-o", folder.path("a.svg"), "--page", "1"});
    EXPECT_EQ(written.status, 0) << written.errors;
    EXPECT_EQ(lockstep({"export", lesson, "-o", folder.path("a.svg"), "--page", "99"}).status, 2);
}

TEST(CliExport, LeavesTheOlderFileWhenItFails) {
    const Folder folder;
    const std::string older = folder.write("a.svg", "older");
    EXPECT_EQ(lockstep({"export", "-", "-o", older}, "topic raft\nbogus\n").status, 2);
    EXPECT_EQ(lockstep({"export", "-", "-o", older}, "topic raft\nexpect S1.term = 9\n").status, 1);
    EXPECT_EQ(contentOf(older), "older");
    const Ended nowhere =
        lockstep({"export", "-", "-o", folder.path("no/where.svg")}, shortElection);
    EXPECT_EQ(nowhere.status, 2);
    EXPECT_THAT(nowhere.errors, HasSubstr("where.svg"));
}

const std::string noted =
    "topic raft\nservers 3\nseed 4\nnote \"Three wait.\"\ntimeout S1\nnote \"S1 asks.\"\n"
    "settle\nnote \"S1 leads.\"\n";

TEST(CliExport, WritesSlidesPagesAndFilms) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", noted);
    for (const auto& [name, start] :
         {std::pair{"a.pptx", "PK"}, std::pair{"a.html", "<!DOCTYPE html>"},
          std::pair{"a.gif", "GIF89a"}, std::pair{"a.pdf", "%PDF-"}}) {
        const Ended written = lockstep({"export", script, "-o", folder.path(name), "--each", "stop",
                                        "--size", "320x180", "--hold", "0.1", "--speed", "1"});
        EXPECT_EQ(written.status, 0) << written.errors;
        EXPECT_EQ(written.errors, "");
        EXPECT_THAT(contentOf(folder.path(name)), StartsWith(start));
    }
}

TEST(CliExport, WritesMp4) {
    if (!LOCKSTEP_HAS_MP4) GTEST_SKIP() << "built without libav";
    const Folder folder;
    const std::string script = folder.write("a.lockstep", noted);
    const std::string film = folder.path("a.mp4");
    EXPECT_EQ(lockstep({"export", script, "-o", film, "--at", "stop 2", "--hold", "0.1"}).status,
              0);
    EXPECT_THAT(contentOf(film).substr(4), StartsWith("ftyp"));
}

TEST(CliExport, TakesMomentsBetweenTwo) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", noted);
    const auto filesOf = [&](const std::vector<std::string>& more) {
        const Folder out;
        std::vector<std::string> line{"export", script, "-o", out.path("f%d.svg")};
        line.insert(line.end(), more.begin(), more.end());
        const Ended written = lockstep(line);
        EXPECT_EQ(written.status, 0) << written.errors;
        int count = 0;
        while (!contentOf(out.path("f" + std::to_string(count + 1) + ".svg")).empty())
            ++count;
        return count;
    };
    EXPECT_EQ(filesOf({}), 3) << "its stops";
    EXPECT_EQ(filesOf({"--from", "stop 2"}), 2);
    EXPECT_EQ(filesOf({"--to", "1"}), 2);
    EXPECT_EQ(filesOf({"--each", "step", "--from", "0", "--to", "4"}), 5);
}

TEST(CliExport, SaysWhatDoesNotGoTogether) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", noted);
    const auto complaint = [&](std::vector<std::string> line) {
        line.insert(line.begin(), {"export", script, "-o"});
        const Ended refused = lockstep(line);
        EXPECT_EQ(refused.status, 2);
        return refused.errors;
    };
    EXPECT_THAT(complaint({folder.path("a.svg"), "--each", "stop"}), HasSubstr("frame-%03d.svg"));
    EXPECT_THAT(complaint({folder.path("a.pptx"), "--at", "stop 9"}),
                HasSubstr("the run has 3 stops"));
    EXPECT_THAT(complaint({folder.path("a.pptx"), "--chart", "x"}), HasSubstr("single image"));
    EXPECT_THAT(complaint({folder.path("a.pptx"), "--each", "page"}), HasSubstr("milestone"));
    EXPECT_THAT(complaint({folder.path("a.png"), "--for", "wall"}), HasSubstr("half-slide"));
    EXPECT_THAT(complaint({folder.path("a.mp4"), "--speed", "1/0"}), HasSubstr("1/50"));
    EXPECT_THAT(complaint({folder.path("a.bmp")}), HasSubstr(".pptx"));
}

TEST(CliExport, DrawsTheSpaceTimeDiagramOfATopicWithMessages) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", shortElection);
    const std::string out = folder.path("a.svg");
    EXPECT_EQ(lockstep({"export", script, "-o", out, "--space-time"}).status, 0);
    EXPECT_THAT(contentOf(out), HasSubstr("S3"));
    const std::string breaker = folder.write("b.lockstep", "topic breaker\nfail\n");
    const Ended none = lockstep({"export", breaker, "-o", out, "--space-time"});
    EXPECT_EQ(none.status, 2);
    EXPECT_THAT(none.errors, HasSubstr("breaker does not send any"));
}

TEST(CliExport, TheSpaceTimeDiagramFollowsStopsRangesAndUses) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", noted);
    const auto diagram = [&](std::vector<std::string> line) {
        line.insert(line.begin(), {"export", script, "-o", folder.path("a.svg"), "--space-time"});
        const Ended written = lockstep(line);
        EXPECT_EQ(written.status, 0) << written.errors;
        return contentOf(folder.path("a.svg"));
    };
    EXPECT_EQ(diagram({"--at", "stop 2"}), diagram({"--at", "1"}));
    const std::string range = diagram({"--from", "2", "--to", "4"});
    for (const int step : {1, 2, 4, 5}) {
        const bool isDrawn = range.find("\"m-event-" + std::to_string(step) + '"') != range.npos;
        EXPECT_EQ(isDrawn, step == 2 || step == 4) << step;
    }
    EXPECT_THAT(diagram({"--for", "column"}), HasSubstr("width=\"328\""));
}

TEST(CliExport, TakesABuiltInLessonByItsId) {
    const Folder folder;
    const Ended written = lockstep({"export", "raft/lecture", "-o", folder.path("%d.svg"), "--for",
                                    "slide", "--to", "stop 3"});
    EXPECT_EQ(written.status, 0) << written.errors;
    EXPECT_THAT(contentOf(folder.path("3.svg")), HasSubstr("slide-choice"));
    const Ended typo = lockstep({"export", "raft/lectur", "-o", folder.path("a.pptx")});
    EXPECT_EQ(typo.status, 2);
    EXPECT_THAT(typo.errors, HasSubstr("raft/lecture"));
}

TEST(CliExport, WritesAChartAsPictureAndAsNumbers) {
    const Folder folder;
    const std::string script = folder.write("b.lockstep", "topic breaker\nfail\nrun 1 s\nfail\n");
    for (const char* name : {"c.svg", "c.pdf", "c.png"}) {
        const Ended written =
            lockstep({"export", script, "-o", folder.path(name), "--chart", "passed"});
        EXPECT_EQ(written.status, 0) << written.errors;
        EXPECT_GT(contentOf(folder.path(name)).size(), 100u);
    }
    const std::string csv = folder.path("c.csv");
    EXPECT_EQ(lockstep({"export", script, "-o", csv, "--chart", "passed"}).status, 0);
    EXPECT_THAT(contentOf(csv), StartsWith("time_ms,"));
    EXPECT_THAT(contentOf(csv), HasSubstr("\n1000,2"));
    const Ended unknown = lockstep({"export", script, "-o", csv, "--chart", "none"});
    EXPECT_EQ(unknown.status, 2);
    EXPECT_THAT(unknown.errors, HasSubstr("available charts:"));
}

}  // namespace
}  // namespace lockstep::testing
