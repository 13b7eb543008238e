// SPDX-License-Identifier: GPL-3.0-or-later
// The policies that go round: one after the other, each as often as it weighs.
#include <algorithm>

#include "balance/pool.h"

namespace lockstep::balance {
namespace {

// What the last answers of a server took on average; 0 before the first.
std::int64_t recentMean(const Cost& cost) {
    if (cost.answers == 0) return 0;
    const auto count = std::min<std::size_t>(cost.answers, cost.recent.size());
    std::int64_t sum = 0;
    for (std::size_t i = 0; i < count; ++i)
        sum += cost.recent[i];
    return std::max<std::int64_t>(1, sum / static_cast<std::int64_t>(count));
}

Sentence wrongWeightSentence() {
    // rule: balance/rotating#smooth-weighted-round-robin
    return {Flaw::ownWeight,
            "Request {request} goes to {server}, whose score then drops by "
            "only its own weight. The correct algorithm would subtract the "
            "total weight. Scores before the subtraction: {scores}."};
}

}  // namespace

// [round-robin]
// Pick the servers in the order in which they are listed, then start over.
Pick pickRoundRobin(Pool& pool) {
    const auto next = pool.nextInTurn(
        [&](std::uint16_t i) { return pool.dueInTurn(i, 1) > 0; });
    if (!next) return std::nullopt;
    pool.scored(*next, pool[*next].conns);
    pool.advanceTurn().last = next;
    if (pool.warmsUp()) {
        return Choice{{*next},
                      "Request {request} goes to {server}, the next server in "
                      "the rotation. A server in slow start skips some of its "
                      "turns. Open requests before this pick: {scores}."};
    }
    return Choice{
        {*next},
        "Request {request} goes to {server}, the next server in the rotation. "
        "Round robin ignores how busy a server is. Open requests before this "
        "pick: {scores}."};
}
// [round-robin]

// [weighted-round-robin]
// Each server gets as many consecutive requests as its weight. The shares are
// correct, but a server with a high weight gets its requests in a burst.
Pick pickWeightedRoundRobin(Pool& pool) {
    Turn turn = pool.turn();
    const bool goesOn = turn.last && turn.left > 0 && pool.usable(*turn.last);
    if (!goesOn) {
        std::int64_t due = 0;
        const auto next = pool.nextInTurn([&](std::uint16_t i) {
            due = pool.dueInTurn(i, pool[i].weight);
            return due > 0;
        });
        if (!next) return std::nullopt;
        turn = {next, due};
    }
    pool.scored(*turn.last, turn.left);
    --turn.left;
    pool.advanceTurn() = turn;
    return Choice{{*turn.last},
                  "Request {request} goes to {server}, whose turn it is. Each "
                  "server gets as many consecutive turns as its weight. Turns "
                  "left before this pick: {scores}."};
}
// [weighted-round-robin]

// [smooth-weighted-round-robin]
// nginx's algorithm (ngx_http_upstream_get_peer): add each server's effective
// weight to its score (currentWeight), pick the highest score (the first in a
// tie), and subtract the total weight from it. After as many picks as the total
// weight, every score is back where it started, and each server has been picked
// as many times as its weight.
Pick pickSmoothWeightedRoundRobin(Pool& pool) {
    std::optional<std::uint16_t> best;
    std::int64_t total = 0;
    std::int64_t own = 0;
    for (std::uint16_t i = 0; i < pool.size(); ++i) {
        if (!pool.usable(i)) continue;
        Server& server = pool[i];
        const std::int64_t gains = pool.turnWeight(i);
        server.currentWeight += gains;
        total += gains;
        // Weight lost to failures recovers by 1 with each request.
        if (server.effectiveWeight < server.weight) ++server.effectiveWeight;
        pool.scored(i, server.currentWeight);
        if (!best || server.currentWeight > pool[*best].currentWeight) {
            best = i;
            own = gains;
        }
    }
    if (!best) return std::nullopt;
    // The flawed version subtracts only the chosen server's own weight, which
    // distorts the shares.
    pool[*best].currentWeight -= pool.has(Flaw::ownWeight) ? own : total;
    if (pool.has(Flaw::ownWeight) && own != total)
        return Choice{{*best}, wrongWeightSentence()};
    return Choice{{*best},
                  "Request {request} goes to {server}, which has the highest "
                  "score. Scores after adding each server's weight: {scores}."};
}
// [smooth-weighted-round-robin]

// [dynamic-weights]
// The weights are measured, not configured: a server that takes twice as long
// has half the weight. The fastest server has weight 100. So does a server that
// has not responded yet, so that it gets a chance to be measured.
std::int64_t dynamicWeight(const Cost& cost, std::int64_t fastest) {
    const std::int64_t mean = recentMean(cost);
    if (mean == 0) return 100;
    return std::max<std::int64_t>(1, 100 * fastest / mean);
}

std::int64_t fastestMean(const World& world) {
    std::int64_t fastest = 0;
    for (const Server& server : world.servers) {
        const std::int64_t mean = recentMean(server.cost);
        if (mean != 0 && (fastest == 0 || mean < fastest)) fastest = mean;
    }
    return fastest;
}
// [dynamic-weights]

// [dynamic-weighted-round-robin]
// Smooth weighted round robin, with each weight derived from the server's last
// three response times.
Pick pickDynamicWeightedRoundRobin(Pool& pool) {
    std::optional<std::uint16_t> best;
    std::int64_t total = 0;
    const std::int64_t fastest = pool.fastestMean();
    for (std::uint16_t i = 0; i < pool.size(); ++i) {
        if (!pool.usable(i)) continue;
        const std::int64_t weight = std::max<std::int64_t>(
            1, dynamicWeight(pool[i].cost, fastest) * pool.warmth(i) / 1000);
        pool[i].currentWeight += weight;
        total += weight;
        pool.scored(i, pool[i].currentWeight);
        if (!best || pool[i].currentWeight > pool[*best].currentWeight) {
            best = i;
        }
    }
    if (!best) return std::nullopt;
    pool[*best].currentWeight -= total;
    return Choice{{*best},
                  "Request {request} goes to {server}, which has the highest "
                  "score. Scores after adding each server's weight: {scores}."};
}
// [dynamic-weighted-round-robin]

}  // namespace lockstep::balance
