// SPDX-License-Identifier: GPL-3.0-or-later
// Clicks and keys reach the screen, the field and the button that the user sees.
#include <QLabel>
#include <QSpinBox>

#include "window/author/author.h"
#include "window/author/editor.h"
#include "window/lesson/task_bar.h"
#include "window/panels/header_bar.h"
#include "window/panels/settings_panel.h"
#include "window/panels/transport_bar.h"
#include "window/presenting/wall_words.h"
#include "window/real_input.h"
#include "window/study_steps.h"
#include "window/widgets/choice_box.h"
#include "window/widgets/dial_editor.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using Screen = window::LessonPage::Screen;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// --- Hidden screens -----------------------------------------------------------------------------

using HiddenScreens = RealInput;

TEST_F(HiddenScreens, AClickInANewSandboxDoesNotAnswerTheLesson) {
    openLesson(clickPage);
    newRun("raft");
    clickMark(diagram(), u"server/S3"_s);
    EXPECT_EQ(fact("S3.role"), "down");
    EXPECT_FALSE(page().controller().task().hasAnswer());
    press(Qt::Key_F8);
    ASSERT_TRUE(lessons().isVisible());
    clickMark(diagram(), u"server/S2"_s);
    EXPECT_FALSE(page().controller().task().hasAnswer()) << "this is not the lesson's S2";
    closePopups();
    press(Qt::Key_R);
    clickMark(diagram(), u"server/S3"_s);
    EXPECT_EQ(page().controller().task().answer().typed, "S3");
}

TEST_F(HiddenScreens, DigitsInAnOpenedRunDoNotAnswerTheLesson) {
    openLesson(numberPage);
    ASSERT_TRUE(window->files().open(writeFile("run.lockstep", "topic raft\nstep 3\n")));
    EXPECT_FALSE(lessons().isVisible());
    typeText("2");
    EXPECT_NE(form(), nullptr);
    EXPECT_FALSE(page().controller().task().hasAnswer());
}

TEST_F(HiddenScreens, ARecentRunDoesNotOpenInsideTheEditor) {
    enter("paxos");
    session().act(u"crash A1"_s);
    enter("raft");
    press(Qt::Key_Return, Qt::ControlModifier);
    ASSERT_TRUE(window->author().isEditing());
    const std::string written = window->author().editor().document().bytes();
    press(Qt::Key_Home, Qt::AltModifier);
    clickOn(recentRun());
    EXPECT_EQ(session().topic().id, "paxos");
    EXPECT_FALSE(window->author().isEditing());
    window->commands().find(u"resumeEditing"_s)->trigger();
    EXPECT_TRUE(window->author().isEditing());
    EXPECT_EQ(session().topic().id, "raft");
    EXPECT_EQ(window->author().editor().document().bytes(), written);
}

TEST_F(HiddenScreens, TheEditorStaysOpenWhenItSwitchesTopics) {
    enter();
    press(Qt::Key_Return, Qt::ControlModifier);
    entry(menuOf(&window->header().chooser()), u"Paxos"_s)->trigger();
    EXPECT_EQ(session().topic().id, "paxos");
    EXPECT_TRUE(window->author().isEditing());
}

TEST_F(HiddenScreens, AGoalKeepsItsProgressBehindAnotherRun) {
    openLesson(goalPage);
    session().act(u"crash S1"_s);
    newRun("paxos");
    press(Qt::Key_R);
    EXPECT_EQ(fact("S1.role"), "down");
}

TEST_F(HiddenScreens, ALetterDuringPracticeDoesNotReplaceTheRun) {
    enter("paxos");
    session().act(u"crash A1"_s);
    enter("raft");
    ASSERT_TRUE(playRole(*window, "paxos/acceptor", 1));
    typeText("u");
    EXPECT_TRUE(window->studyPage().isVisible());
    EXPECT_EQ(session().topic().id, "raft");
}

// --- Focus --------------------------------------------------------------------------------------

class KeyboardFocus : public RealInput {
protected:
    void SetUp() override {
        RealInput::SetUp();
        enter();
        openInspect();
        activate();
    }
    bool spacePlays() {
        bool hasPlayed = false;
        const auto watch = QObject::connect(&session(), &window::Session::playbackChanged, [&] {
            hasPlayed = hasPlayed || session().playback().isPlaying();
        });
        press(Qt::Key_Space);
        QObject::disconnect(watch);
        session().playback().pause();
        return hasPlayed && !QApplication::activePopupWidget();
    }
    void chooseFirstEntry() {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        ASSERT_NE(menu, nullptr);
        if (!menu->activeAction()) press(Qt::Key_Down);
        press(Qt::Key_Return);
    }
};

