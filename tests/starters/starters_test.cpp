// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the starter nodes and their reference solutions as a student would.
#include <gmock/gmock.h>

#include <filesystem>
#include <ostream>
#include <string>
#include <tuple>
#include <vector>

#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

namespace fs = std::filesystem;
using ::testing::HasSubstr;

struct Language {
    std::string name;
    std::string interpreter;
    std::string extension;
};

struct Exercise {
    std::string name;
    std::string workload;
    std::string flaw;  // the example nodes' version of the starter's bug
    std::string invariant;
    std::string script;
    // What holds after the script, for the example nodes and for the programs alike.
    std::string withBug;
    std::string withoutBug;
};

void PrintTo(const Language& language, std::ostream* out) { *out << language.name; }
void PrintTo(const Exercise& exercise, std::ostream* out) { *out << exercise.name; }

const std::vector<Language> languages{{"python", "python3", ".py"}, {"javascript", "node", ".js"}};

const std::vector<Exercise> exercises{
    {"broadcast", "broadcast", "no-retry", "no-lost-values",
     "broadcast n1 10\nrun 100 ms\n"
     "cut n0->n2\nbroadcast n1 9\nrun 700 ms\nheal\nrun 500 ms\n",
     "n0.state.values = 9 10 and n2.state.values = 10 and node-messages = 7",
     "count(n*.state.values = 9 10) = 3 and node-messages = 10"},
    {"counter", "g-counter", "send-deltas", "counter-total",
     "add n1 1\nrun 100 ms\n"
     "partition n0 n1 | n2\nadd n0 5\nadd n2 4\nrun 500 ms\nheal\nrun 600 ms\n",
     "n1.state.value = 6 and n2.state.value = 5 and node-messages = 6",
     "count(n*.state.value = 10) = 3 and node-messages = 12"},
    {"register", "lin-kv", "stale-fallback", "linearizable",
     "read n1 x\nrun 100 ms\nexpect n1.response = \"no value\"\n"
     "write n1 x=1\nrun 100 ms\n"
     "cas n1 x=7 8\nrun 100 ms\nexpect n1.response = \"error 22\"\n"
     "partition n0 n1 | n2\ncas n1 x=1 2\nwrite n2 x=3\nrun 1100 ms\n"
     "expect n2.response = \"error 0\" and n1.state.x = 2 and n1.state.role = backup\n"
     "read n2 x\nrun 1100 ms\n",
     "n2.response = 1 and node-messages = 14", "n2.response = \"error 11\" and node-messages = 14"},
};

// A folder with the starter nodes for one language.
class StarterFolder : public ::testing::Test {
protected:
    void prepare(const Language& language) {
        if (!LOCKSTEP_HAS_SUPERVISOR) GTEST_SKIP() << "this build cannot run programs";
        if (!isInstalled(language.interpreter))
            GTEST_SKIP() << language.interpreter << " is not installed";
        language_ = language;
        ASSERT_EQ(lockstep({"new", "nodes", folder.path("nodes")}).status, 0);
    }

    void applySolution(const std::string& exercise) const {
        fs::copy_file(sourceFolder() / "resources/nodes/solutions" / fileOf(exercise),
                      folder.path("nodes/" + fileOf(exercise)),
                      fs::copy_options::overwrite_existing);
    }

    Ended runNodes(const std::string& exercise, std::vector<std::string> arguments) const {
        // Version managers put slow wrapper scripts first in PATH.
        const std::string system = "/usr/bin/" + language_.interpreter;
        arguments.insert(arguments.begin(), {"nodes", "--json"});
        arguments.insert(arguments.end(),
                         {"--", fs::exists(system) ? system : language_.interpreter,
                          folder.path("nodes/" + fileOf(exercise))});
        return lockstep(arguments);
    }

    Folder folder;

private:
    std::string fileOf(const std::string& exercise) const {
        return language_.name + '/' + exercise + language_.extension;
    }

    Language language_;
};

void expectPassed(const Ended& ended) {
    EXPECT_EQ(ended.status, 0) << ended.output;
    EXPECT_EQ(ended.errors, "");
}

void expectViolated(const Ended& ended, const std::string& invariant) {
    EXPECT_EQ(ended.status, 3);
    EXPECT_THAT(ended.output, HasSubstr("\"invariant\":\"" + invariant + '"'));
    EXPECT_EQ(ended.errors, "");
}

std::string scriptOf(const Exercise& exercise, const std::string& header,
                     const std::string& condition) {
    return "topic maelstrom\nservers 3\nrate 0\nrecovery 2 s\nworkload " + exercise.workload +
           '\n' + header + "\nrun 1 ms\n" + exercise.script + "expect " + condition + "\nfinish\n";
}

class StarterExercise : public StarterFolder,
                        public ::testing::WithParamInterface<std::tuple<Language, Exercise>> {
protected:
    void SetUp() override { prepare(std::get<Language>(GetParam())); }

    Ended runScript(const std::string& condition) const {
        const std::string script = scriptOf(exercise, "program own", condition);
        return runNodes(exercise.name, {"--script", folder.write("faults.lockstep", script)});
    }

    const Exercise& exercise = std::get<Exercise>(GetParam());
};

