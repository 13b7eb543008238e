// SPDX-License-Identifier: GPL-3.0-or-later
// Chance reads, writes, moves rows and breaks the network, in any order. LOCKSTEP_LONG=1 walks
// longer.
#include "support/random_walk.h"

#include <gmock/gmock.h>

#include "shard/world.h"

namespace lockstep::shard {
namespace {

using testing::RandomWalk;

constexpr double mostOpen = 12;

constexpr std::uint64_t fewWalks = 300;
constexpr std::uint64_t manyWalks = 20'000;

std::uint64_t walks() { return testing::isLong() ? manyWalks : fewWalks; }

std::uint64_t replicas(std::uint64_t seed) { return seed / 3 % 3 + 1; }

std::string anyKey(RandomWalk& walk) {
    return walk.oneOf({"a", "kk", "z", "foo", "{foo}1", "m", "hello", "{hello}1"});
}

std::string anyShard(RandomWalk& walk) {
    const World& world = walk.world<World>();
    return walk.timeline().setup().name(world.shards[walk.below(world.shards.size())].id);
}

std::string ask(RandomWalk& walk) {
    if (walk.number("open") > mostOpen) return {};
    const std::string value = std::to_string(walk.timeline().stepCount());
    switch (walk.below(11)) {
        case 0:
        case 1:
        case 2: return "put " + anyKey(walk) + " v" + value;
        case 3:
        case 4: return "get " + anyKey(walk);
        case 5: return "delete " + anyKey(walk);
        case 6: return "scan a {zz";
        case 7: {
            // One draw a statement, so that each compiler walks the same way.
            const std::string first = anyKey(walk) + "=p" + value;
            return "put-both " + first + ' ' + anyKey(walk) + "=p" + value;
        }
        default: return walk.oneOf({"client C1", "client C2"});
    }
}

std::string operate(RandomWalk& walk) {
    switch (walk.below(8)) {
        case 0: return "split " + anyKey(walk);
        case 1: return "merge " + anyKey(walk);
        case 2: return walk.below(6) == 0 ? "add S" + std::to_string(2 + walk.below(8)) : "";
        case 3: return walk.below(6) == 0 ? "remove " + anyShard(walk) : "";
        default: {
            const std::string key = anyKey(walk);
            return "move " + key + ' ' + walk.fact("owner." + key) + ' ' + anyShard(walk);
        }
    }
}

std::string anyLine(RandomWalk& walk) { return walk.below(22) < 14 ? ask(walk) : operate(walk); }

RandomWalk::Plan plan(std::uint64_t seed, const std::string& flaw) {
    const char* const directories[] = {"slots", "range", "ring"};
    std::string head = testing::headOf("shard", seed, flaw) + "clients 2\ndirectory " +
                       directories[seed % 3] + "\nreplicas " + std::to_string(replicas(seed)) +
                       '\n';
    if (seed % 2 == 0) head += "reorder on\n";
    if (seed % 5 == 0) head += "duplicate 3 %\n";
    return {head, 2000, anyLine, 650, 70, 60};
}

void expectEveryInvariant(std::uint64_t count) {
    std::uint64_t moved = 0;
    std::uint64_t redirects = 0;
    std::uint64_t writes = 0;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        RandomWalk walk(plan(seed, ""));
        ASSERT_TRUE(walk.walk()) << walk.failure();
        moved += walk.world<World>().rowsMoved;
        redirects += walk.world<World>().redirects;
        writes += walk.world<World>().ghosts.writes;
    }
    // A walk on which nothing happens proves nothing.
    EXPECT_GT(moved, 2 * count);
    EXPECT_GT(redirects, 3 * count);
    EXPECT_GT(writes, 15 * count);
}

TEST(ShardRandomWalk, KeepsEveryInvariant) { expectEveryInvariant(fewWalks); }

TEST(ShardRandomWalk, KeepsEveryInvariantOnManyWalks) { expectEveryInvariant(manyWalks); }

// In these walks, a move's target passes a row on during a scan, and a range is merged during one.
TEST(ShardRandomWalk, KeepsEveryInvariantInRareScans) {
    for (const std::uint64_t seed : {7462, 11044}) {
        RandomWalk walk(plan(seed, ""));
        EXPECT_TRUE(walk.walk()) << walk.failure();
    }
}

// Once the network is whole everything comes to its end: no move, no lock, no open request.
TEST(ShardRandomWalk, ComesToRest) {
    for (std::uint64_t seed = 1; seed <= walks() / 2; ++seed) {
        RandomWalk::Plan shorter = plan(seed, "");
        shorter.steps /= 2;
        RandomWalk walk(shorter);
        ASSERT_TRUE(walk.walk()) << walk.failure();
        walk.recover(std::chrono::seconds(replicas(seed) > 1 ? 20 : 60));
        ASSERT_TRUE(walk.broken().empty()) << walk.failure();
        for (const char* fact : {"moving", "blocked"})
            EXPECT_EQ(walk.fact(fact), "none") << fact << " seed " << seed;
        // Primaries show themselves for ever.
        if (replicas(seed) == 1) {
            EXPECT_EQ(walk.fact("messages"), "none") << "seed " << seed;
        }
        for (const Shard& shard : walk.world<World>().shards) {
            if (shard.gone) continue;
            EXPECT_TRUE(shard.isMember()) << shard.server.index << " seed " << seed;
            EXPECT_FALSE(shard.isAhead()) << shard.server.index << " seed " << seed;
            EXPECT_TRUE(shard.unsaid.empty()) << shard.server.index << " seed " << seed;
        }
        EXPECT_EQ(walk.fact("open"), "0") << "seed " << seed;
    }
}

TEST(ShardRandomWalk, IsTheSameEachTime) { EXPECT_EQ(testing::firstDifference(plan, 3), ""); }

TEST(ShardRandomWalk, CatchesEveryFlaw) {
    for (const char* flaw : {"no-redirect", "half-write", "unknown-shard", "unlocked-move",
                             "decides-alone", "early-answer", "old-primary"}) {
        std::uint64_t seed = 1;
        while (seed <= 300 && RandomWalk(plan(seed, flaw)).walk())
            ++seed;
        EXPECT_LE(seed, 300U) << flaw;
    }
}

}  // namespace
}  // namespace lockstep::shard
