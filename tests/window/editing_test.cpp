// SPDX-License-Identifier: GPL-3.0-or-later
// Direct manipulation and Set up, with real mouse, touch and key events.
#include <QAccessible>
#include <QClipboard>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSlider>

#include "window/opened_window.h"
#include "window/panels/header_bar.h"
#include "window/panels/transport_bar.h"
#include "window/presenting/presenting.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using ::testing::HasSubstr;

class Editing : public OpenedWindow {
protected:
    void start(const QByteArray& lines = {}) {
        session().run().adopt(
            window::openRun("topic raft\nservers 3\n" + lines, {}, catalog).timeline, {});
        window->enterWorkspace();
        settle();
    }
    void startSetUp(const QByteArray& lines) {
        start(lines);
        chooseSetUp();
    }
    void chooseSetUp() {
        entry(settingsMenu(), u"Set up"_s)->trigger();
        settle();
    }

    window::PresentationWindow* audience() { return window->presenting().audienceWindow(); }
    stage::Stage& stage() {
        return *(audience() ? audience()->view() : workspace().stage()).stage();
    }
    QWidget* canvas() { return stage().viewport(); }
    QPoint placeOf(const QString& mark) {
        EXPECT_FALSE(stage().itemOf(mark).empty()) << mark.toStdString();
        return canvas()->mapFromGlobal(stage().globalRectOf(mark).center());
    }
    // Through the window system, which also moves the focus.
    void clickAt(QWidget* widget, QPoint at) {
        QTest::mouseClick(widget->window()->windowHandle(), Qt::LeftButton, {},
                          widget->mapTo(widget->window(), at));
        settle();
    }
    void clickMark(const QString& mark) { clickAt(canvas(), placeOf(mark)); }
    void press(const QString& label) {
        QPushButton* button = buttonIn(stage().window(), label);
        ASSERT_NE(button, nullptr) << label.toStdString();
        clickAt(button, button->rect().center());
    }
    void typeKeys(std::string_view keys) {
        for (const char letter : keys)
            QTest::keyClick(stage().window()->focusWidget(), letter);
    }
    std::string draft(const char* name) {
        return session::FactTable(session().shownTimeline()->moment()).find(name)->value;
    }
    std::string answer() {
        return window->findChild<QLabel*>(u"setUpTitle"_s)->text().toStdString();
    }

    // A form with one field, which records the values that are submitted.
    void openForm(figures::Form::Style style, const figures::FormField& field) {
        figures::Form shown{
            "Test", {field}, [this](const figures::FormValues& values, std::size_t) {
                submitted.push_back(values[0]);
                return figures::Edit{};
            }};
        shown.style = style;
        window->forms().activate(window->geometry().center()).respond(figures::showForm(shown));
    }
    std::vector<std::string> submitted;
};

TEST_F(Editing, ALinePartitionsAndCtrlZTakesItBack) {
    start();
    const int y = (placeOf(u"server/S1"_s).y() + placeOf(u"server/S2"_s).y()) / 2;
    dragMouse(canvas(), {placeOf(u"server/S3"_s).x() - 20, y}, {placeOf(u"server/S2"_s).x(), y});
    EXPECT_EQ(fact("partition"), "S1 | S2 S3");
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(fact("partition"), "none");
}

TEST_F(Editing, AFingerDeliversAMessage) {
    start("timeout S1\n");
    static QPointingDevice* const screen = QTest::createTouchDevice();
    const QPoint receiver = placeOf(u"server/S2"_s);
    QTest::touchEvent(canvas(), screen).press(0, placeOf(u"packet/1"_s));
    QTest::touchEvent(canvas(), screen).move(0, receiver);
    QTest::touchEvent(canvas(), screen).release(0, receiver);
    EXPECT_EQ(fact("S2.voted"), "S1");
}

TEST_F(Editing, ManyMovesInOneFrameRebuildOnceAndEscapeCancelsTheDrag) {
    start("timeout S1\n");
    const QPoint from = placeOf(u"packet/1"_s);
    moveMouse(canvas(), from, Qt::NoButton);
    EXPECT_EQ(canvas()->cursor().shape(), Qt::OpenHandCursor);
    const drawing::Figure before = *stage().figure();
    QTest::mousePress(canvas(), Qt::LeftButton, {}, from);
    QSignalSpy shown(&stage(), &stage::Stage::placed);
    for (int x = 20; x < 120; ++x)
        moveMouse(canvas(), from + QPoint(x, 0));
    ASSERT_TRUE(shown.wait());
    EXPECT_EQ(shown.count(), 1);
    EXPECT_FALSE(*stage().figure() == before);
    QTest::keyClick(&stage(), Qt::Key_Escape);
    EXPECT_TRUE(*stage().figure() == before);
    QTest::mouseRelease(canvas(), Qt::LeftButton, {}, from + QPoint(120, 0));
    EXPECT_EQ(step(), 1U);
}

TEST_F(Editing, F2RenamesInPlace) {
    start();
    stage().setFocusedMark(u"server/S2"_s);
    key(Qt::Key_F2);
    typeKeys("New York\r");
    EXPECT_EQ(session().timeline().setup().label(ServerId{1}), "New York");
    EXPECT_EQ(window->focusWidget(), &stage());
}

TEST_F(Editing, AClickThatCrashesAServerLeavesNoFocusRing) {
    start();
    clickMark(u"server/S2"_s);
    EXPECT_EQ(session().timeline().actionAt(1).verb, Verb::crash);
    EXPECT_EQ(stage().focusedMark(), QString());
}

