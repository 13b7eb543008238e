// SPDX-License-Identifier: GPL-3.0-or-later
#include <QSpinBox>

#include "session/diagram/item_menu.h"
#include "window/lesson_steps.h"
#include "window/opened_window.h"
#include "window/panels/action_line.h"
#include "window/panels/header_bar.h"
#include "window/panels/settings_panel.h"
#include "window/panels/status_line.h"
#include "window/widgets/dial_editor.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Acting : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        enter();
    }
};

TEST_F(Acting, AServersMenuHasWhatItCanDoNow) {
    auto menu = menuFor(u"server/S3"_s);
    ASSERT_TRUE(menu);
    ASSERT_NE(entry(menu, u"Crash"_s), nullptr);
    EXPECT_EQ(entry(menu, u"Restart"_s), nullptr);
    entry(menu, u"Crash"_s)->trigger();
    EXPECT_EQ(fact("S3.role"), "down");
    menu = menuFor(u"server/S3"_s);
    EXPECT_EQ(entry(menu, u"Crash"_s), nullptr);
    entry(menu, u"Restart"_s)->trigger();
    EXPECT_EQ(fact("S3.role"), "follower");
}

TEST_F(Acting, WhatIsNotPossibleIsGreyAndSaysWhy) {
    auto menu = menuFor(u"server/S3"_s);
    QAction* heartbeat = entry(entry(menu, u"Unavailable"_s)->menu(), u"Send heartbeats now"_s);
    ASSERT_NE(heartbeat, nullptr);
    EXPECT_FALSE(heartbeat->isEnabled());
    EXPECT_TRUE(heartbeat->text().contains(u"S3 is not the leader"_s))
        << heartbeat->text().toStdString();
}

TEST_F(Acting, AServerBesideTheSelectionIsMeantAlone) {
    auto menu = menuFor(u"server/S1"_s, {u"S2"_s, u"S3"_s});
    EXPECT_NE(entry(menu, u"Isolate S1"_s), nullptr);
    menu = menuFor(u"server/S2"_s, {u"S2"_s, u"S3"_s});
    EXPECT_NE(entry(menu, u"Isolate S2, S3"_s), nullptr);
}

TEST_F(Acting, AKeyThatFindsNothingSaysSo) {
    type('7');
    EXPECT_TRUE(workspace().status().text().contains(u"no server 7"_s));
    type('b');
    EXPECT_TRUE(workspace().status().text().contains(u"one branch"_s));
    key(Qt::Key_Return);
    EXPECT_TRUE(workspace().status().text().contains(u"Nothing is selected"_s));
}

TEST_F(Acting, LinksAndMessagesHaveMenusToo) {
    auto menu = menuFor(u"link/S1-S2"_s);
    entry(menu, u"Cut both ways"_s)->trigger();
    EXPECT_NE(menuFor(u"link/S1-S2"_s), nullptr);
    session().act(u"timeout S3"_s);
    const std::string messages = fact("messages");
    const QString id = QString::fromStdString(messages.substr(0, messages.find(' ')));
    menu = menuFor(u"packet/"_s + id);
    ASSERT_TRUE(menu);
    entry(menu, u"Drop"_s)->trigger();
    EXPECT_EQ(fact("messages").find(id.toStdString() + " "), std::string::npos);
    EXPECT_FALSE(menuFor(u"packet/9999"_s) &&
                 entry(menuFor(u"packet/9999"_s), u"Drop"_s)->isEnabled());
    EXPECT_EQ(menuFor(u"nothing/at/all"_s), nullptr);
}

TEST_F(Acting, ANumberOpensAServersMenu) {
    type('2');
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    EXPECT_EQ(session().focusServer(), u"S2"_s);
    QTest::keyClick(menu, Qt::Key_C);
    EXPECT_EQ(fact("S2.role"), "down");
}

