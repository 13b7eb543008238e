// SPDX-License-Identifier: GPL-3.0-or-later
#include "balance/replies.h"

namespace lockstep::balance {

void recordReply(World& world, Slot slot) {
    const Request& request = world.requests[slot];
    const Timer* end = world.ends.find(slot);
    const Time now = world.cluster.now;
    const Reply reply{request.number, request.server,
                      world.server(request.server).conns, now - request.arrived,
                      end ? now - end->started : Duration{}};
    world.recent.policy = world.settings.policy;
    world.latencyLog.add(reply.latency);
    ChunkedList<Reply>& replies = world.recent.replies;
    if (replies.size() < repliesKept) {
        replies.pushBack(reply);
    } else {
        replies.set(world.finished % repliesKept, reply);
    }
}

void noteAlgorithm(World& world) {
    if (world.recent.policy == world.settings.policy) return;
    world.recent.policy = world.settings.policy;
    world.recent.firstRequest = world.asked + 1;
}

std::vector<Reply> recentReplies(const World& world) {
    const ChunkedList<Reply>& kept = world.recent.replies;
    std::vector<Reply> replies;
    replies.reserve(kept.size());
    for (auto i = world.finished - kept.size(); i < world.finished; ++i)
        replies.push_back(kept[i % repliesKept]);
    return replies;
}

}  // namespace lockstep::balance
