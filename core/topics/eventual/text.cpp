// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/text.h"

#include <algorithm>

#include "base/stable_sort.h"

namespace lockstep::eventual {
namespace {

// What hangs at an item, by its place in the state.
struct Beside {
    std::vector<std::size_t> left;
    std::vector<std::size_t> right;
};

// The first is for what stands at the beginning, or beside a word that has not
// arrived yet.
std::vector<Beside> treeOf(const std::vector<const Item*>& items) {
    std::vector<Beside> tree(items.size() + 1);
    for (std::size_t i = 0; i < items.size(); ++i) {
        const std::size_t beside = indexOf(items, items[i]->beside);
        const std::size_t at = beside < items.size() ? beside + 1 : 0;
        const bool isLeft = at > 0 && items[i]->side == Side::left;
        (isLeft ? tree[at].left : tree[at].right).push_back(i + 1);
    }
    const auto isEarlier = [&](std::size_t a, std::size_t b) {
        return items[a - 1]->place < items[b - 1]->place;
    };
    for (Beside& beside : tree) {
        stableSort(beside.left, isEarlier);
        stableSort(beside.right, isEarlier);
    }
    return tree;
}

}  // namespace

// [list-order]
// Each word is a left or right child of the word next to which it was inserted.
// The list is an in-order traversal of this tree. Concurrent insertions at the
// same position form separate subtrees, so they do not interleave (Fugue,
// Weidner and Kleppmann 2023).
std::vector<const Item*> inOrder(const State& state) {
    const std::vector<const Item*> items = state.items.byId();
    const std::vector<Beside> tree = treeOf(items);
    struct Stop {
        std::size_t at = 0;
        bool isLeftDone = false;
    };
    std::vector<const Item*> order;
    std::vector<Stop> ahead{{}};
    const auto add = [&](const std::vector<std::size_t>& some) {
        for (auto at = some.rbegin(); at != some.rend(); ++at)
            ahead.push_back({*at, false});
    };
    while (!ahead.empty()) {
        const Stop stop = ahead.back();
        ahead.pop_back();
        if (!stop.isLeftDone) {
            ahead.push_back({stop.at, true});
            add(tree[stop.at].left);
            continue;
        }
        if (stop.at > 0) order.push_back(items[stop.at - 1]);
        add(tree[stop.at].right);
    }
    return order;
}
// [list-order]

// [list-insert]
// A new word becomes the right child of the preceding word. If that word
// already has a right child, it becomes the left child of the following word.
Item placeAfter(const State& state, std::size_t wordsBefore) {
    const std::vector<const Item*> order = inOrder(state);
    std::size_t next = 0;
    for (std::size_t i = 0; i < order.size() && wordsBefore > 0; ++i) {
        if (order[i]->removed) continue;
        --wordsBefore;
        next = i + 1;
    }
    Item item;
    if (next > 0) item.beside = order[next - 1]->id;
    const bool isTaken = std::ranges::any_of(order, [&](const Item* other) {
        return other->beside == item.beside && other->side == Side::right;
    });
    if (isTaken) {
        item.beside = order[next]->id;
        item.side = Side::left;
    }
    return item;
}
// [list-insert]

}  // namespace lockstep::eventual
