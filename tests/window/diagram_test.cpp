// SPDX-License-Identifier: GPL-3.0-or-later
// A topic whose stage is a diagram through time, under the mouse and by key.
#include "window/opened_window.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class DiagramOnStage : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        enter("clocks");
    }

    stage::Stage* stage() { return workspace().stage().stage(); }
    QPoint placeOf(const QString& mark) {
        return stage()->viewport()->mapFromGlobal(stage()->globalRectOf(mark).center());
    }
    void drag(QPoint from, QPoint to) { dragMouse(stage()->viewport(), from, to); }
    bool draws(const char* mark) { return drawing::findMark(*stage()->figure(), mark); }
};

TEST_F(DiagramOnStage, AClickOnALineMakesAnEventAndAPullSendsAMessage) {
    QTest::mouseClick(stage()->viewport(), Qt::LeftButton, {}, placeOf(u"line/A"_s));
    EXPECT_EQ(fact("A.lamport"), "1");
    drag(placeOf(u"line/A"_s), placeOf(u"line/C"_s));
    EXPECT_EQ(fact("A.lamport"), "2");
    EXPECT_EQ(fact("messages"), "1");
}

TEST_F(DiagramOnStage, ALineDrawnAcrossCutsTheRun) {
    session().act(u"send A B"_s);
    session().act(u"deliver 1"_s);
    const int x = (placeOf(u"event/A-1"_s).x() + placeOf(u"event/B-1"_s).x()) / 2;
    drag({x, 4}, {x, stage()->viewport()->height() - 4});
    EXPECT_EQ(fact("snapshot"), "consistent");
    EXPECT_TRUE(draws("cut"));
}

TEST_F(DiagramOnStage, AnEventIsLitByMouseAndByKey) {
    session().act(u"send A B"_s);
    session().act(u"deliver 1"_s);
    Q_EMIT stage()->hovered(u"event/B-1"_s);
    EXPECT_TRUE(draws("past/A"));
    Q_EMIT stage()->hovered({});
    EXPECT_FALSE(draws("past/A"));
    stage()->setFocus();
    stage()->setFocusedMark(u"event/A-1"_s);
    EXPECT_TRUE(draws("future/B"));
    QTest::keyClick(stage(), Qt::Key_K);
    EXPECT_EQ(fact("snapshot"), "consistent");
}

}  // namespace
}  // namespace lockstep::testing
