// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "kernel/server_id.h"
#include "kernel/symbols.h"

namespace lockstep::eventual {

// The n-th update of a server, from 1.
struct UpdateId {
    ServerId server;
    std::uint32_t number = 0;  // 0: none

    auto operator<=>(const UpdateId&) const = default;
};

enum class Side : std::uint8_t { right, left };

// An element of a set, or a word of a list. A removed item stays as a
// tombstone, or a replica that still has it would bring it back.
struct Item {
    UpdateId id;
    Symbol word = Symbol::none;
    bool removed = false;
    // In a list: the item next to which it was inserted, or none at the start.
    UpdateId beside;
    Side side = Side::right;
    std::uint32_t place = 0;  // among the words that were inserted together

    bool operator==(const Item&) const = default;
};

struct ItemNode;

// The items of one replica, as an immutable Merkle tree. Each subtree has a
// digest, so comparing or merging two replicas skips what they have in common.
// An item is identified by its id together with its word.
class Items {
public:
    using Resolver = Item (*)(const Item& mine, const Item& theirs);

    // `ofBoth` chooses between two different versions of one item.
    static Items united(const Items& mine, const Items& theirs,
                        Resolver ofBoth);

    std::size_t size() const;
    // The version of `item` that is stored here, or null.
    const Item* find(const Item& item) const;
    // The items with this word that are not tombstones.
    std::vector<Item> present(Symbol word) const;
    // The items that `before` lacks, or has in another version.
    std::vector<Item> changesSince(const Items& before) const;
    std::vector<const Item*> byId() const;
    // A copy of byId(), from which the digests of saved runs are calculated.
    std::vector<Item> toList() const;

    // Adds the item, or replaces its other version.
    void put(const Item& item);
    void erase(const Item& item);

    bool operator==(const Items& other) const;

private:
    std::shared_ptr<const ItemNode> root_;
};

// The position of `id` in a result of Items::byId(), or its size if none.
std::size_t indexOf(const std::vector<const Item*>& byId, UpdateId id);

}  // namespace lockstep::eventual
