// SPDX-License-Identifier: GPL-3.0-or-later
#include <QFile>
#include <QMessageBox>
#include <csignal>
#include <filesystem>

#include "platform/platform.h"
#include "support/paths.h"
#include "window/learn/learn_page.h"
#include "window/lesson/panel.h"
#include "window/opened_window.h"
#include "window/panels/header_bar.h"
#include "window/runs/last_runs.h"
#include "window/runs/run_files.h"
#include "window/runs/runs_dialog.h"
#include "window/sections/sections.h"
#include "window/settings.h"
#include "window/start_page.h"
#include "window/tour_panel.h"
#include "window/widgets/entry_button.h"
#include "window/widgets/section_page.h"
#include "window/widgets/sheet.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Starting : public OpenedWindow {
protected:
    // The topic's entry on the Sandbox page; null if there is none.
    window::EntryButton* choice(const QString& title) {
        for (auto* entry : window->sections().current()->findChildren<window::EntryButton*>()) {
            if (entry->accessibleName() == title) return entry;
        }
        return nullptr;
    }

    // The entry for a run on the start page that begins so; null if there is none.
    QPushButton* lastRun(const QString& words) {
        for (auto* button : window->startPage().findChildren<QPushButton*>()) {
            if (button->text().startsWith(words)) return button;
        }
        return nullptr;
    }
};

TEST_F(Starting, ItOpensOnTheDoorsAndTheFirstScenario) {
    window->look().setReducedMotion(false);
    EXPECT_TRUE(window->isOnStartPage());
    EXPECT_TRUE(window->startPage().learnDoor()->isVisible());
    EXPECT_TRUE(window->startPage().presentDoor()->isVisible());
    EXPECT_TRUE(window->startPage().tour().session().hasRun());
    EXPECT_NE(window->startPage().tour().session().presenter().cue(), nullptr);
    EXPECT_FALSE(window->header().presentButton()->isVisible());
}

TEST_F(Starting, TheScenarioMovesByKeyAndWaitsWhileItIsHidden) {
    window::TourPanel& tour = window->startPage().tour();
    window->look().setReducedMotion(false);
    const Step opening = tour.session().timeline().step();
    key(Qt::Key_Right);
    EXPECT_TRUE(tour.session().playback().isPlaying());
    window->showLessons();
    EXPECT_FALSE(tour.session().playback().isPlaying());
    window->goHome();
    key(Qt::Key_Right);
    EXPECT_GT(tour.session().timeline().step(), opening);
    settle();
    key(Qt::Key_Left);
    EXPECT_EQ(tour.session().timeline().step(), opening);
}

TEST_F(Starting, MotionFollowsTheDesktopUntilSomebodyChooses) {
    window::Look look;
    look.setDesktopMotion(true);
    EXPECT_TRUE(look.reducedMotion());
    look.setReducedMotion(false);
    EXPECT_FALSE(look.reducedMotion());
}

TEST_F(Starting, NothingIsCutWhereWordsAreLarge) {
    window->look().setChoice(theme::Choice::projector);
    window->look().setTextSize(1.3);
    settle();
    for (QLabel* label : window->startPage().findChildren<QLabel*>()) {
        if (!label->isVisible() || !label->wordWrap()) continue;
        EXPECT_GE(label->height(), label->heightForWidth(label->width()))
            << label->text().toStdString();
    }
    EXPECT_GE(window->startPage().learnDoor()->height(),
              window->startPage().learnDoor()->sizeHint().height());
}

TEST_F(Starting, TheMainTopicsComeFirst) {
    window->play();
    ASSERT_NE(window->sheet(), nullptr);
    auto* first = window->sheet()->findChild<window::EntryButton*>();
    ASSERT_NE(first, nullptr);
    EXPECT_EQ(first->accessibleName().toStdString(), catalog.find("raft")->info().title);
    EXPECT_EQ(window->startPage().tour().session().topic().id, "raft") << "the demo runs by itself";
}

