// SPDX-License-Identifier: GPL-3.0-or-later
// "Ask me what comes next": in a run of one's own, in a lesson and on the wall.
#include "window/lesson_steps.h"
#include "window/next/asker.h"
#include "window/next/card.h"
#include "window/opened_window.h"
#include "window/panels/transport_bar.h"
#include "window/presenting/presenting.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using window::NextAsker;
using State = NextAsker::State;

class Asking : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        enter();
        session().run().goToStart();
        asker().now = [this] { return now; };
    }

    NextAsker& asker() { return window->asker(); }
    window::NextCard& card() { return *workspace().findChild<window::NextCard*>(); }
    // Longer than a key that is held down takes to come again.
    void pause() { now += std::chrono::milliseconds(420); }
    bool isMilestone() {
        const Events& events = session().timeline().events();
        return std::any_of(events.begin(), events.end(), [](const Event& event) {
            return event.kind->weight == Weight::milestone;
        });
    }

    std::chrono::steady_clock::time_point now;
};

TEST_F(Asking, IsOffUntilItIsAskedFor) {
    EXPECT_FALSE(card().isVisible());
    key(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_EQ(step(), 1u);
    type('q');
    EXPECT_TRUE(card().isVisible());
    EXPECT_TRUE(entry(barMenu(u"Learn"_s), u"Quiz me"_s)->isChecked());
    type('q');
    EXPECT_FALSE(card().isVisible());
}

TEST_F(Asking, StopsBeforeAMilestoneAndPlaysOnToItOnceAnswered) {
    type('q');
    key(Qt::Key_Right, Qt::ShiftModifier);
    ASSERT_EQ(asker().state(), State::asking);
    EXPECT_EQ(step(), 0u) << "the first election is asked for";
    ASSERT_GE(card().choices().size(), 2u);
    const std::size_t right = asker().question().right();
    click(card().choices()[right]);
    EXPECT_EQ(asker().state(), State::answered);
    EXPECT_EQ(step(), 1u);
    EXPECT_TRUE(isMilestone());
    EXPECT_FALSE(sentence().isEmpty());
    EXPECT_TRUE(card().words().contains(u"✓ Correct."_s)) << card().words().toStdString();
    EXPECT_TRUE(card().words().contains(u"1 of 1 correct"_s));
}

TEST_F(Asking, TakesTheNumberOfAChoiceAndSaysWhyNot) {
    type('q');
    key(Qt::Key_Right, Qt::ShiftModifier);
    ASSERT_EQ(asker().state(), State::asking);
    const std::size_t wrong = asker().question().right() == 0 ? 1 : 0;
    const QString why = QString::fromStdString(asker().question().choices[wrong].feedback);
    type(static_cast<char>('1' + wrong));
    EXPECT_EQ(step(), 1u);
    EXPECT_TRUE(card().words().contains(why)) << card().words().toStdString();
    EXPECT_TRUE(card().words().contains(u"0 of 1 correct"_s));
}

TEST_F(Asking, StepsOverAQuestionAfterAReminder) {
    type('q');
    key(Qt::Key_Right, Qt::ShiftModifier);
    key(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_EQ(asker().state(), State::asking) << "a key that is held down steps over nothing";
    EXPECT_FALSE(asker().isReminded());
    pause();
    key(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_TRUE(asker().isReminded());
    EXPECT_EQ(step(), 0u);
    key(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_EQ(step(), 1u);
    EXPECT_EQ(asker().answeredCount(), 0) << "it was skipped";
    key(Qt::Key_Left, Qt::ShiftModifier);
    key(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_EQ(step(), 1u) << "what was seen is not asked again";
}

TEST_F(Asking, PlayingStopsThereToo) {
    type('q');
    for (int questions = 0; questions < 2; ++questions) {
        session().playback().play();
        for (int i = 0; i < 4000 && asker().state() != State::asking; ++i)
            session().playback().tick(0.05);
        ASSERT_EQ(asker().state(), State::asking);
        EXPECT_FALSE(session().playback().isPlaying());
        ASSERT_TRUE(asker().answer(0));
        EXPECT_TRUE(isMilestone());
    }
    EXPECT_EQ(asker().answeredCount(), 2);
}

TEST_F(Asking, TheNextMilestoneIsAskedForAndNotShown) {
    elect();
    session().run().goToStart();
    type('q');
    type(']');
    EXPECT_EQ(asker().state(), State::asking);
    EXPECT_FALSE(isMilestone());
    type('1');
    EXPECT_TRUE(isMilestone());
}

TEST_F(Asking, WhoActsOrGoesElsewhereIsAskedNoMore) {
    type('q');
    key(Qt::Key_Right, Qt::ShiftModifier);
    ASSERT_EQ(asker().state(), State::asking);
    EXPECT_EQ(session().act(u"crash S1"_s), QString());
    EXPECT_EQ(asker().state(), State::idle);
    window->startTopic(*catalog.find("raft"));
    EXPECT_EQ(asker().state(), State::idle);
}

TEST_F(Asking, WorksInALessonOnceItsPageHasNoQuestionLeft) {
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/timeouts"_s), QString());
    window->commands().find(u"askNext"_s)->trigger();
    auto& page = window->lessonPanel().page();
    for (int i = 0; i < 400 && !page.isComplete(); ++i) {
        session().run().step();
        EXPECT_NE(asker().state(), State::asking);
        page.endWatching();
        if (!page.isComplete()) passScreen(page);
    }
    ASSERT_TRUE(page.isComplete());
    for (int i = 0; i < 400 && asker().state() != State::asking; ++i)
        session().run().step();
    EXPECT_EQ(asker().state(), State::asking) << "on one's own it is asked";
}

TEST_F(Asking, TheWallAsksTheRoom) {
    key(Qt::Key_F5);
    window::PresentationWindow* wall = window->presenting().audienceWindow();
    ASSERT_NE(wall, nullptr);
    ASSERT_TRUE(QTest::qWaitForWindowActive(wall));
    const auto press = [&](Qt::Key key) { QTest::keyClick(wall, key); };
    press(Qt::Key_Q);
    press(Qt::Key_PageDown);
    ASSERT_EQ(asker().state(), State::asking);
    EXPECT_TRUE(wall->question().isVisible());
    press(Qt::Key_1);
    EXPECT_EQ(step(), 1u);
    EXPECT_EQ(asker().answeredCount(), 1);
    press(Qt::Key_Escape);
    EXPECT_FALSE(asker().isOn());
    EXPECT_TRUE(wall->isVisible());
}

}  // namespace
}  // namespace lockstep::testing
