// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the user's invariants during a search.
//
// A topic's search keeps only the state that its rules and built-in invariants
// need, but a condition can read any fact. So each path is also replayed on an
// ordinary world, where the conditions are evaluated. Two states are merged
// only if they also agree on every fact that the conditions read.
#pragma once

#include <atomic>

#include "explorer/player.h"
#include "explorer/result.h"

namespace lockstep::explorer {

class UserChecks {
public:
    UserChecks(const AnyWorld& start, const TopicInfo& topic,
               const Bounds& bounds, Subject::MakePlayer makeTopicPlayer);

    // True if the bounds select no user invariant.
    bool empty() const { return selected_ == 0; }
    // Requires Subject::userChecks.
    static std::unique_ptr<Player> makePlayer(const Subject& subject);
    // Marks a search as incomplete if it could not cover a condition's facts.
    void qualify(Result& result) const;

private:
    class CheckingPlayer;
    struct Reading {
        Glob facts;
        std::size_t invariant = 0;  // among the user's
    };

    const TopicInfo& topic_;
    UserInvariants invariants_;
    Subject::MakePlayer makeTopicPlayer_;
    std::uint32_t selected_ = 0;  // as in Bounds
    std::vector<Reading> readings_;
    // Bits for the user's invariants that read what the search does not model.
    std::atomic<std::uint32_t> uncovered_{0};
};

}  // namespace lockstep::explorer
