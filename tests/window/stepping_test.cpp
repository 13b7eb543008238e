// SPDX-License-Identifier: GPL-3.0-or-later
#include <QSignalSpy>

#include "session/sandbox/current_rule.h"
#include "window/lesson/panel.h"
#include "window/opened_window.h"
#include "window/panels/code_panel.h"
#include "window/panels/fact_panels.h"
#include "window/panels/status_line.h"
#include "window/panels/timeline_strip.h"
#include "window/panels/transport_bar.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Stepping : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        enter();
        openInspect();
    }
};

TEST_F(Stepping, EveryKeyForAStepIsAStep) {
    key(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_EQ(step(), 1u);
    type('.');
    EXPECT_EQ(step(), 2u);
    click(workspace().transport().stepButton());
    EXPECT_EQ(step(), 3u);
}

TEST_F(Stepping, AfterAClickOnAButtonTheSpaceBarPlays) {
    window->look().setReducedMotion(false);
    QAbstractButton* button = workspace().transport().stepButton();
    button->setFocus(Qt::TabFocusReason);
    QTest::keyClick(button, Qt::Key_Space);
    EXPECT_EQ(step(), 1u) << "whoever came by key presses it";
    workspace().stage().stage()->setFocus();
    button->setFocus(Qt::MouseFocusReason);
    click(button);
    EXPECT_EQ(step(), 2u);
    QTest::keyClick(button, Qt::Key_Space);
    EXPECT_EQ(step(), 2u);
    EXPECT_TRUE(session().playback().isPlaying());
}

TEST_F(Stepping, EveryKeyBackIsExact) {
    std::vector<std::uint64_t> digests{digest()};
    for (int i = 0; i < 4; ++i) {
        session().run().step();
        digests.push_back(digest());
    }
    key(Qt::Key_Left, Qt::ShiftModifier);
    EXPECT_EQ(digest(), digests[3]);
    type(',');
    EXPECT_EQ(digest(), digests[2]);
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(digest(), digests[1]);
    click(workspace().transport().backButton());
    EXPECT_EQ(digest(), digests[0]);
    EXPECT_FALSE(workspace().transport().backButton()->isEnabled());
}

TEST_F(Stepping, MilestonesStartAndEndHaveKeys) {
    key(Qt::Key_Right);
    EXPECT_EQ(session().timeline().events().front().kind->weight, Weight::milestone);
    const Step first = step();
    click(cueControls().nextButton());
    EXPECT_GT(step(), first);
    key(Qt::Key_Left);
    EXPECT_EQ(step(), first);
    key(Qt::Key_Home);
    EXPECT_EQ(step(), 0u);
    key(Qt::Key_End);
    EXPECT_EQ(step(), session().timeline().stepCount());
}

TEST_F(Stepping, SkippingTheMotionToAnUnrecordedCueShowsItsRule) {
    window->look().setReducedMotion(false);
    const std::optional<session::Cue> next = session().playback().nextCue();
    ASSERT_TRUE(next && next->step > session().timeline().stepCount());
    key(Qt::Key_Right);
    EXPECT_EQ(sentence(), QString());
    key(Qt::Key_Right);
    EXPECT_EQ(sentence().toStdString(), next->plainSentence());
    EXPECT_TRUE(std::ranges::any_of(session::currentRule(session().simulation()).lines,
                                    &session::RuleView::Line::isHighlighted));
}

TEST_F(Stepping, SpacePlaysAndPausesAndTheSpeedHasKeys) {
    key(Qt::Key_Space);
    EXPECT_TRUE(session().playback().isPlaying());
    settle();
    EXPECT_EQ(cueControls().playButton()->accessibleName(), u"Pause"_s);
    key(Qt::Key_Space);
    EXPECT_FALSE(session().playback().isPlaying());
    const double speed = session().playback().speed.value();
    type('+');
    EXPECT_GT(session().playback().speed.value(), speed);
    type('-');
    EXPECT_DOUBLE_EQ(session().playback().speed.value(), speed);
    entry(menuOf(workspace().transport().speedButton()), u"2×"_s)->trigger();
    EXPECT_DOUBLE_EQ(session().playback().speed.value(), 2 * speed);
    click(buttonIn(&workspace(), u"Steady"_s));
    menuOf(workspace().transport().speedButton())->actions().front()->trigger();
    EXPECT_DOUBLE_EQ(session().playback().speed.value(), session::SpeedSetting::slowest);
}

TEST_F(Stepping, SpaceOnAButtonPressesTheButton) {
    elect();
    workspace().transport().backButton()->setFocus();
    const Step before = step();
    QTest::keyClick(workspace().transport().backButton(), Qt::Key_Space);
    EXPECT_EQ(step(), before - 1);
    EXPECT_FALSE(session().playback().isPlaying());
}

TEST_F(Stepping, TheStripScrubs) {
    elect();
    window::TimelineStrip& strip = workspace().strip();
    const Step started = strip.currentView().milestones.front().step;
    const auto place = [&](Step at) {
        return QPoint(static_cast<int>(strip.placeOf(at)), strip.height() / 2);
    };
    QTest::mousePress(&strip, Qt::LeftButton, Qt::NoModifier, place(0));
    EXPECT_EQ(step(), 0u);
    QTest::mouseMove(&strip, place(started));
    EXPECT_EQ(step(), started);
    QTest::mouseRelease(&strip, Qt::LeftButton, Qt::NoModifier, place(started));
}

TEST_F(Stepping, TheHandleMovesBackOnlyWhenThePageTurns) {
    elect();
    const Step first = step();
    double place = 0;
    for (int i = 0; i < 120; ++i) {
        session().run().step();
        if (workspace().strip().currentView().previousPage == step() - 1) place = 0;
        const double next = workspace().strip().placeOf(step());
        EXPECT_GE(next, place - 0.01) << "step " << step();
        place = next;
    }
    EXPECT_EQ(step(), first + 120);
}

TEST_F(Stepping, ClickingAnUpcomingMilestoneGoesThere) {
    window::TimelineStrip& strip = workspace().strip();
    EXPECT_TRUE(strip.currentView().milestones.empty()) << "only a scenario knows its future";
    window->startTopic(*catalog.find("raft"));
    settle();
    ASSERT_FALSE(strip.currentView().milestones.empty());
    const Step target = strip.currentView().milestones.back().step;
    ASSERT_GT(target, step());
    const QPoint nearby(static_cast<int>(strip.placeOf(target)) + 4, strip.height() / 2);
    QTest::mouseClick(&strip, Qt::LeftButton, Qt::NoModifier, nearby);
    EXPECT_EQ(step(), target);
}

TEST_F(Stepping, TheStripsTooltipNamesTheEra) {
    EXPECT_EQ(workspace().strip().eraLabel(3), u"term 3"_s);
    EXPECT_EQ(workspace().strip().eraLabel(0), QString());
    window->startTopic(*catalog.find("balance"));
    EXPECT_EQ(workspace().strip().eraLabel(1), u"round-robin"_s);
    window->startTopic(*catalog.find("retry"));
    EXPECT_EQ(workspace().strip().eraLabel(3), u"paused"_s);
}

TEST_F(Stepping, ActingInThePastOpensABranchAndBothAreKept) {
    elect();
    const Step tip = step();
    session().run().goTo(3);
    ASSERT_EQ(session().act(u"crash S1"_s), QString());
    EXPECT_TRUE(workspace().transport().branchButton()->isVisible());
    EXPECT_EQ(workspace().transport().branchButton()->text(), u"branch 2"_s);
    QMenu* menu = workspace().transport().branchButton()->menu();
    Q_EMIT menu->aboutToShow();
    ASSERT_EQ(menu->actions().size(), 2);
    menu->actions().front()->trigger();
    EXPECT_EQ(session().timeline().branch(), 0);
    EXPECT_EQ(step(), tip);
}

TEST_F(Stepping, NothingMovesWhenABranchOpensOrNumbersGrow) {
    elect();
    QApplication::processEvents();
    const QRect stage = workspace().stage().geometry();
    const QPoint place = workspace().stage().mapTo(window.get(), QPoint());
    session().run().goTo(3);
    session().act(u"crash S1"_s);
    session().run().change([](Timeline& timeline) { timeline.runUntil(Time{40'000'000}); });
    QApplication::processEvents();
    EXPECT_TRUE(workspace().transport().branchButton()->isVisible());
    EXPECT_GT(step(), 1000u);
    EXPECT_EQ(workspace().stage().geometry(), stage);
    EXPECT_EQ(workspace().stage().mapTo(window.get(), QPoint()), place);
}

TEST_F(Stepping, NextSaysSoIfTheSimulationIsIdle) {
    for (const char* name : {"S1", "S2", "S3", "S4", "S5"}) {
        session().act(u"crash "_s + QString::fromLatin1(name));
    }
    type(']');
    EXPECT_TRUE(workspace().status().text().contains(u"idle"_s));
}

TEST_F(Stepping, TheCalloutCodeAndFactsFollow) {
    workspace().showTab(window::Workspace::Tab::code);
    session().act(u"timeout S3"_s);
    EXPECT_TRUE(sentence().contains(u"S3"_s));
    EXPECT_EQ(workspace().code().ruleNames().front(), u"start-election"_s);
    EXPECT_FALSE(workspace().code().litLines().isEmpty());
    workspace().showTab(window::Workspace::Tab::state);
    const auto& facts = workspace().state().view().facts();
    QStringList changes;
    for (int row = 0; row < facts.rowCount(); ++row) {
        const window::FactLine line = facts.line(row);
        if (line.kind == window::FactLine::Kind::changed)
            changes << line.source.section(u" = "_s, 0, 0) + u": "_s + line.value;
    }
    EXPECT_TRUE(changes.contains(u"S3.role: follower → candidate"_s));
}

TEST_F(Stepping, RGoesToTheLessonAndBackToTheOwnRun) {
    session().run().step();
    const std::uint64_t own = digest();
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/timeouts"_s), QString());
    window->enterWorkspace();
    const std::uint64_t lesson = digest();
    EXPECT_NE(lesson, own);
    workspace().stage().stage()->setFocus();
    type('r');
    EXPECT_FALSE(session().lesson().hasLeft());
    EXPECT_TRUE(window->lessonPanel().isAncestorOf(QApplication::focusWidget()));
    type('r');
    EXPECT_TRUE(session().lesson().hasLeft());
    EXPECT_EQ(digest(), own);
    type('r');
    EXPECT_FALSE(session().lesson().hasLeft());
    EXPECT_EQ(digest(), lesson);
}

TEST_F(Stepping, OpeningALessonPageClearsTheSelection) {
    session().setFocusServer(u"S2"_s);
    QSignalSpy pointed(&session(), &window::Session::pointed);
    QSignalSpy forgotten(&session(), &window::Session::selectionForgotten);
    session().lesson().openPage("A page", session().run().sharedTimeline());
    EXPECT_EQ(session().focusServer(), QString());
    ASSERT_EQ(pointed.count(), 1);
    EXPECT_TRUE(pointed.front().front().toStringList().isEmpty());
    EXPECT_EQ(forgotten.count(), 1);
}

}  // namespace
}  // namespace lockstep::testing
