// SPDX-License-Identifier: GPL-3.0-or-later
// The beats of a step, and "Why?", as a viewer sees them.
#include <gmock/gmock.h>

#include <algorithm>
#include <set>

#include "frames/sources.h"
#include "lesson/run.h"
#include "session/playback/cue.h"
#include "support/paths.h"

namespace lockstep::frames {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::shared_ptr<Timeline> played(const std::string& script) {
    std::vector<Fault> errors;
    return lesson::playScript({script, {}}, topics(), errors);
}

std::string partitionStory() {
    return asStory(
        testing::readFile(testing::sourceFolder() / "tests/frames/runs/raft-heal.lockstep"),
        "partition");
}

std::size_t messagesIn(const Frame& frame) {
    return static_cast<std::size_t>(std::count_if(
        frame.figure.marks.begin(), frame.figure.marks.end(), [](const drawing::Mark& mark) {
            return mark.role == drawing::Role::packet && mark.id.kind() == "packet";
        }));
}

// The main events of the steps that "Why?" replays before the run's last step.
std::vector<std::string> causesOfLastStep(const std::string& script) {
    const auto run = played(script);
    Viewer viewer(run, [](const Frame&) {});
    session::Playback& playback = viewer.simulation().playback;
    EXPECT_TRUE(playback.hasCauses());
    playback.replayCauses();
    std::vector<std::string> causes;
    if (!playback.explanation()) return causes;
    for (const Step step : playback.explanation()->steps) {
        run->seek(step);
        causes.push_back(session::cueOfMoment(run->moment()).plainSentence());
    }
    causes.pop_back();
    return causes;
}

TEST(Beats, TwoDecisionsInOneStepGetTwoHolds) {
    std::vector<std::pair<Step, std::string>> held;
    scriptSource("heal", partitionStory(), 70).watch([&](const Frame& frame) {
        const std::pair line(frame.run->step(), frame.sentence());
        if (frame.cue && (held.empty() || held.back() != line)) held.push_back(line);
    });
    const auto first = std::find_if(held.begin(), held.end(), [](const auto& line) {
        return line.second.find("steps down") != std::string::npos;
    });
    ASSERT_LT(first + 1, held.end());
    EXPECT_EQ(first[1].first, first->first);
    EXPECT_THAT(first[1].second, HasSubstr("entries"));
}

TEST(Beats, TheLogWaitsWhileALeaderStepsDown) {
    std::set<bool> whileSteppingDown;
    std::set<bool> whileTruncating;
    scriptSource("heal", partitionStory(), 70).watch([&](const Frame& frame) {
        if (!frame.cue) return;
        const bool isDeleted =
            findMark(frame.figure, drawing::ItemId("discarded", "S3", 1).key()) != nullptr;
        if (frame.cue->isFirstOfTwo) whileSteppingDown.insert(isDeleted);
        if (frame.event() && frame.event()->kind->id == std::string("raft.entries_deleted"))
            whileTruncating.insert(isDeleted);
    });
    EXPECT_EQ(whileSteppingDown, std::set{false});
    EXPECT_EQ(whileTruncating, std::set{true});
}

TEST(Beats, ALateRejectionDoesNotStayOverAHealedCluster) {
    std::set<bool> isInFlight;
    scriptSource("heal", partitionStory(), 90).watch([&](const Frame& frame) {
        if (frame.event() && frame.event()->kind->id == std::string("raft.append_refused"))
            isInFlight.insert(messagesIn(frame) > 0);
    });
    EXPECT_EQ(isInFlight, std::set{true});
}

TEST(Beats, ACueRestsOnTheDecisionAndNextSendsItsMessages) {
    const auto run = played("topic raft\nservers 3\ntimeout S1\nrun until leaders != none\n");
    run->back();
    std::vector<std::size_t> drawn;
    Viewer viewer(run, [&](const Frame& frame) { drawn.push_back(messagesIn(frame)); });
    viewer.step();
    const std::size_t before = std::exchange(drawn, {}).back();
    viewer.input([&] { viewer.simulation().playback.next(); });
    EXPECT_EQ(drawn.front(), before + 2) << "one heartbeat for each follower";
}

TEST(Why, ReplaysTheFailuresThatTrippedThisBreaker) {
    EXPECT_THAT(causesOfLastStep("topic breaker\ntrip consecutive 3\nsucceed\nfail\nfail\nfail\n"),
                ElementsAre(HasSubstr("Call 2 "), HasSubstr("Call 3 ")));
    EXPECT_THAT(
        causesOfLastStep(
            "topic breaker\nservers a b\nscope host\ntrip consecutive 2\nfail\nfail\nfail\n"),
        ElementsAre(HasSubstr("Call 1 ")));
}

TEST(Why, IsNotOfferedForAUsersAction) {
    Viewer viewer(played("topic raft\ncrash S1\n"), [](const Frame&) {});
    EXPECT_FALSE(viewer.simulation().playback.hasCauses());
}

TEST(Why, NeedsNoReplayForTheJoinThatMovedKeys) {
    const auto run = played("topic ring\nservers a b c\nkeys 12\nadd d\n");
    Viewer viewer(run, [](const Frame&) {});
    session::Playback& playback = viewer.simulation().playback;
    EXPECT_THAT(playback.cue()->sentence, HasSubstr("d joins"));
    EXPECT_FALSE(playback.hasCauses());
}

}  // namespace
}  // namespace lockstep::frames
