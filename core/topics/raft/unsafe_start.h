// SPDX-License-Identifier: GPL-3.0-or-later
// The conditions that keep a run from a hand-built state safe. Each holds in
// every reachable state.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/world.h"

namespace lockstep::raft {

struct UnsafeStart {
    enum class Kind : std::uint8_t {
        // `server` has an entry of the latest term, which could elect `other`.
        secondLeader,
        // `server` has committed `index`, which could still be overwritten.
        overwritableCommit,
        // `server`'s snapshot covers `index`, where `other` has a command.
        emptySnapshot,
        // `other` has committed `index`, but its leader `server` has not.
        lowLeaderCommit,
        // The leader `server` could commit `index` by counting `other`.
        highMatchIndex,
    };

    Kind kind = Kind::secondLeader;
    ServerId server = {};
    ServerId other = {};
    Index index = 0;
};

// The first condition that the state violates.
std::optional<UnsafeStart> findUnsafeStart(const World& world);

}  // namespace lockstep::raft
