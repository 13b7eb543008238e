// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep publish.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "cli/fake_player.h"
#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

namespace fs = std::filesystem;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

std::string sampleLesson(const std::string& name, const std::string& body = "Some text.") {
    return "---\nid: mine/" + name +
           "\ntitle: A lesson\ntopic: raft\nminutes: 3\nsource: A book\n---\n\n## A page\n\n"
           "```lockstep\ntopic raft\n```\n\n" +
           body + '\n';
}

// Just enough of a one-pixel PNG file for the lesson checker.
std::string samplePng() {
    constexpr char bytes[] =
        "\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\1\0\0\0\1\10\0\0\0\0sum.\0\0\0\0IENDsum.";
    return {bytes, sizeof bytes - 1};
}

class CliPublish : public ::testing::Test {
protected:
    CliPublish() { writeFakePlayer(folder_); }

    fs::path path(const std::string& name) const { return folder_.path(name); }
    std::string read(const std::string& name) const { return contentOf(folder_.path(name)); }
    void write(const std::string& name, const std::string& bytes) const {
        fs::create_directories(path(name).parent_path());
        folder_.write(name, bytes);
    }
    Ended run(const std::string& line) const { return shell(line, folder_.path("")); }

    static std::string publish(const std::string& arguments) {
        return "lockstep publish --player player " + arguments;
    }

