// SPDX-License-Identifier: GPL-3.0-or-later
#include "design/bottleneck.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <limits>
#include <utility>

#include "design/load.h"

namespace lockstep::design {
namespace {

using PartSet = std::bitset<maxParts>;

constexpr std::uint64_t minBacklog = 6;
constexpr double unbounded = std::numeric_limits<double>::infinity();

double inSeconds(Duration duration) {
    return std::chrono::duration<double>(duration).count();
}

double fromPartsPerMillion(std::int64_t parts) {
    return static_cast<double>(parts) / million;
}

// The mean number of attempts, if each succeeds with this probability.
double meanAttempts(double success, std::optional<std::uint32_t> limit) {
    constexpr double endless = 1e6;
    if (success <= 0) return limit ? *limit : endless;
    return (limit ? 1 - std::pow(1 - success, *limit) : 1) / success;
}

// Rates and service times come from the settings. What depends on the state is
// measured: hit rates, retries, and how traffic divides among servers.
class LoadModel {
public:
    struct Utilization {
        double held = 0;     // includes the time that workers wait for calls
        double working = 0;  // leaves that time out

        // A caller is held a little longer than its callee works, so it must
        // be clearly worse to be the one that limits them both.
        double rank() const {
            constexpr double blockedWeight = 0.8;
            return std::max(working, blockedWeight * held);
        }
    };

    explicit LoadModel(const World& world)
        : world_(world),
          since_(std::max(world.now() - std::chrono::seconds(2),
                          world.lastFault.value_or(Time::min()))) {}

    // Of the part as a whole, or of a server that clearly gets more than its
    // share, such as a hot shard.
    Utilization utilizationOf(PartIndex index) {
        const Part& part = world_.parts[index];
        if (isDown(part)) return utilizationWhileDown(index);
        const double demand = demandOn(index);
        const double calls = costOfCalls(index).seconds;
        const Shares shares = sharesOf(part);
        Utilization capacity;
        Utilization worst;
        double running = 0;
        for (std::size_t i = 0; i < part.servers.size(); ++i) {
            if (!world_.isUp(part.servers[i])) continue;
            const double own = serviceTime(part, part.servers[i]);
            const double perWorker =
                demand * shares.atLeast(i) / part.settings.workers;
            worst.held = std::max(worst.held, perWorker * (own + calls));
            worst.working = std::max(worst.working, perWorker * own);
            capacity.held += part.settings.workers / (own + calls);
            capacity.working += part.settings.workers / own;
            running += shares.of(i);
        }
        return {std::max(worst.held, demand * running / capacity.held),
                std::max(worst.working, demand * running / capacity.working)};
    }

    // Those that are about as loaded as the busiest.
    std::bitset<maxServersPerPart> busiestServers(PartIndex index) {
        constexpr double similar = 0.5;
        const Part& part = world_.parts[index];
        const Shares shares = sharesOf(part);
        const double calls = costOfCalls(index).seconds;
        std::array<double, maxServersPerPart> loads{};
        for (std::size_t i = 0; i < part.servers.size(); ++i)
            if (const Server& one = part.servers[i]; world_.isUp(one))
                loads[i] = shares.of(i) * (serviceTime(part, one) + calls);
        const double most = *std::max_element(loads.begin(), loads.end());
        std::bitset<maxServersPerPart> busiest;
        for (std::size_t i = 0; i < part.servers.size(); ++i)
            busiest[i] = loads[i] > similar * most ||
                         part.servers[i].line.waiting >= minBacklog;
        return busiest;
    }

    // Whether messages wait for this part in a queue.
    bool consumesBacklog(PartIndex index) const {
        const auto feeds = [&](const Arrow& arrow) {
            return arrow.to == index &&
                   world_.parts[arrow.from].messages.waiting > 0;
        };
        return std::any_of(world_.arrows.begin(), world_.arrows.end(), feeds);
    }

