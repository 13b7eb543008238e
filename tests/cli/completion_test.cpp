// SPDX-License-Identifier: GPL-3.0-or-later
// Completion: what the program answers, and that the shells do with it what they should.
#include <gmock/gmock.h>

#include "catalog/catalog.h"
#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

// What the last word of a line could be.
std::string proposedFor(std::vector<std::string> line) {
    line.insert(line.begin(), {"completion", "words", "--"});
    const Ended ended = lockstep(line);
    EXPECT_EQ(ended.status, 0) << ended.errors;
    EXPECT_EQ(ended.errors, "");
    return ended.output;
}

TEST(CliCompletion, KnowsCommandsAndOptions) {
    EXPECT_THAT(proposedFor({"exp"}), AllOf(StartsWith("explore\t"), HasSubstr("\nexport\t"),
                                            HasSubstr("*.md\tfiles\n")));
    EXPECT_THAT(proposedFor({"help", "ru"}), StartsWith("run\t"));
    EXPECT_THAT(proposedFor({"run", "--j"}), StartsWith("--json\t"));
    // What was given already is not proposed again, unless it may stand twice.
    EXPECT_EQ(proposedFor({"run", "--json", "--j"}), "");
    EXPECT_THAT(proposedFor({"explore", "--flaw", "x", "--f"}), StartsWith("--flaw\t"));
    EXPECT_EQ(proposedFor({"run", "--", "--j"}), "*.lockstep\tfiles\n*.txt\tfiles\n");
}

TEST(CliCompletion, KnowsTheValuesOfOptions) {
    EXPECT_EQ(proposedFor({"export", "a.lockstep", "--theme", "pr"}), "projector\t\nprint\t\n");
    EXPECT_EQ(proposedFor({"export", "a.lockstep", "--theme=pri"}), "--theme=print\t\n");
    EXPECT_THAT(proposedFor({"export", "a.lockstep", "-o", ""}), HasSubstr("*.svg\tfiles\n"));
    EXPECT_EQ(proposedFor({"explore", "--depth", ""}), "");
    EXPECT_EQ(proposedFor({"completion", ""}), "bash\t\nzsh\t\nfish\t\n");
}

// Every theme that is proposed is one.
TEST(CliCompletion, ProposesOnlyWhatIsTaken) {
    const Folder folder;
    std::istringstream themes(proposedFor({"export", "-", "--theme", ""}));
    int seen = 0;
    for (std::string theme; themes >> theme; ++seen) {
        const Ended drawn =
            lockstep({"export", "-", "-o", folder.path("a.svg"), "--theme", theme}, "topic raft\n");
        EXPECT_EQ(drawn.status, 0) << drawn.errors;
    }
    EXPECT_EQ(seen, 5);
}

// A new topic is proposed without an edit anywhere.
TEST(CliCompletion, AsksTheTopics) {
    const std::string topics = proposedFor({"explore", "--topic", ""});
    const Catalog catalog = allTopics();
    for (const auto& topic : catalog.topics()) {
        EXPECT_THAT(topics, HasSubstr(topic->info().id + '\t' + topic->info().title + '\n'));
        const std::string flaws =
            proposedFor({"explore", "--topic", topic->info().id, "--flaw", ""});
        for (const FlawSpec& flaw : topic->info().flaws)
            EXPECT_THAT(flaws, HasSubstr(flaw.name));
    }
    EXPECT_THAT(proposedFor({"explore", "--topic", "paxos", "--flaw", ""}),
                Not(HasSubstr("forgets-vote\t")));
    EXPECT_EQ(proposedFor({"explore", "--topic", "design", "--set", "mem.scheme=r"}),
              "mem.scheme=ring\t\n");
    EXPECT_EQ(proposedFor({"explore", "--topic", "raft", "--set", "noop=o"}),
              "noop=off\t\nnoop=on\t\n");
    EXPECT_EQ(proposedFor({"explore", "--topic", "raft", "--budget", "crash=1,lo"}),
              "crash=1,loss=\t\n");
    EXPECT_THAT(proposedFor({"explore", "--topic", "raft", "--invariant", "election"}),
                StartsWith("election-safety\t"));
}

TEST(CliCompletion, AsksTheScriptForItsTopic) {
    const Folder folder;
    const std::string script = folder.write("a.lockstep", "# One.\nseed 4\ntopic paxos\nstep\n");
    EXPECT_THAT(proposedFor({"compare", script, "--flaw", ""}),
                AllOf(HasSubstr("ignores-promises\t"), Not(HasSubstr("forgets-vote\t"))));
    const std::string lesson = (sourceFolder() / "lessons" / "raft" / "election.md").string();
    EXPECT_THAT(proposedFor({"export", lesson, "--at", "raft."}),
                HasSubstr("raft.leader_elected\t\n"));
}

class InAShell : public ::testing::TestWithParam<const char*> {
protected:
    void SetUp() override {
        if (!isInstalled(GetParam())) GTEST_SKIP() << GetParam() << " is not installed";
        folder_.write("completion", lockstep({"completion", GetParam()}).output);
        folder_.write("my run.lockstep", "topic raft\n");
        folder_.write("notes.pdf", "");
    }
    Folder folder_;
};

TEST_P(InAShell, TheScriptIsWellFormed) {
    const std::string check = std::string(GetParam()) == "fish" ? " --no-execute " : " -n ";
    const Ended ended = shell(GetParam() + check + "completion", folder_.path(""));
    EXPECT_EQ(ended.status, 0);
    EXPECT_EQ(ended.errors, "");
}

INSTANTIATE_TEST_SUITE_P(Shells, InAShell, ::testing::Values("bash", "zsh", "fish"),
                         [](const auto& one) { return std::string(one.param); });

using InBash = InAShell;

// The words as bash parts them: at = as well.
TEST_P(InBash, WordsAreCompleted) {
    folder_.write("try", R"(. ./completion
complete_line() {
    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
    _lockstep
    printf '<%s>' "${COMPREPLY[@]}"
    echo
}
complete_line lockstep expl
complete_line lockstep run ''
complete_line lockstep explore --topic raft --set noop = o
complete_line lockstep explore --topic raft --set noop =
complete_line lockstep export --theme = pri
)");
    const Ended ended = shell("bash try", folder_.path(""));
    EXPECT_EQ(ended.errors, "");
    EXPECT_EQ(ended.output, "<explore>\n<my run.lockstep>\n<off><on>\n<off><on>\n<print>\n");
}

INSTANTIATE_TEST_SUITE_P(Shells, InBash, ::testing::Values("bash"));

using InFish = InAShell;

TEST_P(InFish, WordsAreCompleted) {
    const Ended ended = shell(
        "fish --no-config -c 'source completion; complete -C \"lockstep expl\";"
        " complete -C \"lockstep run my\"'",
        folder_.path(""));
    EXPECT_EQ(ended.errors, "");
    EXPECT_THAT(ended.output, StartsWith("explore\t"));
    EXPECT_THAT(ended.output, HasSubstr("my run.lockstep"));
}

INSTANTIATE_TEST_SUITE_P(Shells, InFish, ::testing::Values("fish"));

TEST(CliCompletion, AnUnknownShellIsTold) {
    EXPECT_THAT(lockstep({"completion", "zhs"}).errors, HasSubstr("did you mean zsh?"));
    EXPECT_EQ(lockstep({"completion", "tcsh"}).status, 2);
    EXPECT_EQ(lockstep({"completion"}).status, 2);
}

}  // namespace
}  // namespace lockstep::testing
