// SPDX-License-Identifier: GPL-3.0-or-later
/// \file
/// Consistent hashing and its alternatives, without a simulation.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "lockstep/result.h"

namespace lockstep::api {

/// How keys are assigned to servers.
enum class HashScheme {
    ring,    ///< The next virtual node clockwise. A lookup is O(1) on average.
    modulo,  ///< The hash mod N, in O(1). Any change moves most keys.
    jump,    ///< Jump hash, in O(log N). Only the last server can be removed.
    rendezvous,  ///< The highest score of all the servers, in O(N).
    maglev,      ///< Maglev's lookup table, in O(1).
};

/// The hash function. Only `ring` and `modulo` offer a choice.
enum class HashFunction {
    xxhash64,  ///< The fastest.
    ketama,    ///< libmemcached's weighted ketama. Name servers `HOST:PORT`.
    crc32,     ///< With the virtual nodes of nginx's `hash ... consistent`.
};

/// The members and the scheme. Only the servers are required.
struct HashRingOptions {
    /// From 1 to 2,000. `modulo` and `jump` depend on the order of the servers,
    /// and need equal weights.
    std::vector<Server> servers;
    HashScheme scheme = HashScheme::ring;        ///< See HashScheme.
    HashFunction hash = HashFunction::xxhash64;  ///< See HashFunction.
    /// Per unit of weight, for a ring with xxHash64. Up to 10,000, and 4
    /// million on the whole ring.
    int virtualNodes = 160;
    /// For Maglev: a prime from the total weight to 1,000,003.
    int tableSize = 65537;
};

/// Maps keys to servers, identically on every machine. A key is any bytes.
///
/// **Ownership.** A ring never changes, and copies share its data. The names
/// that it returns are valid as long as the ring or a copy of it exists.
///
/// **Errors.** Building a ring can fail, but a lookup cannot.
///
/// **Threads.** Any number of threads can call the const functions at once.
///
/// **Cost.** See HashScheme for lookups. Building a ring of P virtual nodes
/// takes O(P log P) time and O(P) memory. A copy is O(1).
class HashRing {
public:
    /// Builds a ring.
    static Result<HashRing> create(const HashRingOptions& options);
    /// Builds the same ring with one more server.
    Result<HashRing> withServer(const Server& server) const;
    /// Builds the same ring without a server.
    Result<HashRing> withoutServer(std::string_view name) const;

    /// Returns the name of the server that owns a key.
    std::string_view owner(std::string_view key) const;
    /// Returns up to `count` different servers for a key, its owner first.
    std::vector<std::string_view> replicas(std::string_view key,
                                           std::size_t count) const;
    /// Consistent hashing with bounded loads. Places up to a million keys in
    /// order, and returns their owners. No server gets more than `bound` (1 to
    /// 10) times its fair share, rounded up. Needs HashScheme::ring.
    Result<std::vector<std::string_view>> boundedOwners(
        const std::vector<std::string>& keys, double bound = 1.25) const;
    /// Returns the members, in the order in which they were added.
    const std::vector<Server>& servers() const;
    /// Returns no lines, because create() refuses options without an effect.
    std::vector<std::string> warnings() const;

    /// \cond
    // A move copies, so that every ring stays usable.
    HashRing(const HashRing&) = default;
    HashRing& operator=(const HashRing&) = default;
    /// \endcond

private:
    struct Impl;
    explicit HashRing(std::shared_ptr<const Impl> impl);
    std::shared_ptr<const Impl> impl_;
};

}  // namespace lockstep::api
