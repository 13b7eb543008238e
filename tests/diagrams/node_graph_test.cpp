// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "diagrams/figure_checks.h"
#include "drawing/bounds.h"
#include "figures/scripted_picture.h"

namespace lockstep::testing {
namespace {

using ::testing::IsEmpty;
using ::testing::Not;

TEST(NodeGraph, ClientsMoveToTheirSideOfAPartition) {
    const std::string script = "topic cap\npartition S1 S2 | S3 C1 C2";
    const ScriptedPicture picture(script);
    EXPECT_THAT(partitionProblems(picture.figure, Lab(script).timeline().world()), IsEmpty());
    const Lab other("topic cap\npartition S1 S2 C1 C2 | S3");
    EXPECT_THAT(partitionProblems(picture.figure, other.timeline().world()), Not(IsEmpty()));
}

TEST(NodeGraph, NodesReturnToTheirPlacesAfterHealing) {
    const ScriptedPicture start("topic raft");
    const ScriptedPicture healed("topic raft\npartition S1 S3 | S2 S4 S5\ntimeout S1\nheal");
    for (const char* id : {"server/S1", "server/S2", "server/S3"})
        EXPECT_EQ(healed.mark(id).place, start.mark(id).place) << id;
}

TEST(NodeGraph, ServersDoNotPassThroughEachOtherWhenAPartitionForms) {
    constexpr int samples = 20;
    constexpr double minDistance = 50;
    const ScriptedPicture whole("topic raft");
    for (const std::string groups : {"S1 S2 | S3 S4 S5", "S1 S5 | S2 S3 S4", "S1 S2 S3 | S4 S5"}) {
        const ScriptedPicture split("topic raft\npartition " + groups);
        for (int sample = 0; sample <= samples; ++sample) {
            const auto placeOf = [&](int server) {
                const std::string id = "server/S" + std::to_string(server);
                return between(whole.mark(id).place, split.mark(id).place, 1.0 * sample / samples);
            };
            for (int a = 1; a <= 5; ++a)
                for (int b = 1; b < a; ++b)
                    EXPECT_GT(distance(placeOf(a), placeOf(b)), minDistance) << groups;
        }
    }
}

TEST(NodeGraph, TextInANarrowGroupAvoidsItsTitleAndTheZigzag) {
    const ScriptedPicture picture(
        "topic raft\nseed 1\ntimeout S1\nsettle\npartition S1 S2 | S3 S4 S5\nrequest S1 x=3\n"
        "run until count(S*.role = leader) = 2\nrun 20 ms\nrequest S5 x=4",
        {.size = {460, 510}, .caption = false, .panels = {"cluster"}});
    const drawing::Mark& side = picture.mark("side/A");
    ASSERT_EQ(side.parts.back().key, "title");
    EXPECT_LT(boundsOf(side.parts.back()).bottom(), boundsOf(picture.mark("status/S1")).y);
    int labels = 0;
    for (const drawing::Mark& mark : picture.figure.marks) {
        if (mark.of.kind() != "packet" || mark.layer != drawing::Layer::labels) continue;
        ++labels;
        EXPECT_FALSE(overlap(boundsOf(mark.parts.back()),
                             moved(boundsOf(picture.mark("partition/1")), mark.place * -1)));
    }
    EXPECT_GE(labels, 3);
}

TEST(NodeGraph, HighlightingALinkAcrossAPartitionHighlightsThePartition) {
    const ScriptedPicture picture("topic raft\npartition S1 | S2 S3 S4 S5");
    EXPECT_EQ(figures::findItem(picture.figure, "S1-S2"), &picture.mark("partition/1"));
    EXPECT_EQ(figures::findItem(picture.figure, "S2-S3"), &picture.mark("link/S2-S3"));
    EXPECT_EQ(figures::findItem(picture.figure, "S1-S9"), nullptr);
}

TEST(NodeGraph, ARaftRejectionNamesAStaleTerm) {
    const ScriptedPicture picture(
        "topic raft\nservers 3\ntimeout S1\nsettle\nrequest S1 x=1\ntimeout S2\ndeliver append "
        "S1->S2");
    EXPECT_TRUE(std::any_of(
        picture.figure.marks.begin(), picture.figure.marks.end(), [](const drawing::Mark& mark) {
            return mark.description.text.find("stale term") != std::string::npos;
        }));
}

TEST(NodeGraph, ABlockedMessageTravelsToThePartition) {
    const ScriptedPicture picture("topic raft\npartition S1 | S2 S3 S4 S5\ntimeout S1");
    const drawing::Flight flight = picture.mark("packet/1").flight.value_or(drawing::Flight());
    EXPECT_TRUE(contains(boundsOf(picture.mark("side/A")), flight.from));
    EXPECT_GT(flight.to.x, boundsOf(picture.mark("side/A")).right());
    EXPECT_LT(flight.to.x, boundsOf(picture.mark("side/B")).x);
}

TEST(NodeGraph, AMessageDeliveredByHandReachesItsReceiver) {
    const ScriptedPicture picture("topic raft\ntimeout S1\ndeliver request-vote S1->S3");
    const drawing::Mark& message = picture.mark("packet/2");
    EXPECT_EQ(message.place, picture.mark("server/S3").place);
    EXPECT_EQ(message.role, drawing::Role::decoration) << "it can no longer be dropped";
}

TEST(NodeGraph, AWaitingClientCountsDownToItsTimeout) {
    const ScriptedPicture picture("topic cap\npartition S1 C1 | S2 S3 C2\nwrite C1 x=1");
    const auto& parts = picture.mark("server/C1").parts;
    EXPECT_TRUE(std::any_of(parts.begin(), parts.end(),
                            [](const drawing::Part& part) { return part.countdown.has_value(); }));
}

}  // namespace
}  // namespace lockstep::testing
