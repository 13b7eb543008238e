// SPDX-License-Identifier: GPL-3.0-or-later
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <filesystem>
#include <set>

#include "frames/sources.h"
#include "script/split.h"
#include "support/paths.h"

namespace lockstep::frames {
namespace {

// "distance scenario/raft projector", in the terms of unmet_limits.txt.
std::string limitOf(const Source& source, const Frame* frame, const Finding& finding) {
    const std::vector<std::string> parts = script::splitAt(source.name, "/");
    if (!frame)
        return fmt::format("{} {}/{} {}", nameOf(finding.check), parts[0], parts[1], parts.back());
    return fmt::format("{} {}/{} {}", nameOf(finding.check),
                       source.name.starts_with('/') ? "file" : parts[0], frame->topic->topic,
                       frame->screen);
}

std::set<std::string> unmetLimits() {
    std::set<std::string> limits;
    const std::string text =
        testing::readFile(testing::sourceFolder() / "tests/frames/unmet_limits.txt");
    for (const std::string& line : script::splitAt(text, "\n")) {
        const std::vector<std::string> words = script::splitAt(line, " ");
        for (std::size_t i = 2; i < words.size() && words[0] != "#"; ++i)
            limits.insert(words[0] + ' ' + words[1] + ' ' + words[i]);
    }
    return limits;
}

void expectNoFaults(const Sources& sources) {
    const std::set<std::string> unmet = unmetLimits();
    std::size_t frames = 0;
    for (const Source& source : sources) {
        frames += audit(source, [&](const Frame* frame, const Finding& finding) {
            if (finding.check < Check::voice || !unmet.contains(limitOf(source, frame, finding)))
                ADD_FAILURE() << describe(source, frame, finding);
        });
    }
    EXPECT_GT(frames, 0U);
}

class FrameAudit : public ::testing::TestWithParam<std::string> {};

TEST_P(FrameAudit, FindsNothingInASample) {
    constexpr double seconds = 8;
    expectNoFaults(sampledScenariosOf(GetParam(), seconds));
    expectNoFaults(randomRunsOf(GetParam(), 100, 1));
}

// A topic is split among three tests, to keep each far from the time limit.
Sources thirdOf(const Sources& all, std::size_t first) {
    Sources third;
    for (std::size_t i = first; i < all.size(); i += 3)
        third.push_back(all[i]);
    return third;
}

TEST_P(FrameAudit, FindsNothingInAnythingBuiltIn1) {
    expectNoFaults(thirdOf(everythingOf(GetParam()), 0));
}
TEST_P(FrameAudit, FindsNothingInAnythingBuiltIn2) {
    expectNoFaults(thirdOf(everythingOf(GetParam()), 1));
}
TEST_P(FrameAudit, FindsNothingInAnythingBuiltIn3) {
    expectNoFaults(thirdOf(everythingOf(GetParam()), 2));
}

INSTANTIATE_TEST_SUITE_P(Topics, FrameAudit, ::testing::ValuesIn(topicIds()),
                         [](const auto& topic) { return topic.param; });

// These are split for the same reason.
Sources thirdOfReportedRuns(std::size_t first) {
    const std::filesystem::directory_iterator folder(testing::sourceFolder() / "tests/frames/runs");
    const std::set<std::filesystem::path> files(begin(folder), end(folder));
    Sources all;
    for (const std::filesystem::path& file : files)
        all.push_back(fileSource(file.string()));
    return thirdOf(all, first);
}

TEST(ReportedRuns, HaveNoFalseFrames1) { expectNoFaults(thirdOfReportedRuns(0)); }
TEST(ReportedRuns, HaveNoFalseFrames2) { expectNoFaults(thirdOfReportedRuns(1)); }
TEST(ReportedRuns, HaveNoFalseFrames3) { expectNoFaults(thirdOfReportedRuns(2)); }

}  // namespace
}  // namespace lockstep::frames
