// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/items.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "kernel/containers/hash.h"

namespace lockstep::eventual {

// The tree is a treap whose ranks are hashes of the keys, so the same items
// always form the same tree (Seidel and Aragon, "Randomized Search Trees").
struct ItemNode {
    using Link = std::shared_ptr<const ItemNode>;

    Item item;
    Link left;
    Link right;
    // These cover the whole subtree.
    std::uint64_t digest = 0;
    std::uint32_t size = 0;
    std::uint32_t present = 0;
};

namespace {

using NodeLink = ItemNode::Link;

// Each server's items are adjacent, so a merge takes them over in one piece.
auto keyOf(const Item& item) {
    return std::tuple(item.id.server.index, item.word, item.id.number);
}

// Different ids have different ranks.
std::uint64_t rankOf(UpdateId id) {
    return mixed(std::uint64_t{id.server.index} << 32U | id.number);
}

std::uint64_t digestOf(const NodeLink& tree) { return tree ? tree->digest : 0; }

NodeLink treeWith(const Item& item, NodeLink left, NodeLink right) {
    Digest own;
    own.add(rankOf(item.id)).add(std::to_underlying(item.word));
    own.add(item.removed).add(rankOf(item.beside));
    own.add(std::to_underlying(item.side)).add(item.place);
    ItemNode node{item, std::move(left),       std::move(right), own.value(),
                  1,    item.removed ? 0U : 1U};
    for (const ItemNode* child : {node.left.get(), node.right.get()}) {
        if (!child) continue;
        node.digest += child->digest;
        node.size += child->size;
        node.present += child->present;
    }
    return std::make_shared<const ItemNode>(std::move(node));
}

NodeLink rebuilt(const NodeLink& tree, const Item& item, NodeLink left,
                 NodeLink right) {
    if (item == tree->item && left == tree->left && right == tree->right)
        return tree;
    return treeWith(item, std::move(left), std::move(right));
}

struct Split {
    NodeLink before;
    const Item* same = nullptr;  // points into the tree that was split
    NodeLink after;
};

Split splitAt(const NodeLink& tree, const Item& item) {
    if (!tree) return {};
    const auto order = keyOf(item) <=> keyOf(tree->item);
    if (order == 0) return {tree->left, &tree->item, tree->right};
    Split parts = splitAt(order < 0 ? tree->left : tree->right, item);
    if (order < 0)
        parts.after = rebuilt(tree, tree->item, parts.after, tree->right);
    else
        parts.before = rebuilt(tree, tree->item, tree->left, parts.before);
    return parts;
}

NodeLink unionOf(const NodeLink& mine, const NodeLink& theirs,
                 Items::Resolver ofBoth) {
    if (!mine) return theirs;
    if (!theirs || mine->digest == theirs->digest) return mine;
    if (rankOf(mine->item.id) < rankOf(theirs->item.id)) {
        const Split parts = splitAt(mine, theirs->item);
        return rebuilt(theirs, theirs->item,
                       unionOf(parts.before, theirs->left, ofBoth),
                       unionOf(parts.after, theirs->right, ofBoth));
    }
    const Split parts = splitAt(theirs, mine->item);
    return rebuilt(mine,
                   parts.same ? ofBoth(mine->item, *parts.same) : mine->item,
                   unionOf(mine->left, parts.before, ofBoth),
                   unionOf(mine->right, parts.after, ofBoth));
}

Item secondOf(const Item&, const Item& second) { return second; }

void addChanges(const NodeLink& before, const NodeLink& after,
                std::vector<Item>& changes) {
    if (!after || digestOf(before) == after->digest) return;
    const Split parts = splitAt(before, after->item);
    addChanges(parts.before, after->left, changes);
    if (!parts.same || *parts.same != after->item)
        changes.push_back(after->item);
    addChanges(parts.after, after->right, changes);
}

// The tree's items lie between `low` and `high`, either of which may be null.
void addPresent(const NodeLink& tree, Symbol word, const Item* low,
                const Item* high, std::vector<Item>& found) {
    if (!tree || tree->present == 0) return;
    const bool hasOneServer = low && high && low->id.server == high->id.server;
    if (hasOneServer && (word < low->word || word > high->word)) return;
    const Item& item = tree->item;
    addPresent(tree->left, word, low, &item, found);
    if (item.word == word && !item.removed) found.push_back(item);
    addPresent(tree->right, word, &item, high, found);
}

void addAll(const NodeLink& tree, std::vector<const Item*>& all) {
    if (!tree) return;
    addAll(tree->left, all);
    all.push_back(&tree->item);
    addAll(tree->right, all);
}

}  // namespace

Items Items::united(const Items& mine, const Items& theirs, Resolver ofBoth) {
    Items both;
    both.root_ = unionOf(mine.root_, theirs.root_, ofBoth);
    return both;
}

std::size_t Items::size() const { return root_ ? root_->size : 0; }

const Item* Items::find(const Item& item) const {
    const ItemNode* node = root_.get();
    while (node && keyOf(node->item) != keyOf(item))
        node =
            (keyOf(item) < keyOf(node->item) ? node->left : node->right).get();
    return node ? &node->item : nullptr;
}

std::vector<Item> Items::present(Symbol word) const {
    std::vector<Item> found;
    addPresent(root_, word, nullptr, nullptr, found);
    return found;
}

std::vector<Item> Items::changesSince(const Items& before) const {
    std::vector<Item> changes;
    addChanges(before.root_, root_, changes);
    return changes;
}

std::vector<const Item*> Items::byId() const {
    std::vector<const Item*> all;
    all.reserve(size());
    addAll(root_, all);
    // New words have higher symbols, so this is often the right order already.
    if (!std::ranges::is_sorted(all, {}, &Item::id))
        std::ranges::sort(all, {}, &Item::id);
    return all;
}

std::vector<Item> Items::toList() const {
    std::vector<Item> all;
    all.reserve(size());
    for (const Item* item : byId())
        all.push_back(*item);
    return all;
}

void Items::put(const Item& item) {
    root_ = unionOf(root_, treeWith(item, nullptr, nullptr), secondOf);
}

void Items::erase(const Item& item) {
    const Split parts = splitAt(root_, item);
    root_ = unionOf(parts.before, parts.after, secondOf);
}

bool Items::operator==(const Items& other) const {
    return digestOf(root_) == digestOf(other.root_);
}

std::size_t indexOf(const std::vector<const Item*>& byId, UpdateId id) {
    const auto found = std::ranges::lower_bound(byId, id, {}, &Item::id);
    const bool isFound = found != byId.end() && (*found)->id == id;
    return isFound ? static_cast<std::size_t>(found - byId.begin())
                   : byId.size();
}

}  // namespace lockstep::eventual
