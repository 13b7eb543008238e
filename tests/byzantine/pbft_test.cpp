// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "kernel/random.h"
#include "script/player.h"
#include "script/reader.h"
#include "support/lab.h"

namespace lockstep::testing {
namespace {

Lab pbft(const std::string& lines) {
    Lab lab("topic byzantine\nprotocol pbft\n" + lines);
    EXPECT_TRUE(lab.broken().empty()) << lines;
    return lab;
}

TEST(Pbft, Figure1FinishesWithoutReplica3) {
    pbft("crash R3\nrequest x\nsettle\nexpect R2.executed = x and completed = 1 and R2.view = 0");
}

TEST(Pbft, TheNormalCaseSendsEachMessageOnce) {
    EXPECT_EQ(pbft("request x\nrun 5 s").number("sends"), 1 + 3 + 9 + 12 + 4);
}

TEST(Pbft, TooFewReplicasExecuteNothing) {
    EXPECT_FALSE(pbft("crash R2\ncrash R3\nrequest x\nrun 5 s").happened("byzantine.executed"));
}

TEST(Pbft, RejectsForgedConflictingAndMisplacedPrePrepares) {
    for (const std::string extra :
         {"R0 R1 pre-prepare forged 3", "R0 R1 pre-prepare y 1", "R3 R1 pre-prepare y 3"}) {
        const Lab lab = pbft("traitor R0\ntraitor R3\nrequest x\nrequest y\nsettle\nsend " + extra +
                             "\nsettle");
        EXPECT_EQ(lab.count("byzantine.rejected"), 1U) << extra;
    }
}

TEST(Pbft, ARepeatedReplyCountsOnce) {
    pbft(
        "traitor R3\nrequest x\nsend R3 client reply 9\nsend R3 client reply 9\nsettle\nexpect "
        "results = 1");
}

TEST(Pbft, ANewViewFillsAGapWithANoOp) {
    Lab lab = pbft(
        "request x\ndeliver client->R0\ndrop R0->R1\ndrop R0->R2\ndrop R0->R3\n"
        "request y\nsettle\nexpect R1.phase.2 = committed and completed = 0\n"
        "crash R0\ntimeout R1\ntimeout R2\nsettle");
    EXPECT_EQ(lab.fact("R3.executed"), "no-op y");
    lab.plays("retry\nsettle");
    EXPECT_EQ(lab.fact("results"), "3 2");
}

TEST(Pbft, ANewViewPrefersTheCertificateFromTheHighestView) {
    // Only `stale` prepares x in view 0. Its view change comes first or last in view 2.
    for (const std::string stale : {"R0", "R3"}) {
        const std::string other = stale == "R0" ? "R3" : "R0";
        Lab lab = pbft(
            "request x\ndeliver client->R0\ndeliver R0->R2\ndeliver R0->R3\ndeliver R2->" + stale);
        if (stale == "R0") lab.plays("deliver R3->R0");
        lab.plays("expect " + stale + ".phase.1 = prepared");
        lab.plays("partition R0 | R1 | R2 | R3 | client\nrequest y\nsettle\nheal\ncrash " + stale);
        lab.plays("retry\ndrop client->R1\ntimeout R1\ntimeout R2\ntimeout " + other);
        lab.plays("settle\nexpect R2.executed = y\ncrash R1\nrestart " + stale);
        lab.plays("timeout R2\ntimeout " + other + "\nsettle");
        EXPECT_EQ(lab.fact(stale + ".executed"), "y x");
    }
}

TEST(Pbft, APrePrepareMayOvertakeItsNewView) {
    pbft(
        "crash R0\nrequest x\nretry\nsettle\ntimeout R2\ntimeout R3\ndeliver R2->R1\n"
        "deliver R3->R1\ndeliver pre-prepare R1->R2\nsettle\nexpect R2.executed = x");
}

TEST(Pbft, RecoversWhenOnlyThePrimaryEntersItsView) {
    pbft(
        "crash R0\ntimeout R2\ntimeout R3\ndeliver R2->R1\ndeliver R3->R1\n"
        "partition R1 | R0 R2 R3 client\nsettle\nheal\nrequest x\nrun 10 s\nexpect completed = 1");
}

TEST(Pbft, ReplacesAFaultyPrimaryAndFallsQuiet) {
    for (const std::string fault :
         {"crash R0", "given R0 tells=R1:nothing,R2:nothing,R3:nothing,client:nothing",
          "given R0 tells=R1:x,R2:y,R3:forged,client:9", "servers 7\ncrash R0\ncrash R1",
          "servers 7\ngiven R1 tells=R2:z,R3:z,R4:z\ncrash R0"}) {
        for (int seed = 1; seed <= 20; ++seed) {
            const Lab lab = pbft("seed " + std::to_string(seed) + '\n' + fault +
                                 "\nrequest x\nrequest y\nrun 3 s");
            ASSERT_EQ(lab.fact("completed"), "2") << fault << ", seed " << seed;
            ASSERT_FALSE(lab.timeline().world().next()) << fault << ", seed " << seed;
        }
    }
}

TEST(Pbft, FinishesAfterAPartitionHeals) {
    for (const std::string sides :
         {"R0 R1 client | R2 R3", "R0 R1 | R2 R3 client", "R0 client | R1 R2 R3"}) {
        for (int delay = 1; delay < 100; delay += 3) {
            const Lab lab = pbft("request x\nrun " + std::to_string(delay) + " ms\npartition " +
                                 sides + "\nrequest y\nrun 3 s\nheal\nrun 5 s");
            ASSERT_EQ(lab.fact("completed"), "2") << sides << " after " << delay;
        }
    }
}

// R2 times out early, and the traitor helps only R1 to execute the request.
constexpr const char* loneViewChange =
    "given R3 tells=R0:nothing,R2:nothing,client:nothing\n\n"
    "request x\ndeliver client->R0\ndeliver pre-prepare R0->R1\ndeliver pre-prepare R0->R2\n"
    "deliver pre-prepare R0->R3\ntimeout R2\nrun until R1.executed = x\ntell R3 R1 nothing\n"
    "run 10 s\n";

TEST(PbftLiveness, ThePrimaryTimesOutWhenTooFewBackupsAreWaiting) {
    EXPECT_EQ(pbft(loneViewChange).fact("completed"), "1");
    EXPECT_EQ(pbft(std::string("stall-recovery off\n") + loneViewChange).fact("completed"), "0");
}

TEST(PbftLiveness, ARecordedStallStillReplays) {
    std::vector<Fault> errors;
    const auto parsed = script::readScript(
        std::string("# Recorded by Lockstep 0.5.0.\ntopic byzantine\nprotocol pbft\n") +
            loneViewChange + "expect completed = 0\nexpect digest = 3358f6288b0191c5\n",
        catalog(), errors);
    ASSERT_TRUE(parsed) << errors.front().message;
    const auto run = script::open(*parsed);
    script::Listener listener;
    EXPECT_EQ(script::Player(*run, listener).play(parsed->commands), script::Outcome::done);
}

TEST(PbftLiveness, AReplicaThatMissedAViewCatchesUp) {
    // R0 misses view 1. In it, R3 times out early, and the traitor helps only R2 to execute.
    Lab lab = pbft(
        "given R1 traitor=yes\ncrash R0\ntimeout R2\ntimeout R3\nsettle\nrestart R0\nrequest x\n"
        "drop client->R0\nretry\ndeliver client->R1\ndeliver pre-prepare R1->R2\n"
        "deliver pre-prepare R1->R3\ndeliver prepare R2->R3\ntimeout R3\ntell R1 client nothing\n"
        "run until R2.executed = x\ntell R1 R0 nothing\ntell R1 R2 nothing\ntell R1 R3 nothing");
    EXPECT_TRUE(lab.runUntil("completed = 1"));
}

// Up to f replicas lie, crash or fall silent, while messages are delayed and timers fire early.
// From the end of that period on, the network is timely, but the faulty replicas never help.
bool completesAfterFaults(unsigned seed, const std::string& header) {
    Random random(seed);
    const auto pick = [&](std::size_t count) { return static_cast<unsigned>(random.below(count)); };
    const unsigned n = seed % 8 == 0 ? 5 + pick(3) : 4;
    const auto name = [&](unsigned i) { return i == n ? "client" : 'R' + std::to_string(i); };
    Lab lab = pbft(header + "servers " + std::to_string(n) + "\nseed " + std::to_string(seed) +
                   (seed % 5 == 0 ? "\nlatency 50..400 ms" : ""));
    std::vector<std::string> faulty{name(pick(n))};
    if (n == 7) faulty.push_back(name(pick(n)));
    for (const std::string& traitor : faulty) {
        lab.tries("traitor " + traitor);
        lab.plays("tell " + traitor + " client nothing");
    }
    lab.plays("request x");
    const bool losesMessages = seed % 2 == 1;
    for (unsigned steps = pick(std::size_t{8} * n * n); steps > 0; --steps) {
        const std::string& traitor = faulty[pick(faulty.size())];
        const char* const stories[] = {" nothing", " nothing", " truth", " y"};
        std::vector<MessageId> ids;
        lab.timeline().world().visitMessages(
            [&](const MessageView& one) { ids.push_back(one.id); });
        const unsigned roll = pick(100);
        if (roll < 6) {
            const std::string link = traitor + ' ' + name(pick(n));
            lab.tries("tell " + link + stories[pick(4)]);
        } else if (roll < 7) {
            lab.tries("request y");
        } else if (roll < 8 && losesMessages) {
            const std::string node = name(pick(n));
            lab.plays("crash " + node + "\nrun 20 ms\nrestart " + node);
        } else if (roll < 11 || ids.empty()) {
            lab.tries(pick(3) == 0 ? "retry" : "timeout " + name(pick(n)));
        } else {
            const bool isLost = losesMessages && roll > 92;
            lab.plays((isLost ? "drop " : "deliver ") + std::to_string(ids[pick(ids.size())]));
        }
    }
    lab.tries("request y");
    for (const std::string& traitor : faulty) {
        const unsigned ending = pick(3);  // it may also stick to its stories
        if (ending == 0) lab.tries("crash " + traitor);
        for (unsigned i = 0; i < n && ending == 1; ++i)
            lab.tries("tell " + traitor + ' ' + name(i) + " nothing");
    }
    return lab.runUntil("completed = 2", std::chrono::minutes(2)) && lab.broken().empty();
}

TEST(PbftLiveness, EveryRequestCompletesWithAtMostFFaults) {
    for (unsigned seed = 0; seed < 400; ++seed)
        ASSERT_TRUE(completesAfterFaults(seed, "")) << "seed " << seed;
}

TEST(PbftLiveness, TheSameFaultsCauseAStallWithoutRecovery) {
    unsigned seed = 0;
    while (seed < 400 && completesAfterFaults(seed, "stall-recovery off\n"))
        ++seed;
    EXPECT_LT(seed, 400U);
}

}  // namespace
}  // namespace lockstep::testing
