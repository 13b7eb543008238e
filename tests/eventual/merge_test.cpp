// SPDX-License-Identifier: GPL-3.0-or-later
// Merging copies made by chance: commutative, associative, idempotent, and the sum of all that
// was done.
#include "eventual/merge.h"

#include <gtest/gtest.h>

#include "eventual/world.h"
#include "kernel/protocol/state_digest.h"
#include "support/random_walk.h"

namespace lockstep::eventual {
namespace {

using testing::RandomWalk;

const char* const allTypes[] = {"counter", "pn-counter", "register", "set", "list"};

std::string anyEdit(RandomWalk& walk, const std::string& type) {
    const std::string at = ' ' + walk.anyServer() + ' ';
    const std::string word = walk.oneOf({"milk", "bread", "eggs"});
    const std::string number = std::to_string(walk.below(5));
    if (type == "counter") return "increment" + at + std::to_string(1 + walk.below(5));
    if (type == "pn-counter") return (walk.percent(50) ? "increment" : "decrement") + at;
    if (type == "register") return "write" + at + word;
    if (walk.percent(40)) return "remove" + at + word;
    return type == "set" ? "add" + at + word : "insert" + at + number + " some " + word;
}

// The copies after some edits and deliveries, as they happen to be.
std::vector<State> someCopies(const std::string& type, std::uint64_t seed) {
    const auto choose = [&](RandomWalk& walk) -> std::string {
        if (walk.percent(55)) return anyEdit(walk, type);
        return "sync " + walk.anyServer() + ' ' + walk.anyServer();
    };
    RandomWalk walk({.head = testing::headOf("eventual", seed) + "servers 4\ntype " + type + '\n',
                     .steps = 60,
                     .choose = choose,
                     .deliveries = 300});
    EXPECT_TRUE(walk.walk()) << walk.failure();
    std::vector<State> copies;
    const World& world = walk.world<World>();
    eachServer(world, [&](ServerId id) { copies.push_back(world.stateOf(id)); });
    return copies;
}

TEST(EventualMerge, IsCommutativeAssociativeAndIdempotent) {
    const auto merge = [](const State& a, const State& b) { return merged(a, b, FlawSet()); };
    for (const char* type : allTypes) {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const std::vector<State> copies = someCopies(type, seed);
            for (const State& a : copies) {
                EXPECT_EQ(merge(a, a), a) << type << ", seed " << seed;
                for (const State& b : copies) {
                    const State both = merge(a, b);
                    EXPECT_EQ(both, merge(b, a)) << type << ", seed " << seed;
                    EXPECT_EQ(merge(both, b), both) << type << ", seed " << seed;
                    for (const State& c : copies)
                        EXPECT_EQ(merge(both, c), merge(a, merge(b, c)))
                            << type << ", seed " << seed;
                }
            }
        }
    }
}

// Saved runs end with a digest of the world, in which the items are a list sorted by id.
TEST(EventualMerge, StatesKeepTheDigestsOfSavedRuns) {
    struct SavedState {
        UpdateSet seen;
        std::vector<Count> counts;
        Write write;
        std::vector<Item> items;
    };
    Symbols symbols;
    const Symbol milk = symbols.intern("milk");
    const Symbol eggs = symbols.intern("eggs");
    const StateDigest digest(symbols);
    State state;
    SavedState saved;
    for (const Item& item : {Item{.id = {{0}, 1}, .word = eggs, .beside = {}},
                             Item{.id = {{0}, 2}, .word = milk, .beside = {{0}, 1}},
                             Item{.id = {{1}, 1}, .word = milk, .removed = true, .beside = {}}}) {
        EXPECT_EQ(digest.of(state), digest.of(saved));
        state.items.put(item);
        saved.items.push_back(item);
    }
    EXPECT_EQ(digest.of(state), digest.of(saved));
    EXPECT_NE(digest.of(state), digest.of(State()));
}

TEST(EventualMerge, UnitesSetsOfUpdatesThatHaveGaps) {
    const UpdateSet a{{{{0}, 1, 3}, {{0}, 6, 6}, {{2}, 1, 1}}};
    const UpdateSet b{{{{0}, 4, 4}, {{1}, 2, 5}}};
    const UpdateSet both{{{{0}, 1, 4}, {{0}, 6, 6}, {{1}, 2, 5}, {{2}, 1, 1}}};
    EXPECT_EQ(united(a, b), both);
    EXPECT_EQ(united(b, a), both);
    EXPECT_EQ(both.size(), 10U);
    EXPECT_TRUE(both.contains({{0}, 4}));
    EXPECT_FALSE(both.contains({{0}, 5}));
    EXPECT_FALSE(both.contains({{1}, 1}));
    EXPECT_FALSE(both.contains({{3}, 1}));
}

}  // namespace
}  // namespace lockstep::eventual
