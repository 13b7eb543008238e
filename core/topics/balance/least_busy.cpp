// SPDX-License-Identifier: GPL-3.0-or-later
// The policies that look at how busy servers are, and the one that does not.
#include <algorithm>

#include "balance/pool.h"
#include "kernel/logarithm.h"
#include "kernel/short_text.h"

namespace lockstep::balance {
namespace {

// Draws two servers, or as many as the dial choices says, and takes the one
// with the lowest score.
template <class Score>
std::optional<std::uint16_t> lowestDrawn(Pool& pool, Score score) {
    auto servers = pool.usable();
    std::optional<std::uint16_t> best;
    decltype(score(std::uint16_t{})) lowest{};
    const std::size_t draws =
        std::min<std::size_t>(pool.settings().choices, servers.size());
    for (std::size_t drawn = 0; drawn < draws; ++drawn) {
        // Without putting back: no server is drawn twice.
        std::swap(servers[drawn], servers[pool.draw(servers, drawn)]);
        const auto its = score(servers[drawn]);
        if (best && !(its < lowest)) continue;
        best = servers[drawn];
        lowest = its;
    }
    return best;
}

// Smooth weighted round robin over those that have the least, from the first.
std::uint16_t amongTied(Pool& pool, std::uint16_t first, const Load& least) {
    std::uint16_t best = first;
    std::int64_t total = 0;
    for (std::uint16_t i = first; i < pool.size(); ++i) {
        Server& server = pool[i];
        if (!pool.usable(i) || !(pool.load(i, server.weight) == least))
            continue;
        const std::int64_t gains = pool.turnWeight(i);
        server.currentWeight += gains;
        total += gains;
        if (server.effectiveWeight < server.weight) ++server.effectiveWeight;
        if (server.currentWeight > pool[best].currentWeight) best = i;
    }
    pool[best].currentWeight -= total;
    return best;
}

// How much an average of some time ago still weighs: e^(-age/decay).
double weightAfter(Duration age, Duration decay) {
    const double ratio =
        static_cast<double>(age.count()) / static_cast<double>(decay.count());
    return exponential(-std::min(ratio, 100.0));
}

std::int64_t faded(const Cost& cost, Time now, Duration decay) {
    return static_cast<std::int64_t>(static_cast<double>(cost.average) *
                                     weightAfter(now - cost.at, decay));
}

// Nothing is known of a server with requests open and none ended: it is taken
// for slow, or the first answer would come too late for all who ask.
constexpr std::int64_t unknown = 1'000'000'000'000;

}  // namespace

// [random]
// All servers that can take the request are equally likely. One in slow start
// is less likely.
Pick pickRandom(Pool& pool) {
    const auto usable = pool.usable();
    if (usable.empty()) return std::nullopt;
    const std::uint16_t winner = usable[pool.draw(usable, 0)];
    for (const std::uint16_t i : usable)
        pool.scored(i, pool[i].conns);
    return Choice{{winner},
                  "Request {request} goes to {server}, picked at random. Open "
                  "requests, which make no difference: {scores}."};
}
// [random]

// [least-connections]
// The fewest open requests win, whatever the weights. Equal servers take turns.
// In slow start a server counts for a part of itself: at a tenth, one request
// is as much as ten.
Pick pickLeastConnections(Pool& pool) {
    Load least{1, 0};  // more than any
    for (std::uint16_t i = 0; i < pool.size(); ++i) {
        const Load load = pool.load(i, 1);
        if (load < least && pool.usable(i)) least = load;
    }
    const auto best = pool.nextInTurn([&](std::uint16_t i) {
        return pool.load(i, 1) == least && pool.dueInTurn(i, 1) > 0;
    });
    if (!best) return std::nullopt;
    pool.turn().last = best;
    pool.noteConns();
    if (pool.warmsUp()) {
        return Choice{
            {*best},
            "Request {request} goes to {server}, which has the fewest open for "
            "how far it has warmed up. Open requests: {scores}."};
    }
    return Choice{{*best},
                  "Request {request} goes to {server}, which has the fewest "
                  "open. Open requests: {scores}."};
}
// [least-connections]

// [weighted-least-connections]
// nginx's least_conn (ngx_http_upstream_get_least_conn_peer): the fewest open
// requests for its weight win; ties go by smooth weighted round robin.
Pick pickWeightedLeastConnections(Pool& pool) {
    std::optional<std::uint16_t> best;
    Load least;
    bool many = false;
    for (std::uint16_t i = 0; i < pool.size(); ++i) {
        if (!pool.usable(i)) continue;
        const Load load = pool.load(i, pool[i].weight);
        if (!best || load < least) {
            best = i;
            least = load;
            many = false;
        } else if (load == least) {
            many = true;
        }
    }
    if (!best) return std::nullopt;
    pool.noteConns();
    const std::uint16_t winner = many ? amongTied(pool, *best, least) : *best;
    return Choice{{winner},
                  "Request {request} goes to {server}, which has the fewest "
                  "open for its weight. Open requests: {scores}."};
}
// [weighted-least-connections]

// [two-choices]
// Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing": draw
// two servers and take the one with fewer open requests. That is hardly worse
// than looking at all of them, and many balancers that do it do not all pick
// the same server.
Pick pickTwoChoices(Pool& pool) {
    const auto best = lowestDrawn(pool, [&](std::uint16_t i) {
        pool.noteLoad(i, std::to_string(pool.conns(i)), pool.conns(i));
        return pool.load(i, 1);
    });
    if (!best) return std::nullopt;
    return Choice{{*best},
                  "Request {request} goes to {server}, the least busy of those "
                  "drawn at random. Open requests: {scores}."};
}
// [two-choices]

// [observe]
// A request slower than the average replaces it at once (the peak). A faster
// one only lowers it, by more the older the average is. As in Finagle, it
// starts from the average as the last comparison found it.
void observe(Cost& cost, Duration took, Time now, Duration decay) {
    const Time since = std::max(cost.at, cost.read);
    const double average =
        static_cast<double>(cost.average) * weightAfter(since - cost.at, decay);
    const auto its = static_cast<double>(took.count());
    if (its >= average) {
        cost.average = took.count();
    } else {
        const double old = weightAfter(now - since, decay);
        cost.average =
            static_cast<std::int64_t>(average * old + its * (1 - old));
    }
    cost.at = now;
    cost.recent[cost.answers++ % cost.recent.size()] = took.count();
}
// [observe]

// [ewma]
// Finagle's Peak EWMA (P2CPeakEwma): draw two servers and take the one that
// costs less, which is its average latency times its open requests, this one
// included. In slow start a server costs more.
Pick pickEwma(Pool& pool) {
    const auto best = lowestDrawn(pool, [&](std::uint16_t i) {
        Cost& cost = pool[i].cost;
        cost.read = pool.now();
        const std::int64_t average =
            faded(cost, pool.now(), pool.settings().decay);
        const std::int64_t open = pool.conns(i);
        const bool isKnown = average != 0 || open == 0;
        const std::int64_t score = isKnown ? average * (open + 1) : open;
        if (!isKnown) {
            pool.noteLoad(i, "unknown", std::nullopt);
        } else if (pool.telling()) {
            pool.noteLoad(i, toShortText(Duration(score)), score);
        }
        return (isKnown ? 0 : unknown) + score * 1000 / pool.warmth(i);
    });
    if (!best) return std::nullopt;
    return Choice{{*best},
                  "Request {request} goes to {server}, the cheapest of those "
                  "drawn at random. Latency times open requests: {scores}."};
}
// [ewma]

}  // namespace lockstep::balance
