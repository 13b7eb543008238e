// SPDX-License-Identifier: GPL-3.0-or-later
// The pages lead to each other, and leave out no room.
#include <gmock/gmock.h>

#include <filesystem>
#include <regex>
#include <set>

#include "cli/process.h"
#include "docs/blocks.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

namespace fs = std::filesystem;
using ::testing::HasSubstr;

TEST(Docs, EachLinkLeadsSomewhere) {
    for (const Link& link : allLinks()) {
        const fs::path target = (fs::path(link.page).parent_path() / link.target);
        EXPECT_TRUE(fs::exists(sourceFolder() / target)) << link.page << ": " << link.target;
    }
}

TEST(Docs, TheReadmeLeadsToEachPage) {
    std::set<std::string> led{"README.md"};
    for (const Link& link : allLinks()) {
        if (link.page == "README.md") led.insert(link.target);
        if (link.page == "resources/manual/README.md")
            led.insert("resources/manual/" + link.target);
    }
    for (const std::string& page : allPages())
        EXPECT_EQ(led.count(page), 1u) << page;
}

TEST(Docs, TheDebianChangelogHasEveryChangeOfThisVersion) {
    const Ended ended = shell(
        "awk -v package=lockstep -v 'maintainer=A <a@example.org>' "
        "-f core/cmake/debian_changelog.awk resources/manual/changelog.md",
        sourceFolder().string());
    ASSERT_EQ(ended.status, 0) << ended.errors;
    std::string version = lockstep({"version"}).output;
    version = version.substr(version.find(' ') + 1);
    version.pop_back();
    EXPECT_THAT(ended.output, ::testing::StartsWith("lockstep (" + version + ") stable;"));
    EXPECT_THAT(ended.output,
                ::testing::ContainsRegex("\n\n -- A <a@example.org>  [A-Z].* \\+0000\n$"));
    const auto countOf = [](const std::string& text, const char* pattern) {
        const std::regex wanted(pattern);
        return std::distance(std::sregex_iterator(text.begin(), text.end(), wanted), {});
    };
    EXPECT_EQ(countOf(ended.output, "\n  \\* "),
              countOf(readFile(sourceFolder() / "resources/manual/changelog.md"), "\n- "));
    EXPECT_EQ(countOf(ended.output, ".{80}|\\*\\*|\\]\\("), 0);
}

TEST(Docs, TheTestsNameEachSwitch) {
    const std::string page = contentOf((sourceFolder() / "tests/README.md").string());
    const std::string script = contentOf((sourceFolder() / "tests/run").string());
    static const std::regex usage(R"(\n  (--[a-z-]+)  )");
    int seen = 0;
    for (std::sregex_iterator it(script.begin(), script.end(), usage), end; it != end; ++it, ++seen)
        EXPECT_THAT(page, HasSubstr("\n| `" + (*it)[1].str() + "` |"));
    EXPECT_GE(seen, 9);
}

// Topics have one row for all of them, so that a new one edits nothing.
TEST(Docs, TheArchitectureNamesEachRoom) {
    const std::string page = contentOf((sourceFolder() / "app/README.md").string());
    for (const char* root : {"core", "app"}) {
        for (const auto& entry : fs::directory_iterator(sourceFolder() / root)) {
            const std::string room = entry.path().filename().string();
            if (!entry.is_directory()) continue;
            EXPECT_THAT(page, HasSubstr("\n| `" + std::string(root) + '/' + room + "` |"));
        }
    }
}

}  // namespace
}  // namespace lockstep::testing
