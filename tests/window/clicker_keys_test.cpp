// SPDX-License-Identifier: GPL-3.0-or-later
// A presentation's keys and clicks, as the window system delivers them.
#include <QLineEdit>
#include <array>

#include "window/panels/action_line.h"
#include "window/presenting/wall_words.h"
#include "window/real_input.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class ClickerInput : public RealInput {
protected:
    using Place = std::pair<std::size_t, std::size_t>;

    void give(const QString& lecture) {
        window->presenting().presentLesson(*lessons().shelf().find(lecture));
        ASSERT_TRUE(QTest::qWaitForWindowActive(audience()));
    }
    window::PresenterWindow& usePresenterView() {
        press(Qt::Key_N);
        typedIn = window->presenting().presenter();
        activate();
        return *window->presenting().presenter();
    }
    window::StopPlayer& player() { return audience()->player(); }
    std::size_t slide() { return audience()->words().number(); }
    // The slide, and how much of it is revealed.
    Place place() { return {slide(), audience()->words().page().marks.size()}; }
    bool isWhatIf() { return player().view().isWhatIf || player().view().isExploring; }
    void expectAtItsStop() {
        EXPECT_FALSE(isWhatIf());
        EXPECT_EQ(lesson::positionOf(audience()->shownSession().timeline()), player().stop()->at);
    }
    // Each pair goes to the next slide and returns. `prepare` runs before every key.
    void expectEveryPairToWork(const std::function<void()>& prepare) {
        const std::array<std::pair<QKeyCombination, QKeyCombination>, 6> pairs{
            {{Qt::Key_Right, Qt::Key_Left},
             {Qt::Key_Down, Qt::Key_Up},
             {Qt::Key_Space, Qt::ShiftModifier | Qt::Key_Space},
             {Qt::Key_Return, Qt::Key_Backspace},
             {Qt::KeypadModifier | Qt::Key_Enter, Qt::KeypadModifier | Qt::Key_Left},
             {Qt::Key_PageDown, Qt::Key_PageUp}}};
        const std::size_t start = slide();
        for (const auto& [forward, back] : pairs) {
            SCOPED_TRACE(QKeySequence(forward).toString().toStdString());
            prepare();
            press(forward.key(), forward.keyboardModifiers());
            EXPECT_EQ(slide(), start + 1);
            prepare();
            press(back.key(), back.keyboardModifiers());
            EXPECT_EQ(slide(), start);
            expectAtItsStop();
        }
    }
};

class MainLecture : public ClickerInput, public ::testing::WithParamInterface<const char*> {};

TEST_P(MainLecture, GoesToItsEndAndBackWithOnlyRightAndLeft) {
    give(QString::fromLatin1(GetParam()) + u"/full-lecture"_s);
    const std::size_t count = audience()->words().count();
    ASSERT_GT(count, 20U);
    std::vector<Place> shown;
    while (shown.empty() || shown.back() != place()) {
        ASSERT_LE(slide(), shown.empty() ? 1 : shown.back().first + 1) << "it skips a slide";
        shown.push_back(place());
        expectAtItsStop();
        press(Qt::Key_Right);
    }
    EXPECT_EQ(slide(), count);
    for (; !shown.empty(); shown.pop_back(), press(Qt::Key_Left)) {
        ASSERT_EQ(place(), shown.back());
        expectAtItsStop();
    }
}

INSTANTIATE_TEST_SUITE_P(Of, MainLecture,
                         ::testing::Values("raft", "paxos", "balance", "breaker", "ring"),
                         [](const auto& topic) { return std::string(topic.param); });

TEST_F(ClickerInput, EveryKeyWorksOnASlideAndAPollInBothWindows) {
    give(u"raft/lecture"_s);
    expectEveryPairToWork([] {});
    player().goTo(2);
    ASSERT_NE(player().votes(), nullptr);
    expectEveryPairToWork([] {});
    usePresenterView();
    expectEveryPairToWork([] {});
}