    bool isDown(const Part& part) const {
        return !part.servers.empty() &&
               std::none_of(
                   part.servers.begin(), part.servers.end(),
                   [&](const Server& one) { return world_.isUp(one); });
    }

private:
    // Of a request or call that waits nowhere.
    struct Cost {
        double seconds = 0;
        double success = 1;
    };

    // How a part's recent requests divided among its servers.
    struct Shares {
        std::array<double, maxServersPerPart> counts{};
        double total = 0;
        double servers = 0;

        double of(std::size_t i) const {
            return total > 0 ? counts[i] / total : 1 / servers;
        }
        // Allows for chance, by two standard errors.
        double atLeast(std::size_t i) const {
            if (total == 0) return 0;
            const double error = std::sqrt(counts[i] * (1 - of(i)) + 1);
            return std::max(counts[i] - 2 * error, 0.0) / total;
        }
    };

    double recent(const TimeLog& log) const {
        return static_cast<double>(log.since(since_));
    }

    // Whether traffic is on its way to the part, even if a breaker sheds it.
    bool isAsked(PartIndex index) {
        const Part& part = world_.parts[index];
        if (part.kind == Kind::clients)
            return part.settings.arrivals.has_value();
        if (part.messages.waiting > 0) return true;
        for (ArrowIndex i = 0; i < world_.arrows.size(); ++i) {
            const Arrow& arrow = world_.arrows[i];
            if (arrow.to == index && callsPerRequest(i) > 0 &&
                (recent(arrow.attempts) > 0 || isAsked(arrow.from)))
                return true;
        }
        return false;
    }

    // Any demand is too much. Callers go around a cache, though, so every other
    // overload outranks it.
    Utilization utilizationWhileDown(PartIndex index) {
        if (!isAsked(index)) return {};
        const bool isCache = world_.parts[index].kind == Kind::cache;
        return {isCache ? std::nextafter(1.0, unbounded) : unbounded};
    }

    Shares sharesOf(const Part& part) const {
        Shares shares{.servers = static_cast<double>(part.servers.size())};
        for (std::size_t i = 0; i < part.servers.size(); ++i) {
            shares.counts[i] = recent(part.servers[i].counts.requests);
            shares.total += shares.counts[i];
        }
        return shares;
    }

    double serviceTime(const Part& part, const Server& server) const {
        const double slowdown =
            fromPartsPerMillion(part.settings.slowdown) * server.line.waiting;
        return inSeconds(std::max(part.settings.meanService(), Duration(1))) *
               world_.cluster.machine(server.id).slow * (1 + slowdown);
    }

    // Failed lookups count too. Callers that are all blocked make no lookups,
    // so the whole run stands in for the recent past.
    double missRate(const Part& cache) const {
        const TimeLog& misses = world_.arrows[cache.arrows.front()].calls;
        for (const Time start : {since_, Time::min()}) {
            std::uint64_t all = misses.since(start);
            for (const Server& server : cache.servers)
                all += server.hits.since(start);
            if (all > 0)
                return static_cast<double>(misses.since(start)) /
                       static_cast<double>(all);
        }
        return 0;
    }

    // A half-open breaker rejects all but its probe.
    static bool isOpen(const Arrow& arrow) {
        return arrow.settings.hasBreaker &&
               arrow.breaker.state != breaker::State::closed;
    }

    double attemptsPerCall(const Arrow& arrow) {
        const Part& from = world_.parts[arrow.from];
        if (from.kind == Kind::queue)
            return meanAttempts(costOfRequest(arrow.to).success,
                                from.settings.receives);
        // A call that the breaker sheds is still demand, but the retries that
        // its rejections cause are not.
        if (isOpen(arrow)) return 1;
        return std::clamp<double>(
            recent(arrow.attempts) / std::max(recent(arrow.calls), 1.0), 1,
            arrow.settings.attempts);
    }

