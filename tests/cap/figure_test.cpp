// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cap/world.h"
#include "figures/view.h"
#include "support/lab.h"
#include "support/random_history.h"

namespace lockstep::figures::cap {
void addTo(FigureCatalog& catalog);
}

namespace lockstep::cap {
namespace {

using ::testing::HasSubstr;
using testing::Lab;

class CapFigure : public ::testing::Test {
protected:
    CapFigure() { figures::cap::addTo(catalog_); }

    drawing::Figure drawn(const Lab& lab) const {
        return buildFigure(*catalog_.find("cap"), lab.timeline().moment(), {});
    }

    figures::FigureCatalog catalog_;
};

TEST_F(CapFigure, MarksWhatNoOrderExplains) {
    Lab lab("topic cap\nmode local");
    lab.plays("write C1 x=1\nsettle\nread C2 x\nsettle");
    const drawing::Figure figure = drawn(lab);
    EXPECT_EQ(drawing::findMark(figure, "server/S1")->description.text, "S1 has x=1.");
    EXPECT_EQ(drawing::findMark(figure, "operation/2")->description.text,
              "C2: read x: none, which is stale.");
    EXPECT_THAT(drawing::findMark(figure, "model/linearizable")->description.text,
                HasSubstr("This run does not."));
    EXPECT_THAT(drawing::findMark(figure, "model/causal")->description.text,
                HasSubstr("This run keeps it."));
}

TEST_F(CapFigure, AnImportedHistoryHasAnOverviewThatMarksTheViolation) {
    Lab lab("topic cap");
    for (int value = 1; value <= 20; ++value)
        lab.plays("asked C1 write x=" + std::to_string(value) + "\nheard C1 ok");
    lab.plays("asked C2 read x\nheard C2 3");
    const drawing::Figure figure = drawn(lab);
    const drawing::Mark* overview = drawing::findMark(figure, "overview");
    ASSERT_NE(overview, nullptr);
    std::vector<std::string> keys;
    for (const drawing::Part& part : overview->parts)
        keys.push_back(part.key);
    EXPECT_THAT(keys, ::testing::IsSupersetOf({"operation-1", "operation-21", "cross-21"}));
}

TEST_F(CapFigure, ShowsOfAHistoryFromElsewhereWhatIsWrong) {
    Lab lab("topic cap");
    lab.plays(
        "asked C7 read y\nheard C7 none\nasked C3 write x=1\nheard C3 ok\nasked C5 read x\n"
        "heard C5 none");
    const drawing::Figure figure = drawn(lab);
    EXPECT_EQ(drawing::findMark(figure, "server/S1"), nullptr);
    EXPECT_EQ(drawing::findMark(figure, "operation/1"), nullptr);
    EXPECT_NE(drawing::findMark(figure, "operation/2"), nullptr);
    EXPECT_NE(drawing::findMark(figure, "operation/3"), nullptr);
}

TEST_F(CapFigure, KeepsTheVerdictBackWhileAQuestionIsOpen) {
    Lab lab("topic cap");
    lab.plays("write C1 x=1\nsettle");
    drawing::Figure figure = drawn(lab);
    catalog_.find("cap")->hush(figure);
    EXPECT_THAT(drawing::findMark(figure, "model/linearizable")->description.text,
                ::testing::Not(HasSubstr("This run")));
}

TEST_F(CapFigure, DrawsEachLinearizationPointInsideItsBarAndInOrder) {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        const Lab lab(testing::scriptOf(testing::randomHistory(
            {.seed = seed, .operations = 12, .clients = 4, .timeoutPercent = 10})));
        const drawing::Figure figure = drawn(lab);
        double previous = 0;
        for (const std::uint32_t place : lab.world<World>().history.linearization()) {
            const auto* point = drawing::findMark(figure, "point/" + std::to_string(place));
            if (!point) continue;
            const auto* bar = drawing::findMark(figure, "operation/" + std::to_string(place));
            ASSERT_NE(bar, nullptr) << "seed " << seed;
            const double width = std::get<drawing::Box>(bar->parts.front().shape).rect.width;
            EXPECT_GE(point->place.x, bar->place.x) << "seed " << seed;
            EXPECT_LE(point->place.x, bar->place.x + width) << "seed " << seed;
            EXPECT_GT(point->place.x, previous) << "seed " << seed;
            previous = point->place.x;
        }
        EXPECT_GT(previous, 0) << "seed " << seed;
    }
}

TEST_F(CapFigure, HidesTheLinearizationPointsWhileAQuestionIsOpen) {
    Lab lab("topic cap");
    lab.plays("write C1 x=1\nsettle");
    drawing::Figure figure = drawn(lab);
    ASSERT_NE(drawing::findMark(figure, "point/1"), nullptr);
    catalog_.find("cap")->hush(figure);
    for (const drawing::Mark& mark : figure.marks)
        EXPECT_FALSE(mark.id.key().starts_with("point/")) << mark.id.key();
    EXPECT_THAT(figure.description.text, ::testing::Not(HasSubstr("linearizable")));
}

TEST_F(CapFigure, HasALegend) {
    EXPECT_FALSE(catalog_.find("cap")->legend({960, 640}).marks.empty());
}

}  // namespace
}  // namespace lockstep::cap
