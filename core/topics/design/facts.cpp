// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text.h"
#include "breaker/world.h"
#include "design/bottleneck.h"
#include "design/load.h"
#include "design/topic.h"
#include "requests/fraction.h"
#include "requests/overall_facts.h"

namespace lockstep::design {
namespace {

using enum FactKind;
using requests::fraction;

// A script may name a server before it is added, so an exact name finds it.
void eachTarget(const World& world, const Glob& glob,
                FunctionRef<void(const FactNames&, const Target&)> visit) {
    const std::string_view asked = glob.exactPart(1);
    for (PartIndex index = 0; index < world.parts.size(); ++index) {
        const Part& part = world.parts[index];
        const std::string name(world.nameOf(part));
        if (!asked.empty() && !asked.starts_with(name)) continue;
        if (asked.empty() || asked == name) visit({name}, {index});
        const std::size_t count = asked.empty() || !hasServers(part.kind)
                                      ? part.servers.size()
                                      : maxServersPerPart;
        for (ServerNumber i = 0; i < count; ++i) {
            const std::string server = serverName(name, i);
            if (asked.empty() || asked == server) visit({server}, {index, i});
        }
    }
}

void eachArrow(const World& world, const Glob& /*glob*/,
               FunctionRef<void(const FactNames&, const Arrow&)> visit) {
    for (const Arrow& arrow : world.arrows) {
        visit({std::string(world.nameOf(world.parts[arrow.from])),
               std::string(world.nameOf(world.parts[arrow.to]))},
              arrow);
    }
}

std::uint64_t totalOf(const TimeLog& log) { return log.total(); }
std::uint64_t totalOf(std::uint64_t count) { return count; }

template <auto field>
Value serverTotal(const World& world, const Target& target) {
    return sumOverServers(
        world, target, [](const Server& one) { return totalOf(one.*field); });
}

template <auto field>
Value countTotal(const World& world, const Target& target) {
    return totalOf(world.parts[target.part].counts.*field) +
           sumOverServers(world, target, [](const Server& one) {
               return totalOf(one.counts.*field);
           });
}

template <std::uint64_t (*read)(const World&, Target)>
Value ofTarget(const World& world, const Target& target) {
    return read(world, target);
}

template <TimeLog Arrow::*log>
Value arrowTotal(const World& /*world*/, const Arrow& arrow) {
    return (arrow.*log).total();
}

template <TimeLog World::*log>
Value clientRate(const World& world) {
    return (world.*log).lastSecond(world.now());
}

template <bool countsRunning>
Value countServers(const World& world) {
    std::uint64_t count = 0;
    for (const Part& part : world.parts)
        for (const Server& one : part.servers)
            if (countsRunning || !world.isUp(one)) ++count;
    return count;
}

std::vector<DeclaredFact<World>> systemFacts() {
    return {
        {"goodput", number, "", "The number of client calls that succeeded.",
         [](const World& world) -> Value { return world.succeeded.total(); }},
        {"goodput.rate", number, "",
         "Client calls that succeeded in the last second.",
         clientRate<&World::succeeded>},
        {"failure.rate", number, "",
         "Client calls that failed in the last second.",
         clientRate<&World::failed>},
        {"arrival.rate", number, "",
         "Client calls that began in the last second.",
         clientRate<&World::sent>},
        {"moved.fraction", share, "",
         "The fraction of the keys that the latest remapping moved.",
         [](const World& world) {
             return fraction(world.movedKeys, world.keySettings.count);
         }},
        {"servers", number, "", "The number of servers in all parts.",
         countServers<true>},
        {"crashed", number, "", "The number of servers that are down.",
         countServers<false>},
        {"bottleneck",
         text,
         "",
         {"The bottleneck",
          ": the part that is asked for the most beyond what it can do, once "
          "requests have had to wait or been turned away."},
         [](const World& world) {
             const auto found = findBottleneck(world);
             return found ? Value(world.nameOf(world.parts[found->part]))
                          : Value();
         }}};
}

std::vector<DeclaredFact<World, Target>> currentFacts() {
    return {
        {"queue.NAME",
         number,
         "",
         {"Requests waiting at NAME", ", which is a server or a whole part."},
         ofTarget<waitingAt>},
        {"busy.NAME", number, "", "Workers of NAME that a request holds.",
         serverTotal<&Server::busy>},
        {"blocked.NAME", number, "", "Workers of NAME that wait for a call.",
         serverTotal<&Server::blocked>},
        {"abandoned.NAME", number, "",
         "Requests waiting at NAME whose callers have given up.",
         serverTotal<&Server::abandoned>},
        {"keys.NAME", number, "", "Keys that NAME holds in its cache.",
         ofTarget<cachedKeys>},
        {"load.NAME", number, "",
         "Requests that reached NAME in the last second.", ofTarget<loadOf>},
        {"capacity.NAME",
         number,
         "",
         {"Requests per second that NAME can process",
          ", if its calls take no time."},
         [](const World& world, const Target& target) {
             const auto capacity = capacityOf(world, target);
             return capacity ? Value(text::decimal(*capacity)) : Value();
         }},
        {"hit-rate.NAME", share, "", "The hit rate of NAME in the last second.",
         [](const World& world, const Target& target) {
             const Lookups lookups = lookupsInLastSecond(world, target);
             return fraction(lookups.hits, lookups.all);
         }}};
}

std::vector<DeclaredFact<World, Target>> totalFacts() {
    return {
        {"requests.NAME",
         number,
         "",
         {"Requests that reached NAME", ", including rejected ones."},
         countTotal<&Counts::requests>},
        {"finished.NAME", number, "",
         "Requests that NAME processed successfully.",
         countTotal<&Counts::finished>},
        {"dropped.NAME", number, "",
         "Requests that NAME rejected because it was full.",
         countTotal<&Counts::dropped>},
        {"wasted.NAME", number, "",
         "Responses from NAME that came after their timeout.",
         countTotal<&Counts::wasted>},
        {"hits.NAME", number, "", "Cache hits at NAME.",
         serverTotal<&Server::hits>},
        {"misses.NAME", number, "", "Cache misses at NAME.",
         serverTotal<&Server::misses>},
        {"dead.NAME", number, "", "Messages that the queue NAME gave up on.",
         countTotal<&Counts::dead>}};
}

std::vector<DeclaredFact<World, Arrow>> arrowFacts() {
    return {
        {"state.FROM.TO", word, "closed open half-open",
         "The state of the circuit breaker from FROM to TO.",
         [](const World&, const Arrow& arrow) {
             return arrow.settings.hasBreaker
                        ? Value(breaker::stateText(arrow.breaker.state))
                        : Value();
         }},
        {"calls.FROM.TO", number, "", "Calls from FROM to TO.",
         arrowTotal<&Arrow::calls>},
        {"attempts.FROM.TO",
         number,
         "",
         {"Attempts from FROM to TO",
          ", including those that the breaker rejected. An attempt that fans "
          "out counts once."},
         arrowTotal<&Arrow::attempts>},
        {"timeouts.FROM.TO", number, "",
         "Attempts from FROM to TO that timed out.",
         arrowTotal<&Arrow::timeouts>}};
}

// --- Derived facts, from which the sandbox tells its situations.

void eachPart(const World& world, const Glob& glob,
              FunctionRef<void(const FactNames&, const Target&)> visit) {
    const std::string_view asked = glob.exactPart(1);
    for (PartIndex index = 0; index < world.parts.size(); ++index) {
        const std::string_view name = world.nameOf(world.parts[index]);
        if (asked.empty() || asked == name) visit({std::string(name)}, {index});
    }
}

// Requests per second if every first attempt succeeds.
struct Demand {
    double all = 0;       // if every lookup misses
    double uncached = 0;  // if every lookup hits
};

Demand demandAt(const World& world, PartIndex index) {
    const Part& part = world.parts[index];
    if (part.kind == Kind::clients) {
        const double rate =
            static_cast<double>(part.settings.arrivals.value_or(0)) / million;
        return {rate, rate};
    }
    Demand sum;
    for (const Arrow& arrow : world.arrows) {
        if (arrow.to != index) continue;
        const Demand caller = demandAt(world, arrow.from);
        const auto copies = static_cast<double>(
            arrow.settings.fansOut ? part.servers.size() : 1);
        sum.all += copies * caller.all;
        if (world.parts[arrow.from].kind != Kind::cache)
            sum.uncached += copies * caller.uncached;
    }
    return sum;
}

Value quotient(double amount, double unit) {
    return unit > 0 ? Value(text::decimal(amount / unit, 2)) : Value();
}

Value cachedWord(const World& world, const Target& part) {
    const Demand demand = demandAt(world, part.part);
    if (demand.uncached >= demand.all) return "no";
    return demand.uncached > 0 ? "partly" : "yes";
}

Value shieldedPart(const World& world) {
    for (PartIndex part = 0; part < world.parts.size(); ++part) {
        const double capacity = capacityOf(world, {part}).value_or(0);
        const Demand demand = demandAt(world, part);
        if (demand.uncached < capacity && demand.all > capacity &&
            static_cast<double>(loadOf(world, {part})) < capacity)
            return world.nameOf(world.parts[part]);
    }
    return {};
}

Value timeSinceFault(const World& world) {
    if (!world.lastFault) return {};
    for (const Part& part : world.parts)
        for (const Server& one : part.servers)
            if (!world.isUp(one) || world.cluster.machine(one.id).slow > 1)
                return {};
    return world.now() - *world.lastFault;
}

template <auto field>
std::uint64_t sumOf(const World& world, const Target& target) {
    return sumOverServers(world, target,
                          [](const Server& one) { return one.*field; });
}

std::vector<DeclaredFact<World>> derivedSystemFacts() {
    return {
        {"success.fraction", share, "",
         "The fraction of the client calls that ended in the last second and "
         "succeeded.",
         [](const World& world) {
             const std::uint64_t good = world.succeeded.lastSecond(world.now());
             return fraction(good, good + world.failed.lastSecond(world.now()));
         }},
        {"abandoned", number, "",
         "Requests waiting anywhere whose callers have given up.",
         [](const World& world) -> Value {
             std::uint64_t count = 0;
             for (PartIndex part = 0; part < world.parts.size(); ++part)
                 count += sumOf<&Server::abandoned>(world, {part});
             return count;
         }},
        {"shielded",
         text,
         "",
         {"The part that a cache protects",
          ": it keeps up now, but could not if every lookup missed."},
         shieldedPart},
        {"since-fault",
         FactKind::time,
         "",
         {"The time since the last fault",
          " in a system that was healthy. It is none while a server is down or "
          "slow, and after a change of settings."},
         timeSinceFault}};
}

std::vector<DeclaredFact<World, Target>> derivedPartFacts() {
    return {{"kind.PART", word, "clients balancer service cache queue database",
             "The kind of PART.",
             [](const World& world, const Target& part) {
                 return Value(kindName(world.parts[part.part].kind));
             }},
            {"cached.PART", word, "no partly yes",
             "Whether PART's traffic passes a cache first.", cachedWord},
            {"demand.PART",
             number,
             "",
             {"Requests per second that the clients ask of PART",
              ", without retries or cache hits."},
             [](const World& world, const Target& part) {
                 return quotient(demandAt(world, part.part).all, 1);
             }},
            {"demand-ratio.PART", ratio, "", "PART's demand over its capacity.",
             [](const World& world, const Target& part) {
                 return quotient(demandAt(world, part.part).all,
                                 capacityOf(world, part).value_or(0));
             }},
            {"load-ratio.PART", ratio, "", "PART's load over its capacity.",
             [](const World& world, const Target& part) {
                 return quotient(static_cast<double>(loadOf(world, part)),
                                 capacityOf(world, part).value_or(0));
             }},
            {"blocked-share.PART", share, "",
             "The fraction of PART's busy workers that wait for a call.",
             [](const World& world, const Target& part) {
                 return fraction(sumOf<&Server::blocked>(world, part),
                                 sumOf<&Server::busy>(world, part));
             }},
            {"abandoned-share.PART", share, "",
             "The fraction of PART's waiting requests that are abandoned.",
             [](const World& world, const Target& part) {
                 return fraction(sumOf<&Server::abandoned>(world, part),
                                 waitingAt(world, part));
             }}};
}

std::vector<DeclaredFact<World, Target>> derivedServerFacts() {
    return {{"load-skew.NAME", ratio, "",
             "NAME's load over the mean load of its part's servers.",
             [](const World& world, const Target& one) {
                 if (one.server == noServer) return Value();
                 const std::size_t count = world.parts[one.part].servers.size();
                 return quotient(
                     static_cast<double>(loadOf(world, one) * count),
                     static_cast<double>(loadOf(world, {one.part})));
             }}};
}

std::vector<DeclaredFact<World, Arrow>> derivedArrowFacts() {
    return {{"retry-rate.FROM.TO", number, "",
             "Retries from FROM to TO in the last second.",
             [](const World& world, const Arrow& arrow) -> Value {
                 const std::uint64_t attempts =
                     arrow.attempts.lastSecond(world.now());
                 return attempts - arrow.calls.lastSecond(world.now());
             }},
            {"timeout-rate.FROM.TO", number, "",
             "Timeouts from FROM to TO in the last second.",
             [](const World& world, const Arrow& arrow) -> Value {
                 return arrow.timeouts.lastSecond(world.now());
             }}};
}

requests::Overall overallOf(const World& world) {
    return {world.latencies, world.sent.total(), world.openCalls(),
            world.failed.total()};
}

template <TimeLog World::*log>
std::optional<double> rateGauge(const World& world) {
    return static_cast<double>((world.*log).lastSecond(world.now()));
}

std::optional<double> waitingGauge(const World& world) {
    std::uint64_t waiting = 0;
    for (PartIndex part = 0; part < world.parts.size(); ++part)
        waiting += waitingAt(world, {part});
    return static_cast<double>(waiting);
}

template <bool (*isAffected)(const Machine&)>
std::optional<double> serversGauge(const World& world) {
    double count = 0;
    for (const Part& part : world.parts)
        for (const Server& server : part.servers)
            if (isAffected(world.cluster.machine(server.id))) ++count;
    return count;
}

bool isCrashed(const Machine& machine) { return !machine.up; }
bool isSlowed(const Machine& machine) { return machine.slow > 1; }

}  // namespace

FactTable<World> facts() {
    std::vector<DeclaredFact<World>> global = systemFacts();
    for (const DeclaredFact<World>& fact : derivedSystemFacts())
        global.push_back(fact);
    FactTable<World> table(std::move(global));
    table.addOf<Target>(eachTarget, currentFacts());
    table.addOf<Target>(eachTarget, totalFacts());
    table.addOf<Arrow>(eachArrow, arrowFacts());
    table.addOf<Target>(eachPart, derivedPartFacts());
    table.addOf<Target>(eachTarget, derivedServerFacts());
    table.addOf<Arrow>(eachArrow, derivedArrowFacts());
    requests::addOverallFacts<overallOf>(table);
    table.addOf<UnfinishedMessages>(
        [](const World& world, const Glob& glob, auto visit) {
            // Like the other overall counts, it is left out of *.*.
            if (!glob.exactPart(0).empty()) visit({}, world.unfinished);
        },
        {{"overall.queued", number, "",
          "The number of messages that wait in a queue or are being processed.",
          [](const World&, const UnfinishedMessages& messages) -> Value {
              return messages.count;
          }}});
    return table;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"goodput", "Successes", "per second", rateGauge<&World::succeeded>},
        {"failures", "Failures", "per second", rateGauge<&World::failed>},
        {"arrivals", "Requests sent", "per second", rateGauge<&World::sent>},
        {"waiting", "Requests waiting", "requests", waitingGauge},
        {"crashed", "Crashed servers", "servers", serversGauge<isCrashed>},
        {"slowed", "Slow servers", "servers", serversGauge<isSlowed>}};
}

}  // namespace lockstep::design
