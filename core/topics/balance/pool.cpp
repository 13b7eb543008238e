// SPDX-License-Identifier: GPL-3.0-or-later
#include "balance/pool.h"

#include <array>
#include <numeric>

#include "base/text.h"

namespace lockstep::balance {
namespace {

// Of a thousand candidates only the first few are named.
constexpr std::size_t mostNoted = 12;

constexpr auto firstServers = [] {
    std::array<std::uint16_t, 1000> indexes{};
    std::iota(indexes.begin(), indexes.end(), std::uint16_t{0});
    return indexes;
}();

}  // namespace

// As in nginx (ngx_http_upstream_get_round_robin_peer), a request also goes to
// a backup once every available primary has failed it.
bool Pool::needsBackups() const {
    if (allInPool_ && tried_.servers.empty()) return false;
    if (runsOnBackups(world_)) return true;
    for (std::uint16_t i = 0; i < size(); ++i) {
        if (!world_.servers[i].backup && !tried_.has({i}) &&
            balance::usable(world_, {i}, panics_))
            return false;
    }
    return true;
}

Candidates Pool::usable() const {
    Candidates all;
    if (allInPool_ && tried_.servers.empty() && size() <= firstServers.size()) {
        all.assign(firstServers.data(), firstServers.data() + size());
        return all;
    }
    for (std::uint16_t i = 0; i < size(); ++i) {
        if (usable(i)) all.push_back(i);
    }
    return all;
}

std::optional<std::uint16_t> Pool::nextInTurn(
    FunctionRef<bool(std::uint16_t)> takes) const {
    std::uint16_t at = turn().last.value_or(size() - 1);
    for (bool any = true; any;) {
        any = false;
        for (std::uint16_t seen = 0; seen < size(); ++seen) {
            at = at + 1 < size() ? at + 1 : 0;
            if (!usable(at)) continue;
            if (takes(at)) return at;
            any = true;
        }
    }
    return std::nullopt;
}

std::int64_t Pool::dueInTurn(std::uint16_t i, std::int64_t weight) {
    const std::int64_t part = warmth(i);
    if (part == 1000) return weight;
    std::int64_t& saved = world_.servers[i].saved;
    saved += weight * part;
    const std::int64_t due = saved / 1000;
    saved %= 1000;
    return due;
}

std::size_t Pool::draw(const Candidates& servers, std::size_t first) {
    if (!warmsUp_) return first + random().below(servers.size() - first);
    std::uint64_t total = 0;
    for (std::size_t i = first; i < servers.size(); ++i)
        total += static_cast<std::uint64_t>(warmth(servers[i]));
    auto lot = static_cast<std::int64_t>(random().below(total));
    std::size_t at = first;
    while ((lot -= warmth(servers[at])) >= 0)
        ++at;
    return at;
}

void Pool::noteConns() {
    if (!telling_) return;
    for (std::uint16_t i = 0; i < size(); ++i) {
        if (usable(i)) noteLoad(i, std::to_string(conns(i)), conns(i));
    }
}

void Pool::noteLoad(std::uint16_t i, const std::string& load,
                    std::optional<std::int64_t> value) {
    if (!telling_) return;
    const std::int64_t part = warmth(i);
    const std::string suffix =
        part == 1000 ? "" : " at " + std::to_string(part / 10) + "%";
    noted_.push_back({i, load + suffix, value, part});
}

std::string Pool::publishScores(ServerId winner) {
    std::vector<std::string> named;
    for (std::size_t i = 0; i < noted_.size(); ++i) {
        const Score& score = noted_[i];
        if (i < mostNoted || score.server == winner.index)
            named.push_back(world_.setup->name({score.server}) + " = " +
                            score.text);
    }
    if (named.size() < noted_.size()) named.emplace_back("and so on");
    world_.scores = {
        std::make_shared<const std::vector<Score>>(std::exchange(noted_, {}))};
    return text::join(named, ", ");
}

Pick pickBy(Policy policy, Pool& pool) {
    switch (policy) {
        case Policy::random: return pickRandom(pool);
        case Policy::roundRobin: return pickRoundRobin(pool);
        case Policy::weightedRoundRobin: return pickWeightedRoundRobin(pool);
        case Policy::smoothWeightedRoundRobin:
            return pickSmoothWeightedRoundRobin(pool);
        case Policy::dynamicWeightedRoundRobin:
            return pickDynamicWeightedRoundRobin(pool);
        case Policy::leastConnections: return pickLeastConnections(pool);
        case Policy::weightedLeastConnections:
            return pickWeightedLeastConnections(pool);
        case Policy::twoChoices: return pickTwoChoices(pool);
        case Policy::ewma: return pickEwma(pool);
        case Policy::sourceHash: return pickSourceHash(pool);
        case Policy::ringHash: return pickRingHash(pool);
        case Policy::boundedHash: return pickBoundedHash(pool);
        case Policy::maglev: return pickMaglev(pool);
    }
    return std::nullopt;
}

}  // namespace lockstep::balance
