// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <filesystem>
#include <set>

#include "frames/sources.h"
#include "support/paths.h"

namespace lockstep::frames {
namespace {

void expectNoFaults(const Sources& sources) {
    std::size_t frames = 0;
    for (const Source& source : sources) {
        frames += audit(source, [&](const Frame* frame, const Finding& finding) {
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
    for (const std::filesystem::path& file : files) {
        all.push_back(fileSource(file.string()));
        // A Paxos script opens on the board, but these faults were reported in the other picture.
        if (file.filename().string().starts_with("paxos-"))
            all.push_back(fileSource(file.string(), {"cluster", "slots", "phases", "acceptors"}));
    }
    return thirdOf(all, first);
}

TEST(ReportedRuns, HaveNoFalseFrames1) { expectNoFaults(thirdOfReportedRuns(0)); }
TEST(ReportedRuns, HaveNoFalseFrames2) { expectNoFaults(thirdOfReportedRuns(1)); }
TEST(ReportedRuns, HaveNoFalseFrames3) { expectNoFaults(thirdOfReportedRuns(2)); }

}  // namespace
}  // namespace lockstep::frames