    Cost costOfCall(const Arrow& arrow) {
        const Part& to = world_.parts[arrow.to];
        Cost cost = isOpen(arrow) ? Cost{0, 0} : costOfRequest(arrow.to);
        if (arrow.settings.timeout)
            cost.seconds =
                std::min(cost.seconds, inSeconds(*arrow.settings.timeout));
        cost.seconds *= attemptsPerCall(arrow);
        cost.success = 1 - std::pow(1 - cost.success, arrow.settings.attempts);
        if (to.kind != Kind::cache || to.arrows.empty()) return cost;
        const Cost miss = costOfCall(world_.arrows[to.arrows.front()]);
        const double misses = missRate(to);
        return {cost.seconds + misses * miss.seconds,
                1 - misses * (1 - miss.success)};
    }

    // Of the first `count` calls that a request may make after its own work.
    Cost costOfCalls(PartIndex index, std::size_t count = maxServiceArrows) {
        const Part& part = world_.parts[index];
        Cost all{0, 1 - fromPartsPerMillion(part.settings.errors)};
        if (part.kind == Kind::cache || part.kind == Kind::queue) return all;
        const double started = all.success;
        for (std::size_t i = 0; i < std::min(count, part.arrows.size()); ++i) {
            const Cost call = costOfCall(world_.arrows[part.arrows[i]]);
            all.seconds = part.settings.calls == CallOrder::parallel
                              ? std::max(all.seconds, started * call.seconds)
                              : all.seconds + all.success * call.seconds;
            all.success *= call.success;
        }
        return all;
    }

    Cost costOfRequest(PartIndex index) {
        if (costs_[index]) return *costs_[index];
        const Part& part = world_.parts[index];
        const Cost calls = costOfCalls(index);
        const Shares shares = sharesOf(part);
        Cost mean = part.servers.empty() ? calls : Cost{0, 0};
        for (std::size_t i = 0; i < part.servers.size(); ++i) {
            const Server& server = part.servers[i];
            if (!world_.isUp(server)) continue;
            mean.seconds +=
                shares.of(i) * (serviceTime(part, server) + calls.seconds);
            mean.success += shares.of(i) * calls.success;
        }
        mean.success = std::min(mean.success, 1.0);
        return costs_[index].emplace(mean);
    }

    // The share of its caller's requests that follow an arrow.
    double callsPerRequest(ArrowIndex index) {
        const PartIndex from = world_.arrows[index].from;
        const Part& part = world_.parts[from];
        if (part.kind == Kind::cache) return isDown(part) ? 1 : missRate(part);
        if (isDown(part)) return 0;
        std::size_t earlier = 0;
        while (part.settings.calls == CallOrder::sequential &&
               part.arrows[earlier] != index)
            ++earlier;
        return costOfCalls(from, earlier).success;
    }

    // In requests per second, including retries.
    double demandOn(PartIndex index) {
        if (demands_[index]) return *demands_[index];
        const Part& part = world_.parts[index];
        // Idle clients get the lowest rate, which still ranks the parts that
        // their burst passes through.
        if (part.kind == Kind::clients)
            return fromPartsPerMillion(part.settings.arrivals.value_or(1));
        double demand = 0;
        for (ArrowIndex i = 0; i < world_.arrows.size(); ++i) {
            const Arrow& arrow = world_.arrows[i];
            if (arrow.to != index) continue;
            const auto copies = static_cast<double>(
                arrow.settings.fansOut ? part.servers.size() : 1);
            demand += demandOn(arrow.from) * callsPerRequest(i) *
                      attemptsPerCall(arrow) * copies;
        }
        return demands_[index].emplace(demand);
    }

