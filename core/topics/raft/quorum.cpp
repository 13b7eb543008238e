// SPDX-License-Identifier: GPL-3.0-or-later
#include "raft/quorum.h"

#include <algorithm>
#include <limits>

namespace lockstep::raft {
namespace {

// From commitIndex upwards, while a majority of these servers stores more.
Index onMajority(const Server& node, ServerSet members, const Outbox& out) {
    const auto storedBy = [&](ServerId id) {
        return id == node.id ? node.log.lastIndex()
                             : node.peers[id.index].matchIndex;
    };
    Index highest = node.commitIndex;
    for (;;) {
        int beyond = 0;
        Index least = std::numeric_limits<Index>::max();
        for (ServerId id : members) {
            if (storedBy(id) <= highest) continue;
            ++beyond;
            least = std::min(least, storedBy(id));
        }
        if (beyond == 0 || beyond < out.quorum(members)) return highest;
        highest = least;
    }
}

}  // namespace

Index highestOnQuorum(const Server& node, const Outbox& out) {
    const Configuration& configuration = node.configuration;
    // In an impossible state, matchIndex can be beyond the leader's log.
    const Index stored = std::min(
        onMajority(node, configuration.members(), out), node.log.lastIndex());
    if (!configuration.joint()) return stored;
    return std::min(stored, onMajority(node, configuration.old(), out));
}

}  // namespace lockstep::raft
