// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "balance/health.h"
#include "balance/pool.h"
#include "balance/topic.h"
#include "requests/fraction.h"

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

const char* stateOf(const World& world, ServerId id) {
    if (!world.up(id)) return "crashed";
    return world.server(id).hangs ? "hangs" : "well";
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
     FactMeaning("The servers that got the requests",
                 "; the last 1,000 at most."),
     picksValue},
    {"requests", number, "", "All requests so far.", field<&World::asked>},
    {"open", list, "NUMBER", "Requests that are not answered yet.",
     [](const World& world) { return requests::numbersOf(world.requests); }},
    {"finished", number, "", "Requests that were answered.",
     field<&World::finished>},
    {"failed", number, "", "Requests that failed.", field<&World::failed>},
    {"retried", number, "",
     "How often a request went on to another server after it failed at one.",
     field<&World::retried>},
    {"rejected", number, "",
     "Requests for which there was no server or no room.",
     field<&World::rejected>},
    {"p50", time, "", "Half of the last answers took no longer than this.",
     percentile<50>},
    {"p95", time, "", "95 % of the last answers took no longer than this.",
     percentile<95>},
    {"p99", time, "", "99 % of the last answers took no longer than this.",
     percentile<99>},
    {"panic", word, "on off",
     "Whether servers that seem to be down get requests too.",
     [](const World& world) -> Value { return inPanic(world) ? "on" : "off"; }},
    {"balancer", word, "up crashed", "Whether the balancer runs.",
     [](const World& world) -> Value {
         return world.crashed ? "crashed" : "up";
     }},
};

const std::vector<DeclaredFact<World, Seen>> factsOfServer{
    {"picks.SERVER", number, "", "Requests that SERVER has got so far.",
     its<&Server::picks>},
    {"active.SERVER", number, "", "Requests that are open at SERVER.",
     its<&Server::conns>},
    {"queue.SERVER", number, "", "Requests that wait at SERVER.",
     its<&Server::waiting>},
    {"current.SERVER", number, "",
     FactMeaning("The current weight of SERVER",
                 "; smooth weighted round robin picks by it."),
     its<&Server::currentWeight>},
    {"effective.SERVER", number, "",
     "The weight of SERVER after what failures have cost it.",
     its<&Server::effectiveWeight>},
    {"weight.SERVER", number, "", "The weight of SERVER.",
     its<&Server::weight>},
    {"finished.SERVER", number, "", "Requests that SERVER answered.",
     its<&Server::finished>},
    {"failed.SERVER", number, "", "Requests that failed at SERVER.",
     its<&Server::failed>},
    {"dropped.SERVER", number, "", "Requests that SERVER had no room for.",
     its<&Server::dropped>},
    {"share.SERVER", share, "", "SERVER's share of all requests.",
     [](const World& world, const Seen& seen) -> Value {
         return requests::fraction(world.server(seen.id).picks, world.picked);
     }},
    {"health.SERVER", word, "up down failed checked-down ejected",
     "What the balancer believes about SERVER.",
     [](const World& world, const Seen& seen) -> Value {
         return healthText(world, seen.id);
     }},
    {"state.SERVER", word, "well hangs crashed", "What SERVER really does.",
     [](const World& world, const Seen& seen) -> Value {
         return stateOf(world, seen.id);
     }},
    {"fails.SERVER", number, "", "Failures that count against SERVER.",
     its<&Server::fails>},
    {"ejections.SERVER", number, "", "How often SERVER was ejected.",
     its<&Server::ejections>},
    {"speed.SERVER", number, "",
     "How many times as fast as usual SERVER works.", its<&Server::speed>},
    {"mean.SERVER", time, "",
     "How long SERVER's finished requests took on average.", meanOf},
    {"dynamic.SERVER", number, "",
     FactMeaning("SERVER's weight as its last three answers give it",
                 ". The fastest server has 100."),
     [](const World& world, const Seen& seen) -> Value {
         return dynamicWeight(world.server(seen.id).cost, seen.fastest);
     }},
    {"latency.SERVER", time, "",
     "The moving average of how long SERVER's answers take.",
     [](const World& world, const Seen& seen) -> Value {
         return Duration(world.server(seen.id).cost.average);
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

}  // namespace

FactTable<World> facts() {
    FactTable<World> facts(factsOfAll);
    facts.addOf(eachServer, factsOfServer);
    return facts;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"p50", "Latency p50", "ms", latency<50>},
        {"p95", "Latency p95", "ms", latency<95>},
        {"p99", "Latency p99", "ms", latency<99>},
        {"open", "Open requests", "requests", gauge<&World::open>},
        {"failed", "Requests failed", "requests", gauge<&World::failed>},
        {"rejected", "Requests rejected", "requests", gauge<&World::rejected>},
        {"share", "Share of picks", "%", chartedShare<&Server::picks>},
        {"weight", "Share by weight", "%", chartedShare<&Server::weight>},
        {"active", "Open requests", "requests", charted<&Server::conns>},
        {"queue", "Waiting requests", "requests", charted<&Server::waiting>},
    };
}

}  // namespace lockstep::balance