TEST_F(KeyboardFocus, EnterBelongsToTheServersField) {
    QStringList told;
    const QObject listener;
    QObject::connect(&session(), &window::Session::told, &listener,
                     [&](const QString& text) { told << text; });
    workspace().settings().advancedButton()->setChecked(true);
    for (const auto& [enter, count] : {std::pair(Qt::Key_Return, 3U), {Qt::Key_Enter, 7U}}) {
        enter == Qt::Key_Enter ? this->enter() : settle();
        workspace().settings().servers()->setFocus();
        press(Qt::Key_A, Qt::ControlModifier);
        typeText(std::to_string(count));
        press(enter);
        EXPECT_EQ(session().timeline().world().serverCount(), count);
        EXPECT_TRUE(spacePlays());
    }
    EXPECT_THAT(told.filter(u"Nothing is selected"_s), IsEmpty());
}

TEST_F(KeyboardFocus, DigitsBelongToAFocusedList) {
    enter("balance");
    auto* list = workspace().settings().editor(u"policy"_s)->findChild<QComboBox*>();
    list->setFocus();
    ASSERT_TRUE(list->hasFocus());
    typeText("2");
    EXPECT_EQ(form(), nullptr);
}

TEST_F(KeyboardFocus, SpacePlaysAfterAMenu) {
    window::ActionBar& bar = workspace().actionBar();
    clickOn(bar.button("crash"));
    chooseFirstEntry();
    EXPECT_EQ(fact("S1.role"), "down");
    EXPECT_TRUE(spacePlays()) << "after the mouse";
    clickOn(bar.button("crash"));
    press(Qt::Key_Escape);
    EXPECT_TRUE(spacePlays()) << "after canceling";
    bar.button("crash")->setFocus(Qt::TabFocusReason);
    press(Qt::Key_Space);
    press(Qt::Key_Escape);
    EXPECT_TRUE(bar.button("crash")->hasFocus()) << "a keyboard user who cancels stays there";
    bar.button("crash")->setFocus(Qt::TabFocusReason);
    press(Qt::Key_Space);
    press(Qt::Key_Down);
    chooseFirstEntry();
    EXPECT_TRUE(spacePlays()) << "after the keyboard";
}

TEST_F(KeyboardFocus, SpacePlaysAfterAFormOrAButtonThatDisablesItself) {
    clickOn(workspace().actionBar().button("partition"));
    press(Qt::Key_Up);
    press(Qt::Key_Return);
    chooseSides(2);
    EXPECT_NE(fact("partition"), "none");
    EXPECT_TRUE(spacePlays());
    session().run().goTo(1);
    clickOn(workspace().transport().backButton());
    ASSERT_EQ(step(), 0U);
    EXPECT_TRUE(diagram().hasFocus());
}

TEST_F(KeyboardFocus, SpacePlaysAfterAGoalsButton) {
    openLesson(goalPage);
    window::TaskBar& bar = workspace().taskBar();
    clickOn(bar.button(bar.labelOf({Verb::crash, ServerId{0}, {}, 0, 0})));
    ASSERT_TRUE(bar.isAsking());
    clickOn(window->focusWidget());
    EXPECT_EQ(fact("S1.role"), "down");
    EXPECT_TRUE(spacePlays());
}

// --- Presenting ---------------------------------------------------------------------------------

class PresenterKeys : public RealInput {
protected:
    static constexpr int pollStop = 2;

    void present(const char* lecture) {
        window->presenting().presentLesson(*lessons().shelf().find(QString::fromLatin1(lecture)));
        ASSERT_TRUE(QTest::qWaitForWindowActive(audience()));
    }
    window::PresenterWindow& openPresenterView() {
        press(Qt::Key_N);
        typedIn = window->presenting().presenter();
        activate();
        return *window->presenting().presenter();
    }
    std::size_t slide() { return audience()->words().number(); }
    std::string message() {
        const auto* prompt = audience()->findChild<window::BannerRow*>(u"prompt"_s);
        return (prompt->text() + audience()->findChild<window::Banner*>()->text()).toStdString();
    }
    const session::Votes::Round& votes() { return audience()->player().votes()->rounds[0]; }
    QPoint placeOfChoice(std::size_t index) {
        window::PresentationText& words = audience()->words();
        const drawing::Rect area = audience()->numbers().choices().at(index).area;
        return words.mapTo(audience(), words.toWidget(area).center());
    }
};

TEST_F(PresenterKeys, ANumberAndEnterGoToThatSlide) {
    present("raft/lecture");
    typeText("10");
    EXPECT_THAT(message(), HasSubstr("slide 10"));
    EXPECT_EQ(audience()->forms().widget(), nullptr);
    press(Qt::Key_Enter, Qt::KeypadModifier);
    EXPECT_EQ(slide(), 10U);
    EXPECT_FALSE(audience()->player().view().isExploring);
    EXPECT_EQ(message(), "");

    typeText("j29");
    press(Qt::Key_Backspace);
    typeText("\n");
    EXPECT_EQ(slide(), 2U);
    typeText("99\n");
    EXPECT_EQ(slide(), 2U);
    EXPECT_THAT(message(), HasSubstr("no slide 99"));
    typeText("5");
    press(Qt::Key_Escape);
    ASSERT_NE(audience(), nullptr) << "Esc cancels only the number";
    EXPECT_EQ(message(), "");

    // The diagram's focused item does not get this Enter.
    audience()->view().stage()->setFocus();
    press(Qt::Key_Tab);
    typeText("1\n");
    EXPECT_EQ(slide(), 1U);
    press(Qt::Key_2, Qt::ControlModifier);
    EXPECT_NE(audience()->forms().widget(), nullptr) << "the server's menu";
}