TEST_F(Starting, TwoClicksOpenATopicOnItsFirstSentence) {
    click(window->startPage().playDoor());
    ASSERT_NE(choice(u"Raft"_s), nullptr);
    click(choice(u"Raft"_s));
    settle();
    ASSERT_TRUE(window->isInWorkspace());
    EXPECT_TRUE(session().sandbox().followsScenario());
    EXPECT_FALSE(sentence().isEmpty());
}

TEST_F(Starting, TheKeyboardAloneWillDo) {
    window->startPage().playDoor()->setFocus();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    ASSERT_NE(window->sections().current(), nullptr);
    EXPECT_TRUE(window->sections().current()->isAncestorOf(QApplication::focusWidget()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QCoreApplication::processEvents();
    EXPECT_TRUE(window->isInWorkspace());
}

TEST_F(Starting, LearnShowsTheLessons) {
    click(window->startPage().learnDoor());
    EXPECT_FALSE(window->isOnStartPage());
    EXPECT_TRUE(window->learnPage().isVisible());
}

TEST_F(Starting, HomeOffersToGoOn) {
    enter();
    session().run().step();
    const std::uint64_t place = digest();
    click(window->header().homeButton());
    ASSERT_TRUE(window->isOnStartPage());
    click(window->startPage().continueButton());
    EXPECT_FALSE(window->isOnStartPage());
    EXPECT_EQ(digest(), place);
}

TEST_F(Starting, AScenariosSetUpIsNothingToContinue) {
    for (const auto& topic : catalog.topics()) {
        ASSERT_EQ(session().sandbox().openTopic(*topic), "");
        window->goHome();
        if (!session().sandbox().scenario()) continue;
        EXPECT_FALSE(window->startPage().continueButton()->isVisible()) << topic->info().id;
        EXPECT_EQ(window->lastRuns().keeper().resumeNotes()[topic->info().id], QString());
    }
}

TEST_F(Starting, RecentRunsLeaveOutALessonsExercises) {
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/election"_s), QString());
    session().lesson().setQuestionWaits(false);
    session().lesson().setLearnerActs(true);
    ASSERT_EQ(session().act(u"crash S1"_s), QString());
    window->lessonPanel().openPage(1);
    window->goHome();
    ASSERT_FALSE(window->lastRuns().keeper().runs().empty());
    EXPECT_EQ(lastRun(u"Raft, "_s), nullptr);
}

TEST_F(Starting, WithoutARunKeysThatNeedOneDoNothing) {
    key(Qt::Key_Right);
    type('l');
    EXPECT_FALSE(session().hasRun());
    EXPECT_EQ(window->sheet(), nullptr);
}

TEST_F(Starting, TheSessionIsRestoredWithItsBranches) {
    enter();
    elect();
    session().run().goTo(2);
    ASSERT_EQ(session().act(u"crash S1"_s), QString());
    const std::uint64_t place = digest();
    window->close();
    window.reset();
    open();
    ASSERT_TRUE(window->lastRuns().restore());
    EXPECT_FALSE(window->isOnStartPage());
    EXPECT_EQ(digest(), place);
    EXPECT_EQ(session().timeline().branches().size(), 2u);
}

TEST_F(Starting, ALogoutKeepsTheSessionAsClosingDoes) {
    enter();
    elect();
    const std::uint64_t place = digest();
    for (const int sign : platform::quitSignals()) {
        ASSERT_TRUE(window->isVisible());
        std::raise(sign);
        EXPECT_TRUE(QTest::qWaitFor([&] { return !window->isVisible(); }));
        window.reset();
        open();
        ASSERT_TRUE(window->lastRuns().restore());
        EXPECT_EQ(digest(), place);
    }
}

TEST_F(Starting, LeftOnTheStartPageItStartsThereWithTheRunAtHand) {
    enter();
    elect();
    const std::uint64_t place = digest();
    window->goHome();
    window->close();
    window.reset();
    open();
    EXPECT_FALSE(window->lastRuns().restore());
    EXPECT_TRUE(window->isOnStartPage());
    auto* entry = lastRun(u"Raft, 5 servers, step "_s);
    ASSERT_NE(entry, nullptr);
    click(entry);
    QCoreApplication::processEvents();
    EXPECT_FALSE(window->isOnStartPage());
    EXPECT_EQ(digest(), place);
}

TEST_F(Starting, ARunThatContinuesAfterAnEditIsNotOffered) {
    enter();
    window->startTopic(*catalog.find("chord"));
    ASSERT_EQ(session().act(u"stabilize-all"_s), QString());
    window->lastRuns().offer().clear();
    const Step before = session().timeline().step();
    session().diagram().click("add-node");
    session().diagram().submitForm();
    const Timeline& run = session().timeline();
    EXPECT_EQ(run.manualStepsOn(run.branch()).back(), before + 1);
    EXPECT_GT(run.step(), before);
    settle();
    EXPECT_FALSE(window->lastRuns().offer().isVisible());
}

TEST_F(Starting, ReturningToATopicResumesItsRun) {
    enter();
    elect();
    const std::uint64_t place = digest();
    window->startTopic(*catalog.find("ring"));
    window->startTopic(*catalog.find("raft"));
    EXPECT_EQ(digest(), place);
    // Choosing the topic on screen starts a new run.
    window->startTopic(*catalog.find("raft"));
    EXPECT_NE(digest(), place);
}

TEST_F(Starting, ARunThatWasLeftIsOfferedAtOnceAndOneKeyBringsItBack) {
    enter();
    elect();
    const std::uint64_t place = digest();
    EXPECT_FALSE(window->lastRuns().offer().isVisible());
    window->startTopic(*catalog.find("paxos"));
    EXPECT_FALSE(window->lastRuns().offer().isVisible()) << "a topic resumes by itself";
    window->startTopic(*catalog.find("raft"));
    enter("ring");
    EXPECT_TRUE(window->lastRuns().offer().isVisible());
    settle();
    const QWidget& notice = window->lastRuns().offer();
    const QWidget& diagram = *workspace().stage().stage();
    EXPECT_FALSE(QRect(diagram.mapToGlobal(QPoint()), diagram.size())
                     .intersects(QRect(notice.mapToGlobal(QPoint()), notice.size())));
    const QString said = window->lastRuns().offer().text();
    EXPECT_TRUE(said.startsWith(u"Your previous run was autosaved: Raft, 5 servers, step "_s))
        << said.toStdString();
    ASSERT_EQ(session().act(u"add x"_s), QString());
    type('u');
    EXPECT_EQ(digest(), place);
    // The other is kept as well, and the button does what the key does.
    type('u');
    EXPECT_EQ(session().topic().id, "ring");
    click(window->lastRuns().offer().button());
    QCoreApplication::processEvents();
    EXPECT_EQ(digest(), place);
}

TEST_F(Starting, TheMenuListsTheLastRuns) {
    enter();
    elect();
    const std::uint64_t place = digest();
    window->startTopic(*catalog.find("ring"));
    QMenu* runs = barMenu(u"File"_s, u"Recent runs"_s);
    QAction* raft = entry(runs, u"Raft, 5 servers, step "_s);
    ASSERT_NE(raft, nullptr);
    raft->trigger();
    runs->close();
    EXPECT_EQ(digest(), place);
}

TEST_F(Starting, EveryAutosavedRunCanBeFoundOpenedAndDeleted) {
    enter("ring");
    ASSERT_EQ(session().act(u"add x"_s), QString());
    const std::uint64_t oldest = digest();
    for (int run = 1; run <= 30; ++run) {
        enter();
        ASSERT_EQ(session().act(u"slow S1 x%1"_s.arg(run + 1)), QString());
    }
    entry(barMenu(u"File"_s, u"Recent runs"_s), u"All autosaved runs"_s)->trigger();
    auto* dialog = window->findChild<window::RunsDialog*>();
    ASSERT_NE(dialog, nullptr);
    auto* list = dialog->findChild<QTreeWidget*>();
    ASSERT_EQ(list->topLevelItemCount(), 30);
    list->selectAll();
    dialog->findChild<QLineEdit*>()->setText(u"raft"_s);
    click(buttonIn(dialog, u"Delete…"_s));
    click(buttonIn(dialog->findChild<QMessageBox*>(), u"Delete"_s));
    EXPECT_EQ(window->lastRuns().keeper().runs().size(), 1U);
    dialog->findChild<QLineEdit*>()->clear();
    list->setCurrentItem(list->topLevelItem(0));
    click(buttonIn(dialog, u"Open"_s));
    EXPECT_EQ(digest(), oldest);
}

TEST_F(Starting, ALessonAndTheRunBeforeItAreThereAgain) {
    enter();
    elect();
    const std::uint64_t place = digest();
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/election"_s), QString());
    window->lessonPanel().openPage(1);
    const std::size_t page = window->lessonPanel().pageNumber();
    ASSERT_GT(page, 0u);
    window->lastRuns().keeper().keepNow();
    // Killed: nothing is said at the end.
    window.reset();
    open();
    ASSERT_TRUE(window->lastRuns().restore());
    EXPECT_TRUE(session().lesson().isOpen());
    EXPECT_FALSE(session().lesson().hasLeft());
    EXPECT_EQ(window->lessonPanel().pageNumber(), page);
    window->commands().find(u"bringBack"_s)->trigger();
    EXPECT_EQ(digest(), place);
    // Left to play with a run of one's own, that run is on screen again, and the lesson beside it.
    window->close();
    window.reset();
    open();
    ASSERT_TRUE(window->lastRuns().restore());
    EXPECT_EQ(digest(), place);
    EXPECT_TRUE(session().lesson().hasLeft());
}

// The folder and the settings of somebody who had played with release 0.2.
TEST_F(Starting, WhatTheReleaseBeforeKeptIsThere) {
    const auto fixture = sourceFolder() / "tests/compat/0.2.0/home";
    const std::filesystem::path data = home.filePath(u"lockstep"_s).toStdString();
    // Its last line expects the state that it had.
    const window::OpenedRun kept = window::openRunFile(
        QString::fromStdString((fixture / "session.lockstep").string()), catalog);
    ASSERT_TRUE(kept.timeline);
    EXPECT_EQ(kept.fault, QString());
    const std::uint64_t place = kept.timeline->world().digest();
    window.reset();
    std::filesystem::copy(fixture, data,
                          std::filesystem::copy_options::recursive |
                              std::filesystem::copy_options::overwrite_existing);
    open();
    ASSERT_TRUE(window->lastRuns().restore());
    EXPECT_FALSE(window->isOnStartPage());
    EXPECT_EQ(digest(), place);
    EXPECT_EQ(session().timeline().setup().serverCount(), 3u);
    EXPECT_FALSE(QFile::exists(home.filePath(u"lockstep/session.lockstep"_s)));
    // The same again, from where it is kept now.
    window->close();
    window.reset();
    open();
    ASSERT_TRUE(window->lastRuns().restore());
    EXPECT_EQ(digest(), place);
}

TEST_F(Starting, SettingsAreKept) {
    enter();
    key(Qt::Key_Plus, Qt::ControlModifier);
    const double size = window->look().textSize();
    window->commands().find(u"theme"_s)->trigger();
    const auto kind = window->look().theme().kind;
    session().playback().speed.set(0.1);
    workspace().setRightShown(true);
    window->close();
    window.reset();
    open();
    EXPECT_EQ(window->look().textSize(), size);
    EXPECT_EQ(window->look().theme().kind, kind);
    EXPECT_TRUE(workspace().isRightShown());
    enter();
    EXPECT_DOUBLE_EQ(session().playback().speed.value(), 0.1);
}

}  // namespace
}  // namespace lockstep::testing
