// SPDX-License-Identifier: GPL-3.0-or-later
// Detects nodes that answer each other forever on a network without latency. One such message is
// too little for the limits on floods, but the nodes are real processes, so it takes minutes.
#pragma once

#include <cstddef>
#include <map>
#include <optional>

#include "nodes/schedule.h"

namespace lockstep::nodes {

class ReplyChains {
public:
    // Call after each step of a timeline that checks invariants. Returns a program error once a
    // chain is too long and too fast.
    std::optional<Verdict> observe(const Timeline& timeline);

private:
    // Messages between nodes, each sent on the delivery of the one before.
    struct Chain {
        std::size_t length = 0;  // in replies
        Time start{};
        std::size_t requests = 0;  // that the clients had sent at the start
    };

    std::map<MessageId, Chain> chains_;  // by their last message
};

}  // namespace lockstep::nodes
