// SPDX-License-Identifier: GPL-3.0-or-later
#include "frames/geometry.h"

#include <gmock/gmock.h>

#include "figures/kit/graph.h"
#include "figures/kit/node_graph.h"
#include "frames/sources.h"

namespace lockstep::frames {
namespace {

using drawing::Figure;
using drawing::Ink;
using drawing::Layer;
using drawing::Point;
using drawing::Role;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

Figure withLabel() {
    Figure figure;
    figures::addMuted(figures::addMark(figure, "label", Role::note, {50, 50}), "words", "Promise",
                      {});
    return figure;
}

void addToken(Figure& figure, int number, Point place) {
    figures::addMark(figure, {"packet", number}, Role::packet, Layer::packets, place)
        .add("head", drawing::Circle{{}, 8}, filled(Ink::request));
}

TEST(Collisions, TextUnderTextATokenOrALine) {
    Figure figure = withLabel();
    EXPECT_THAT(collisionsIn(figure), IsEmpty());
    figures::addMuted(figures::addMark(figure, "other", Role::note, {60, 53}), "words", "Accept",
                      {});
    EXPECT_THAT(collisionsIn(figure), ElementsAre("“Accept” in other is on “Promise” in label"));
    addToken(figure = withLabel(), 1, {55, 56});
    EXPECT_THAT(collisionsIn(figure), ElementsAre("packet/1 is on “Promise” in label"));
    figures::addEdge(figure = withLabel(), "edge", {{50, 0}, {50, 100}});
    EXPECT_THAT(collisionsIn(figure), ElementsAre("edge runs through “Promise” in label"));
}

TEST(Collisions, APlateKeepsALineOutOfItsText) {
    Figure figure;
    figures::addEdge(figure, "edge", {{50, 0}, {50, 100}});
    figures::addPill(figures::addMark(figure, "label", Role::note, {50, 50}), "pill", "Promise",
                     {});
    EXPECT_THAT(collisionsIn(figure), IsEmpty());
}

TEST(Collisions, TokensOnEachOtherAndBlankChips) {
    Figure figure;
    addToken(figure, 1, {20, 20});
    addToken(figure, 2, {36, 20});
    EXPECT_THAT(collisionsIn(figure), IsEmpty());
    addToken(figure, 3, {44, 24});
    EXPECT_THAT(collisionsIn(figure), ElementsAre("packet/3 is on packet/2"));
    figure.marks.pop_back();
    figure.marks.back()
        .add("value-chip", drawing::Box{{10, -7, 15, 15}}, filled(Ink::request))
        .role = drawing::PartRole::chip;
    EXPECT_THAT(collisionsIn(figure), ElementsAre(HasSubstr("blank chip")));
}

TEST(Collisions, AMovingFrameMayHaveOneOnlyBriefly) {
    Frame frame;
    addToken(frame.figure = withLabel(), 1, {50, 50});
    GeometryWatch watch;
    Findings findings;
    for (const double seconds : {0.0, 0.1}) {
        frame.seconds = seconds;
        watch.check(frame, findings);
    }
    EXPECT_THAT(findings, IsEmpty());
    frame.seconds = 0.2;
    watch.check(frame, findings);
    EXPECT_EQ(findings.size(), 1U);
    frame.isAtRest = true;
    GeometryWatch().check(frame, findings);
    EXPECT_EQ(findings.size(), 2U);
}

void expectNoCollisions(const Sources& sources) {
    for (const Source& source : sources) {
        auditGeometry(source, [&](const Frame* frame, const Finding& finding) {
            ADD_FAILURE() << describe(source, frame, finding);
        });
    }
}

// The topics that have none so far. `tests/run --frames collisions` lists those of the others.
class CollisionFree : public ::testing::TestWithParam<const char*> {};

TEST_P(CollisionFree, AtAnySize) { expectNoCollisions(sizedScenariosOf(GetParam(), 25)); }

INSTANTIATE_TEST_SUITE_P(Topics, CollisionFree,
                         ::testing::Values("paxos", "breaker", "ring", "broadcast", "clocks",
                                           "eventual", "maelstrom", "shard"),
                         [](const auto& topic) { return std::string(topic.param); });

}  // namespace
}  // namespace lockstep::frames
