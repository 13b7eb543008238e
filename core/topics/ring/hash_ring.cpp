// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/hash_ring.h"

#include <bit>
#include <cmath>
#include <iterator>

namespace lockstep::ring {
namespace {

// [ketama]
// Follows update_continuum in libmemcached's hosts.cc. A server's share of the
// total weight determines how many times its name is hashed (40 on average),
// and each MD5 digest yields four points. The arithmetic uses float, like the
// original, because the rounding affects the result.
std::uint64_t ketamaPointCount(std::uint32_t weight, std::uint64_t totalWeight,
                               std::size_t servers) {
    const float part =
        static_cast<float>(weight) / static_cast<float>(totalWeight);
    const float hashes =
        part * 160 / 4 * static_cast<float>(servers) + 0.0000000001F;
    return static_cast<std::uint64_t>(std::floor(hashes)) * 4;
}

void addKetamaPoints(std::string_view name, ServerIndex server,
                     std::uint64_t count, std::vector<Point>& points) {
    // libmemcached leaves memcached's default port out of the hashed name.
    constexpr std::string_view defaultPort = ":11211";
    if (name.ends_with(defaultPort)) name.remove_suffix(defaultPort.size());
    std::uint32_t number = 0;
    for (std::uint64_t i = 0; number < count; ++i) {
        const std::string text = std::string(name) + '-' + std::to_string(i);
        for (const std::uint32_t word : md5Words(text)) {
            if (number == count) break;
            points.push_back(
                {positionOf(word, HashKind::md5Ketama), number++, server});
        }
    }
}
// [ketama]

// [nginx]
// Follows ngx_http_upstream_update_chash in nginx. Each point is the CRC-32 of
// the host, a zero byte, the port, and the four bytes of the previous point.
std::uint32_t nginxBase(std::string_view name) {
    std::string_view host = name;
    std::string_view port;
    if (name.substr(0, 5) == "unix:") {
        host.remove_prefix(5);
    } else {
        const std::size_t colon = name.find_last_not_of("0123456789");
        if (colon != std::string_view::npos && name[colon] == ':') {
            host = name.substr(0, colon);
            port = name.substr(colon + 1);
        }
    }
    const std::string_view zero("\0", 1);
    return crc32(port, crc32(zero, crc32(host)));
}

void addNginxPoints(std::string_view name, ServerIndex server,
                    std::uint64_t count, std::vector<Point>& points) {
    const std::uint32_t base = nginxBase(name);
    std::uint32_t previous = 0;
    for (std::uint32_t number = 0; number < count; ++number) {
        char bytes[4];
        for (int i = 0; i < 4; ++i) {
            bytes[i] = static_cast<char>(previous >> 8 * i & 0xffU);
        }
        previous = crc32(std::string_view(bytes, 4), base);
        points.push_back(
            {positionOf(previous, HashKind::crc32), number, server});
    }
}
// [nginx]

// Point 0 of server 17 is at 17, the next ones at 34, 51, 68, 85 and 2.
void addMultiples(std::uint32_t ringSize, std::string_view name,
                  ServerIndex server, std::uint64_t count,
                  std::vector<Point>& points) {
    const std::uint64_t first = numberIn(name);
    for (std::uint32_t number = 0; number < count; ++number) {
        const Position position =
            positionOf(first * (number + 1), HashKind::number, ringSize);
        points.push_back({position, number, server});
    }
}

// [virtual-nodes]
// Each server has many points, so that its arcs add up to roughly its fair
// share (Karger et al., 1997). Point i is at the hash of name_i.
void addNumberedPoints(const PointRule& rule, std::string_view name,
                       ServerIndex server, std::uint64_t count,
                       std::vector<Point>& points) {
    const std::string stem = std::string(name) + '_';
    for (std::uint32_t number = 0; number < count; ++number) {
        const std::string text = stem + std::to_string(number);
        const std::uint64_t hash = rule.hash == HashKind::xxhash64
                                       ? xxHash64(text, rule.seed)
                                       : hashOfKey(text, rule.hash);
        points.push_back({positionOf(hash, rule.hash), number, server});
    }
}
// [virtual-nodes]

void addServerPoints(const PointRule& rule, const Server& server,
                     std::size_t index, std::uint64_t count,
                     std::vector<Point>& points) {
    const std::size_t first = points.size();
    addPoints(rule, server.name, static_cast<ServerIndex>(index), count,
              points);
    for (const PointLayout::Pin& pin : server.layout.pins) {
        if (pin.number < count)
            points[first + pin.number].position = pin.position;
    }
}

// [collisions]
// Orders points by position. If several points collide, the server whose name
// sorts first wins, so the result does not depend on the order of joining.
class InOrder {
public:
    explicit InOrder(const std::vector<Server>& servers) : servers_(servers) {}

