// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "explorer/bounds.h"
#include "explorer/choices.h"
#include "explorer/state_tree.h"

namespace lockstep::explorer {

class Expansion;
class Player;
class UserChecks;

// The input of a search. Everything it refers to must outlive the search.
struct Subject {
    using MakePlayer = std::unique_ptr<Player> (*)(const Subject&);

    const AnyWorld& start;
    const Phrases& phrases;
    const std::vector<int>& budgets;
    const Bounds& bounds;
    MakePlayer makePlayer;
    UserChecks* userChecks = nullptr;  // null without user invariants
};

// Where a path ends when it is run as a script. See user_checks.h.
struct Replayed;

// A world, and the budget that was spent to reach it.
struct Position {
    explicit Position(const AnyWorld& start) : world(start.clone()) {}
    Position(const Position& other)
        : world(other.world->clone()),
          spent(other.spent),
          replayed(other.replayed) {}
    // Reuses the world's memory.
    Position& operator=(const Position& other) {
        if (this == &other) return *this;
        world->assign(*other.world);
        spent = other.spent;
        replayed = other.replayed;
        return *this;
    }

    std::unique_ptr<AnyWorld> world;
    Spent spent;
    // Null at the start, and without user invariants.
    std::shared_ptr<const Replayed> replayed;
};

// A topic's rules as the searches see them, without narration or due times.
// Behind this interface, the searches are compiled once for all topics. Each
// thread has its own player, and passes it only copies of that player's start.
class Player {
public:
    Player() = default;
    virtual ~Player() = default;
    Player(const Player&) = delete;
    Player& operator=(const Player&) = delete;

    virtual const AnyWorld& start() const = 0;
    // The start as a script has it, but with this player's symbol table.
    virtual std::unique_ptr<AnyWorld> originalStart() const = 0;
    virtual std::size_t bytesPerWorld() const = 0;
    virtual bool usesSymmetry() const = 0;

    // Also marks the messages in flight, so that list() can skip duplicates.
    virtual std::uint64_t fingerprint(const Position& at) const = 0;
    // The key in the set of visited states. `plain` is the fingerprint.
    virtual std::uint64_t identity(const Position& at, std::uint64_t plain) = 0;
    // Identifies a message by its contents; 0 if it is not in flight.
    virtual std::uint64_t messageKey(const Position& at,
                                     MessageId id) const = 0;

    virtual void list(const Position& at, std::vector<Code>& codes) const = 0;
    // These two require a code that list() returned for the position.
    virtual Action action(const Position& at, Code code) const = 0;
    virtual void play(Position& at, Code code) const = 0;

    // The first selected invariant that a step violates, or -1.
    virtual int broken(const Position& before, const Position& after) const = 0;
    int brokenAtStart() const {
        const Position at(start());
        return broken(at, at);
    }

    // The fastest successor generator that the topic and the bounds allow.
    virtual std::unique_ptr<Expansion> makeExpansion(
        const StateTree& tree, std::uint64_t maxMemory) = 0;
};

}  // namespace lockstep::explorer
