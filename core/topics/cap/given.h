// SPDX-License-Identifier: GPL-3.0-or-later
// The starting state that `given` lines describe: a history and the replicas'
// values.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cap/world.h"
#include "kernel/topic.h"

namespace lockstep::cap {

inline constexpr std::size_t maxGivenOperations = 40;
inline constexpr std::uint32_t maxGivenTime = 1000;
inline constexpr std::uint32_t maxGivenVersion = 1'000'000;

// Here, "none" is the value of a key that has none.
struct GivenOperation {
    std::uint32_t client = 0;  // from 0: C1 is 0
    What what = What::write;
    std::string key = "x";
    std::string value = "none";
    std::string expected = "none";
    Outcome outcome = Outcome::ok;
    // Only the order matters. An operation precedes one that starts at its end.
    std::uint32_t from = 0;
    std::uint32_t to = 0;

    std::string clientName() const { return 'C' + std::to_string(client + 1); }
    bool writes() const {
        return what != What::read && outcome != Outcome::failed;
    }
    // The value that it found, if it is known.
    std::optional<std::string> observed() const;
    bool operator==(const GivenOperation&) const = default;
};

// Whatever is not set follows from the history.
struct GivenValue {
    std::string value;
    std::optional<std::uint32_t> version;
};

struct GivenState {
    std::map<std::string, std::string> initial;  // by key
    std::vector<GivenOperation> operations;
    // By server and key.
    std::map<std::pair<std::string, std::string>, GivenValue> values;

    std::vector<std::string> keys() const;
    // The requests (true) and responses in order, by index of their operation.
    std::vector<std::pair<std::size_t, bool>> moments() const;
    std::string initialOf(const std::string& key) const;
    // Why an operation cannot be part of the history; empty if it can.
    std::string errorIn(std::size_t index) const;
};

std::vector<GivenSpec> givenSpecs();
GivenState readGivens(const Setup& setup, std::vector<Fault>& faults);
// Replaces all `given` lines.
void writeGivens(const GivenState& state, Scenario& scenario);

// Fills an empty history. Returns the place of each operation in it.
std::vector<std::uint32_t> recordGivens(const GivenState& state,
                                        History& history, Symbols& symbols);
void applyGivens(GivenState state, World& world);
// Leaves out a history that is too long, and all siblings but the newest.
GivenState captureGivens(const World& world);

}  // namespace lockstep::cap