    bool operator()(const Point& a, const Point& b) const {
        if (a.position != b.position) return a.position < b.position;
        if (a.server == b.server) return a.number < b.number;
        return servers_[a.server].name < servers_[b.server].name;
    }

private:
    const std::vector<Server>& servers_;
};
// [collisions]

// One ring on the walk around both.
class Walker {
public:
    explicit Walker(const HashRing& ring) : points_(ring.points()) {}

    bool ended() const { return at_ == points_.size(); }
    Position position() const {
        return ended() ? UINT64_MAX : points_[at_].position;
    }
    // Who owns what lies up to position(), past the last point the first.
    ServerIndex owner() const {
        if (points_.empty()) return noServer;
        return points_[ended() ? 0 : at_].server;
    }
    void pass(Position position) {
        while (!ended() && points_[at_].position <= position)
            ++at_;
    }

private:
    const std::vector<Point>& points_;
    std::size_t at_ = 0;
};

}  // namespace

std::uint64_t pointCount(const PointRule& rule, std::uint32_t weight,
                         std::uint64_t totalWeight, std::size_t servers) {
    if (rule.one) return 1;
    switch (rule.hash) {
        case HashKind::md5Ketama:
            return ketamaPointCount(weight, totalWeight, servers);
        case HashKind::crc32: return std::uint64_t{weight} * 160;
        case HashKind::xxhash64:
        case HashKind::javaHashcode:
        case HashKind::number: break;
    }
    return std::uint64_t{weight} * rule.virtualNodes;
}

std::uint64_t pointCount(const PointRule& rule, const Server& server,
                         std::uint64_t totalWeight, std::size_t servers) {
    if (server.layout.isComplete && !rule.one) return server.layout.pins.size();
    return pointCount(rule, server.weight, totalWeight, servers);
}

void PointLayout::pin(std::uint32_t number, Position position) {
    auto at = std::partition_point(
        pins.begin(), pins.end(),
        [&](const Pin& one) { return one.number < number; });
    if (at == pins.end() || at->number != number)
        at = pins.insert(at, Pin{number});
    at->position = position;
}

bool keepsOthersPoints(const PointRule& rule,
                       const std::vector<Server>& servers, std::size_t place) {
    if (rule.hash != HashKind::md5Ketama || rule.one) return true;
    const std::uint64_t total = weightOf(servers);
    const std::uint64_t others = total - servers[place].weight;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const std::uint32_t weight = servers[i].weight;
        const bool same =
            i == place || servers[i].layout.isComplete ||
            pointCount(rule, weight, total, servers.size()) ==
                pointCount(rule, weight, others, servers.size() - 1);
        if (!same) return false;
    }
    return true;
}

void addPoints(const PointRule& rule, std::string_view name, ServerIndex server,
               std::uint64_t count, std::vector<Point>& points) {
    switch (rule.hash) {
        case HashKind::md5Ketama:
            addKetamaPoints(name, server, count, points);
            return;
        case HashKind::crc32:
            addNginxPoints(name, server, count, points);
            return;
        case HashKind::number:
            addMultiples(rule.ringSize, name, server, count, points);
            return;
        case HashKind::xxhash64:
        case HashKind::javaHashcode: break;
    }
    addNumberedPoints(rule, name, server, count, points);
}

// [build-ring]
HashRing::HashRing(const std::vector<Server>& servers, const PointRule& rule,
                   bool sorted)
    : sorted_(sorted) {
    const std::uint64_t total = weightOf(servers);
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const Server& server = servers[i];
        const std::uint64_t count =
            pointCount(rule, server, total, servers.size());
        addServerPoints(rule, server, i, count, points_);
    }
    if (!sorted_) return;
    std::sort(points_.begin(), points_.end(), InOrder(servers));
    index();
}
// [build-ring]

HashRing HashRing::with(const std::vector<Server>& servers,
                        const PointRule& rule) const {
    std::vector<Point> added;
    const Server& newcomer = servers.back();
    addServerPoints(
        rule, newcomer, servers.size() - 1,
        pointCount(rule, newcomer, weightOf(servers), servers.size()), added);
    const InOrder inOrder(servers);
    std::sort(added.begin(), added.end(), inOrder);
    HashRing ring;
    ring.points_.reserve(points_.size() + added.size());
    std::merge(points_.begin(), points_.end(), added.begin(), added.end(),
               std::back_inserter(ring.points_), inOrder);
    ring.index();
    return ring;
}

