// SPDX-License-Identifier: GPL-3.0-or-later
// Chance does what a network, its machines and the proposers can do, in any order. LOCKSTEP_LONG=1
// walks a million steps.
#include "support/random_walk.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "paxos/reconfiguration.h"

namespace lockstep::paxos {
namespace {

using testing::RandomWalk;

std::uint64_t walks() { return testing::isLong() ? 500 : 40; }

// Values repeat, so that the same one is proposed in several ballots; but each command is its own.
std::string anyLine(RandomWalk& walk) {
    const auto& proposers = walk.world<World>().proposers;
    const std::string proposer = "P" + std::to_string(1 + walk.below(proposers.size()));
    if (walk.below(13) < 6) return "prepare " + proposer;
    const std::string value = walk.world<World>().dials.multi
                                  ? "c" + std::to_string(walk.timeline().stepCount())
                                  : std::string(1, "uvwxyz"[walk.below(6)]);
    return "propose " + proposer + ' ' + value;
}

// Walks differ in size and in dials, so that each of them means something; every other one is of
// Multi-Paxos.
RandomWalk::Plan plan(std::uint64_t seed, const std::string& flaw) {
    Random random(seed);
    const char* const sizes[] = {"3", "5", "4", "3", "2", "1", "7", "3"};
    const std::string size = sizes[seed % 8];
    std::string head = testing::headOf("paxos", seed, flaw) + "acceptors " + size + '\n';
    if (size == "5" && random.below(2) == 0) head += "quorum1 4\nquorum2 2\n";
    head += random.below(2) == 0 ? "proposers 2\nlearners 2\n" : "proposers 3\nlearners 2\n";
    if (seed % 2 == 0 && flaw.empty()) head += "multi on\n";
    for (const char* dial : {"together on\n", "backoff on\n"}) {
        if (random.below(2) == 0) head += dial;
    }
    // With a flaw there is no loss: it would change with every line that is left out of a script.
    const char* const losses[] = {"", "loss 2 %\n", "duplicate 2 %\n", "loss 2 %\nduplicate 2 %\n"};
    if (flaw.empty()) head += losses[random.below(4)];
    return {head, flaw.empty() ? 2000 : 500, anyLine, 800, 0, 70};
}

TEST(PaxosRandomWalk, KeepsEveryInvariant) {
    std::uint64_t chosen = 0;
    std::uint64_t slots = 0;
    int crashes = 0;
    int partitions = 0;
    for (std::uint64_t seed = 1; seed <= walks(); ++seed) {
        RandomWalk walk(plan(seed, ""));
        ASSERT_TRUE(walk.walk()) << walk.failure();
        const auto& observed = walk.world<World>().ghosts.observer;
        if (observed.learned(1) != Symbol::none) ++chosen;
        slots += observed.executed;
        crashes += walk.taken(Verb::crash);
        partitions += walk.taken(Verb::partition);
    }
    // A walk on which nothing happens proves nothing.
    EXPECT_GT(chosen, walks() * 9 / 10);
    EXPECT_GT(slots, 5 * walks());
    EXPECT_GT(crashes, 5 * static_cast<int>(walks()));
    EXPECT_GT(partitions, 3 * static_cast<int>(walks()));
}

TEST(PaxosRandomWalk, EndsInAgreementOnceTheNetworkIsQuiet) {
    for (std::uint64_t seed = 1; seed <= walks() / 4; ++seed) {
        RandomWalk walk(plan(seed, ""));
        ASSERT_TRUE(walk.walk()) << walk.failure();
        const std::string before = walk.fact("chosen.1");
        walk.recover({});
        walk.tries("backoff on");
        walk.plays("propose P1 last\nrun 60 s");
        EXPECT_TRUE(walk.broken().empty()) << walk.failure();
        const std::string chosen = walk.fact("chosen");
        ASSERT_NE(chosen, "none") << "seed " << seed;
        if (before != "none") {
            EXPECT_EQ(walk.fact("chosen.1"), before) << "seed " << seed;
        }
        if (seed % 2 == 1) {
            EXPECT_EQ(walk.fact("P1.value"), chosen) << "seed " << seed;
        } else {
            EXPECT_THAT(chosen, ::testing::HasSubstr("=last")) << "seed " << seed;
        }
    }
}

TEST(PaxosRandomWalk, ComparingIdsFirstIsSafe) {
    for (std::uint64_t seed = 1; seed <= walks(); ++seed) {
        RandomWalk walk(plan(seed, "id-first-ballots"));
        ASSERT_TRUE(walk.walk()) << walk.failure();
    }
}

std::string anyLineOrChange(RandomWalk& walk) {
    const char* const changes[] = {"propose P1 A4+A5+A6", "propose P2 A1+A2+A3",
                                   "propose P2 A3+A4+A5"};
    return walk.below(3) == 0 ? changes[walk.below(3)] : anyLine(walk);
}

TEST(PaxosRandomWalk, ReconfigurationIsSafeAndRecovers) {
    std::size_t changes = 0;
    for (std::uint64_t seed = 1; seed <= walks(); ++seed) {
        const std::string head = testing::headOf("paxos", seed, "") +
                                 "multi on\nacceptors 6\nmembers 3\nbackoff on\nalpha " +
                                 std::to_string(1 + seed % 3) + '\n';
        RandomWalk walk({head, 2000, anyLineOrChange, 800, 0, 70});
        ASSERT_TRUE(walk.walk()) << walk.failure();
        walk.recover({});
        walk.plays("propose P1 last\nrun 60 s");
        EXPECT_TRUE(walk.broken().empty()) << walk.failure();
        EXPECT_THAT(walk.fact("chosen"), ::testing::HasSubstr("=last")) << "seed " << seed;
        const auto& world = walk.world<World>();
        for (Slot slot = 1; slot < world.ghosts.observer.executed; ++slot)
            changes += membersOf(world, slot) != membersOf(world, slot + 1) ? 1U : 0U;
    }
    EXPECT_GT(changes, 3 * walks());
}

TEST(PaxosRandomWalk, IsTheSameEachTime) { EXPECT_EQ(testing::firstDifference(plan, 6), ""); }

// The walks would notice: a flaw trips an invariant within a few of them, and
// a script is left that can be read.
TEST(PaxosRandomWalk, CatchesFlawsAndTellsThemShortly) {
    for (const char* flaw : {"ignores-promises", "forgets-promise", "shared-ballots",
                             "accepts-below-promise", "disjoint-quorums"}) {
        const std::string script = testing::firstFailure(plan, flaw, 200);
        EXPECT_THAT(script, ::testing::StartsWith("seed ")) << flaw;
        EXPECT_LT(std::count(script.begin(), script.end(), '\n'), 120) << script;
    }
}

}  // namespace
}  // namespace lockstep::paxos
