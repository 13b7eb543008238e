// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <compare>
#include <cstdint>
#include <vector>

#include "eventual/items.h"

// What a server's copy is made of, so that any two copies can be merged
// (Shapiro and others 2011, "A comprehensive study of convergent and
// commutative replicated data types").
namespace lockstep::eventual {

// A set of updates: runs of numbers, by server.
struct UpdateSet {
    struct Run {
        ServerId server;
        std::uint32_t first = 0;
        std::uint32_t last = 0;

        bool operator==(const Run&) const = default;
    };
    std::vector<Run> runs;

    bool contains(UpdateId update) const;
    std::uint32_t size() const;
    bool operator==(const UpdateSet&) const = default;
};

UpdateSet united(const UpdateSet& a, const UpdateSet& b);

// What one server has added to a counter, and taken from it.
struct Count {
    ServerId server;
    std::int64_t plus = 0;
    std::int64_t minus = 0;

    bool operator==(const Count&) const = default;
};

// What a register holds, with the stamp that decides between two writes.
struct Write {
    UpdateId id;
    std::uint64_t stamp = 0;
    Symbol value = Symbol::none;

    bool operator==(const Write&) const = default;
};

// A copy. Of its parts only those of its type are in use.
struct State {
    UpdateSet seen;             // the updates that went into it
    std::vector<Count> counts;  // of a counter, by server
    Write write;                // of a register
    Items items;                // of a set or list

    bool operator==(const State&) const = default;
};

// What a counter has come to.
std::int64_t totalOf(const State& state);

}  // namespace lockstep::eventual