    const World& world_;
    Time since_;  // measurements from before a fault are out of date
    std::array<std::optional<Cost>, maxParts> costs_;
    std::array<std::optional<double>, maxParts> demands_;
};

// The part, and those that can make its requests wait. A queue answers at once,
// so its callers never wait for what is behind it.
void addDependencies(const World& world, PartIndex index, PartSet& parts) {
    if (parts[index]) return;
    parts.set(index);
    if (world.parts[index].kind == Kind::queue) return;
    for (const ArrowIndex arrow : world.parts[index].arrows)
        addDependencies(world, world.arrows[arrow].to, parts);
}

PartSet suspectsFor(const World& world, PartIndex backlog) {
    const Part& part = world.parts[backlog];
    PartSet parts;
    if (part.kind == Kind::cache) return parts.set(backlog);
    const bool hasConsumer = part.kind == Kind::queue && !part.arrows.empty();
    addDependencies(
        world, hasConsumer ? world.arrows[part.arrows.front()].to : backlog,
        parts);
    return parts;
}

// A full queue turns its backlog into rejections.
std::uint64_t waitingOrRejected(const World& world, PartIndex part) {
    return waitingAt(world, {part}) + world.parts[part].counts.dropped +
           sumOverServers(world, {part}, [](const Server& server) {
               return server.counts.dropped;
           });
}

// A circuit breaker or an outage turns requests away before they can wait. An
// outage counts once it has lasted longer than the second that rates cover.
bool isCutOff(const World& world, const LoadModel& model, PartIndex part) {
    const bool isNewFault = world.lastFault && world.now() - *world.lastFault <=
                                                   std::chrono::seconds(1);
    if (model.isDown(world.parts[part]) && !isNewFault) return true;
    const auto hasTripped = [&](const Arrow& arrow) {
        return arrow.to == part && arrow.settings.hasBreaker &&
               arrow.breaker.period > 0;
    };
    return std::any_of(world.arrows.begin(), world.arrows.end(), hasTripped);
}

// At a utilization u below 1, a random queue has n or more requests for about
// u^n of the time.
bool isBeyondChance(std::uint64_t waiting, double utilization) {
    constexpr double rare = 0.001;
    return waiting >= minBacklog &&
           std::pow(utilization, static_cast<double>(waiting)) < rare;
}

struct Suspect {
    PartIndex part = 0;
    LoadModel::Utilization utilization;

    bool isOverloaded() const { return utilization.held > 1; }
    bool isWorseThan(const std::optional<Suspect>& other) const {
        return !other ||
               std::pair(isOverloaded(), utilization.rank()) >
                   std::pair(other->isOverloaded(), other->utilization.rank());
    }
};

std::optional<Suspect> causeOfBacklog(const World& world, LoadModel& model,
                                      PartIndex backlog) {
    const PartSet suspects = suspectsFor(world, backlog);
    std::optional<Suspect> worst;
    for (PartIndex part = 0; part < world.parts.size(); ++part) {
        if (!suspects[part] || world.parts[part].servers.empty()) continue;
        const Suspect suspect{part, model.utilizationOf(part)};
        const bool isSaturated =
            waitingAt(world, {part}) > 0 || model.consumesBacklog(part);
        if ((suspect.isOverloaded() || isSaturated) &&
            suspect.isWorseThan(worst))
            worst = suspect;
    }
    const bool isChance =
        worst && !worst->isOverloaded() &&
        !isBeyondChance(waitingAt(world, {backlog}), worst->utilization.held);
    return isChance ? std::nullopt : worst;
}

}  // namespace

std::optional<Bottleneck> findBottleneck(const World& world) {
    LoadModel model(world);
    std::optional<Suspect> worst;
    for (PartIndex part = 0; part < world.parts.size(); ++part) {
        if (waitingOrRejected(world, part) < minBacklog &&
            !isCutOff(world, model, part))
            continue;
        const auto cause = causeOfBacklog(world, model, part);
        if (cause && cause->isWorseThan(worst)) worst = cause;
    }
    if (!worst) return std::nullopt;
    return Bottleneck{worst->part, model.busiestServers(worst->part)};
}

}  // namespace lockstep::design
