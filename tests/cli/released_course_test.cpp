// SPDX-License-Identifier: GPL-3.0-or-later
// A course pack and a results file from a released version still give the same grade.
#include <gtest/gtest.h>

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

}  // namespace
}  // namespace lockstep::testing