HashRing HashRing::without(ServerIndex leaver) const {
    HashRing ring;
    ring.points_.reserve(points_.size());
    for (Point point : points_) {
        if (point.server == leaver) continue;
        if (point.server > leaver) --point.server;
        ring.points_.push_back(point);
    }
    ring.index();
    return ring;
}

void HashRing::index() {
    const auto bits = std::bit_width(std::max<std::size_t>(points_.size(), 2));
    shift_ = 64 - static_cast<int>(bits);
    first_.assign((std::size_t{1} << bits) + 1, 0);
    std::size_t at = 0;
    for (std::size_t part = 0; part < first_.size(); ++part) {
        while (at < points_.size() && points_[at].position >> shift_ < part)
            ++at;
        first_[part] = static_cast<std::uint32_t>(at);
    }
    shortcuts_.resize(empty() ? 0 : first_.size() - 1);
    for (std::size_t part = 0; part < shortcuts_.size(); ++part)
        shortcuts_[part] = shortcutOf(part);
}

HashRing::Shortcut HashRing::shortcutOf(std::size_t part) const {
    Shortcut arcs{};
    for (std::size_t arc = 0; arc < arcs.ends.size(); ++arc) {
        const std::size_t at = first_[part] + arc;
        const Point& point = points_[at < size() ? at : 0];
        const bool endsHere = at < first_[part + 1];
        arcs.ends[arc] = endsHere ? placeInPart(point.position) : UINT16_MAX;
        arcs.owners[arc] = point.server;
    }
    return arcs;
}

// The same halving of the list as on a sorted ring. It looks at whatever
// stands in the middle and goes on as if all before it were lower.
std::size_t HashRing::findUnsorted(Position key) const {
    std::size_t low = 0;
    std::size_t high = points_.size();
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        if (points_[middle].position < key) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low == points_.size() ? 0 : low;
}

// [replicas]
std::vector<ServerIndex> HashRing::walk(Position key, std::size_t count) const {
    std::vector<ServerIndex> found;
    if (empty()) return found;
    std::size_t at = find(key);
    for (std::size_t steps = 0; steps < size() && found.size() < count;
         ++steps) {
        const ServerIndex server = points_[at].server;
        if (std::find(found.begin(), found.end(), server) == found.end()) {
            found.push_back(server);
        }
        at = at + 1 == size() ? 0 : at + 1;
    }
    return found;
}
// [replicas]

std::vector<double> HashRing::arcs(std::size_t servers) const {
    std::vector<double> parts(servers, 0.0);
    if (empty()) return parts;
    std::vector<Point> inOrder = points_;
    if (!sorted_) {
        std::stable_sort(inOrder.begin(), inOrder.end(),
                         [](const Point& a, const Point& b) {
                             return a.position < b.position;
                         });
    }
    const double circle = 18446744073709551616.0;
    Position before = inOrder.back().position;
    for (const Point& point : inOrder) {
        parts[point.server] +=
            static_cast<double>(point.position - before) / circle;
        before = point.position;
    }
    if (inOrder.front().position == inOrder.back().position) {
        parts[inOrder.front().server] = 1.0;
    }
    return parts;
}

// [moved-arcs]
std::vector<MovedArc> movedArcs(const HashRing& before, const HashRing& after,
                                const std::vector<ServerIndex>& nowAt) {
    std::vector<MovedArc> arcs;
    Walker old(before);
    Walker fresh(after);
    for (Position from = 0;;) {
        const Position to = std::min(old.position(), fresh.position());
        const ServerIndex was = old.owner();
        const ServerIndex now = fresh.owner();
        const ServerIndex stays = was == noServer ? noServer : nowAt[was];
        const bool moves =
            stays != now || (was == noServer) != (now == noServer);
        if (moves && !arcs.empty() && arcs.back().to + 1 == from &&
            arcs.back().was == was && arcs.back().now == now) {
            arcs.back().to = to;
        } else if (moves) {
            arcs.push_back({from, to, was, now});
        }
        if (to == UINT64_MAX) return arcs;
        old.pass(to);
        fresh.pass(to);
        from = to + 1;
    }
}
// [moved-arcs]

}  // namespace lockstep::ring
