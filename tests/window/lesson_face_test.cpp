// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson shows the lesson; all the rest is one key away, and back.
#include <QAbstractButton>
#include <QComboBox>
#include <QLineEdit>
#include <QMenu>

#include "opened_window.h"
#include "window/lesson/page.h"
#include "window/lesson/panel.h"
#include "window/panels/code_panel.h"
#include "window/panels/header_bar.h"
#include "window/panels/lesson_bar.h"
#include "window/panels/narration_bar.h"
#include "window/panels/status_line.h"
#include "window/panels/task_bar.h"
#include "window/panels/timeline_strip.h"
#include "window/panels/transport_bar.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using Face = window::Workspace::Face;

class LessonFace : public OpenedWindow {
protected:
    window::LessonPanel& lessons() { return window->lessonPanel(); }
    window::LessonPage& page() { return lessons().page(); }

    void learn(const QString& id) {
        window->commands().find(u"lessons"_s)->trigger();
        ASSERT_EQ(lessons().openLesson(id), QString());
        window->enterWorkspace();
        QCoreApplication::processEvents();
    }

    void turnTo(const QString& title) {
        for (int page = 0; page < 12; ++page) {
            const auto labels = lessons().page().findChildren<QLabel*>();
            const bool isHere = std::any_of(labels.begin(), labels.end(), [&](const QLabel* label) {
                return label->isVisible() && label->text() == title;
            });
            if (isHere) return;
            lessons().nextButton()->click();
            QCoreApplication::processEvents();
        }
        FAIL() << "no page " << title.toStdString();
    }

    // What could be pressed, turned or typed outside of the lesson's own column.
    int controls() {
        int count = 0;
        for (QWidget* widget : window->findChildren<QWidget*>()) {
            const bool isControl =
                qobject_cast<QAbstractButton*>(widget) || qobject_cast<QComboBox*>(widget) ||
                qobject_cast<QLineEdit*>(widget) || qobject_cast<QAbstractSlider*>(widget);
            const bool isInner = widget->objectName().startsWith("qt_"_L1) ||
                                 widget->inherits("QScrollBar") || lessons().isAncestorOf(widget);
            if (isControl && !isInner && widget->isVisible()) ++count;
        }
        return count;
    }

    QStringList wordsOnStage() {
        QStringList words;
        for (const drawing::Mark& mark : workspace().stage().stage()->figure()->marks)
            for (const drawing::Part& part : mark.parts)
                if (const auto* text = std::get_if<drawing::Text>(&part.shape))
                    words << QString::fromStdString(text->words);
        return words;
    }
};

TEST_F(LessonFace, HasTheTextOnePictureAndTwoButtons) {
    enter();
    learn(u"raft/election"_s);
    EXPECT_EQ(workspace().face(), Face::lesson);
    EXPECT_LE(controls(), 7) << "home, menu, back, step, play, workshop";
    const double part = static_cast<double>(lessons().width()) / window->width();
    EXPECT_NEAR(part, 0.38, 0.02);
    for (QWidget* hidden :
         std::initializer_list<QWidget*>{&workspace().strip(), &workspace().transport(),
                                         &workspace().status(), workspace().tabs()})
        EXPECT_FALSE(hidden->isVisible()) << hidden->metaObject()->className();
    EXPECT_TRUE(workspace().lessonBar().stepButton()->isVisible());
}

TEST_F(LessonFace, TheWorkshopOpensAndLeadsBackToTheSamePlace) {
    learn(u"raft/split-vote"_s);
    page().endWatching();
    QTest::qWait(50);
    const std::uint64_t place = digest();
    const std::size_t page = lessons().pageNumber();
    click(workspace().lessonBar().workshopButton());
    EXPECT_EQ(workspace().face(), Face::workshop);
    EXPECT_TRUE(workspace().tabs()->isVisible());
    EXPECT_TRUE(workspace().transport().isVisible());
    EXPECT_TRUE(lessons().isVisible());
    session().run().goToStart();
    session().act(u"crash S1"_s);
    ASSERT_NE(digest(), place);
    click(workspace().status().lessonButton());
    EXPECT_EQ(workspace().face(), Face::lesson);
    EXPECT_EQ(digest(), place);
    EXPECT_EQ(lessons().pageNumber(), page);
    workspace().stage().stage()->setFocus();
    type('o');
    EXPECT_EQ(workspace().face(), Face::workshop);
    session().run().back();
    type('o');
    EXPECT_EQ(workspace().face(), Face::lesson);
    EXPECT_EQ(digest(), place);
}

