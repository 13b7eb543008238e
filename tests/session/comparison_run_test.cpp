// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/trial/comparison_run.h"

#include "session/library/shelf.h"
#include "session/running.h"
#include "support/isolation.h"

namespace lockstep::testing {
namespace {

class ComparisonRunTest : public Running {
protected:
    std::optional<session::ComparisonRun> firstComparison(const lesson::Lesson& source) const {
        for (std::size_t page = 0; page < source.pages.size(); ++page) {
            for (std::size_t piece = 0; piece < source.pages[page].pieces.size(); ++piece) {
                const lesson::Ask* ask = lesson::askAt(source.pages[page], piece);
                for (std::size_t at = 0; ask && at < ask->choices.size(); ++at)
                    if (!ask->choices[at].trial.empty())
                        return session::ComparisonRun::start(source, {page, piece}, at, "",
                                                             catalog);
            }
        }
        return std::nullopt;
    }
};

TEST_F(ComparisonRunTest, TimeMovesFromOneFrameToTheNext) {
    const testing::OwnHome home;
    const session::LessonShelf shelf{home.folder() / "progress"};
    const auto comparison = firstComparison(shelf.find("raft/election")->lesson);
    ASSERT_TRUE(comparison);
    ASSERT_GT(comparison->frameCount(), 1U);
    comparison->open(1, flow);
    ASSERT_EQ(run.sharedTimeline(), comparison->side(1).trial.run);
    for (std::size_t frame = 0; frame + 1 < comparison->frameCount(); ++frame) {
        comparison->show(frame, 1, run);
        const Time now = run.timeline().time();
        const Time next = run.timeline().timeAt(comparison->stepOf(1, frame + 1));
        EXPECT_EQ(comparison->timeAfter(frame, 1, 0), now);
        EXPECT_EQ(comparison->timeAfter(frame, 1, 1), next > now ? next : now);
    }
}

}  // namespace
}  // namespace lockstep::testing
