// SPDX-License-Identifier: GPL-3.0-or-later
// The window with topics that it knows nothing of.
#include <QLineEdit>

#include "counter_topic.h"
#include "session/sandbox/first_run.h"
#include "window/opened_window.h"
#include "window/tour_panel.h"
#include "window/widgets/entry_button.h"
#include "window/widgets/sheet.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Topics : public OpenedWindow {
protected:
    static Catalog withCounter() {
        Catalog catalog = allTopics();
        catalog.add(std::make_unique<const TopicOf<Counter>>());
        return catalog;
    }
    void SetUp() override {
        OpenedWindow::SetUp();
        window.reset();
        window = std::make_unique<window::MainWindow>(two, figures);
        session().sandbox().define("raft", {});
        window->resize(1366, 768);
        window->show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(window.get()));
    }
    void TearDown() override { window.reset(); }
    window::EntryButton* choice(const QString& title) {
        for (auto* entry : window->sheet()->findChildren<window::EntryButton*>()) {
            if (entry->accessibleName() == title) return entry;
        }
        return nullptr;
    }
    void choose(const QString& title) {
        window->play();
        ASSERT_NE(window->sheet(), nullptr);
        ASSERT_NE(choice(title), nullptr);
        click(choice(title));
        QCoreApplication::processEvents();
        ASSERT_FALSE(window->isOnStartPage());
    }
    QPushButton* button(const std::string& verb) { return workspace().actionBar().button(verb); }

    const Catalog two = withCounter();
};

TEST_F(Topics, WithSeveralThereIsAChoice) {
    window->play();
    ASSERT_NE(window->sheet(), nullptr);
    EXPECT_TRUE(window->isOnStartPage());
    EXPECT_NE(choice(u"Raft"_s), nullptr);
    EXPECT_NE(choice(u"Counter"_s), nullptr);
    key(Qt::Key_Escape);
}

TEST_F(Topics, WhatHappensToNoServerHasButtons) {
    choose(u"Counter"_s);
    ASSERT_TRUE(workspace().actionBar().isVisible());
    EXPECT_FALSE(button("take")->isEnabled());
    EXPECT_EQ(button("take")->toolTip(), u"there is nothing to take"_s);
    click(button("count"));
    click(button("count"));
    EXPECT_EQ(fact("count"), "2");
    EXPECT_TRUE(button("take")->isEnabled());
    click(button("take"));
    EXPECT_EQ(fact("count"), "1");
    session().run().back();
    EXPECT_EQ(fact("count"), "2");
}

TEST_F(Topics, WhatAnActionLeavesOpenIsAskedFor) {
    choose(u"Counter"_s);
    click(button("name"));
    ASSERT_NE(form(), nullptr);
    auto* field = form()->findChild<QLineEdit*>();
    QTest::keyClicks(field, u"seven"_s);
    QTest::keyClick(field, Qt::Key_Return);
    EXPECT_EQ(fact("last"), "seven");
}

TEST_F(Topics, TheKeyboardHasThemToo) {
    choose(u"Counter"_s);
    type('w');
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    entry(menu, u"Count"_s)->trigger();
    menu->close();
    EXPECT_EQ(fact("count"), "1");
}

TEST_F(Topics, NothingIsOfferedThatATopicDoesNotHave) {
    choose(u"Counter"_s);
    EXPECT_EQ(menuFor(u"server/S1"_s), nullptr);
    choose(u"Raft"_s);
    session().playback().pause();
    EXPECT_EQ(button("count"), nullptr);
}

TEST_F(Topics, ACrashAndACutAreOnTheStageWhereThereIsANetwork) {
    choose(u"Counter"_s);
    EXPECT_EQ(button("partition"), nullptr);
    choose(u"Raft"_s);
    session().playback().pause();
    click(button("partition"));
    chooseSides(2);
    EXPECT_EQ(fact("partition"), "S1 S2 | S3 S4 S5");
    EXPECT_EQ(button("partition")->text(), u"Heal the network"_s);
    click(button("partition"));
    EXPECT_EQ(fact("partition"), "none");
    click(button("crash"));
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    entry(menu, u"S2"_s)->trigger();
    menu->close();
    EXPECT_EQ(fact("S2.role"), "down");
}

TEST_F(Topics, FreeRoomOffersTheCut) {
    choose(u"Raft"_s);
    session().playback().pause();
    workspace().stage().stage()->requestMenu({});
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    entry(menu, u"Partition the network"_s)->trigger();
    chooseSides(2);
    EXPECT_EQ(fact("partition"), "S1 S2 | S3 S4 S5");
}

TEST_F(Topics, ATopicThatWaitsForItsLearnerDoesNotLiveOnTheStartPage) {
    EXPECT_FALSE(session::firstRunOf(*two.find("counter")).livesByItself);
    EXPECT_TRUE(session::firstRunOf(*two.find("raft")).livesByItself);
    EXPECT_EQ(window->startPage().tour().session().topic().id, "raft");
}

}  // namespace
}  // namespace lockstep::testing
