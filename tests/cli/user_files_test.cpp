// SPDX-License-Identifier: GPL-3.0-or-later
// Inputs are never replaced, saved files open again, and a wrong file is named for what it is.
#include <gmock/gmock.h>

#include <filesystem>
#include <string>
#include <utility>

#include "cli/process.h"

namespace lockstep::testing {
namespace {

class UserFiles : public ::testing::Test {
protected:
    Ended sh(const std::string& line) const { return shell(line, folder.path("")); }

    void expectRefused(const std::string& command) const {
        const std::string snapshot = "find . -type f | sort | xargs cksum";
        const std::string before = sh(snapshot).output;
        const Ended ended = sh("lockstep " + command);
        EXPECT_EQ(ended.status, 2) << command;
        EXPECT_THAT(ended.errors, ::testing::HasSubstr("input")) << command;
        EXPECT_EQ(ended.output, "") << command;
        EXPECT_EQ(sh(snapshot).output, before) << command;
    }

    std::string figureWith(int frames, const std::string& fields) const {
        std::string text = "---\nframes:\n";
        for (int frame = 0; frame < frames; ++frame)
            text += "  - step: 0\n" + fields;
        return folder.write("in.lockstep-figure", text + "---\ntopic raft\n");
    }

    const Folder folder;
};

TEST_F(UserFiles, RowsNeverReplaceTheTableOrTheScript) {
    folder.write("shop.lockstep", "topic shard\n");
    folder.write("p.csv", "key,value,city\na,1,Oslo\n");
    ASSERT_EQ(sh("mkdir sub && ln -s p.csv soft.csv && ln p.csv hard.csv && "
                 "ln -s shop.lockstep script.csv && lockstep rows shop.lockstep --save own.db && "
                 "lockstep rows shop.lockstep --load p.csv --save own.db")
                  .status,
              0);
    for (const char* output : {"p.csv", "sub/../p.csv", "soft.csv", "hard.csv", "script.csv"})
        expectRefused(std::string("rows shop.lockstep --load p.csv --save ") + output);
    expectRefused("rows shop.lockstep --load - --save p.csv < p.csv");
    expectRefused("rows shop.lockstep --load own.db --save own.db");
}

TEST_F(UserFiles, ExportsNeverReplaceALessonsImages) {
    std::filesystem::create_directories(folder.path("pack"));
    folder.write("pack/course.md", "---\ntitle: Pack\nlessons: [a.md]\n---\n");
    folder.write("pack/a.md",
                 "---\ntitle: A\n---\n\n```lockstep\ntopic raft\n```\n\n## One\n\nText.\n\n"
                 "```ask\nkind: one\ntext: Is it?\nchoices:\n  - text: It is\n    right: yes\n"
                 "    feedback: Correct.\n  - text: It is not\n    feedback: Look again.\n```\n\n"
                 "## Two\n\n![A rack](s2.png)\n");
    ASSERT_EQ(sh("echo 'topic raft' | lockstep export - --size 320x180 -o pack/s2.png && "
                 "ln pack/s2.png exam.pdf && ln -s pack/course.md deck.pptx")
                  .status,
              0);
    for (const char* command :
         {"export pack/a.md -o pack/s2.png", "export pack/a.md --page 1 -o pack/s2.png",
          "export pack/a.md --size 320x180 -o pack/s%d.png", "export pack -o deck.pptx",
          "quiz pack -o exam.pdf", "quiz pack -o bank.xml --key exam.pdf"})
        expectRefused(command);
}

TEST_F(UserFiles, AFigureThatOpensStillOpensAfterItIsSaved) {
    // With the quotes and fields that saving adds, this is over 64 KB.
    figureWith(26, "    caption: " + std::string(2492, 'x') + '\n');
    const Ended ended =
        sh("lockstep export in.lockstep-figure -o once.lockstep-figure && "
           "lockstep export once.lockstep-figure -o twice.lockstep-figure");
    EXPECT_EQ(ended.status, 0) << ended.errors;
}

TEST_F(UserFiles, AFigureThatWouldNotOpenIsNotSaved) {
    std::string callouts = "    callouts:\n";
    for (int callout = 0; callout < 20; ++callout)
        callouts += "      - text: Look\n";
    // Saving adds a field to each callout, and escapes each quote.
    for (const auto& [frames, fields] :
         {std::pair{26, callouts},
          std::pair{1, "    caption: x" + std::string(40'000, '"') + '\n'}}) {
        figureWith(frames, fields);
        const Ended ended = sh("lockstep export in.lockstep-figure -o out.lockstep-figure");
        EXPECT_EQ(ended.status, 2);
        EXPECT_THAT(ended.errors, ::testing::HasSubstr("could not be opened again"));
        EXPECT_FALSE(std::filesystem::exists(folder.path("out.lockstep-figure")));
    }
}

TEST_F(UserFiles, EveryCommandSaysWhatAWrongFileIs) {
    folder.write("shop.lockstep", "topic shard\n");
    const std::string request =
        "192.0.2.1 - - [01/Mar/2026:10:00:01 +0000] \"GET /a HTTP/1.1\" 200 512\n";
    const std::pair<std::string, std::string> files[] = {
        {request + request + request, "access log"},
        {"PK\x03\x04\xff ppt/presentation.xml", "PowerPoint"},
        {"%PDF-1.4\n1 0 obj\n", "a PDF"},
        {"---\nmarp: true\n---\n\n# Consensus\n", "Marp"}};
    for (const auto& [bytes, kind] : files) {
        const std::string path = folder.write("wrong.dat", bytes);
        for (const char* command :
             {"", "import", "run", "fit", "check", "rows shop.lockstep --load",
              "grade raft/election shop.lockstep -o g.csv --roster"}) {
            const Ended ended = sh(std::string("lockstep ") + command + ' ' + path);
            EXPECT_GT(ended.status, 0) << command;
            EXPECT_THAT(ended.errors, ::testing::HasSubstr(kind)) << command;
        }
    }
}

TEST_F(UserFiles, ImportRecognizesCommonFormats) {
    const std::pair<std::string, std::string> files[] = {
        {"PK\x03\x04 word/document.xml", "Word"},
        {"PK\x03\x04 xl/workbook.xml", "save the sheet as CSV"},
        {"PK\x03\x04 trace.json", "zip archive"},
        {"\x1f\x8b\x08 data", "extract it"},
        {"\xff\xd8\xff\xe0", "an image"},
        {"<!DOCTYPE html>\n<title>Sign in</title>\n", "web page"},
        {"% Week 4\n\\documentclass{beamer}\n", "LaTeX"},
        {"2026-03-01 10:00:01 INFO started\n2026-03-01 10:00:02 WARN slow\n", "system log"},
        {"Name,Email\nAna,ana@example.edu\n", "a table"},
        {"lockstep results 1\nname Ana\n", "lockstep grade"},
        {"---\ntitle: A\n---\n```lockstep\ntopic raft\n```\n", "Lockstep lesson"},
        {"---\nframes:\n  - at: end\n---\ntopic raft\n", "Lockstep figure"}};
    for (const auto& [bytes, kind] : files)
        EXPECT_THAT(lockstep({"import", "-"}, bytes).errors, ::testing::HasSubstr(kind));
    const std::string withClocks =
        "2026-03-01 10:00:01 INFO started\nann {\"ann\":1}\n"
        "2026-03-01 10:00:02 INFO done\nann {\"ann\":2}\n";
    EXPECT_EQ(lockstep({"import", "-"}, withClocks).status, 0);
}

}  // namespace
}  // namespace lockstep::testing
