// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "balance/health.h"
#include "balance/pool.h"
#include "balance/start.h"
#include "balance/topic.h"
#include "requests/fraction.h"
#include "requests/overall_facts.h"

namespace lockstep::balance {
namespace {

// Charts of each server are readable for so many.
constexpr std::size_t mostCharted = 32;

template <int percent>
Value percentile(const World& world) {
    const auto time = world.latencies.percentile(percent);
    return time ? Value(*time) : Value();
}

// `run --json` reads this after every step, so it avoids per-pick appends.
Value picksValue(const World& world) {
    const std::size_t kept = world.picks.size();
    if (kept == 0) return {};
    std::vector<std::string_view> names;
    std::size_t longest = 0;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        names.emplace_back(world.setup->name({i}));
        longest = std::max(longest, names.back().size());
    }
    std::string text(kept * (longest + 1), ' ');
    char* end = text.data();
    std::size_t at = (world.picked - kept) % picksKept;
    for (std::size_t i = 0; i < kept; ++i) {
        for (const char letter : names[world.picks[at]])
            *end++ = letter;
        ++end;
        if (++at == picksKept) at = 0;
    }
    text.resize(static_cast<std::size_t>(end - text.data()) - 1);
    return text;
}

// A server, and what it is compared with.
struct Seen {
    ServerId id;
    std::int64_t fastest = 0;  // the least mean of all servers
};

template <auto Field>
Value its(const World& world, const Seen& seen) {
    return world.server(seen.id).*Field;
}

Value meanOf(const World& world, const Seen& seen) {
    const Server& server = world.server(seen.id);
    if (server.finished == 0) return {};
    return Duration(server.took.count() /
                    static_cast<std::int64_t>(server.finished));
}

void eachServer(const World& world, const Glob& glob,
                FunctionRef<void(const FactNames&, const Seen&)> visit) {
    const std::int64_t fastest = fastestMean(world);
    const auto asked = glob.exactPart(1);
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        const std::string& name = world.setup->name({i});
        if (!asked.empty() && asked != name) continue;
        visit({quotedPart(name)}, {{i}, fastest});
    }
}

using enum FactKind;

const std::vector<DeclaredFact<World>> factsOfAll{
    {"picks", list, "SERVER",
     FactMeaning("The servers picked so far, in order",
                 " (at most the last 1,000)."),
     picksValue},
    {"requests", number, "", "The number of requests that have arrived.",
     field<&World::asked>},
    {"open", list, "NUMBER", "The requests that are still open.",
     [](const World& world) { return requests::numbersOf(world.requests); }},
    {"finished", number, "", "The number of requests that succeeded.",
     field<&World::finished>},
    {"failed", number, "", "The number of requests that failed.",
     field<&World::failed>},
    {"retried", number, "", "The number of retries on another server.",
     field<&World::retried>},
    {"rejected", number, "",
     "The number of requests rejected because no server was available or a "
     "queue was full.",
     field<&World::rejected>},
    {"p50", time, "", "The median latency, from a histogram.", percentile<50>},
    {"p95", time, "", "The 95th percentile latency, from a histogram.",
     percentile<95>},
    {"p99", time, "", "The 99th percentile latency, from a histogram.",
     percentile<99>},
    {"panic", word, "on off",
     "Whether the load balancer is in panic mode, in which it also uses "
     "unhealthy servers.",
     [](const World& world) -> Value { return inPanic(world) ? "on" : "off"; }},
    {"balancer", word, "up crashed", "Whether the load balancer is running.",
     [](const World& world) -> Value {
         return world.crashed ? "crashed" : "up";
     }},
};

