// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/strip.h"

#include <gmock/gmock.h>

#include <set>

#include "drawing/bounds.h"
#include "drawing/shapes.h"
#include "slides/uses.h"

namespace lockstep::slides {
namespace {

using ::testing::ElementsAre;

TEST(Strip, TakesMomentsEvenlyWithTheFirstAndTheLast) {
    EXPECT_THAT(spreadOver(10, 4), ElementsAre(0, 3, 6, 9));
    EXPECT_THAT(spreadOver(2, 4), ElementsAre(0, 1));
    EXPECT_THAT(spreadOver(5, 1), ElementsAre(4));
}

const std::vector<std::string> four(4, "A title.");

TEST(Strip, ANarrowPageHasThemBelowEachOther) {
    EXPECT_EQ(gridOf({1300, 0}, four).columns, 4U);
    EXPECT_EQ(gridOf({960, 0}, four).columns, 2U) << "three and one would look unfinished";
    EXPECT_EQ(gridOf({326, 0}, four).columns, 1U);
    EXPECT_EQ(gridOf({326, 0}, four).rows, 4U);
}

TEST(Strip, HasEachPictureOnceWithItsNumberAndWords) {
    drawing::Figure figure;
    figure.size = {400, 300};
    figure.description = "All is well.";
    drawing::Mark server;
    server.id = {"server", "S1"};
    server.flight = drawing::Flight{{0, 0}, {200, 200}, 0, 10};
    server.add("body", drawing::Circle{{}, 20}, drawing::filled(drawing::Ink::text));
    figure.marks = {server};
    figure.time = 5;
    const StripGrid grid = gridOf({960, 0}, {"First.", "Then, with more words.", "Last."});
    const drawing::Figure page =
        stripOf({{figure, "First."}, {figure, "Then, with more words."}, {figure, "Last."}}, grid);
    std::set<std::string> ids;
    for (const drawing::Mark& mark : page.marks) {
        EXPECT_TRUE(ids.insert(mark.id.key()).second) << mark.id.key();
        EXPECT_TRUE(contains({0, 0, page.size.width, page.size.height}, boundsOf(mark)));
        EXPECT_FALSE(mark.flight) << "each moment stands still at its own time";
    }
    EXPECT_EQ(ids.count("moment/3/server/S1"), 1U);
    EXPECT_EQ(ids.count("moment/3"), 1U);
    EXPECT_NE(page.description.text.find("2: Then, with more words. All is well."),
              std::string::npos);
}

TEST(Uses, HaveNames) {
    for (const Use use : allUses)
        EXPECT_EQ(useNamed(nameOf(use)), use);
    EXPECT_FALSE(useNamed("wall"));
}

}  // namespace
}  // namespace lockstep::slides
