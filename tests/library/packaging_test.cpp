// SPDX-License-Identifier: GPL-3.0-or-later
// Builds other people's projects against the library, in temporary folders.
#include <gmock/gmock.h>

#include <map>
#include <set>

#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

// Each example, and a pattern for its output.
const std::map<std::string, std::string> examples{
    {"fault_injection_test", "PASSED.* 20 tests"},
    {"guarded_calls", "7 s: rejected\n8 s: probe failed.*12 s: probe succeeded"},
    {"keys_moved", "ring: 2[0-9]{3} of.*mod N: 7[0-9]{3} of"},
    {"paxos_counterexample", "2 values were chosen"},
    {"raft_election", "leader.*was a candidate"},
    {"weighted_picks", "a a b a c a a"}};

std::vector<std::string> codeBlocks(const std::string& page, const std::string& language) {
    const std::string text = readFile(sourceFolder() / page);
    const std::string fence = "```" + language + '\n';
    std::vector<std::string> blocks;
    for (auto at = text.find(fence); at != text.npos; at = text.find(fence, at)) {
        at += fence.size();
        blocks.push_back(text.substr(at, text.find("```", at) - at));
    }
    return blocks;
}

class ConsumerProject : public ::testing::Test {
protected:
    virtual std::string compiler() const = 0;

    void SetUp() override {
        if (!isInstalled(compiler()) || !isInstalled("git"))
            GTEST_SKIP() << "needs git and " << compiler();
    }

    std::string run(const std::string& command) const {
        const Ended ended = shell("source='" + sourceFolder().string() + "'; build='" +
                                      buildFolder().string() + "'; " + command,
                                  folder.path(""));
        EXPECT_EQ(ended.status, 0) << command << '\n' << ended.output << ended.errors;
        return ended.output;
    }

    // Moving the files proves that the package has no absolute paths.
    void install() const {
        run(R"(cmake --install "$build" --component library --prefix first && mv first 'a b')");
    }

    void configure(const std::string& project, const std::string& flags = {}) const {
        run("cmake -G Ninja -S " + project + " -B " + project + "/out -DCMAKE_CXX_COMPILER=" +
            compiler() + " -DCMAKE_CXX_FLAGS='-Wall -Wextra -Werror " + flags +
            "' -DCMAKE_DISABLE_FIND_PACKAGE_Qt6=ON" +
            R"( -DCMAKE_PREFIX_PATH="$PWD/a b" -DLOCKSTEP_URL="file://$PWD/lockstep")");
    }

    // The repository has no app folder, so the library cannot depend on it.
    void writeParentProject(const std::string& getLibrary) const {
        run(R"(mkdir lockstep && cp -r "$source/core" "$source/CMakeLists.txt" lockstep &&
            cp -r lockstep/core/examples . && cd lockstep && git init -q -b main && git add . &&
            git -c user.name=Test -c user.email=test@example.com commit -qm Library)");
        std::string project =
            "cmake_minimum_required(VERSION 4.4)\nproject(parent CXX)\nenable_testing()\n"
            "set(CMAKE_CXX_SCAN_FOR_MODULES OFF)\n" +
            getLibrary;
        for (const auto& example : examples)
            project += "add_subdirectory(examples/" + example.first + ")\n";
        folder.write("CMakeLists.txt", project);
    }

    void expectParentUnchanged() const {
        EXPECT_EQ(run("grep ^CMAKE_BUILD_TYPE: out/CMakeCache.txt"), "CMAKE_BUILD_TYPE:STRING=\n");
        EXPECT_THAT(run("ctest --test-dir out -N"), ::testing::HasSubstr("Total Tests: 1\n"));
        EXPECT_THAT(
            run("ninja -C out -t commands keys_moved | grep -- '-c .*keys_moved/main.cpp'"),
            ::testing::ContainsRegex(
                "\\+[-0-9]* +-I[^ ]*/core/include -Wall -Wextra -Werror( +-std=[^ ]*20)? -MD"));
        run("cmake --install out --prefix installed && test ! -e installed");
    }

    Folder folder;
};

class Consumer : public ConsumerProject, public ::testing::WithParamInterface<std::string> {
    std::string compiler() const override { return GetParam(); }
};

class InstalledExample
    : public ConsumerProject,
      public ::testing::WithParamInterface<std::tuple<std::string, std::string>> {
    std::string compiler() const override { return std::get<0>(GetParam()); }
};

TEST_P(InstalledExample, BuildsAndRuns) {
    const std::string name = std::get<1>(GetParam());
    install();
    run("cp 'a b'/share/doc/liblockstep-dev/examples/" + name + "/* .");
    EXPECT_LT(std::stoi(run("wc -l < main.cpp")), 60);
    configure(".");
    EXPECT_THAT(run("ninja -C out && out/" + name), ::testing::ContainsRegex(examples.at(name)));
}

TEST_P(Consumer, BuildsTheDocumentedProgramsWithoutExceptions) {
    install();
    folder.write("CMakeLists.txt", codeBlocks("core/README.md", "cmake").at(0) +
                                       "add_library(plugin SHARED EXCLUDE_FROM_ALL "
                                       "main.cpp)\ntarget_link_libraries(plugin Lockstep::core)\n");
    auto programs = codeBlocks("core/README.md", "cpp");
    programs.push_back(codeBlocks("README.md", "cpp").at(0));
    for (const std::string& text : programs) {
        folder.write("main.cpp", text);
        configure(".", "-fno-exceptions -fno-rtti");
        EXPECT_NE(run("ninja -C out >&2 && out/demo"), "");
    }
    run("ninja -C out plugin");
    if (exists(program())) run("lockstep run election.lockstep && lockstep run failover.lockstep");
}

TEST_P(Consumer, BuildsAProgramWrittenFor060) {
    install();
    run(R"(cp "$source"/tests/compat/0.6.0/library/* .)");
    configure(".");
    EXPECT_EQ(run("ninja -C out >&2 && out/homework"), contentOf(folder.path("expected.txt")));
}

TEST_P(Consumer, BuildsWithPkgConfigAndSeesTheErrorOfAFailedResult) {
    if (!isInstalled("pkg-config")) GTEST_SKIP() << "needs pkg-config";
    install();
    folder.write("main.cpp", R"(#include <lockstep/lockstep.h>
        int main() { return lockstep::Simulation::create({"rafd"})->step(); })");
    run("mv 'a b' moved && export PKG_CONFIG_PATH=$(dirname $(find moved -name lockstep.pc)) && " +
        GetParam() + " -std=c++20 -fno-exceptions main.cpp $(pkg-config --cflags --libs lockstep)");
    EXPECT_THAT(run("! ./a.out 2>&1"), ::testing::ContainsRegex("failed Result.*rafd"));
}

TEST_P(Consumer, UsesOnlyTheMajorVersionOfFmtThatBuiltTheLibrary) {
    install();
    folder.write("fmt-config.cmake", "add_library(fmt::fmt INTERFACE IMPORTED)\n");
    const std::string project = R"(cmake_minimum_required(VERSION 3.25)
        project(demo CXX)
        include(CMakePackageConfigHelpers)
        write_basic_package_version_file("${CMAKE_SOURCE_DIR}/fmt-config-version.cmake"
          VERSION 99.0.0 COMPATIBILITY AnyNewerVersion)
        list(PREPEND CMAKE_PREFIX_PATH "${CMAKE_SOURCE_DIR}")
        )";
    const std::string findLibrary = R"(find_package(Lockstep QUIET)
        file(WRITE found "${Lockstep_FOUND} ${fmt_VERSION} ${Lockstep_NOT_FOUND_MESSAGE}"))";
    folder.write("CMakeLists.txt", project + findLibrary);
    configure(".");
    EXPECT_THAT(run("grep -v 99 found && rm -r out"), ::testing::StartsWith("1 "));
    folder.write("CMakeLists.txt", project + "find_package(fmt)\n" + findLibrary);
    configure(".");
    EXPECT_THAT(run("cat found"), ::testing::ContainsRegex("^0 99.*needs fmt"));
}

