// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep export with lectures and figures that teachers write.
#include <gmock/gmock.h>

#include <string>

#include "cli/process.h"

namespace lockstep::testing::lecture_export_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

std::string lectureWith(const std::string& text) {
    return "---\ntitle: Logs\nkind: lecture\ntopic: raft\n---\n## Agenda\n"
           "```view\nlayout: text\n```\n" +
           text + '\n';
}

TEST(LectureExport, ATextSlideIsTextInEveryPicture) {
    const Folder folder;
    folder.write("a.md", lectureWith("Replication. <!-- SECRET -->"));
    for (const std::string options : {"", "--page 1", "--at 'stop 1'", "--for column", "--strip 2",
                                      "--for slide --no-caption"}) {
        const Ended ended =
            shell("lockstep export a.md -o a.svg " + options + " && cat a.svg", folder.path(""));
        EXPECT_EQ(ended.errors, "") << options;
        EXPECT_THAT(ended.output, HasSubstr(">Replication.</text>")) << options;
        EXPECT_THAT(ended.output, Not(HasSubstr("S1"))) << options;
        EXPECT_THAT(ended.output, Not(HasSubstr("SECRET"))) << options;
    }
}

TEST(LectureExport, APdfOfOnlyTheLastPageNamesEachStop) {
    const Folder folder;
    folder.write("a.md", lectureWith("First.\n## Cluster\n```lockstep\ntopic raft\n```\nSecond."));
    const Ended one = shell("lockstep export a.md -o a.pdf", folder.path(""));
    EXPECT_EQ(one.status, 0);
    EXPECT_THAT(one.errors, HasSubstr("--each stop"));
    EXPECT_EQ(shell("lockstep export a.md -o a.pdf --page 2", folder.path("")).errors, "");
    if (!isInstalled("pdftotext")) GTEST_SKIP() << "pdftotext is not installed";
    const Ended slide = shell(
        "lockstep export a.md -o a.pdf --page 2 --each stop && pdftotext a.pdf -", folder.path(""));
    EXPECT_EQ(slide.errors, "");
    EXPECT_THAT(slide.output, HasSubstr("Cluster"));
}

TEST(LectureExport, PowerPointGetsDirectionsAndFirstNumbers) {
    if (!isInstalled("unzip")) GTEST_SKIP() << "unzip is not installed";
    const Folder folder;
    folder.write("a.md", lectureWith("אחת **שתיים** שלוש\n\n4. Four\n5. Five\n\nOr\n\n0. Zero"));
    const Ended ended = shell(
        "lockstep export a.md -o a.pptx && unzip -p a.pptx ppt/slides/slide1.xml", folder.path(""));
    for (const char* part : {R"(algn="r" rtl="1")", R"(lang="he-IL")", R"(startAt="4")", "0. Zero"})
        EXPECT_THAT(ended.output, HasSubstr(part));
    EXPECT_LT(ended.output.find("אחת"), ended.output.find("שלוש"));
}

TEST(LectureExport, WarnsAboutScriptsThatNoFontCovers) {
    const Folder folder;
    folder.write("a.md", lectureWith("過半数が必要です。 बहुमत Ελληνικά"));
    folder.write("fonts.conf",
                 "<fontconfig><cachedir>" + folder.path("cache") + "</cachedir></fontconfig>");
    const std::string command = "FONTCONFIG_FILE=$PWD/fonts.conf lockstep export a.md -o ";
    for (const std::string output : {"a.png", "a.pdf --each stop", "a.svg --outlines"}) {
        const Ended ended = shell(command + output, folder.path(""));
        EXPECT_EQ(ended.status, 0);
        EXPECT_THAT(ended.errors, HasSubstr("covers Devanagari, Japanese, so")) << output;
    }
    EXPECT_EQ(shell(command + "a.pptx", folder.path("")).errors, "");
}

TEST(LectureExport, HtmlIsOnlyAWarningForCheck) {
    const Folder folder;
    const Ended ended = lockstep({"check", folder.write("a.md", lectureWith("<img src=a.png>"))});
    EXPECT_EQ(ended.status, 0);
    EXPECT_THAT(ended.errors, HasSubstr("a.md:10:1: warning: HTML is not supported"));
}

}  // namespace
}  // namespace lockstep::testing::lecture_export_test