TEST_F(Acting, ARequestAsksForItsKeyAndValue) {
    const QString name = leader();
    auto menu = menuFor(u"server/"_s + name);
    QAction* request = entry(menu, u"Send a command"_s);
    ASSERT_NE(request, nullptr);
    request->trigger();
    ASSERT_NE(form(), nullptr);
    const auto fields = form()->findChildren<QLineEdit*>();
    ASSERT_GE(fields.size(), 2);
    EXPECT_EQ(fields[1]->text(), u"1"_s);
    EXPECT_EQ(fields[0]->text(), u"x"_s);
    QTest::keyClicks(fields[0], u"y"_s);
    QTest::keyClick(fields[0], Qt::Key_Return);
    EXPECT_EQ(form(), nullptr);
    const QString log = QString::fromStdString(fact((name.toStdString() + ".log").c_str()));
    EXPECT_TRUE(log.contains(u'y')) << log.toStdString();
}

TEST_F(Acting, ServersArePartedAndHealedByKeys) {
    workspace().stage().stage()->setSelection({u"server/S1"_s, u"server/S2"_s});
    type('x');
    EXPECT_EQ(step(), 1u);
    EXPECT_EQ(session::FactTable(session().timeline().moment()).rows().empty(), false);
    const Event& event = session().timeline().events().front();
    EXPECT_STREQ(event.kind->id, "network.partitioned");
    type('h');
    EXPECT_STREQ(session().timeline().events().front().kind->id, "network.healed");
    type('k');
    chooseSides(3);
    EXPECT_EQ(fact("partition"), "S1 S2 S3 | S4 S5");
}

TEST_F(Acting, NothingSelectedIsSaidInWords) {
    type('x');
    EXPECT_EQ(step(), 0u);
    EXPECT_TRUE(workspace().status().text().contains(u"First select"_s));
}

// As a click on it does.
TEST_F(Acting, EnterOnAServerAnswersAQuestionThatAsksForOne) {
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/election"_s), QString());
    window->enterWorkspace();
    readToTask(window->lessonPanel().page());
    workspace().stage().stage()->setFocus();
    workspace().stage().stage()->setSelection({u"server/S3"_s});
    key(Qt::Key_Return);
    EXPECT_EQ(QApplication::activePopupWidget(), nullptr);
    QStringList taken;
    for (auto* choice : window->lessonPanel().page().findChildren<QAbstractButton*>()) {
        if (choice->isChecked()) taken << choice->accessibleName();
    }
    EXPECT_EQ(taken, QStringList{u"S3"_s});
}

TEST_F(Acting, AMenuOpenedByAKeyHasItsFirstEntryUnderEnter) {
    QCursor::setPos(window->mapToGlobal(QPoint(1, 1)));
    type('3');
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    ASSERT_NE(menu->activeAction(), nullptr);
    EXPECT_TRUE(menu->activeAction()->isEnabled());
    QTest::keyClick(menu, Qt::Key_Return);
    EXPECT_EQ(step(), 1u);
}

TEST_F(Acting, APageOfALessonBeginsWithNothingSelected) {
    stage::Stage* stage = workspace().stage().stage();
    stage->setSelection({u"server/S3"_s});
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/timeouts"_s), QString());
    window->enterWorkspace();
    EXPECT_TRUE(stage->selection().isEmpty());
    EXPECT_TRUE(session().focusServer().isEmpty());
}

TEST_F(Acting, AQuestionHasItsKeysAndTheStageIsOneKeyAway) {
    auto& lessons = window->lessonPanel();
    ASSERT_EQ(lessons.openLesson(u"raft/election"_s), QString());
    window->enterWorkspace();
    readToTask(lessons.page());
    QCoreApplication::processEvents();  // where they are decides which is right of which
    lessons.page().focusFirst();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
    EXPECT_EQ(QApplication::focusWidget()->accessibleName(), u"S2"_s);
    EXPECT_EQ(step(), 0u);
    workspace().stage().stage()->setFocus();
    type('r');
    EXPECT_TRUE(lessons.isAncestorOf(QApplication::focusWidget()));
    ASSERT_EQ(lessons.openLesson(u"raft/short-version"_s), QString());
    readToTask(lessons.page());
    lessons.page().focusFirst();
    QTest::keyClick(QApplication::focusWidget(), 't');
    QTest::keyClick(QApplication::focusWidget(), '1');
    EXPECT_FALSE(lessons.page().footer().primary()->isEnabled()) << "t1 is no number";
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Home);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Delete);
    EXPECT_TRUE(lessons.page().footer().primary()->isEnabled());
}