TEST_F(Editing, SetUpPutsTheRunAsideUntilItIsCanceled) {
    startSetUp("given S1 log=1\ncrash S3\n");
    EXPECT_EQ(stage().width(), window->width());
    EXPECT_FALSE(cueControls().isVisible());
    key(Qt::Key_Right);
    clickMark(u"entry/S1/1"_s);
    press(u"4"_s);
    key(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
    EXPECT_THAT(QApplication::clipboard()->text().toStdString(), HasSubstr("log=4"));
    press(u"Cancel"_s);
    EXPECT_EQ(step(), 1U);
    EXPECT_EQ(fact("S1.terms"), "1");
    EXPECT_TRUE(cueControls().isVisible());
}

TEST_F(Editing, TypingOnACellEditsItAndAClickElsewhereSubmitsIt) {
    startSetUp("given S1 log=1\n");
    stage().setFocusedMark(u"entry/S1/1"_s);
    typeKeys("2\tx\r");
    ASSERT_NE(form(), nullptr) << "an error keeps the field open";
    typeKeys("\b3\r");
    EXPECT_EQ(draft("S1.terms"), "2 3");
    EXPECT_EQ(stage().focusedMark(), u"entry/S1/2"_s);
    typeKeys("5");
    press(u"Run from here"_s);
    EXPECT_EQ(fact("S1.terms"), "2 5");
}

TEST_F(Editing, ATermTypedAfterPlusIsStillThereAfterARestart) {
    window->startTopic(*catalog.find("raft"));
    openInspect();
    press(u"Set up"_s);
    clickMark(u"entry/S1/1"_s);
    typeKeys("7\r");
    EXPECT_EQ(draft("S1.terms"), "7");
    window->close();
    window.reset();
    open();
    ASSERT_TRUE(window->lastRuns().restore());
    EXPECT_TRUE(session().isSettingUp());
    EXPECT_EQ(draft("S1.terms"), "7");
}

TEST_F(Editing, AScreenReaderPressesControls) {
    startSetUp({});
    stage().setFocusedMark(u"add-node"_s);
    QAccessibleInterface* add = QAccessible::queryAccessibleInterface(&stage())->focusChild();
    EXPECT_EQ(add->role(), QAccessible::Button);
    EXPECT_GE(add->parent()->indexOfChild(add), 0);
    add->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
    EXPECT_EQ(session().shownTimeline()->setup().serverCount(), 4U);
    press(u"Undo"_s);
    EXPECT_EQ(session().shownTimeline()->setup().serverCount(), 3U);
}

TEST_F(Editing, CanThisHappenAnswersNoAndThenYesWithARun) {
    startSetUp("given S1 log=1,2,3\ngiven S2 log=1,1,3\n");
    EXPECT_TRUE(window->header().lights()->summaryButton()->text().contains(u"violat"_s));
    press(u"Can this happen?"_s);
    EXPECT_THAT(answer(), HasSubstr("No"));
    clickMark(u"problem/fix"_s);
    press(u"Can this happen?"_s);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !session().setUp().view().isSearching; }, 30'000));
    settle();
    press(u"Show the run"_s);
    session().run().goToTip();
    EXPECT_EQ(fact("S2.terms"), "1 2 3");
}

TEST_F(Editing, AStoppedSearchGivesNoAnswer) {
    startSetUp("given S1 log=1\n");
    QPushButton* ask = buttonIn(window.get(), u"Can this happen?"_s);
    ask->click();
    EXPECT_EQ(ask->text(), u"Stop searching"_s);
    ask->click();
    QTest::qWait(300);
    EXPECT_FALSE(session().setUp().view().answer);
    EXPECT_EQ(ask->text(), u"Can this happen?"_s);
}

TEST_F(Editing, SetUpWorksWhilePresenting) {
    start("given S1 log=1\n");
    window->presenting().start();
    ASSERT_TRUE(QTest::qWaitForWindowActive(audience()));
    typeKeys("t");
    settle();
    clickMark(u"entry/S1/1"_s);
    EXPECT_EQ(form(), nullptr) << "only the presentation shows the field";
    typeKeys("3\r");
    press(u"Run from here"_s);
    EXPECT_EQ(fact("S1.terms"), "3");
}

TEST_F(Editing, InPlaceNumbersAndChoicesNeedOnlyTheMouse) {
    using Kind = figures::FormField::Kind;
    start();
    openForm(figures::Form::Style::inPlace, {"Weight", Kind::number, "2"});
    click(buttonIn(buttonIn(window.get(), u"OK"_s)->parentWidget(), u"+"_s));
    press(u"OK"_s);
    openForm(figures::Form::Style::inPlace, {"Role", Kind::choice, "a", {{"a", "A"}, {"b", "B"}}});
    auto* menu = qobject_cast<QMenu*>(form());
    ASSERT_NE(menu, nullptr);
    QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(entry(menu, u"B"_s)).center());
    EXPECT_THAT(submitted, ::testing::ElementsAre("3", "b"));
}

TEST_F(Editing, ALiveSliderActsAtOnceAndItsFormStaysOpen) {
    start();
    openForm(figures::Form::Style::live,
             {"Speed", figures::FormField::Kind::slider, "1", {{"1", "Slow"}, {"2", "Fast"}}});
    QTest::keyClick(form()->findChild<QSlider*>(), Qt::Key_Right);
    EXPECT_THAT(submitted, ::testing::ElementsAre("2"));
    ASSERT_NE(form(), nullptr);
    form()->close();
    EXPECT_EQ(session().diagram().form(), nullptr);
}

}  // namespace
}  // namespace lockstep::testing
