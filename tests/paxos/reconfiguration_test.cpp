// SPDX-License-Identifier: GPL-3.0-or-later
// The last paragraph of "Paxos Made Simple".
#include <gmock/gmock.h>

#include "lab.h"

namespace lockstep::paxos::reconfiguration_test {
namespace {

using ::testing::HasSubstr;

const std::string header = "topic paxos\nmulti on\nacceptors 5\nmembers 3\nalpha 2\n";

TEST(PaxosReconfiguration, AChangeTakesEffectAlphaSlotsLater) {
    const testing::Lab lab(header + "propose P1 A3+A4+A5\npropose P1 a\npropose P1 b\nsettle");
    EXPECT_EQ(lab.fact("A1.accepted"), "1=1.P1=A3+A4+A5 2=1.P1=a");
    EXPECT_EQ(lab.fact("A5.accepted"), "3=1.P1=b");
    EXPECT_EQ(lab.fact("members.5"), "A3 A4 A5");
    EXPECT_EQ(lab.fact("members.6"), "none");
}

TEST(PaxosReconfiguration, TheLeaderNeedsPromisesFromTheNewMembers) {
    const testing::Lab lab(
        header + "crash A4\ncrash A5\npropose P1 A3+A4+A5\npropose P1 a\npropose P1 b\nsettle");
    EXPECT_EQ(lab.fact("A3.accepted.3"), "none");
    EXPECT_EQ(lab.fact("P1.waiting"), "b");
}

TEST(PaxosReconfiguration, ANewLeaderFollowsTheChangesInTheLog) {
    testing::Lab lab(header + "crash P2\npropose P1 A3+A4+A5\npropose P1 a\npropose P1 b\nsettle");
    lab.plays("crash P1\ncrash A3\nrestart P2\npropose P2 c\nsettle");
    EXPECT_EQ(lab.fact("chosen"), "1=A3+A4+A5 2=a 3=b 4=c");
}

TEST(PaxosReconfiguration, RejectsInvalidInput) {
    const testing::Lab lab(header);
    for (const std::string members : {"A1+A2", "A1+A2+A2", "A1+A2+A6", "A0+A1+A2", "A1+A2+"})
        EXPECT_THAT(lab.refusal("propose P1 " + members), HasSubstr("exactly 3"));
    EXPECT_THAT(lab.refusal("send accept 1.P1=x A4"), HasSubstr("members"));
    EXPECT_THAT(testing::Lab("topic paxos\nalpha 2").fault(), HasSubstr("multi on"));
    EXPECT_THAT(testing::Lab(header + "given A4 accepted=1.P1=x").fault(),
                HasSubstr("not a member"));
}

}  // namespace
}  // namespace lockstep::paxos::reconfiguration_test
