// SPDX-License-Identifier: GPL-3.0-or-later
// The start page's tour, its five pages, the user's own lectures, and resuming topics.
#include "window/sections/sections.h"

#include <QFile>

#include "window/author/author.h"
#include "window/opened_window.h"
#include "window/presenting/presenting.h"
#include "window/tour_panel.h"
#include "window/widgets/banner.h"
#include "window/widgets/entry_button.h"
#include "window/widgets/section_page.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class StartSections : public OpenedWindow {
protected:
    QAbstractButton* named(const QString& name) {
        settle();
        for (auto* button : window->findChildren<QAbstractButton*>())
            if (button->isVisible() && button->accessibleName() == name) return button;
        return nullptr;
    }
    void choose(const QString& name) {
        ASSERT_NE(named(name), nullptr) << name.toStdString();
        click(named(name));
        settle();
    }
    QString statusOf(const QString& topic) {
        return qobject_cast<window::EntryButton*>(named(topic))->status();
    }
    void relaunch() {
        window->goHome();
        window->close();
        window.reset();
        open();
        window->lastRuns().restore();
    }
    QString writeLecture() {
        QFile file(home.filePath(u"week3.md"_s));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(
            "---\ntitle: Week 3\ntopic: raft\nkind: lecture\n---\n\n## Start\n\n"
            "```lockstep\ntopic raft\nservers 3\n```\n\nThree servers.\n");
        return file.fileName();
    }
};

TEST_F(StartSections, AllFiveChoicesOpenAPageThatEscapeLeaves) {
    for (const QString& name : {u"Learn"_s, u"Sandbox"_s, u"Present"_s, u"Figures"_s, u"Teach"_s}) {
        choose(name);
        ASSERT_NE(window->sections().current(), nullptr) << name.toStdString();
        EXPECT_EQ(window->sections().current()->trail(), QStringList(name));
        EXPECT_EQ(window->sheet(), nullptr);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        ASSERT_TRUE(window->isOnStartPage());
        EXPECT_EQ(QApplication::focusWidget(), named(name));
        choose(name);
        choose(u"Back"_s);
        ASSERT_TRUE(window->isOnStartPage());
    }
}

TEST_F(StartSections, TheTourLeadsToItsLessonByKeyboard) {
    window::CueControls& controls = window->startPage().tour().controls();
    ASSERT_EQ(QApplication::focusWidget(), controls.nextButton());
    settle();
    for (int cue = 1, count = controls.progress()->maximum(); cue <= count; ++cue) {
        EXPECT_EQ(controls.progress()->value(), cue);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        settle();
    }
    EXPECT_TRUE(window->isInWorkspace());
    EXPECT_EQ(session().lesson().title(), "Leader election");
}

TEST_F(StartSections, AClickOnAServerCrashesIt) {
    settle();
    auto* diagram = window->startPage().findChild<stage::Stage*>();
    QWidget* canvas = diagram->viewport();
    QTest::mouseClick(canvas, Qt::LeftButton, {},
                      canvas->mapFromGlobal(diagram->globalRectOf(u"server/S2"_s).center()));
    EXPECT_EQ(window->startPage().tour().session().run().facts()->find("S2.role")->value, "down");
}

TEST_F(StartSections, WatchedAndChangedTopicsResumeAfterARelaunch) {
    EXPECT_EQ(statusOf(u"Raft"_s), QString());
    choose(u"Raft"_s);
    session().sandbox().openScenario(1);
    for (Step count = session().timeline().step(); count < 60; ++count)
        session().run().step();
    const std::uint64_t watched = digest();
    window->startTopic(*catalog.find("paxos"));
    ASSERT_EQ(session().act(u"crash A1"_s), QString());
    const std::uint64_t changed = digest();
    for (int launch = 0; launch < 2; ++launch) {
        relaunch();
        EXPECT_EQ(statusOf(u"Raft"_s), u"Resume at step 60"_s);
        choose(u"Raft"_s);
        EXPECT_EQ(digest(), watched);
        EXPECT_EQ(session().sandbox().scenario(), 1U);
        window->sections().showPresent();
        choose(u"Choose a topic…"_s);
        EXPECT_EQ(statusOf(u"Paxos"_s), u"Resume at step 3"_s);
        choose(u"Paxos"_s);
        EXPECT_EQ(digest(), changed);
        window->presenting().end();
        settle();
    }
}

TEST_F(StartSections, AnOpenedLectureIsOneClickFromPresentingAndEditing) {
    ASSERT_TRUE(window->files().open(writeLecture()));
    relaunch();
    choose(u"Present: Week 3"_s);
    EXPECT_NE(window->presenting().audienceWindow(), nullptr);
    window->presenting().end();
    choose(u"Present"_s);
    choose(u"Edit: Week 3"_s);
    EXPECT_TRUE(window->author().isEditing());
}

TEST_F(StartSections, AMissingLectureIsReportedAndCanBeRemoved) {
    const QString path = writeLecture();
    window->author().openFile(path);
    relaunch();
    ASSERT_TRUE(QFile::remove(path));
    choose(u"Present: Week 3"_s);
    EXPECT_EQ(window->presenting().audienceWindow(), nullptr);
    EXPECT_TRUE(window->banner().text().contains(u"week3.md"_s));
    choose(u"Present"_s);
    EXPECT_EQ(named(u"Present: week3.md"_s), nullptr);
    choose(u"Remove: week3.md"_s);
    EXPECT_EQ(named(u"week3.md"_s), nullptr);
}

}  // namespace
}  // namespace lockstep::testing