    // Everything in a folder, by relative path.
    std::map<std::string, std::string> snapshot(const std::string& name = ".") const {
        std::map<std::string, std::string> entries;
        for (const auto& entry : fs::recursive_directory_iterator(path(name))) {
            entries[entry.path().lexically_relative(path(name)).string()] =
                entry.is_regular_file() ? contentOf(entry.path().string()).substr(0, 100'000) : "";
        }
        return entries;
    }

    void expectSuccess(const std::string& line) const {
        const Ended ended = run(line);
        EXPECT_EQ(ended.status, 0) << line;
        EXPECT_EQ(ended.errors, "") << line;
        EXPECT_EQ(std::count(ended.output.begin(), ended.output.end(), '\n'),
                  ended.output.find("answers in ") == std::string::npos ? 1 : 2)
            << ended.output;
    }

    // A refusal is one line on standard error, and it changes no file.
    void expectRefusal(const std::string& line, const std::string& reason, int status = 2) const {
        const auto before = snapshot();
        const Ended ended = run(line);
        EXPECT_EQ(ended.status, status) << line;
        EXPECT_EQ(ended.output, "") << line;
        EXPECT_THAT(ended.errors, HasSubstr(reason)) << line;
        EXPECT_EQ(std::count(ended.errors.begin(), ended.errors.end(), '\n'), 1) << ended.errors;
        EXPECT_TRUE(snapshot() == before) << line;
    }

    std::vector<std::string> published(const std::string& field) const {
        const std::string json = read("site/lessons.json");
        const std::string prefix = '"' + field + "\":\"";
        std::vector<std::string> values;
        for (auto at = json.find(prefix); at != std::string::npos; at = json.find(prefix, at)) {
            at += prefix.size();
            values.push_back(json.substr(at, json.find('"', at) - at));
        }
        return values;
    }

private:
    Folder folder_;
};

TEST_F(CliPublish, WritesThePlainSiteWithoutLessons) {
    expectSuccess(publish("--notes -o new/site/"));
    auto site = snapshot("new/site");
    EXPECT_EQ(site.erase(".lockstep-site"), 1u);
    EXPECT_EQ(site, snapshot("player/site"));
    expectSuccess(publish("--notes -o page.HTML"));
    EXPECT_EQ(read("page.HTML"), read("player/standalone.html"));
}

TEST_F(CliPublish, PublishesOnlyLessonsGlossariesAndUsedImages) {
    write("a/second.md", sampleLesson("second", "![Rack](./images/rack.png)"));
    write("a/first.md", sampleLesson("first", "![Rack](images/rack.png) [gadget](term:gadget)"));
    write("a/glossary.md", "## gadget\n\nA small device.\n");
    write("a/images/rack.png", samplePng());
    write("a/images/exam.png", samplePng());
    write("a/draft.md", "Not a lesson yet.");
    write("b/third.md", sampleLesson("third", "```notes\n![Rack](rack.png)\n```"));
    write("b/rack.png", samplePng());
    write("b/README.md", "Private notes.");
    write("b/grades.csv", "Ann,A");
    write("b/week 2/fourth.md", sampleLesson("fourth"));
    expectSuccess(publish("--notes a/second.md b \"$PWD/b/../a/first.md\" -o site"));
    const std::vector<std::string> paths = published("path");
    ASSERT_THAT(paths, ElementsAre("0/second.md", "1/third.md", "2/fourth.md", "0/first.md",
                                   "0/glossary.md", "0/images/rack.png", "1/rack.png"));
    const std::vector<std::string> data = published("data");
    EXPECT_EQ(run("echo " + data[2] + " | base64 -d").output, read("b/week 2/fourth.md"));
    EXPECT_EQ(run("echo " + data[5] + " | base64 -d").output, samplePng());
}

TEST_F(CliPublish, AcceptsBuiltInIds) {
    expectSuccess(publish("raft/replication raft/election -o site"));
    EXPECT_THAT(published("path"),
                ElementsAre("0/replication.md", "0/election.md", "0/glossary.md"));
    expectRefusal(publish("raft/electoin -o site"), "did you mean raft/election?");
}

TEST_F(CliPublish, APackKeepsItsLayoutAndLeavesOutOtherFiles) {
    write("cs/course.md", "---\ntitle: CS 451\nlessons:\n  - raft/election\n  - w1/one.md\n---\n");
    write("cs/w1/one.md", sampleLesson("one", "![Rack](rack.png)"));
    write("cs/w1/rack.png", samplePng());
    write("cs/glossary.md", "## gadget\n\nA small device.\n");
    write("cs/grades.csv", "Ann,A");
    write("cs/chart.png", samplePng());
    write("cs/practice.md",
          "## Doubling\n\n```vary\nid: double\nparameters:\n  n: 3..9\n```\n\n"
          "```lockstep\ntopic raft\nservers ${n}\n```\n\n![Chart](chart.png)\n\n"
          "```ask\nkind: number\ntext: What is twice ${n}?\nanswer: ${2 * n}\n"
          "otherwise: Multiply by two.\nexplain: Add ${n} to itself.\n```\n");
    expectSuccess(publish("cs ring -o site"));
    EXPECT_THAT(published("path"), ElementsAre("0/course.md", "0/w1/one.md", "0/w1/rack.png",
                                               "0/practice.md", "0/chart.png", "0/glossary.md"));
    EXPECT_THAT(read("site/lessons.json"), HasSubstr(R"("courses":["0","ring"])"));
    expectRefusal(publish("cs cs/course.md -o site"), "two courses have the id cs-451", 1);
}

TEST_F(CliPublish, AZippedPackGivesTheSameSiteAndIsNeverOverwritten) {
    write("cs/course.md", "---\ntitle: CS 451\n---\n");
    write("cs/one.md", sampleLesson("one", "![Rack](rack.png)"));
    write("cs/rack.png", samplePng());
    ASSERT_EQ(run("cmake -E tar cf cs.zip --format=zip cs").status, 0);
    expectSuccess(publish("cs -o first"));
    expectSuccess(publish("cs.zip -o second"));
    EXPECT_EQ(snapshot("first"), snapshot("second"));
    expectRefusal(publish("cs.zip --scorm -o ./cs.zip"), "would replace the course pack");
}

TEST_F(CliPublish, AScormPackageHasAManifestAndOnePage) {
    write("cs/course.md",
          "---\nid: cs451\ntitle: R&D <" + std::string(191, 'x') + "> and more\n---\n");
    write("cs/one.md", sampleLesson("one"));
    expectRefusal(publish("cs --scorm -o site"), "use -o FILE.zip");
    expectSuccess(publish("cs --scorm -o package.zip"));
    if (!isInstalled("unzip")) GTEST_SKIP() << "unzip is not installed";
    EXPECT_EQ(run("unzip -Z1 package.zip").output, "imsmanifest.xml\nindex.html\n");
    EXPECT_THAT(run("unzip -p package.zip index.html").output, HasSubstr(R"("isScorm":true)"));
    const std::string manifest = run("unzip -p package.zip imsmanifest.xml").output;
    EXPECT_THAT(manifest, HasSubstr(R"(<manifest identifier="lockstep.cs451")"));
    EXPECT_THAT(manifest,
                HasSubstr("<title>R&amp;D &lt;" + std::string(191, 'x') + "&gt;…</title>"));
    for (const char* part :
         {R"(identifierref="page")", R"(<resource identifier="page")",
          R"(adlcp:scormtype="sco" href="index.html")", R"(<file href="index.html"/>)"})
        EXPECT_THAT(manifest, HasSubstr(part));
}

TEST_F(CliPublish, RefusesAScormPackageWhoseScoreWouldNotFit) {
    for (int number = 0; number < 286; ++number)
        write("many/" + std::to_string(number) + ".md", sampleLesson("n" + std::to_string(number)));
    expectRefusal(publish("many --scorm -o package.zip"), "but this one has 286 and");
}

TEST_F(CliPublish, EmbedsEscapedJsonInTheStandalonePage) {
    write("one.md", sampleLesson("one", "![Rack](a<b.png)"));
    write("a<b.png", samplePng());
    expectSuccess(publish("one.md -o site"));
    expectSuccess(publish("one.md -o page.html"));
    EXPECT_THAT(published("path"), ElementsAre("0/one.md", "0/a\\u003cb.png"));
    EXPECT_EQ(read("page.html"), fakeStandalonePage(read("site/lessons.json")));
}

TEST_F(CliPublish, TheZipIsReproducibleAndHoldsTheSite) {
    write("one.md", sampleLesson("one"));
    expectSuccess(publish("one.md -o first.zip"));
    run("touch -t 200102030405 one.md player/site/index.html");
    expectSuccess("TZ=JST-9 " + publish("\"$PWD/one.md\" -o second.zip"));
    EXPECT_EQ(read("first.zip"), read("second.zip"));
    if (!isInstalled("unzip")) GTEST_SKIP() << "unzip is not installed";
    EXPECT_EQ(run("unzip -q first.zip -d unzipped").status, 0);
    expectSuccess(publish("one.md -o site"));
    EXPECT_EQ(snapshot("unzipped"), snapshot("site"));
    EXPECT_EQ(fs::status(path("unzipped/index.html")).permissions(), fs::perms{0644});
}

TEST_F(CliPublish, RefusesLessonsWithErrors) {
    write("one.md", sampleLesson("one", "![Rack](missing.png)"));
    const std::string error = run("lockstep check one.md").errors;
    for (const std::string output : {"site", "site.zip", "site.html"})
        expectRefusal(publish("one.md -o " + output), error, 1);
}

TEST_F(CliPublish, RefusesAnImageFromOutsideTheLessonFolder) {
    write("private.png", samplePng());
    write("a/one.md", sampleLesson("one", "![Rack](rack.png)"));
    fs::create_symlink("../private.png", path("a/rack.png"));
    expectRefusal(publish("a -o site"), "outside the lesson's folder", 1);
}

TEST_F(CliPublish, RefusesDuplicateIds) {
    write("a/one.md", sampleLesson("one"));
    write("b/one.md", sampleLesson("one"));
    write("election.md", contentOf((sourceFolder() / "lessons/raft/election.md").string()));
    expectRefusal(publish("a b -o site"), "already used", 1);
    expectRefusal(publish("raft/election raft/election -o site"), "listed twice", 1);
    expectRefusal(publish("election.md raft/election -o site"), "same id", 1);
}

TEST_F(CliPublish, RefusesMoreThanFiftyMegabytesBeforeChecking) {
    write("one.md", sampleLesson("one", "![A](a.png) ![B](b.png)"));
    // This chunk brings each file to 25 MB.
    const std::string pixels = "\x01\x8f\xff\xc7IDAT" + std::string(0x018fffc7, 'x') + "sum.";
    for (const char* image : {"a.png", "b.png"})
        write(image, samplePng().insert(samplePng().find("sum.") + 4, pixels));
    expectRefusal(publish("one.md -o site"), "limit of 50 MB");
}

TEST_F(CliPublish, RefusesBadArguments) {
    write("one.md", sampleLesson("one", "![Rack](a..png)"));
    write("a..png", samplePng());
    write("glossary.md", "## gadget\n\nA small device.\n");
    expectRefusal(publish("one.md"), "missing required option -o");
    expectRefusal(publish("-o ''"), "cannot publish to");
    expectRefusal(publish("-o site.tar.gz"), "cannot publish to");
    expectRefusal(publish("-o missing/site.zip"), "does not exist");
    expectRefusal(publish("-o player/standalone.html"), "overlaps the player");
    expectRefusal(publish("missing.md -o site"), "no such file");
    expectRefusal(publish("glossary.md -o site"), "is not a lesson");
    expectRefusal(publish("a..png -o site"), "is not a lesson");
    expectRefusal(publish("one.md -o site"), "cannot contain '..'");
    expectRefusal("lockstep publish --player . -o site", "is not a browser player");
}

TEST_F(CliPublish, RefusesADamagedStandalonePage) {
    const std::string page = read("player/standalone.html");
    for (const std::string& damaged : {std::string("<html>"), page + page}) {
        write("player/standalone.html", damaged);
        expectRefusal(publish("-o page.html"), "exactly one");
    }
}

TEST_F(CliPublish, RefusesAFolderThatHoldsTheLessons) {
    expectSuccess(publish("-o site"));
    write("site/lessons/one.md", sampleLesson("one"));
    fs::create_directory_symlink("site/lessons", path("link"));
    expectRefusal(publish("site/lessons -o site/"), "contains the lesson");
    expectRefusal(publish("link/one.md -o site"), "contains the lesson");
}

TEST_F(CliPublish, TheSiteMayBeInsideTheLessonFolder) {
    write("a/one.md", sampleLesson("one"));
    expectSuccess(publish("a -o a/site"));
    expectSuccess(publish("a -o a/site"));
}

TEST_F(CliPublish, AFailedWriteLeavesNothingBehind) {
    write("old.html", "the previous page");
    const std::string smallDisk = "ulimit -f 1; ";
    expectRefusal(smallDisk + publish("raft/election -o new/site"), "cannot be written");
    expectRefusal(smallDisk + publish("raft/election -o old.html"), "cannot be written");
}

TEST_F(CliPublish, FindsThePlayerRelativeToTheProgram) {
    const auto copyProgramTo = [&](const std::string& folder) {
        fs::create_directories(path(folder));
        fs::copy_file(program(), path(folder + "/lockstep"));
    };
    copyProgramTo("prefix/bin");
    expectRefusal("prefix/bin/lockstep publish -o site", "app/build_player");
    run("mkdir -p prefix/share/lockstep && cp -R player prefix/share/lockstep/web");
    expectSuccess("ln -s prefix/bin/lockstep link && ./link publish -o site");
    copyProgramTo("build/release/app");
    run("mkdir build/web && cp -R player build/web/");
    expectSuccess("build/release/app/lockstep publish -o site");
}

class SiteFolder : public CliPublish {
protected:
    static std::string writeTo(const std::string& folder) { return publish("-o " + folder); }

