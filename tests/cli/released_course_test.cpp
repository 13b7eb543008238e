// SPDX-License-Identifier: GPL-3.0-or-later
// A course pack and a results file from a released version still give the same grade.
#include <gmock/gmock.h>

#include <fstream>
#include <string>

#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

struct ReleasedPack {
    const char* version;
    const char* pack;
    const char* results;

    std::string path(const std::string& name) const {
        return (sourceFolder() / "tests/compat" / version / "course" / name).string();
    }
};

constexpr ReleasedPack releasedPacks[] = {
    {"0.4.0", "cs400", "Test Student - CS 400.txt"},
    {"0.4.0", "cs400.lockstep.zip", "Test Student - CS 400.txt"},
    {"0.5.0", "cs500", "Test Student - CS 500.txt"},
    {"0.7.0", "cs700", "Test Student - Week 1 homework.txt"},
};

TEST(ReleasedCourse, PassesTheCheckAsAFolderAndAsAZipFile) {
    for (const ReleasedPack& course : releasedPacks) {
        const Ended ended = lockstep({"check", course.path(course.pack)});
        EXPECT_EQ(ended.status, 0) << course.pack << ": " << ended.output << ended.errors;
    }
}

TEST(ReleasedCourse, GivesTheSameGrades) {
    for (const ReleasedPack& course : releasedPacks) {
        const Folder folder;
        const Ended ended = shell(std::string("lockstep grade ") + course.pack + " '" +
                                      course.results + "' -o '" + folder.path("grades.csv") + "'",
                                  course.path(""));
        EXPECT_EQ(ended.status, 0) << course.pack << ": " << ended.errors;
        EXPECT_EQ(contentOf(folder.path("grades.csv")), contentOf(course.path("grades.csv")))
            << course.pack;
    }
}

TEST(MissingItem, IsOneLineOfWarningFromCheckAndExport) {
    const Folder folder;
    std::ofstream(folder.path("own.md"))
        << "---\ntitle: Own\n---\n```lockstep\ntopic raft\n```\n## Page\n```view\n"
           "highlight: [crown/S1]\n```\nText.\n";
    std::ofstream(folder.path("own.lockstep-figure"))
        << "---\nframes:\n  - at: end\n    callouts: [{item: crown/S1, text: Hail}]\n---\n"
           "topic raft\n";
    for (const char* command : {"check own.md", "export own.md --each stop -o own.pdf",
                                "export own.lockstep-figure -o own.svg"}) {
        const Ended ended = shell(std::string("lockstep ") + command, folder.path(""));
        EXPECT_EQ(ended.status, 0) << command;
        EXPECT_THAT(ended.errors,
                    ::testing::MatchesRegex("[^\n]*warning: [^\n]*has no item 'crown/S1'[^\n]*\n"))
            << command;
    }
    EXPECT_THAT(contentOf(folder.path("own.svg")), ::testing::HasSubstr("Hail"));
}

}  // namespace
}  // namespace lockstep::testing
