// SPDX-License-Identifier: GPL-3.0-or-later
// Mending a rule: the same run with every rule in force, and what is said of it.
#include <gmock/gmock.h>

#include "session/running.h"

namespace lockstep::testing {
namespace {

class Mending : public Running {
protected:
    void begin(int servers, const char* flaw, std::uint64_t seed = 1) {
        Scenario scenario;
        scenario.topic = catalog.find("raft")->info().id;
        scenario.servers = numberedServers(servers);
        scenario.seed = seed;
        scenario.flaws = {flaw};
        ASSERT_EQ(run.start(scenario), "");
    }
    void play(std::initializer_list<const char*> lines) {
        for (const char* line : lines)
            ASSERT_EQ(run.act(line), "") << line;
    }
    // Mends, and what is said then.
    std::string mended() {
        messages.clear();
        run.restoreRules();
        EXPECT_TRUE(run.timeline().breaks().empty());
        EXPECT_EQ(run.timeline().world().flaws().bits(), 0U);
        return messages.empty() ? std::string() : messages.back();
    }
    bool isBroken() { return !run.timeline().breaks().empty(); }
};

TEST_F(Mending, SaysWhatHappensInstead) {
    begin(3, "grants-stale-log");
    play({"timeout S1", "deliver request-vote S1->S2", "deliver vote S2->S1", "request S1 x=1",
          "deliver append S1->S2", "deliver append-reply S2->S1", "deliver append S1->S2",
          "deliver append-reply S2->S1", "timeout S3", "drop request-vote S3->S2", "timeout S3",
          "deliver request-vote S3->S2", "deliver vote S2->S3"});
    ASSERT_TRUE(isBroken());
    EXPECT_EQ(mended(), "Rule restored. S2 denies S3's vote request.");
    EXPECT_EQ(run.timeline().step(), 12U);
    EXPECT_EQ(fact("S3.role"), "candidate");
}

TEST_F(Mending, SaysThatAStepDoesLess) {
    begin(3, "forgets-vote");
    play({"timeout S1", "crash S1", "restart S1"});
    ASSERT_TRUE(isBroken());
    EXPECT_EQ(mended(), "Rule restored. This step now has fewer effects.");
    EXPECT_EQ(run.timeline().step(), 3U);
    EXPECT_EQ(fact("S1.voted"), "S1");
}

// A rule that is broken on the way is whole in the mended run from its start.
TEST_F(Mending, LeavesOutTheStepThatBreaksTheRule) {
    play({"timeout S1", "flaw counts-no-votes on", "timeout S2"});
    EXPECT_EQ(fact("S2.role"), "leader");
    EXPECT_EQ(mended(), "Rule restored. This step now has fewer effects.");
    EXPECT_EQ(run.timeline().step(), 2U);
    EXPECT_EQ(fact("S2.role"), "candidate");
}

// Where the clock did one thing it may have another to do now.
TEST_F(Mending, SaysWhatDoesNotHappenNow) {
    int found = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        begin(5, "redraws-timeouts", seed);
        run.step();
        const std::string said = mended();
        if (said.find("same steps") != std::string::npos) continue;
        EXPECT_THAT(said, ::testing::EndsWith("\xE2\x80\x9D no longer occurs."));
        EXPECT_THAT(said, ::testing::HasSubstr("\xE2\x80\x9Ctimeout S"));
        EXPECT_EQ(run.timeline().step(), 0U);
        ++found;
    }
    EXPECT_GT(found, 0);
}

TEST_F(Mending, SaysThatTheSameStepsBreakNothing) {
    begin(3, "commits-old-term");
    play({"timeout S1", "deliver request-vote S1->S2"});
    EXPECT_EQ(mended(), "Rule restored. The same steps no longer violate an invariant.");
    EXPECT_EQ(run.timeline().step(), 2U);
}

}  // namespace
}  // namespace lockstep::testing