TEST_P(StarterExercise, TheStarterPassesWithoutFaults) {
    expectPassed(runNodes(exercise.name, {"--workload", exercise.workload, "--nodes", "3", "--time",
                                          "2s", "--set", "rate=15"}));
}

TEST_P(StarterExercise, TheStarterFailsUnderFaults) {
    expectViolated(runScript(exercise.withBug), exercise.invariant);
}

TEST_P(StarterExercise, TheSolutionPassesUnderTheSameFaults) {
    applySolution(exercise.name);
    expectPassed(runScript(exercise.withoutBug));
}

TEST_P(StarterExercise, TheSolutionSurvivesRandomLossAndReordering) {
    applySolution(exercise.name);
    expectPassed(
        runNodes(exercise.name, {"--workload", exercise.workload, "--nodes", "3", "--time", "3s",
                                 "--set", "rate=15", "--set", "loss=30%", "--set", "reorder=on",
                                 "--set", "latency=1..400ms", "--set", "recovery=3s"}));
}

INSTANTIATE_TEST_SUITE_P(Starters, StarterExercise,
                         ::testing::Combine(::testing::ValuesIn(languages),
                                            ::testing::ValuesIn(exercises)),
                         [](const auto& test) {
                             return std::get<Language>(test.param).name + '_' +
                                    std::get<Exercise>(test.param).name;
                         });

// The lessons show the example nodes, so they must behave like the programs.
TEST(StarterExamples, MeetTheSameExpectations) {
    const Folder folder;
    for (const Exercise& exercise : exercises) {
        const auto play = [&](const std::string& header, const std::string& condition,
                              const std::string& broken) {
            const std::string script = scriptOf(exercise, header, condition) +
                                       "run until phase = done\nexpect broken = " + broken + '\n';
            return lockstep({"run", folder.write("example.lockstep", script)}).errors;
        };
        EXPECT_EQ(play("flaw " + exercise.flaw, exercise.withBug, exercise.invariant), "");
        EXPECT_EQ(play("", exercise.withoutBug, "none"), "");
    }
}

class StarterLanguage : public StarterFolder, public ::testing::WithParamInterface<Language> {
protected:
    void SetUp() override { prepare(GetParam()); }
};

TEST_P(StarterLanguage, EchoWorks) {
    const Ended ended = runNodes("echo", {"--workload", "echo", "--nodes", "3", "--time", "1s"});
    expectPassed(ended);
    EXPECT_THAT(ended.output, HasSubstr("hello-1"));
}

TEST_P(StarterLanguage, ASearchFindsTheRegisterBugAndTheSolutionPassesItsSchedule) {
    const std::string saved = folder.path("bug.lockstep");
    expectViolated(runNodes("register", {"--workload", "lin-kv", "--nodes", "3", "--search", "20",
                                         "-o", saved}),
                   "linearizable");
    applySolution("register");
    expectPassed(runNodes("register", {"--script", saved}));
}

INSTANTIATE_TEST_SUITE_P(Starters, StarterLanguage, ::testing::ValuesIn(languages),
                         [](const auto& test) { return test.param.name; });

TEST(NewNodes, CopiesTheExercisesWithoutTheSolutions) {
    const Folder folder;
    const fs::path target = folder.path("new/my nodes");
    expectPassed(lockstep({"new", "nodes", target.string()}));
    std::vector<std::string> files;
    for (const auto& entry : fs::recursive_directory_iterator(target)) {
        if (entry.is_directory()) continue;
        files.push_back(entry.path().lexically_relative(target).generic_string());
        EXPECT_EQ(contentOf(entry.path().string()),
                  contentOf((sourceFolder() / "resources/nodes" / files.back()).string()));
    }
    std::vector<std::string> expected{"README.md"};
    for (const Language& language : languages) {
        for (const char* name : {"node", "echo", "broadcast", "counter", "register", "election"})
            expected.push_back(language.name + '/' + name + language.extension);
    }
    EXPECT_THAT(files, ::testing::UnorderedElementsAreArray(expected));
}

TEST(NewNodes, WritesNothingIfAFileExists) {
    const Folder folder;
    fs::create_directory(folder.path("python"));
    const std::string edited = folder.write("python/register.py", "my work\n");
    const Ended ended = lockstep({"new", "nodes", folder.path("")});
    EXPECT_EQ(ended.status, 2);
    EXPECT_THAT(ended.errors, HasSubstr("register.py already exists"));
    EXPECT_EQ(contentOf(edited), "my work\n");
    EXPECT_FALSE(fs::exists(folder.path("README.md")));
    EXPECT_FALSE(fs::exists(folder.path("javascript")));
}

TEST(NewNodes, RejectsBadArguments) {
    const Folder folder;
    const std::string file = folder.write("file", "text\n");
    const auto expectRejected = [](const Ended& ended, const std::string& reason) {
        EXPECT_EQ(ended.status, 2);
        EXPECT_THAT(ended.errors, HasSubstr(reason));
    };
    expectRejected(lockstep({"new", "nodes", file}), "cannot be written");
    expectRejected(lockstep({"new", "nodes", ""}), "empty");
    expectRejected(lockstep({"new", "nodes", folder.path("new"), "--topic", "raft"}), "--topic");
    EXPECT_EQ(contentOf(file), "text\n");
    EXPECT_FALSE(fs::exists(folder.path("new")));
}

}  // namespace
}  // namespace lockstep::testing