TEST_F(Acting, TheSettingsAndTheLessonListLeadBackToTheLesson) {
    auto& lessons = window->lessonPanel();
    ASSERT_EQ(lessons.openLesson(u"raft/timeouts"_s), QString());
    window->enterWorkspace();
    workspace().showSettings();
    EXPECT_TRUE(workspace().settings().isVisible());
    ASSERT_TRUE(workspace().status().lessonButton()->isVisible());
    workspace().status().lessonButton()->click();
    EXPECT_TRUE(lessons.page().isVisible());
    window->commands().find(u"lessons"_s)->trigger();
    QTest::qWait(20);
    EXPECT_FALSE(lessons.page().isVisible());
    window->enterWorkspace();
    EXPECT_TRUE(lessons.page().isVisible());
}

// A choice of words, and one of servers.
class EnterInALesson : public Acting, public ::testing::WithParamInterface<const char*> {};

TEST_P(EnterInALesson, TakesAChoiceAndAgainAnswersWithIt) {
    ASSERT_EQ(window->lessonPanel().openLesson(QLatin1String(GetParam())), QString());
    window->enterWorkspace();
    auto& page = window->lessonPanel().page();
    readToTask(page);
    page.focusFirst();
    auto* choice = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    ASSERT_NE(choice, nullptr);
    QTest::keyClick(choice, Qt::Key_Return);
    EXPECT_TRUE(choice->isChecked());
    EXPECT_EQ(page.screen(), LessonScreenKind::question);
    QTest::keyClick(choice, Qt::Key_Return);
    EXPECT_NE(page.screen(), LessonScreenKind::question);
}

INSTANTIATE_TEST_SUITE_P(Choices, EnterInALesson,
                         ::testing::Values("raft/timeouts", "raft/election"));

TEST_F(Acting, AnActionCanBeTyped) {
    QApplication::processEvents();
    const QRect stage = workspace().stage().geometry();
    type('a');
    window::ActionLine& line = workspace().actionLine();
    ASSERT_TRUE(line.isVisible());
    QTest::qWait(20);
    EXPECT_EQ(workspace().stage().geometry(), stage);
    // Whole words at once, while the list of what is possible is open.
    QTest::keyClicks(line.field(), u"crash S4"_s);
    QWidget* list = QApplication::activePopupWidget();
    QTest::keyClick(list ? list : line.field(), Qt::Key_Return);
    EXPECT_EQ(fact("S4.role"), "down");
    line.field()->setText(u"run 200 ms"_s);
    QTest::keyClick(line.field(), Qt::Key_Return);
    EXPECT_EQ(session().timeline().time(), std::chrono::milliseconds(200));
    line.field()->setText(u"crush S4"_s);
    QTest::keyClick(line.field(), Qt::Key_Return);
    EXPECT_FALSE(line.answer().isEmpty());
    QTest::keyClick(line.field(), Qt::Key_Escape);
    EXPECT_FALSE(line.isVisible());
}

TEST_F(Acting, ADialTurnedIsAStepThatCanBeUndone) {
    openInspect();
    window::DialEditor* latency = workspace().settings().editor(u"latency"_s);
    ASSERT_NE(latency, nullptr);
    session().run().step();
    latency->type(u"1..2 ms"_s);
    EXPECT_EQ(step(), 2u);
    EXPECT_EQ(session().run().presentScenario().dials.front().value, "1..2 ms");
    session().run().back();
    EXPECT_TRUE(session().run().presentScenario().dials.empty());
    latency->type(u"soon"_s);
    EXPECT_EQ(step(), 1u);
}

TEST_F(Acting, FewerServersStartOverAndUndoRestoresTheRun) {
    openInspect();
    session().run().step();
    QSpinBox* servers = workspace().settings().servers();
    servers->setValue(3);
    EXPECT_EQ(step(), 0u);
    EXPECT_EQ(session().timeline().setup().serverCount(), 3u);
    session().diagram().undo();
    EXPECT_EQ(step(), 1u);
    EXPECT_EQ(session().timeline().setup().serverCount(), 5u);
    servers->setValue(4);
    workspace().settings().seed()->setText(u"42"_s);
    Q_EMIT workspace().settings().seed()->editingFinished();
    EXPECT_EQ(session().timeline().setup().scenario.seed, 42u);
}

