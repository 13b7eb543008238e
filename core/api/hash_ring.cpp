// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "api/ignored_options.h"
#include "api/validation.h"
#include "lockstep/hash_ring.h"
#include "ring/placement.h"
#include "ring/schemes.h"
#include "ring/world.h"

namespace lockstep::api {
namespace {

// Refuses the options that a scheme would silently ignore or cannot honor.
void checkScheme(const ring::Plan& plan,
                 const std::vector<ring::Server>& servers, Validator& check) {
    check.require(
        ring::keyHash(plan) == plan.points.hash,
        "this scheme always uses xxhash64; leave hash at its default");
    for (const ring::Server& server : servers)
        check.require(
            ring::weighs(plan.scheme) || server.weight == servers[0].weight,
            "this scheme has no weights; make them equal, or use a ring");
    if (plan.scheme == ring::Scheme::ring)
        check.require(ring::pointTotal(plan, servers) <= ring::mostPoints,
                      "the ring would have more than 4 million virtual nodes; "
                      "lower the weights or virtualNodes");
    const std::uint64_t total = ring::weightOf(servers);
    for (const ring::Server& server : servers)
        check.require(
            plan.scheme != ring::Scheme::ring ||
                pointCount(plan.points, server, total, servers.size()) > 0,
            "ketama would give a server no virtual nodes; raise the lowest "
            "weight");
    if (plan.scheme == ring::Scheme::maglev)
        check.require(total <= plan.tableSize,
                      "the total weight exceeds tableSize; lower the weights, "
                      "or use a larger table");
}

bool isDefaultScheme(const HashRingOptions& options) {
    return options.scheme == HashScheme::ring &&
           options.hash == HashFunction::xxhash64;
}

std::vector<std::string> unusedBy(const HashRingOptions& options) {
    using Options = HashRingOptions;
    IgnoredOptions ignored(options);
    if (!isDefaultScheme(options))
        ignored.add("virtualNodes", &Options::virtualNodes,
                    "with this scheme and hash; use HashScheme::ring and "
                    "HashFunction::xxhash64");
    if (options.scheme != HashScheme::maglev)
        ignored.add("tableSize", &Options::tableSize,
                    "with this scheme; use HashScheme::maglev");
    return ignored.lines();
}

}  // namespace

struct HashRing::Impl {
    HashRingOptions options;
    ring::Placement placement;
    bool isDefaultScheme = false;

    std::vector<std::string_view> namesOf(
        const std::vector<ring::ServerIndex>& indexes) const {
        std::vector<std::string_view> names;
        for (const ring::ServerIndex index : indexes)
            names.emplace_back(options.servers[index].name);
        return names;
    }
};

HashRing::HashRing(std::shared_ptr<const Impl> impl) : impl_(std::move(impl)) {}

Result<HashRing> HashRing::create(const HashRingOptions& options) {
    Validator check;
    check.servers(options.servers, ring::mostServers);
    check.enumerator("scheme", options.scheme, HashScheme::maglev);
    check.enumerator("hash", options.hash, HashFunction::crc32);
    check.range("virtualNodes", options.virtualNodes, 1, 10'000);
    check.tableSize(options.tableSize);
    check.refuse(unusedBy(options));
    if (check.failed()) return check.error();

    ring::Plan plan;
    plan.scheme = static_cast<ring::Scheme>(options.scheme);
    plan.points.hash = static_cast<ring::HashKind>(options.hash);
    plan.points.virtualNodes = options.virtualNodes;
    plan.tableSize = options.tableSize;
    std::vector<ring::Server> members;
    for (const Server& server : options.servers)
        members.push_back(
            {server.name, static_cast<std::uint32_t>(server.weight)});
    checkScheme(plan, members, check);
    if (check.failed()) return check.error();

    const auto noKeys = std::make_shared<ring::Keys>();
    noKeys->hash = plan.points.hash;
    return HashRing(std::make_shared<const Impl>(
        Impl{options, ring::place(plan, std::move(members), noKeys),
             isDefaultScheme(options)}));
}

Result<HashRing> HashRing::withServer(const Server& server) const {
    HashRingOptions options = impl_->options;
    options.servers.push_back(server);
    return create(options);
}

Result<HashRing> HashRing::withoutServer(std::string_view name) const {
    const auto index = indexOf(servers(), name);
    if (!index) return index.error();
    HashRingOptions options = impl_->options;
    if (options.scheme == HashScheme::jump && *index + 1 < servers().size())
        return refused("jump hashing can remove only the last server");
    options.servers.erase(options.servers.begin() + *index);
    return create(options);
}

std::string_view HashRing::owner(std::string_view key) const {
    const Impl& self = *impl_;
    // The common case is so fast that one more call would be measurable.
    const ring::ServerIndex index =
        self.isDefaultScheme ? self.placement.ring.ownerAt(ring::xxHash64(key))
                             : ring::ownerOf(self.placement, key);
    return self.options.servers[index].name;
}

std::vector<std::string_view> HashRing::replicas(std::string_view key,
                                                 std::size_t count) const {
    return impl_->namesOf(ring::replicasOf(impl_->placement, key,
                                           std::min(count, servers().size())));
}

Result<std::vector<std::string_view>> HashRing::boundedOwners(
    const std::vector<std::string>& keys, double bound) const {
    Validator check;
    check.require(impl_->options.scheme == HashScheme::ring,
                  "bounded loads need a ring; use HashScheme::ring");
    check.range("bound", bound, 1, 10);
    check.range("the number of keys", static_cast<double>(keys.size()), 0,
                ring::mostKeys);
    if (check.failed()) return check.error();

    const ring::Placement& placement = impl_->placement;
    std::vector<ring::Position> positions;
    for (const std::string& key : keys)
        positions.push_back(ring::positionOfKey(placement, key));
    return impl_->namesOf(ring::placeBounded(
        placement.ring, positions,
        ring::capacitiesOf(placement, toMillionths(bound), keys.size())));
}

const std::vector<Server>& HashRing::servers() const {
    return impl_->options.servers;
}

std::vector<std::string> HashRing::warnings() const { return {}; }

}  // namespace lockstep::api
