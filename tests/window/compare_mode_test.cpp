// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/compare/compare_mode.h"

#include <QScrollArea>
#include <QScrollBar>
#include "window/builder/builder_page.h"
#include "window/builder/figure_screens.h"

#include "window/export/share_link.h"
#include "window/opened_window.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using ::testing::HasSubstr;

class Comparing : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        window->startTopic(*catalog.find("balance"));
        settle();
        type('c');
        settle();
        ASSERT_NE(page(), nullptr);
    }

    window::ComparePage* page() { return window->compareMode().page(); }
    session::CompareController& controller() { return window->compareMode().controller(); }
    QWidget* control(const QString& id) { return page()->findChildren<QWidget*>(id).back(); }
    void finishSweep() {
        page()->findChild<QTabBar*>()->setCurrentIndex(1);
        ASSERT_TRUE(QTest::qWaitFor([this] { return !controller().isAnimating(); }, 100'000));
        settle();
    }
};

TEST_F(Comparing, ItIsAModeOfTheWindowAndLeavesTheRunAlone) {
    const std::uint64_t before = digest();
    EXPECT_THAT(controller().verdict().headline, HasSubstr("Least connections cuts p95 latency"));
    EXPECT_TRUE(buttonIn(&window->header(), u"Compare"_s)->isChecked());
    key(Qt::Key_Home);
    key(Qt::Key_Right);
    EXPECT_EQ(controller().lanes().timeline(1).step(), 1U);
    type('d');
    EXPECT_EQ(controller().lanes().position(), controller().lanes().firstDifference());
    click(buttonIn(&window->header(), u"Run"_s));
    EXPECT_TRUE(window->isInWorkspace());
    EXPECT_EQ(digest(), before);
}

TEST_F(Comparing, TheChartOpensInTheFigureBuilder) {
    key(Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
    window::BuilderPage* builder = window->figureScreens().builderPage();
    ASSERT_NE(builder, nullptr);
    EXPECT_THAT(builder->controller().composition().frames.at(0).caption,
                HasSubstr(controller().verdict().headline));
}

TEST_F(Comparing, TheChartIsLargeAndDraggingOnItSeeks) {
    charts::PlotView& chart = page()->chart();
    EXPECT_GE(chart.placeOf({0, 0}).y() - chart.placeOf({0, controller().plot().y.high}).y(), 260);
    dragMouse(chart.viewport(), chart.placeOf({50'000, 500}), chart.placeOf({20'000, 500}));
    EXPECT_NEAR(controller().lanes().position(), 20'000, 200);
}

TEST_F(Comparing, ASliderRerunsTheLanesBeforeItIsReleased) {
    const std::string before = controller().verdict().headline;
    QWidget* slider = control(u"shared.arrivals"_s);
    QTest::mousePress(slider, Qt::LeftButton, {}, {30, 10});
    moveMouse(slider, {50, 10});
    EXPECT_NE(controller().verdict().headline, before);
    QTest::mouseRelease(slider, Qt::LeftButton, {}, {50, 10});
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(controller().verdict().headline, before);
}

TEST_F(Comparing, TheLaneMenuChoosesWhatDiffers) {
    click(control(u"lane.1.setting"_s));
    ASSERT_NE(QApplication::activePopupWidget(), nullptr);
    entry(QApplication::activePopupWidget(), u"Workers per server"_s)->trigger();
    EXPECT_EQ(controller().lanes().all()[1].name, "Workers per server = 2");
}

TEST_F(Comparing, APointOfTheSweepOpensByMouseAndByKeyboard) {
    finishSweep();
    charts::PlotView& chart = page()->chart();
    const experiment::PlotPoint point = controller().plot().series[1].points[4];
    QTest::mouseClick(chart.viewport(), Qt::LeftButton, {}, chart.placeOf(point));
    ASSERT_FALSE(controller().comparison().showsSweep);
    EXPECT_EQ(controller().plot().series[0].points.back().y,
              controller().sweep()->result(*point.run)->readings[0].number());
    finishSweep();
    for (const Qt::Key pressed : {Qt::Key_Right, Qt::Key_Right, Qt::Key_Return})
        QTest::keyClick(&chart, pressed);
    EXPECT_FALSE(controller().comparison().showsSweep);
    EXPECT_EQ(findChange(controller().comparison().settings, "arrivals")->value,
              controller().comparison().sweep.values[1]);
}

TEST_F(Comparing, ThreeLanesAndTheirVerdictFitALaptop) {
    window->resize(1366, 768);
    click(control(u"addLane"_s));
    settle();
    const QScrollBar* bar = page()->findChild<QScrollArea*>()->verticalScrollBar();
    EXPECT_EQ(bar->maximum(), 0);
    finishSweep();
    EXPECT_EQ(bar->maximum(), 0);
}

TEST_F(Comparing, ASavedComparisonOpensInAFreshWindow) {
    const QString path = home.filePath(u"mine.lockstep-compare"_s);
    click(control(u"addLane"_s));
    controller().seek(12'000);
    const std::string saved = controller().text();
    window->compareMode().files().saveAs(path);
    controller().showSweep(true);  // the window closes while its threads are at work
    open();
    ASSERT_TRUE(window->files().open(path));
    ASSERT_NE(page(), nullptr);
    EXPECT_EQ(controller().text(), saved);
    window->compareMode().leave();
    EXPECT_EQ(session().topic().id, "balance");
}

TEST_F(Comparing, PresentingHidesTheControlsUntilEscape) {
    const theme::Choice before = window->look().choice();
    key(Qt::Key_F5);
    EXPECT_TRUE(window->isFullScreen());
    EXPECT_FALSE(control(u"shared.arrivals"_s)->isVisible());
    QTest::keyClick(&page()->chart(), Qt::Key_Escape);
    EXPECT_FALSE(window->isFullScreen());
    EXPECT_EQ(window->look().choice(), before);
}

TEST_F(Comparing, EachPairOfClickerKeysPlaysAndRewindsAPresentation) {
    key(Qt::Key_F5);
    const std::pair<Qt::Key, Qt::Key> pairs[] = {{Qt::Key_Right, Qt::Key_Left},
                                                 {Qt::Key_Down, Qt::Key_Up},
                                                 {Qt::Key_PageDown, Qt::Key_PageUp},
                                                 {Qt::Key_Space, Qt::Key_Backspace},
                                                 {Qt::Key_Return, Qt::Key_Backspace}};
    for (const auto& [forward, back] : pairs) {
        controller().seek(1000);
        QTest::keyClick(&page()->chart(), forward);
        EXPECT_TRUE(controller().isPlaying()) << forward;
        QTest::keyClick(&page()->chart(), back);
        EXPECT_FALSE(controller().isPlaying()) << back;
        EXPECT_EQ(controller().lanes().position(), 0) << back;
    }
}

TEST_F(Comparing, ALinkHoldsTheWholeComparison) {
    const QString link =
        window::linkTo({u"compare"_s, controller().text()}, u"http://localhost/#/learn"_s);
    ASSERT_TRUE(link.startsWith(u"http://localhost/#/compare/"_s));
    const QByteArray packed =
        QByteArray::fromBase64(link.section(u'/', -1).toLatin1(), QByteArray::Base64UrlEncoding);
    EXPECT_EQ(qUncompress(QByteArray("\0\0\1\0", 4) + packed).toStdString(), controller().text());
}

}  // namespace
}  // namespace lockstep::testing
