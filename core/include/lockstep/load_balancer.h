// SPDX-License-Identifier: GPL-3.0-or-later
/// \file
/// The load balancing policies, without a simulation.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "lockstep/result.h"

namespace lockstep::api {

/// How a server is picked.
enum class BalancingPolicy {
    random,                     ///< Uniformly.
    roundRobin,                 ///< In turn.
    weightedRoundRobin,         ///< As many turns in a row as its weight.
    smoothWeightedRoundRobin,   ///< nginx's interleaving of those turns.
    dynamicWeightedRoundRobin,  ///< Weights come from the last 3 latencies.
    leastConnections,           ///< The fewest open requests.
    weightedLeastConnections,   ///< The fewest per unit of weight.
    twoChoices,                 ///< The least busy of a random sample.
    peakEwma,                   ///< The sample's lowest latency times load.
    sourceHash,                 ///< Mod N of its own hash function.
    ringHash,                   ///< Consistent hashing of the key.
    boundedHash,                ///< The same, skipping overloaded servers.
    maglev,                     ///< The key's entry in a Maglev table.
};

/// The pool and the policy. Only the servers are required. create() refuses
/// options and unequal weights that the policy does not use.
struct LoadBalancerOptions {
    std::vector<Server> servers;                           ///< From 1 to 1,000.
    BalancingPolicy policy = BalancingPolicy::roundRobin;  ///< How to pick.
    int choices = 2;  ///< The size of a random sample, up to 100.
    Duration decay = std::chrono::seconds(10);  ///< Peak EWMA's time constant.
    int virtualNodes = 160;  ///< Per unit of weight, up to 10,000.
    double bound = 1.25;     ///< A server's limit in fair shares, from 1 to 10.
    int tableSize = 65537;   ///< For Maglev: a prime up to 1,000,003.
};

/// The server that was picked for a request. A structured binding has three
/// names: `auto [index, server, started] = pick`.
struct Pick {
    /// Tells a request from others with the same server and time.
    class Ticket {
        friend class LoadBalancer;
        const void* issuer_ = nullptr;
        std::uint64_t number_ = 0;
    };

    std::size_t index = 0;  ///< Into LoadBalancerOptions::servers.
    std::string server;     ///< Its name.
    Timestamp started{};    ///< When it was picked.
    Ticket ticket = {};     ///< Without it, finish() cannot detect a repeat.

    /// \cond
    template <std::size_t Index>
    auto& get() & {
        return std::get<Index>(std::tie(index, server, started));
    }
    template <std::size_t Index>
    const auto& get() const& {
        return std::get<Index>(std::tie(index, server, started));
    }
    template <std::size_t Index>
    auto&& get() && {
        return std::move(get<Index>());
    }
    /// \endcond
};

/// Picks a server for each request. The caller sends the request, and decides
/// which servers are healthy. The pool is fixed, so list spare servers from
/// the start and mark them unavailable. Do the same for a server that fails
/// quickly, or the policies that favor idle or fast servers will flood it.
///
/// **Ownership.** It copies its options, and keeps no keys. It can be moved but
/// not copied. After a move, the source can only be assigned to or destroyed.
///
/// **Errors.** A call that fails picks and counts nothing.
///
/// **Threads.** Use it on one thread at a time, or guard it with a mutex.
///
/// **Cost.** A pick is O(servers). The first pick builds a hash policy's ring
/// or table, and Maglev rebuilds its table when availability changes.
class LoadBalancer {
public:
    /// The seed determines every random choice. Give each process its own.
    static Result<LoadBalancer> create(const LoadBalancerOptions& options,
                                       std::uint64_t seed);

    /// Picks a server, and counts the request as open there. Only the four hash
    /// policies read the key. Refused if no server is available, or if
    /// `peakEwma` or `boundedHash` already has a million open requests.
    Result<Pick> pick(Timestamp now, std::string_view key = {});
    /// Ends a request, and records its latency. Call it once for each pick,
    /// even if the request failed. Refused if the pick or a copy of it was
    /// already finished, or if another load balancer made it.
    Status finish(const Pick& request, Timestamp now);
    /// Takes a server out of the pool or puts it back. Its requests stay open.
    Status setAvailable(std::string_view server, bool isAvailable);
    /// Returns one line for each option that was set but has no effect.
    std::vector<std::string> warnings() const;

    /// \cond
    LoadBalancer(LoadBalancer&& other) noexcept;
    LoadBalancer& operator=(LoadBalancer&& other) noexcept;
    ~LoadBalancer();
    /// \endcond

private:
    struct Impl;
    explicit LoadBalancer(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep::api

/// \cond
template <>
struct std::tuple_size<lockstep::api::Pick>
    : std::integral_constant<std::size_t, 3> {};
template <std::size_t Index>
struct std::tuple_element<Index, lockstep::api::Pick>
    : std::tuple_element<Index, std::tuple<std::size_t, std::string,
                                           lockstep::api::Timestamp>> {};
/// \endcond