TEST_F(ClickerInput, AnItemWithTheFocusTakesNoKey) {
    give(u"raft/lecture"_s);
    expectEveryPairToWork([this] {
        audience()->view().stage()->setFocus();
        audience()->view().stage()->setFocusedMark({});
        press(Qt::Key_Tab);
        EXPECT_FALSE(audience()->view().stage()->focusedMark().isEmpty());
    });
}

TEST_F(ClickerInput, AClickOnTheBackgroundGoesForward) {
    give(u"raft/lecture"_s);
    clickAt(audience(), {10, audience()->height() - 10});
    EXPECT_EQ(slide(), 2U);
    clickAt(audience()->view().stage()->viewport(), {3, 3});
    EXPECT_EQ(slide(), 3U);
    press(Qt::Key_B);
    clickOn(audience());
    EXPECT_FALSE(player().view().isBlack);
    EXPECT_EQ(slide(), 3U);

    clickMark(*audience()->view().stage(), u"server/S1"_s);
    EXPECT_NE(QApplication::activePopupWidget(), nullptr) << "a server is not the background";
    closePopups();
    EXPECT_EQ(slide(), 3U);

    auto* picture = usePresenterView().findChild<QWidget*>(u"currentSlide"_s);
    clickAt(picture, static_cast<window::PictureView*>(picture)->place().topLeft() + QPoint(4, 4));
    EXPECT_EQ(slide(), 4U);
    expectAtItsStop();
}

TEST_F(ClickerInput, NoClickOnASlidesDiagramChangesTheRun) {
    for (const QString& lecture : {u"ring/lecture"_s, u"raft/lecture"_s}) {
        give(lecture);
        QWidget* canvas = audience()->view().stage()->viewport();
        for (int column = 1; column < 20; ++column) {
            player().goTo(0);
            activate();
            clickAt(canvas, {canvas->width() * column / 20, canvas->height() / 2});
            EXPECT_TRUE(slide() == 2 || audience()->forms().widget()) << column;
            expectAtItsStop();
            audience()->closeTools();
        }
        window->presenting().end();
        settle();
    }
}

TEST_F(ClickerInput, NothingThatIsOpenTrapsAClicker) {
    give(u"raft/lecture"_s);
    // Settings, the action line, Set up, a menu, a form, the keys, a prediction and the space-time
    // diagram.
    for (const Qt::Key tool : {Qt::Key_O, Qt::Key_A, Qt::Key_T, Qt::Key_W, Qt::Key_K, Qt::Key_F1,
                               Qt::Key_Q, Qt::Key_S}) {
        for (const auto& [forward, back] : {std::pair(Qt::Key_Right, Qt::Key_Left),
                                            std::pair(Qt::Key_PageDown, Qt::Key_PageUp)}) {
            SCOPED_TRACE(QKeySequence(tool).toString().toStdString());
            press(tool);
            press(back);
            expectAtItsStop();
            EXPECT_EQ(QApplication::activePopupWidget(), nullptr);
            press(forward);
            EXPECT_EQ(slide(), 2U);
            press(back);
        }
    }
}

TEST_F(ClickerInput, AFieldKeepsItsKeysWhileTheCursorCanMove) {
    give(u"raft/lecture"_s);
    press(Qt::Key_A);
    QLineEdit* field = audience()->actionLine().field();
    field->setText(u"crash 1x"_s);
    for (const Qt::Key key : {Qt::Key_Backspace, Qt::Key_Left})
        QTest::keyClick(field, key);
    EXPECT_EQ(field->text(), u"crash 1"_s);
    EXPECT_EQ(field->cursorPosition(), 6);
    QTest::keyClick(field, Qt::Key_Right);
    EXPECT_EQ(slide(), 1U);
    QTest::keyClick(field, Qt::Key_Right);
    EXPECT_EQ(slide(), 2U);
}

}  // namespace
}  // namespace lockstep::testing
