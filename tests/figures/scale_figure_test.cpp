// SPDX-License-Identifier: GPL-3.0-or-later
#include "scripted_picture.h"

namespace lockstep::testing {
namespace {

TEST(ScaleFigure, TheoryDoesNotAnswerAnOpenQuestion) {
    ScriptedPicture waits("topic scale\narrivals 9");
    EXPECT_TRUE(waits.says("by Erlang C 900 ms"));
    waits.hush();
    EXPECT_FALSE(waits.says("Erlang"));
    ScriptedPicture knee("topic scale\ncoherency 0.5 %\nsweep 1..32");
    EXPECT_TRUE(knee.says("peak at"));
    knee.hush();
    EXPECT_FALSE(knee.says("peak at"));
}

TEST(ScaleFigure, ASweepShowsNoPeakThatItHasNotPassed) {
    EXPECT_FALSE(ScriptedPicture("topic scale\ncoherency 0.5 %\nsweep 1..10").says("peak at"));
}

TEST(ScaleFigure, ErlangSaysNothingOfConstantServiceTimes) {
    const ScriptedPicture picture(
        "topic scale\nservice-distribution constant\narrivals 9\nrun 9 s");
    EXPECT_FALSE(picture.says("Erlang"));
    EXPECT_FALSE(picture.says("overloaded"));
}

TEST(ScaleFigure, ThereAreNoHalfWorkers) {
    EXPECT_FALSE(ScriptedPicture("topic scale\nsweep 1..2").says(".5", "axes"));
}

TEST(ScaleFigure, AJobWithALongNumberIsNotBlank) {
    const std::string head = "topic scale\nservice-distribution constant\nclients 1\n";
    EXPECT_TRUE(ScriptedPicture(head + "run 200 s").says("\n2001\n", "job/"));
    EXPECT_TRUE(ScriptedPicture(head + "run 1000 s").says("\n10001\n", "job/"));
}

}  // namespace
}  // namespace lockstep::testing