TEST_F(PresenterKeys, ThePresenterViewShowsTheNumberWhileTheScreenIsBlack) {
    present("raft/lecture");
    const window::PresenterWindow& presenter = openPresenterView();
    typeText("b11");
    EXPECT_THAT(presenter.position().toStdString(), HasSubstr("GO TO SLIDE 11"));
    EXPECT_EQ(message(), "");
    typeText("\n");
    EXPECT_EQ(slide(), 11U);
    EXPECT_FALSE(audience()->player().view().isBlack);
}

TEST_F(PresenterKeys, InARunWithoutSlidesTheNumberIsAStep) {
    enter();
    elect();
    const Step recorded = session().timeline().stepCount();
    press(Qt::Key_F5);
    typeText("3\n");
    EXPECT_EQ(step(), 3U);
    EXPECT_EQ(session().timeline().stepCount(), recorded);
}

TEST_F(PresenterKeys, VotesGoToTheChoiceThatWasClicked) {
    present("raft/lecture");
    audience()->player().goTo(pollStop);
    clickAt(audience(), placeOfChoice(1));
    typeText("31");
    EXPECT_THAT(votes(), ::testing::ElementsAre(std::nullopt, 31, std::nullopt));
    typeText("\n5\n");
    clickAt(audience(), placeOfChoice(0));
    typeText("8");
    clickAt(audience(), placeOfChoice(1));
    typeText("4");
    EXPECT_THAT(votes(), ::testing::ElementsAre(8, 4, 5)) << "a correction replaces the count";

    window::PresenterWindow& presenter = openPresenterView();
    auto* picture = presenter.findChild<QWidget*>(u"currentSlide"_s);
    const QRect place = static_cast<window::PictureView*>(picture)->place();
    clickAt(picture, place.topLeft() + placeOfChoice(2) * place.width() / audience()->width());
    typeText("17");
    EXPECT_THAT(votes(), ::testing::ElementsAre(8, 4, 17));

    press(Qt::Key_PageDown);
    typeText("1\n");
    EXPECT_EQ(slide(), 1U) << "on the answer, a number is a slide again";
}

// --- Attempts -----------------------------------------------------------------------------------

class Attempts : public RealInput {
protected:
    lesson::Attempts attempts() {
        return lessons()
            .shelf()
            .progressOf(*lessons().lesson())
            .attemptsAt(page().controller().taskKey());
    }
};

TEST_F(Attempts, MarkingNothingMustBeChosen) {
    openLesson(markPage);
    clickOn(page().footer().primary());
    EXPECT_EQ(attempts().count, 0U);
    auto* none = page().askCard()->findChild<window::LessonChoice*>();
    clickOn(none, /*isDouble=*/true);
    EXPECT_EQ(attempts().count, 0U);
    clickMark(diagram(), u"blank/0"_s);
    clickMark(diagram(), u"blank/0"_s);
    EXPECT_FALSE(page().footer().primary()->isEnabled());
    clickOn(none);
    typeText("\n");
    EXPECT_TRUE(attempts().isRightFirstTry());
}

TEST_F(Attempts, ADoubleClickPressesOnlyTheButtonThatWasThere) {
    openLesson(numberPage);
    typeText("1");
    clickOn(page().footer().primary());
    page().endWatching();
    // A partly filled sheet can be checked at once, by the button where Continue is.
    lessons().openPage(fillPage);
    page().controller().setValue(0, "9");
    clickOn(page().footer().back());
    page().endWatching();
    ASSERT_EQ(page().screen(), Screen::feedback);
    clickOn(page().footer().primary(), /*isDouble=*/true);
    ASSERT_EQ(lessons().pageNumber(), fillPage);
    ASSERT_TRUE(page().footer().primary()->isEnabled());
    EXPECT_EQ(attempts().count, 0U);

    page().controller().setValue(0, "0");
    page().controller().setValue(1, "1");
    clickOn(page().footer().primary(), /*isDouble=*/true);
    EXPECT_EQ(lessons().pageNumber(), fillPage) << "the feedback is not skipped";
    EXPECT_TRUE(attempts().isRightFirstTry());
}

TEST_F(Attempts, HoldingEnterDoesNotAnswer) {
    openLesson(clickPage);
    lessons().focusTitle();
    for (int repeat = 0; repeat < 5; ++repeat) {
        QKeyEvent key(QEvent::KeyPress, Qt::Key_Return, {}, {}, /*autorep=*/true);
        QApplication::sendEvent(window->focusWidget(), &key);
    }
    EXPECT_EQ(attempts().count, 0U);
}

}  // namespace
}  // namespace lockstep::testing
