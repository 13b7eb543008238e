// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the worked examples of both Chord papers, and then one rule at a time.
#include <gmock/gmock.h>

#include "kernel/random.h"
#include "support/lab.h"

namespace lockstep::testing {
namespace {

using ::testing::Contains;
using ::testing::IsEmpty;

Lab quietRing(const std::string& lines) {
    return Lab("topic chord\nstabilize-every never\n" + lines);
}

TEST(ChordPaper, Node8LooksUpKey54) {
    Lab lab = quietRing("lookup n8 54\nsettle");
    EXPECT_EQ(lab.fact("n8.fingers"), "n14 n14 n14 n21 n32 n42");
    EXPECT_EQ(lab.fact("route"), "n8 n42 n51 n56");
    EXPECT_THAT(quietRing("lookup n51 54").sentences(),
                ::testing::HasSubstr("its successor, n56, owns 54."));
    lab.plays("expect n8.start.6 = 40 and hop.2 = n51 and hops = 3 and lookup = done");
    EXPECT_EQ(quietRing("routing successors\nlookup n8 54\nsettle").fact("route"),
              "n8 n14 n21 n32 n38 n42 n48 n51 n56");
}

TEST(ChordPaper, Node26JoinsInThreeSteps) {
    Lab lab = quietRing("servers n21 n26 n32\ngiven n26 joined=no\ngiven n32 keys=24,30");
    lab.plays("join n26\nexpect n26.status = joining and outside = 1\nsettle\nexpect outside = 0");
    lab.plays("expect n26.successor = n32 and n32.predecessor = n21");
    lab.plays("stabilize n26\nsettle\nexpect n32.predecessor = n26 and n21.successor = n32");
    EXPECT_EQ(lab.fact("n26.keys"), "24");
    EXPECT_EQ(lab.fact("n32.keys"), "30");
    lab.plays("lookup n21 24\nsettle\nexpect owner = n32 and found = no and stable = no");
    EXPECT_THAT(lab.sentences(), ::testing::HasSubstr("wrong. The key's successor is n26."));
    lab.plays("stabilize n21\nsettle\nexpect n21.successor = n26 and n26.predecessor = n21");
    lab.plays("lookup n21 24\nsettle\nexpect owner = n26 and found = yes and stable = yes");
    EXPECT_THAT(lab.broken(), IsEmpty());
}

TEST(ChordPaper, ThreeAdjacentFailuresNeedASuccessorList) {
    const std::string failures = "crash n14\ncrash n21\ncrash n32\nlookup n8 30\nrun 1 s";
    EXPECT_EQ(quietRing(failures).fact("owner"), "n38");
    const Lab flawed = quietRing("flaw one-successor\n" + failures);
    EXPECT_EQ(flawed.fact("owner"), "n42");
    EXPECT_THAT(flawed.broken(), Contains("correct-lookup"));
    const Lab tooShort = quietRing("successors 3\n" + failures);
    EXPECT_EQ(tooShort.fact("owner"), "n42");
    EXPECT_THAT(tooShort.broken(), IsEmpty());
}

TEST(ChordPaper, TheThreeBitRingOf2001) {
    Lab lab("topic chord\nring-size 8\nservers n3 n0 n6 n1\ngiven n6 joined=no\nput n1 6\nsettle");
    EXPECT_EQ(lab.fact("n0.keys"), "6");
    EXPECT_EQ(lab.fact("n0.fingers"), "n1 n3 n0");
    EXPECT_EQ(lab.fact("n1.fingers"), "n3 n3 n0");
    EXPECT_EQ(lab.fact("n3.fingers"), "n0 n0 n0");
    lab.plays("lookup n3 1\nsettle");
    EXPECT_EQ(lab.fact("route"), "n3 n0 n1");
    lab.plays("join n6\nrun 8 s");
    EXPECT_EQ(lab.fact("n6.keys"), "6");
    EXPECT_EQ(lab.fact("n0.fingers"), "n1 n3 n6");
    EXPECT_EQ(lab.fact("n1.fingers"), "n3 n3 n6");
    EXPECT_EQ(lab.fact("n3.fingers"), "n6 n6 n0");
    EXPECT_EQ(lab.fact("n6.fingers"), "n0 n0 n3");
}

TEST(ChordInvariants, ARingThatCannotConvergeIsReportedOnce) {
    const Lab lab("topic chord\nflaw no-notify\ngiven n14 joined=no\njoin n14\nrun 10 s");
    EXPECT_THAT(lab.broken(), ::testing::ElementsAre("one-ring"));
}

TEST(ChordRouting, BoundaryCases) {
    const char* const cases[][2] = {{"lookup n8 42", "n8 n32 n38 n42"},
                                    {"routing inclusive\nlookup n8 42", "n8 n42"},
                                    {"lookup n8 8", "n8 n42 n1 n8"},
                                    {"lookup n8 5", "n8 n42 n1 n8"},
                                    {"lookup n56 0", "n56 n1"},
                                    {"servers n0\nlookup n0 63", "n0"},
                                    {"servers n63 n0\nlookup n0 0", "n0 n63 n0"},
                                    {"crash n42\nlookup n8 54", "n8 n32 n48 n51 n56"},
                                    {"given n8 fingers=n14\nlookup n8 54", "n8 n14 n48 n51 n56"}};
    for (const auto& one : cases) {
        const Lab lab = quietRing(std::string(one[0]) + "\nrun 1 s\nexpect lookup = done");
        EXPECT_EQ(lab.fact("route"), one[1]) << one[0];
        EXPECT_THAT(lab.broken(), IsEmpty()) << one[0];
    }
}

TEST(ChordRouting, AQueryThatGoesInCirclesIsAbandoned) {
    EXPECT_EQ(quietRing("flaw no-wraparound\nlookup n8 60\nsettle").fact("lookup"), "failed");
}

TEST(ChordFailures, ALostAnswerFailsTheLookup) {
    EXPECT_EQ(quietRing("lookup n8 54\ncut n56->n8\nrun 1 s").fact("lookup"), "failed");
}

TEST(ChordFailures, ALookupFailsWithTheOnlyNodeThatCouldRetryIt) {
    Lab lab = quietRing("crash n51\nlookup n8 54\nsettle\nexpect lookup = running");
    lab.plays("crash n42\nexpect lookup = failed");
}

TEST(ChordFailures, APingMakesRoomForAMoreDistantPredecessor) {
    Lab lab = quietRing("crash n14\nstabilize n8\nrun 1 s\nexpect n21.predecessor = n14");
    lab.plays("check-predecessor n21\nrun 1 s\nstabilize n8\nsettle\nexpect stable = yes");
    lab.plays("fix-fingers n8\nsettle");
    EXPECT_EQ(lab.fact("n8.fingers"), "n21 n21 n21 n21 n32 n42");
    EXPECT_EQ(lab.fact("n8.successors"), "n21 n32 n38 n42");
}

TEST(ChordFailures, ARestartedNodeReturnsToTheRing) {
    Lab lab("topic chord\nservers n0 n9\ncrash n9\nrun 3 s\nput n0 5\nexpect owner = n0");
    lab.plays("restart n9\nrun 5 s\nexpect stable = yes");
    EXPECT_EQ(lab.fact("n9.keys"), "5");
}

TEST(ChordMaintenance, WholeRingActionsWorkThroughMessages) {
    Lab lab = quietRing("servers n8 n21 n26 n32 n50\ngiven n26 joined=no\ngiven n50 joined=no");
    lab.plays("join n26\nsettle\nstabilize-all\nsettle\nstabilize-all\nexpect stable = no");
    lab.plays("settle\nexpect stable = yes\nfix-all-fingers\nexpect n8.finger.5 = n32");
    lab.plays("settle\nexpect stale-fingers = 0 and n8.finger.5 = n26");
    EXPECT_THAT(lab.broken(), IsEmpty());
}

TEST(ChordNarration, OnlyManualStabilizationIsProminent) {
    const Lab lab("topic chord\nstabilize n8\nrun 3 s");
    for (const std::string step : {"stabilize", "neighbors", "notify", "predecessor_kept"})
        EXPECT_EQ(lab.count("chord.manual_" + step), 1U) << step;
}

TEST(ChordNarration, ALookupExplainsItsFirstHop) {
    EXPECT_THAT(quietRing("lookup n8 54").sentences(),
                ::testing::HasSubstr("first hop is to n42, its farthest finger before 54."));
    EXPECT_THAT(quietRing("lookup n8 12").sentences(),
                ::testing::HasSubstr("first hop is to its successor, n14,"));
}

TEST(ChordNetwork, DuplicatesDoNotMultiply) {
    const Lab lab = quietRing("routing successors\nduplicate 100%\nlookup n8 54\nrun 2 s");
    EXPECT_EQ(lab.count("chord.lookup_done"), 1U);
    EXPECT_EQ(lab.count("chord.forwarded"), 7U);
}

TEST(ChordNetwork, EarlyTimeoutsDoNotCauseAMessageStorm) {
    for (const std::string latency : {"150 ms", "50..120 ms"}) {
        const Lab lab("topic chord\nlatency " + latency + "\nlookup n8 54\nrun 10 s");
        EXPECT_LT(lab.timeline().world().messagesSent(), 1200U);
        EXPECT_THAT(lab.broken(), IsEmpty());
    }
}

TEST(ChordSplit, ACutOffNodeIsReportedAndCanJoinAgain) {
    for (const std::string join : {"join n21 n8", "join n21", "crash n21\nrestart n21\njoin n21",
                                   "join n8", "cut n21->n8\njoin n21 n8\nrun 2 s\nheal"}) {
        SCOPED_TRACE(join);
        Lab lab(
            "topic chord\nservers n8 n21 n32 n42 n56\npartition n21 | n8 n32 n42 n56\nrun 2 s\n"
            "put n8 20\nput n21 40\nrun 1 s\nheal\nrun 10 s\nexpect rings = 2");
        EXPECT_EQ(lab.count("chord.split"), 1U);
        EXPECT_NE(lab.refusal("join n8 n32"), "");
        lab.plays(join + "\nrun 20 s\nexpect rings = 1 and stable = yes");
        lab.plays("expect n21.keys = 20 and n42.keys = 40");
        EXPECT_EQ(lab.count("chord.merged"), 1U);
        EXPECT_NE(lab.refusal("join n21 n8"), "");
    }
}

TEST(ChordSplit, JoiningMergesRingsOfAnySize) {
    const std::vector<std::string> names{"n1", "n8", "n14", "n21", "n32", "n38", "n42", "n48"};
    int splits = 0;
    for (unsigned seed = 0; seed < 30; ++seed) {
        Random random(seed);
        std::string servers;
        std::string sides[2];
        for (const std::string& name : names) {
            servers += ' ' + name;
            sides[random.below(2)] += ' ' + name;
        }
        if (sides[0].empty() || sides[1].empty()) continue;
        Lab lab("topic chord\nservers" + servers + "\npartition" + sides[0] + " |" + sides[1] +
                "\nrun 8 s\nheal\nrun 2 s");
        splits += lab.happened("chord.split") ? 1 : 0;
        for (std::size_t i = 0; i < names.size() && lab.number("rings") > 1; ++i) {
            lab.plays("join " + names[random.below(names.size())] + "\nrun 20 s");
        }
        EXPECT_TRUE(lab.runUntil("stable = yes")) << "seed " << seed;
    }
    EXPECT_GT(splits, 20);
}

}  // namespace
}  // namespace lockstep::testing
