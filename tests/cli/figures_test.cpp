// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep figures, and the exports that the figure builder lays out.
#include <gmock/gmock.h>

#include <filesystem>

#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class CliFigures : public ::testing::Test {
protected:
    Ended save(const std::string& source, const std::string& name,
               std::vector<std::string> options = {}) {
        options.insert(options.begin(), {"export", source, "-o", folder_.path(name)});
        return lockstep(options);
    }
    std::string svgOf(const std::string& source, const std::vector<std::string>& options = {}) {
        const Ended ended = save(source, "out.svg", options);
        EXPECT_EQ(ended.status, 0) << ended.errors;
        return contentOf(folder_.path("out.svg"));
    }

    const Folder folder_;
    const std::string script_ = folder_.write("a.lockstep",
                                              "topic raft\nservers 3\ntimeout S1\nsettle\nnote "
                                              "\"Elected\"\ngo 1\nbranch down\ncrash S1\n");
};

TEST_F(CliFigures, ListsSearchesAndExportsTheGallery) {
    EXPECT_THAT(lockstep({"figures"}).output, HasSubstr("raft/figure-8-logs\t"));
    EXPECT_THAT(lockstep({"figures", "paxos"}).output, Not(HasSubstr("raft/")));
    EXPECT_THAT(lockstep({"figures", "--search", "figure 8", "--json"}).output,
                ::testing::StartsWith(R"({"id":"raft/figure-8-logs","title":)"));
    EXPECT_EQ(lockstep({"figures", "rafts"}).status, 2);
    EXPECT_THAT(svgOf("raft/figure-8-logs"), HasSubstr(">(e)<"));
    EXPECT_THAT(svgOf("raft/figure-8-logs", {"--frames", "c,e"}), Not(HasSubstr(">(c)<")));
}

TEST_F(CliFigures, DrawsOnlyTheNamedPanels) {
    EXPECT_THAT(svgOf(script_), HasSubstr(">follower"));
    EXPECT_THAT(svgOf(script_, {"--panels", "logs"}), Not(HasSubstr(">follower")));
}

TEST_F(CliFigures, HidesMessageKindsAndNodes) {
    const std::string figure =
        svgOf("raft/commit-round-trip", {"--hide", "AppendEntries", "--hide", "S3"});
    EXPECT_THAT(figure, Not(HasSubstr(">AppendEntries<")));
    EXPECT_THAT(figure, HasSubstr("Not shown: S3; AppendEntries messages."));
    for (const char* view : {"--space-time", "--crop"}) {
        const std::string svg = svgOf(script_, {view, "--hide", "vote,S3"});
        EXPECT_THAT(svg, HasSubstr(">S2<"));
        EXPECT_THAT(svg, Not(HasSubstr(">S3<")));
    }
    const Ended unknown = save(script_, "out.svg", {"--hide", "S9"});
    EXPECT_EQ(unknown.status, 2);
    EXPECT_THAT(unknown.errors, HasSubstr("available message kinds and nodes"));
}

TEST_F(CliFigures, FramesOfTwoBranchesSurviveInAFigureFile) {
    const std::vector<std::string> frames{"--frames", "1, stop 1,end@down", "--panels", "logs"};
    const std::string direct = svgOf(script_, frames);
    for (const char* text : {">(c)<", ">either<", ">Elected<"})
        EXPECT_THAT(direct, HasSubstr(text));
    ASSERT_EQ(save(script_, "a.lockstep-figure", frames).status, 0);
    EXPECT_EQ(svgOf(folder_.path("a.lockstep-figure")), direct);
}

TEST_F(CliFigures, AWorksheetIsWrittenWithItsSolutionOrNotAtAll) {
    EXPECT_THAT(svgOf(script_, {"--worksheet", "--at", "stop 1"}), Not(HasSubstr("Elected")));
    EXPECT_THAT(contentOf(folder_.path("out-solution.svg")), HasSubstr("Elected"));
    std::filesystem::create_directory(folder_.path("quiz-solution.svg"));
    EXPECT_EQ(save(script_, "quiz.svg", {"--worksheet"}).status, 2);
    EXPECT_FALSE(std::filesystem::exists(folder_.path("quiz.svg")));
}

TEST_F(CliFigures, ABuildHasAPictureForEachClick) {
    ASSERT_EQ(save(script_, "click-%d.svg", {"--frames", "1,end", "--build"}).status, 0);
    EXPECT_THAT(contentOf(folder_.path("click-1.svg")), Not(HasSubstr(">(b)<")));
    EXPECT_THAT(contentOf(folder_.path("click-2.svg")), HasSubstr(">(b)<"));
    ASSERT_EQ(save("raft/figure-8-logs", "pages.pdf", {"--each", "step"}).status, 0);
    EXPECT_THAT(contentOf(folder_.path("pages.pdf")), HasSubstr("/Count 5"));
    ASSERT_EQ(save("raft/figure-8-logs", "loop.gif", {"--scale", "0.2"}).status, 0);
    EXPECT_TRUE(contentOf(folder_.path("loop.gif")).starts_with("GIF89a"));
    EXPECT_THAT(save(script_, "one.pptx", {"--build"}).errors, HasSubstr("all at once"));
}

TEST_F(CliFigures, BadOptionsWriteNothing) {
    const std::pair<std::vector<std::string>, const char*> cases[] = {
        {{"--panels", "log"}, "available panels: cluster indexes logs"},
        {{"--build"}, "a build has several images"},
        {{"--frames", "1,,2"}, "such as 3,9,15"},
        {{"--frames", "1,99"}, "no step 99"},
        {{"--frames", "1@elsewhere"}, "main or down"},
        {{"--frames", "1", "--strip", "2"}, "remove --strip"}};
    for (const auto& [options, message] : cases) {
        const Ended ended = save(script_, "bad.svg", options);
        EXPECT_EQ(ended.status, 2);
        EXPECT_THAT(ended.errors, HasSubstr(message));
    }
    EXPECT_FALSE(std::filesystem::exists(folder_.path("bad.svg")));
}

}  // namespace
}  // namespace lockstep::testing
