// SPDX-License-Identifier: GPL-3.0-or-later
#include <set>

#include "scripted_picture.h"

namespace lockstep::testing {
namespace {

TEST(ObserveFigure, AnOpenQuestionHidesWhoIsSlowAndWhatTheBucketsShow) {
    ScriptedPicture picture("topic observe\nslow stock x10\nrequest\nrun 2 s");
    EXPECT_TRUE(picture.says("stock is 10× slower", "faults"));
    EXPECT_TRUE(picture.says("took 400 ms", "server/stock"));
    EXPECT_TRUE(picture.says("400 ms on the critical path", "span/3"));
    EXPECT_TRUE(picture.says("waiting for stock", "span/2"));
    EXPECT_TRUE(picture.says("450 ms", "p95"));
    picture.hush();
    EXPECT_FALSE(picture.says("slow") || picture.says("critical") || picture.says("waiting for"));
    EXPECT_FALSE(picture.says(" ms", "server/") || picture.says(" ms", "span/"));
    EXPECT_FALSE(picture.says("450 ms", "p95"));
    EXPECT_TRUE(picture.says("True p95", "p95"));
}

TEST(ObserveFigure, TheGraphMarksTheCallsThatTheUserWaitedFor) {
    const ScriptedPicture picture("topic observe\nrequest\nrun 1 s");
    const auto isCritical = [&](const char* from, const char* to) {
        return findMark(picture.figure, drawing::ItemId::link(from, to).child("critical").key());
    };
    EXPECT_TRUE(isCritical("cart", "stock"));
    EXPECT_TRUE(isCritical("front", "pay"));
    EXPECT_FALSE(isCritical("pay", "mail"));
}

TEST(ObserveFigure, TheGraphShowsWhoWorksAndWhoWaitsUnderTheirStoryNames) {
    const ScriptedPicture picture(
        "topic observe\nlabel stock Depot\nlatency 10 ms\nrequest\nrun 60 ms");
    EXPECT_TRUE(picture.says("Depot: working", "server/stock"));
    EXPECT_TRUE(picture.says("cart: waiting", "server/cart"));
    EXPECT_TRUE(picture.says("pay: idle", "server/pay"));
    EXPECT_TRUE(picture.says("Depot", "span/3"));
    EXPECT_TRUE(picture.says("waiting", "span/1"));
    EXPECT_FALSE(picture.says("network", "span/3")) << "the request is still open";
}

TEST(ObserveFigure, AnAlertShowsTheNumbersThatItCompares) {
    const std::string failure = "errors pay 100 %\nrequest\nrun 20 s";
    EXPECT_TRUE(ScriptedPicture("topic observe\n" + failure).says("1 of 1 failed", "window/"));
    EXPECT_TRUE(ScriptedPicture("topic observe\nalert burn-rate\n" + failure)
                    .says("Last 5 min: burn rate 1000 (limit 14.4)", "window/"));
}

TEST(ObserveFigure, AFailedResponseIsDrawnAsAnError) {
    for (const bool fails : {false, true}) {
        Lab lab(std::string("topic observe\n") + (fails ? "errors stock 100 %\n" : "") + "request");
        const figures::FigureCatalog catalog = figures::allFigures();
        bool sawError = false;
        for (int i = 0; i < 12; ++i) {
            lab.plays("step");
            const auto figure = buildFigure(*catalog.find("observe"), lab.timeline().moment(), {});
            for (const drawing::Mark& mark : figure.marks) {
                for (const drawing::Part& part : mark.parts)
                    sawError |= mark.id.kind() == "packet" && part.style.stroke == drawing::Ink::no;
            }
        }
        EXPECT_EQ(sawError, fails);
    }
}

TEST(ObserveFigure, ASlideShowsTheSubjectOfTheRun) {
    const figures::View slide{
        .size = figures::slideDiagramSize, .caption = false, .minScale = figures::slideMinScale};
    for (const auto& [setting, subject] : {std::pair{"latency 10 ms", "trace"},
                                           {"offset pay 200 ms", "log"},
                                           {"buckets 0.1 0.2", "p95"},
                                           {"threshold 0.1 %", "score"}}) {
        const ScriptedPicture picture(
            std::string("topic observe\n") + setting + "\nrequest\nrun 1 s", slide);
        EXPECT_NE(findMark(picture.figure, subject), nullptr) << setting;
    }
}

TEST(ObserveFigure, AWrongClockPutsTheEffectBeforeItsCause) {
    const ScriptedPicture picture(
        "topic observe\nlatency 10 ms\noffset pay -200 ms\nrequest\nrun 1 s");
    EXPECT_LT(picture.mark("log/4").place.x, picture.mark("log/1").place.x);
    EXPECT_TRUE(picture.says("before front", "log/4"));
    EXPECT_FALSE(picture.says("before", "log/5"));
}

TEST(ObserveFigure, ASpanHangsFromTheParentThatItNames) {
    EXPECT_TRUE(
        ScriptedPicture("topic observe\nrequest\nrun 1 s").says("parent is cart", "span/3"));
    EXPECT_TRUE(ScriptedPicture("topic observe\nflaw passes-on-unchanged\nrequest\nrun 1 s")
                    .says("parent is front", "span/3"));
}

TEST(ObserveFigure, WhatIsTornOffStandsBelowTheTrace) {
    const ScriptedPicture picture("topic observe\npropagation cart off\nrequest\nrun 1 s");
    EXPECT_TRUE(picture.says("separate trace", "span/3"));
    EXPECT_GT(picture.mark("span/3").place.y, picture.mark("span/5").place.y);
    EXPECT_EQ(findMark(picture.figure, "branch/3"), nullptr);
}

TEST(ObserveFigure, ScrollingComesToEverySpanOfALongTrace) {
    std::string script = "topic observe\nservers web\ngiven web span=root from=0 to=500\n";
    for (int i = 1; i < 300; ++i)
        script += "given web span=work of=1 from=" + std::to_string(i) + " to=400\n";
    script += "run 1 s";
    const ScriptedPicture end(script);
    std::set<std::string> seen;
    for (std::uint32_t at = 1; at < 300; ++at) {
        const ScriptedPicture picture(script,
                                      {.size = {900, 640}, .caption = false, .state = {{}, at}});
        ASSERT_NE(findMark(picture.figure, drawing::ItemId("cell", "trace", at).key()), nullptr);
        EXPECT_LT(picture.figure.marks.size(), 80U);
        for (const drawing::Mark& mark : picture.figure.marks)
            if (mark.id.kind() == "span") seen.insert(mark.id.key());
        if (picture.figure == end.figure) break;
    }
    EXPECT_EQ(seen.size(), 300U);
}

TEST(ObserveFigure, AnAdjustedSpanIsDrawnInsideItsParentAndLabeled) {
    const auto barOf = [](const ScriptedPicture& picture, const std::string& id) {
        const auto& parts = picture.mark(id).parts;
        const auto bar = std::find_if(parts.begin(), parts.end(),
                                      [](const drawing::Part& part) { return part.key == "bar"; });
        return std::get<drawing::Box>(bar->shape).rect;
    };
    const ScriptedPicture picture(
        "topic observe\nlatency 10 ms\noffset pay 200 ms\nrequest\nrun 1 s");
    EXPECT_TRUE(picture.says("adjusted −250 ms", "span/4"));
    EXPECT_FALSE(picture.says("adjusted", "span/2"));
    EXPECT_NEAR(barOf(picture, "span/4").center().x, barOf(picture, "span/1").center().x, 0.01);
}

TEST(ObserveFigure, RecordedTracesEndOnAnOverviewWithTheSlowestTrace) {
    const ScriptedPicture picture(
        "topic observe\nservers web db\ngiven web span=slow from=0 to=500\n"
        "given db span=query of=1 from=900 to=1300 error=yes\n"
        "given web span=fast trace=2 from=600 to=610\nrun 1 s");
    EXPECT_TRUE(picture.says("2 traces, 3 spans, 2 services, 1 error, 1 span adjusted", "summary"));
    EXPECT_TRUE(picture.says("db has 1 span and 1 error", "service/"));
    EXPECT_TRUE(picture.says("slow", "span/"));
    EXPECT_FALSE(picture.says("fast", "span/"));
    EXPECT_THAT(picture.figure.description.text, ::testing::HasSubstr("2 traces"));
}

TEST(ObserveFigure, ALongRecordedTraceEndsOnItsLongestSpans) {
    std::string script =
        "topic observe\nservers web\ngiven web span=root from=0 to=500\n"
        "given web span=culprit of=1 from=1 to=300\n";
    for (int i = 0; i < 100; ++i)
        script += "given web span=quick of=1 from=400 to=401\n";
    const ScriptedPicture picture(script + "run 1 s");
    EXPECT_TRUE(picture.says("culprit", "span/2"));
    EXPECT_TRUE(picture.says("of 102 spans", "trace/more"));
}

}  // namespace
}  // namespace lockstep::testing