    void upgradePlayer() const {
        fs::remove_all(path("player/site/assets"));
        write("player/site/new assets/app-2.js", "second version");
        write("player/site/index.html", "<html>2</html>");
    }
};

TEST_F(SiteFolder, AnUpdateRemovesStaleFilesAndKeepsOthers) {
    run("rm -rf player site fresh && mkdir site");
    write("player/site/assets/app-1.js", "first version");
    write("player/site/fonts/old/inter.woff2", "font");
    write("player/site/index.html", "<html></html>");
    write("player/site/lessons.json", R"({"files":[]})");
    write("player/standalone.html", "");
    expectSuccess(writeTo("site"));
    fs::remove_all(path("player/site/fonts"));
    upgradePlayer();
    expectSuccess(writeTo("fresh"));
    for (const std::string folder : {"site", "fresh"}) {
        write(folder + "/CNAME", "example.org");
        write(folder + "/assets/logo.png", "my logo");
    }
    expectSuccess(writeTo("site"));
    EXPECT_EQ(snapshot("site"), snapshot("fresh"));
    EXPECT_THAT(read("site/.lockstep-site"), Not(HasSubstr("app-1.js")));
}

TEST_F(SiteFolder, RefusesOtherFoldersAndFiles) {
    write("homepage/index.html", "my home page");
    expectRefusal(writeTo("homepage"), "is not a Lockstep site");
    expectRefusal(writeTo("missing/../homepage"), "homepage");
    write("notes.txt", "my notes");
    expectRefusal(writeTo("notes.txt"), "is not a folder");
    expectRefusal(writeTo("player/site/copy"), "overlaps the player");
    expectRefusal(writeTo("."), "overlaps the player");
}

TEST_F(SiteFolder, RefusesToOverwriteAFileThatTheUserAdded) {
    expectSuccess(writeTo("site"));
    upgradePlayer();
    write("site/new assets/app-2.js", "my script");
    expectRefusal(writeTo("site"), "would be overwritten");
}

TEST_F(SiteFolder, NeverFollowsALinkOutOfTheSite) {
    expectSuccess(writeTo("site"));
    run("mv site/assets elsewhere && ln -s ../elsewhere site/assets");
    expectRefusal(writeTo("site"), "would be overwritten");
    upgradePlayer();
    expectSuccess(writeTo("site"));
    EXPECT_EQ(read("elsewhere/app-1.js"), "first version");
    run("ln -sf ../elsewhere/app-1.js site/index.html");
    expectRefusal(writeTo("site"), "would be overwritten");
}

TEST_F(SiteFolder, RefusesADamagedManifest) {
    write("notes.txt", "my notes");
    const std::vector<std::string> endings{"../notes.txt\n", path("notes.txt").string() + '\n',
                                           "\n", "inde"};
    for (const std::string& ending : endings) {
        write("site/.lockstep-site", "lockstep-site 1\n" + ending);
        expectRefusal(writeTo("site"), "is not a Lockstep site");
    }
}

TEST_F(SiteFolder, AFailedUpdateKeepsThePreviousSite) {
    expectSuccess(writeTo("site"));
    upgradePlayer();
    write("player/site/sw.js", std::string(10'000, 'x'));
    expectRefusal("trap '' XFSZ; ulimit -f 4; " + writeTo("site"), "File too large");
}

}  // namespace
}  // namespace lockstep::testing
