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