TEST_F(LessonFace, ARunOfOnesOwnHasTheWorkshop) {
    enter();
    EXPECT_EQ(workspace().face(), Face::workshop);
    learn(u"raft/election"_s);
    ASSERT_EQ(workspace().face(), Face::lesson);
    session().lesson().resumeOwnRun();
    EXPECT_EQ(workspace().face(), Face::workshop);
    session().lesson().returnToPage();
    EXPECT_EQ(workspace().face(), Face::lesson);
    workspace().showTab(window::Workspace::Tab::log);
    EXPECT_EQ(workspace().face(), Face::workshop) << "who asks for the log gets it";
}

TEST_F(LessonFace, WhatAnswersAnOpenQuestionComesWithTheOutcome) {
    learn(u"raft/election"_s);
    turnTo(u"How many votes?"_s);
    ASSERT_TRUE(session().lesson().isAsking());
    const auto counts = [](const QStringList& words) {
        return words.filter(QRegularExpression(u"[0-9] of [0-9]"_s));
    };
    EXPECT_EQ(counts(wordsOnStage()), QStringList());
    EXPECT_EQ(workspace().narration().why(), QString());
    Q_EMIT page().asks().back()->skipped();
    EXPECT_FALSE(session().lesson().isAsking());
    session().run().step();
    EXPECT_NE(counts(wordsOnStage()), QStringList());
    EXPECT_FALSE(workspace().status().text().contains(u"past"_s));
}

TEST_F(LessonFace, ALinkToARuleShowsItBelowTheText) {
    learn(u"raft/election"_s);
    const QRect stage = workspace().stage().geometry();
    EXPECT_FALSE(workspace().lessonCode().isVisible());
    Q_EMIT lessons().codeAsked(u"raft/election#start-election"_s);
    EXPECT_TRUE(workspace().lessonCode().isVisible());
    EXPECT_EQ(workspace().face(), Face::lesson);
    EXPECT_EQ(workspace().stage().geometry(), stage);
    lessons().nextButton()->click();
    EXPECT_FALSE(workspace().lessonCode().isVisible()) << "another page";
}

TEST_F(LessonFace, WhatATaskAsksForIsAtHand) {
    learn(u"raft/election"_s);
    turnTo(u"Your turn"_s);
    window::TaskBar& bar = workspace().taskBar();
    ASSERT_TRUE(bar.isVisible());
    QPushButton* timeout = bar.button(u"Time out now"_s);
    ASSERT_NE(timeout, nullptr);
    const QRect stage = workspace().stage().geometry();
    click(timeout);
    ASSERT_TRUE(bar.isAsking());
    QCoreApplication::processEvents();
    EXPECT_EQ(workspace().stage().geometry(), stage) << "the picture stays";
    ASSERT_NE(bar.button(u"S2"_s), nullptr);
    click(bar.button(u"S2"_s));
    EXPECT_EQ(fact("S2.role"), "candidate");
    EXPECT_FALSE(session().lesson().hasLeft());
    // Or with a click in the picture.
    click(bar.button(u"Crash a server"_s));
    Q_EMIT workspace().stage().stage()->activated(u"server/S4"_s, {});
    EXPECT_EQ(fact("S4.role"), "down");
    EXPECT_EQ(QApplication::activePopupWidget(), nullptr);
}

TEST_F(LessonFace, TheKeyboardComesBackToTheToolThatAskedWhom) {
    learn(u"raft/split-vote"_s);
    turnTo(u"Your turn"_s);
    window::TaskBar& bar = workspace().taskBar();
    QPushButton* tool = bar.button(u"Time out now"_s);
    for (const QString& choice : {u"S2"_s, u"Cancel"_s}) {
        tool->setFocus();
        QTest::keyClick(tool, Qt::Key_Space);
        ASSERT_TRUE(bar.isAsking());
        click(bar.button(choice));
        EXPECT_EQ(window->focusWidget(), tool) << choice.toStdString();
    }
}

