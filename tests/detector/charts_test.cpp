// SPDX-License-Identifier: GPL-3.0-or-later
// What the picture and the charts of the detectors say.
#include <gmock/gmock.h>

#include "drawing/bounds.h"
#include "figures/view.h"
#include "support/lab.h"

namespace lockstep::detector {
namespace {

using ::testing::HasSubstr;
using testing::Lab;

const figures::TopicFigures& drawn() {
    static const figures::FigureCatalog catalog = figures::allFigures();
    return *catalog.find("detector");
}

figures::Chart chartNamed(const Lab& lab, const std::string& id) {
    for (const figures::ChartSpec& spec : drawn().charts) {
        if (spec.id == id) return figures::chartOf(lab.timeline(), spec, 400);
    }
    ADD_FAILURE() << "no chart " << id;
    return {};
}

TEST(DetectorCharts, PhiClimbsToItsThreshold) {
    Lab lab("topic detector\nservers 2\nlatency 10 ms\nrun 5010 ms\ncrash S2\nrun 3 s");
    const figures::Chart chart = chartNamed(lab, "phi");
    ASSERT_EQ(chart.lines.size(), 2U);
    EXPECT_EQ(chart.lines[0].name, "threshold");
    const auto& points = chart.lines[1].points;
    EXPECT_NEAR(points.back().time, 8.01, 0.001);
    EXPECT_GT(points.back().value, 8);
    // A heartbeat brings it down.
    EXPECT_GT(std::count_if(points.begin(), points.end(), [](auto& p) { return p.value < 0.01; }),
              5);
}

TEST(DetectorCharts, AShorterTimeoutCostsFalseAlarms) {
    Lab lab("topic detector\nservers 3\nlatency 10..600 ms\nrun 2 min");
    const figures::Chart chart = chartNamed(lab, "price");
    const auto& points = chart.lines.at(0).points;
    EXPECT_EQ(points.front().value, 100);
    EXPECT_EQ(points.back().value, 0);
    for (std::size_t i = 1; i < points.size(); ++i)
        EXPECT_LE(points[i].value, points[i - 1].value);
}

TEST(DetectorPicture, SaysWhoIsSuspectedAndWhoIsDown) {
    Lab lab("topic detector\nservers 3\nrun 5 s\ncrash S2\npause S3 8 s\nrun 5 s");
    const auto figure = buildFigure(drawn(), lab.timeline().moment(), {});
    EXPECT_EQ(drawing::findMark(figure, "server/S2")->description.text, "S2 is down.");
    EXPECT_EQ(drawing::findMark(figure, "server/S3")->description.text, "S3 is up, and paused.");
    EXPECT_THAT(drawing::findMark(figure, "verdict/S3/timeout")->description.text,
                HasSubstr("a false alarm"));
    EXPECT_THAT(drawing::findMark(figure, "score")->description.text, HasSubstr("1 false alarm"));
}

TEST(DetectorPicture, TheLanesOfBothDetectorsLineUpWithTheirServer) {
    const Lab lab("topic detector\nservers 4\nrun 5 s");
    const auto figure = buildFigure(drawn(), lab.timeline().moment(), {});
    const double y = drawing::findMark(figure, "server/S4")->place.y;
    EXPECT_NEAR(drawing::findMark(figure, "verdict/S4/timeout")->place.y, y, 0.01);
    EXPECT_NEAR(drawing::findMark(figure, "verdict/S4/phi")->place.y, y, 0.01);
}

TEST(DetectorPicture, StaysInItsRoomWhateverTheSize) {
    for (const char* protocol : {"heartbeat", "swim"}) {
        for (const char* servers : {"2", "5", "16"}) {
            Lab lab(std::string("topic detector\nservers ") + servers + "\nprotocol " + protocol +
                    "\nrun 5 s\npause S2 9 s\nrun 5 s\ncrash S1");
            for (const drawing::Size size :
                 {drawing::Size{626, 560}, {1366, 768}, {460, 700}, {420, 320}}) {
                const auto figure = buildFigure(drawn(), lab.timeline().moment(), {size});
                const drawing::Rect page{-0.5, -0.5, size.width + 1, size.height + 1};
                for (const drawing::Mark& mark : figure.marks)
                    EXPECT_TRUE(drawing::contains(page, drawing::boundsOf(mark)))
                        << protocol << ' ' << servers << ' ' << mark.id.key() << ' ' << size.width;
            }
        }
    }
}

}  // namespace
}  // namespace lockstep::detector