TEST_P(Consumer, GetsAGuideWithoutDeadLinks) {
    install();
    EXPECT_EQ(run(R"(cd 'a b'/share/doc/liblockstep-dev && test -f scripts.md &&
                     grep -oh ']([^):#]*[.]md' *.md | sort -u)"),
              "](scripts.md\n");
}

TEST_P(Consumer, KeepsItsOwnSettingsWithAddSubdirectory) {
    writeParentProject("add_subdirectory(lockstep)\n");
    configure(".");
    expectParentUnchanged();
}

TEST_P(Consumer, BuildsEveryExampleFromAGitUrl) {
    writeParentProject(codeBlocks("core/README.md", "cmake").at(1));
    configure(".");
    expectParentUnchanged();
    run("ninja -C out -j 2");
    for (const auto& [name, output] : examples)
        EXPECT_THAT(run("out/examples/" + name + '/' + name), ::testing::ContainsRegex(output));
}

// A sanitized library links only with the compiler that built it.
#if defined(LOCKSTEP_IS_SANITIZED) && defined(__clang__)
const std::vector<std::string> compilers{"clang++-22"};
#elif defined(LOCKSTEP_IS_SANITIZED)
const std::vector<std::string> compilers{"g++"};
#else
const std::vector<std::string> compilers{"g++", "clang++-22"};
#endif

std::set<std::string> exampleFolders() {
    std::set<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(sourceFolder() / "core/examples"))
        names.insert(entry.path().filename().string());
    return names;
}

INSTANTIATE_TEST_SUITE_P(Library, Consumer, ::testing::ValuesIn(compilers));
INSTANTIATE_TEST_SUITE_P(Library, InstalledExample,
                         ::testing::Combine(::testing::ValuesIn(compilers),
                                            ::testing::ValuesIn(exampleFolders())));

// Doxygen fails if any public name lacks a comment.
TEST(LibraryReference, DocumentsEveryName) {
    if (!isInstalled("doxygen")) GTEST_SKIP() << "needs doxygen";
    const Folder folder;
    const Ended ended =
        shell("LOCKSTEP_REFERENCE='" + folder.path("html") + "' doxygen cmake/Doxyfile",
              (sourceFolder() / "core").string());
    EXPECT_EQ(ended.status, 0) << ended.errors;
    EXPECT_THAT(contentOf(folder.path("html/annotated.html")), ::testing::HasSubstr("HashRing"));
}

}  // namespace
}  // namespace lockstep::testing