const std::vector<DeclaredFact<World, Seen>> factsOfServer{
    {"picks.SERVER", number, "", "The number of requests sent to SERVER.",
     its<&Server::picks>},
    {"active.SERVER", number, "", "The number of open requests at SERVER.",
     its<&Server::conns>},
    {"queue.SERVER", number, "", "The number of requests waiting at SERVER.",
     its<&Server::waiting>},
    {"current.SERVER", number, "",
     FactMeaning("SERVER's score in smooth weighted round robin",
                 ". nginx calls this the current weight."),
     its<&Server::currentWeight>},
    {"effective.SERVER", number, "",
     "SERVER's weight after any reduction for recent failures.",
     its<&Server::effectiveWeight>},
    {"weight.SERVER", number, "", "The weight of SERVER.",
     its<&Server::weight>},
    {"finished.SERVER", number, "",
     "The number of requests that succeeded at SERVER.",
     its<&Server::finished>},
    {"failed.SERVER", number, "",
     "The number of requests that failed at SERVER.", its<&Server::failed>},
    {"dropped.SERVER", number, "",
     "The number of requests dropped because SERVER's queue was full.",
     its<&Server::dropped>},
    {"share.SERVER", share, "", "SERVER's share of all requests.",
     [](const World& world, const Seen& seen) -> Value {
         return requests::fraction(world.server(seen.id).picks, world.picked);
     }},
    {"health.SERVER", word, "up down failed checked-down ejected",
     "SERVER's health according to the load balancer.",
     [](const World& world, const Seen& seen) -> Value {
         return healthText(world, seen.id);
     }},
    {"state.SERVER", word, "well hangs crashed", "SERVER's actual state.",
     [](const World& world, const Seen& seen) -> Value {
         return conditionText(world, seen.id);
     }},
    {"fails.SERVER", number, "",
     "The number of failures counted toward marking SERVER down.",
     its<&Server::fails>},
    {"ejections.SERVER", number, "",
     "The number of times SERVER has been ejected.", its<&Server::ejections>},
    {"speed.SERVER", number, "",
     "SERVER's speed, as a multiple of the default.", its<&Server::speed>},
    {"mean.SERVER", time, "",
     "The mean latency of successful requests at SERVER.", meanOf},
    {"dynamic.SERVER", number, "",
     FactMeaning(
         "SERVER's dynamic weight, based on its last three response times",
         ". The fastest server has weight 100."),
     [](const World& world, const Seen& seen) -> Value {
         return dynamicWeight(world.server(seen.id).cost, seen.fastest);
     }},
    {"latency.SERVER", time, "",
     "The moving average (Peak EWMA) of SERVER's latency.",
     [](const World& world, const Seen& seen) -> Value {
         return Duration(world.server(seen.id).cost.average);
     }},
    {"backup.SERVER", word, "yes no", "Whether SERVER is a backup server.",
     [](const World& world, const Seen& seen) -> Value {
         return world.server(seen.id).backup ? "yes" : "no";
     }},
};

template <int percent>
std::optional<double> latency(const World& world) {
    const auto time = world.latencies.percentile(percent);
    return time ? static_cast<double>(time->count()) / 1000.0 : 0.0;
}

// A number of each server, while they are few enough for a chart.
template <auto Field>
std::optional<double> charted(const World& world, ServerId id) {
    if (world.servers.size() > mostCharted) return {};
    return static_cast<double>(world.server(id).*Field);
}

// The part of all that a server has, in percent.
template <auto Field>
std::optional<double> chartedShare(const World& world, ServerId id) {
    const auto part = charted<Field>(world, id);
    if (!part) return {};
    double all = 0;
    for (const Server& server : world.servers)
        all += static_cast<double>(server.*Field);
    return all == 0 ? 0 : 100 * *part / all;
}

requests::Overall overallOf(const World& world) {
    return {world.latencyLog, world.asked, world.open,
            world.failed + world.rejected};
}

}  // namespace

FactTable<World> facts() {
    FactTable<World> facts(factsOfAll);
    facts.addOf(eachServer, factsOfServer);
    requests::addOverallFacts<overallOf>(facts);
    return facts;
}

void Topic::visitGauges(const World& world, const GaugeSink& sink) {
    if (world.servers.size() <= mostCharted)
        return DeclaredTopic::visitGauges(world, sink);
    const auto& all = declared().gauges;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto value =
            all[i].ofWorld ? all[i].ofWorld(world) : std::nullopt;
        if (value) sink(i, {}, *value);
    }
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"p50", "p50 latency", "ms", latency<50>},
        {"p95", "p95 latency", "ms", latency<95>},
        {"p99", "p99 latency", "ms", latency<99>},
        {"open", "Open requests", "requests", gauge<&World::open>},
        {"failed", "Failed requests", "requests", gauge<&World::failed>},
        {"rejected", "Rejected requests", "requests", gauge<&World::rejected>},
        {"share", "Share of requests", "%", chartedShare<&Server::picks>},
        {"weight", "Share of total weight", "%", chartedShare<&Server::weight>},
        {"active", "Open requests", "requests", charted<&Server::conns>},
        {"queue", "Waiting requests", "requests", charted<&Server::waiting>},
    };
}

}  // namespace lockstep::balance
