// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/running.h"
#include "slides/slide.h"

namespace lockstep::testing {
namespace {

using HiddenFlaw = Running;

TEST_F(HiddenFlaw, ASlideDoesNotDescribeTheFlawedStep) {
    ASSERT_EQ(run.act("flaw counts-no-votes on"), "");
    ASSERT_EQ(run.act("timeout S1"), "");
    lesson::View view;
    EXPECT_NE(slides::slideOf(run.sharedTimeline(), view).notes, "");
    view.hiddenFacts = {{"flaws", {}}};
    const slides::Slide slide = slides::slideOf(run.sharedTimeline(), view);
    EXPECT_EQ(slide.title, run.timeline().topic().info().title);
    EXPECT_EQ(slide.notes, "");
    EXPECT_EQ(slide.cue->sentence, "");
}

}  // namespace
}  // namespace lockstep::testing