TEST_F(Acting, AfterEnterInADialTheKeysStepAgain) {
    workspace().toggleAdvancedSettings();
    auto* seed = workspace().settings().seed();
    seed->setFocus();
    seed->setText(u"42"_s);
    QTest::keyClick(seed, Qt::Key_Return);
    QCoreApplication::processEvents();
    EXPECT_EQ(session().timeline().setup().scenario.seed, 42u);
    EXPECT_EQ(QApplication::focusWidget(), workspace().stage().stage());
    type('.');
    EXPECT_EQ(step(), 1u);
}

TEST_F(Acting, TheFlawsButtonCountsTheBrokenRules) {
    QPushButton* button = workspace().actionBar().flawsButton();
    EXPECT_EQ(button->text(), u"Break a rule"_s);
    ASSERT_EQ(session().act(u"flaw leaves-at-once on"_s), QString());
    EXPECT_EQ(button->text(), u"1 rule broken"_s);
    flawsMenu()->actions().front()->trigger();
    EXPECT_EQ(button->text(), u"2 rules broken"_s);
    flawsMenu()->actions().front()->trigger();
    EXPECT_EQ(button->text(), u"1 rule broken"_s);
}

TEST_F(Acting, TheHeaderReportsAViolationAndLeadsToIt) {
    QPushButton* summary = window->header().lights()->summaryButton();
    EXPECT_FALSE(summary->isVisible());
    flawsMenu()->actions().front()->trigger();  // leads without counting votes
    EXPECT_TRUE(session().timeline().world().flaws().has(0));
    ASSERT_EQ(session().act(u"timeout S1"_s), QString());
    ASSERT_EQ(session().act(u"timeout S2"_s), QString());
    EXPECT_TRUE(summary->isVisible());
    EXPECT_TRUE(summary->text().endsWith(u"violated"_s));
    const Break violation = session().timeline().breaks().front();
    session().run().step();
    session().run().step();
    QAction* listed = menuOf(summary)->actions().at(violation.invariant);
    EXPECT_TRUE(listed->toolTip().contains(u"Violated at step"_s));
    listed->trigger();
    EXPECT_EQ(step(), violation.step);
    session().run().goTo(0);
    EXPECT_FALSE(summary->isVisible());
}

TEST_F(Acting, AnInvariantThatDoesNotApplySaysWhy) {
    enter("ring");
    const auto first = [&] { return barMenu(u"Simulation"_s, u"Invariants"_s)->actions().front(); };
    ASSERT_EQ(session().act(u"hash md5-ketama"_s), QString());
    EXPECT_TRUE(first()->text().endsWith(u"holds"_s));
    ASSERT_EQ(session().act(u"weight S1 3"_s), QString());
    EXPECT_TRUE(first()->text().endsWith(u"does not apply here"_s));
    EXPECT_TRUE(first()->toolTip().contains(u"md5-ketama"_s));
    session().run().goTo(0);
    EXPECT_TRUE(first()->text().endsWith(u"holds"_s));
}

TEST(Marks, HaveMeanings) {
    Scenario scenario;
    scenario.topic = "any";
    scenario.servers = {{"a", 1}, {"b-c", 1}, {"b", 1}};
    const lockstep::Setup setup(scenario);
    using Kind = session::MarkMeaning::Kind;
    EXPECT_EQ(session::meaningOf({"server", "b-c"}, setup).a.index, 1);
    EXPECT_EQ(session::meaningOf({"cell", "a", 12}, setup).kind, Kind::server);
    const auto link = session::meaningOf(drawing::ItemId::link("b-c", "a"), setup);
    EXPECT_EQ(link.kind, Kind::link);
    EXPECT_EQ(link.a.index, 1);
    EXPECT_EQ(link.b.index, 0);
    EXPECT_EQ(session::meaningOf({"packet", 12}, setup).message, 12u);
    EXPECT_EQ(session::meaningOf({"packet", "x"}, setup).kind, Kind::nothing);
    EXPECT_EQ(session::meaningOf({"server", "zz"}, setup).kind, Kind::nothing);
}

}  // namespace
}  // namespace lockstep::testing
