// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the Merkle tree of a replica's items with a plain map.
#include "eventual/items.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <ranges>

#include "kernel/random.h"

namespace lockstep::eventual {
namespace {

struct CheckedItems {
    Items items;
    std::map<UpdateId, Item> model;
};

constexpr std::uint32_t wordCount = 7;

Item randomItem(Random& random) {
    Item item;
    item.id = {{static_cast<std::uint16_t>(random.below(4))},
               static_cast<std::uint32_t>(1 + random.below(60))};
    item.word = static_cast<Symbol>(item.id.number * 5 % wordCount);
    item.removed = random.below(3) == 0;
    return item;
}

Item tombstoneOf(const Item& a, const Item& b) { return a.removed ? a : b; }

void changeRandomly(CheckedItems& mine, const CheckedItems& theirs, Random& random) {
    const Item item = randomItem(random);
    const auto choice = random.below(10);
    if (choice < 6) {
        mine.items.put(item);
        mine.model[item.id] = item;
    } else if (choice < 9) {
        mine.items.erase(item);
        mine.model.erase(item.id);
    } else {
        mine.items = Items::united(mine.items, theirs.items, tombstoneOf);
        for (const auto& [id, other] : theirs.model) {
            Item& own = mine.model.try_emplace(id, other).first->second;
            own = tombstoneOf(own, other);
        }
    }
}

std::vector<Item> itemsWhere(const CheckedItems& replica, auto condition) {
    std::vector<Item> items;
    std::ranges::copy_if(replica.model | std::views::values, std::back_inserter(items), condition);
    return items;
}

std::vector<Item> sortedById(std::vector<Item> items) {
    std::ranges::sort(items, {}, &Item::id);
    return items;
}

TEST(EventualItems, AgreeWithAMap) {
    Random random(1);
    std::array<CheckedItems, 3> replicas;
    for (std::size_t step = 0; step < 5000; ++step) {
        SCOPED_TRACE(step);
        CheckedItems& mine = replicas.at(step % 3);
        const CheckedItems theirs = replicas.at(random.below(3));
        changeRandomly(mine, theirs, random);

        ASSERT_EQ(mine.items.toList(), itemsWhere(mine, [](const Item&) { return true; }));
        ASSERT_EQ(mine.items.size(), mine.model.size());
        ASSERT_EQ(mine.items == theirs.items, mine.model == theirs.model);
        const Item probe = randomItem(random);
        ASSERT_EQ(mine.items.find(probe) != nullptr, mine.model.contains(probe.id));
        ASSERT_EQ(sortedById(mine.items.present(probe.word)),
                  itemsWhere(mine, [&](const Item& item) {
                      return item.word == probe.word && !item.removed;
                  }));
        ASSERT_EQ(sortedById(mine.items.changesSince(theirs.items)),
                  itemsWhere(mine, [&](const Item& item) {
                      const auto other = theirs.model.find(item.id);
                      return other == theirs.model.end() || other->second != item;
                  }));
    }
}

TEST(EventualItems, AreEqualInAnyOrderOfArrival) {
    Random random(2);
    Items first;
    for (int i = 0; i < 200; ++i)
        first.put(randomItem(random));
    Items second;
    for (const Item& item : first.toList()) {
        EXPECT_NE(first, second);
        second.put(item);
    }
    EXPECT_EQ(first, second);
    EXPECT_TRUE(second.changesSince(first).empty());
}

}  // namespace
}  // namespace lockstep::eventual