TEST_F(LessonFace, ChoicesThatFindNoRoomStandInAList) {
    learn(u"raft/split-vote"_s);
    turnTo(u"Your turn"_s);
    window::TaskBar& bar = workspace().taskBar();
    for (const QString& server : {u"S1"_s, u"S2"_s, u"S3"_s, u"S4"_s}) {
        click(bar.button(u"Time out now"_s));
        click(bar.button(server));
    }
    click(bar.button(u"Deliver a message"_s));
    ASSERT_NE(bar.button(u"Another"_s), nullptr);
    const QList<QAction*> others = bar.button(u"Another"_s)->menu()->actions();
    ASSERT_EQ(others.size(), 2);
    others.back()->trigger();
    QCoreApplication::processEvents();
    EXPECT_FALSE(bar.isAsking());
    EXPECT_EQ(fact("S5.term"), "1");
}

TEST_F(LessonFace, AQuestionBelowAGoalHidesNothingFromIt) {
    learn(u"observe/slow"_s);
    turnTo(u"On your own"_s);
    ASSERT_EQ(page().asks().size(), 1U);
    EXPECT_FALSE(page().asks().front()->isSettled());
    EXPECT_FALSE(session().lesson().isAsking());
}

TEST_F(LessonFace, WhatIsSaidInPassingIsSeen) {
    learn(u"raft/election"_s);
    workspace().stage().stage()->setFocus();
    key(Qt::Key_Right);
    EXPECT_TRUE(workspace().lessonBar().said().startsWith(u"Answer first?"_s));
}

TEST_F(LessonFace, ThePictureLeadsAndTheQuestionFollows) {
    window->look().setReducedMotion(false);
    learn(u"raft/election"_s);
    turnTo(u"Seven servers"_s);
    EXPECT_TRUE(page().isWatching());
    EXPECT_TRUE(page().asks().empty());
    for (int turn = 0; turn < 200 && page().isWatching(); ++turn) {
        session().run().goToTip();
        QTest::qWait(5);
    }
    EXPECT_FALSE(page().asks().empty());
}

TEST_F(LessonFace, NoLightTellsWhichRuleIsBrokenWhileThatIsAsked) {
    learn(u"detector/rumours"_s);
    turnTo(u"Find the fault"_s);
    const auto isAnyLit = [&] {
        const auto& lights = window->header().lights()->lights();
        return std::any_of(lights.begin(), lights.end(),
                           [](const auto* light) { return light->isVisible(); });
    };
    EXPECT_FALSE(isAnyLit());
    Q_EMIT page().asks().front()->skipped();
    EXPECT_TRUE(isAnyLit());
}

TEST_F(LessonFace, TheOutcomeStaysInSightUnderAQuestionAboutIt) {
    learn(u"raft/election"_s);
    window->lessonPanel().nextButton()->click();
    page().endWatching();
    EXPECT_TRUE(session().lesson().view().hidesResults);
    Q_EMIT page().asks().front()->skipped();
    page().endWatching();
    ASSERT_EQ(page().asks().size(), 2U);
    EXPECT_TRUE(session().lesson().isAsking());
    EXPECT_FALSE(session().lesson().view().hidesResults);
}

TEST_F(LessonFace, ALightIsThereOnceItsPromiseIsBroken) {
    learn(u"raft/election"_s);
    for (const auto* light : window->header().lights()->lights())
        EXPECT_FALSE(light->isVisible());
    turnTo(u"A forgotten vote"_s);
    Q_EMIT page().asks().front()->skipped();
    session().run().goToTip();
    int broken = 0;
    for (const auto* light : window->header().lights()->lights()) {
        if (light->isVisible()) ++broken;
        EXPECT_EQ(light->isVisible(), light->isBroken());
    }
    EXPECT_GE(broken, 1);
    EXPECT_TRUE(workspace().narration().what().startsWith(u"A promise is broken"_s))
        << workspace().narration().what().toStdString();
}

}  // namespace
}  // namespace lockstep::testing
