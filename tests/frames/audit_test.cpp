// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <filesystem>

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

std::vector<std::string> topicIds() {
    std::vector<std::string> ids;
    for (const auto& topic : topics().topics())
        ids.push_back(topic->info().id);
    return ids;
}

class FrameAudit : public ::testing::TestWithParam<std::string> {};

TEST_P(FrameAudit, FindsNothingInASample) {
    constexpr double seconds = 8;
    expectNoFaults(scenariosOf(GetParam(), seconds));
    expectNoFaults(randomRunsOf(GetParam(), 100, 1));
}

TEST_P(FrameAudit, FindsNothingInAnythingBuiltIn) { expectNoFaults(everythingOf(GetParam())); }

INSTANTIATE_TEST_SUITE_P(Topics, FrameAudit, ::testing::ValuesIn(topicIds()),
                         [](const auto& topic) { return topic.param; });

TEST(ReportedRuns, HaveNoFalseFrames) {
    Sources sources;
    for (const auto& file :
         std::filesystem::directory_iterator(testing::sourceFolder() / "tests/frames/runs"))
        sources.push_back(fileSource(file.path().string()));
    expectNoFaults(sources);
}

}  // namespace
}  // namespace lockstep::frames
