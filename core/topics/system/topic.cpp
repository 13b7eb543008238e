// SPDX-License-Identifier: GPL-3.0-or-later
#include "system/topic.h"

#include <algorithm>

#include "balance/events.h"
#include "balance/serve.h"
#include "breaker/events.h"
#include "catalog/catalog.h"
#include "kernel/adapter.h"
#include "queue/events.h"
#include "retry/client.h"
#include "retry/events.h"
#include "shard/events.h"
#include "system/events.h"
#include "system/flow.h"

namespace lockstep::system {
namespace {

const std::vector<ProtocolRule> protocol{
    {"A call begins",
     "With the retry inside, the call asks the breaker once, before its "
     "first attempt.",
     "Resilience4j, Decorators", "system/flow#call", "retry.called"},
    {"An attempt goes out",
     "With the retry outside, each attempt asks the breaker. If it may "
     "pass, it goes to the balancer.",
     "Resilience4j, Decorators", "system/flow#send-on", "system.sent_on"},
    {"The breaker may refuse",
     "A refusal comes at once, and no server sees the attempt.",
     "Nygard, Release It!", "system/flow#ask", "system.attempt_refused"},
    {"The balancer picks", "One of the servers gets the request.",
     "nginx, Envoy", "balance/serve#take-request", "balance.picked"},
    {"The answer comes back",
     "The breaker counts the answer, and the client is done or tries "
     "again.",
     "Nygard, Release It!", "system/flow#bring-back", "retry.succeeded"},
    {"A client gives up",
     "For the breaker that is a failure. The servers do not know, and keep "
     "working.",
     "SRE, ch. 22", "system/flow#give-up", "retry.timed_out"},
    {"The servers learn that it gave up",
     "With propagation they drop requests that nobody waits for any more.",
     "SRE, ch. 22", "system/flow#cancel", "system.cancelled"},
    {"Turn some away",
     "An overloaded server that refuses what it cannot do in time still "
     "does the rest.",
     "SRE, ch. 21", "system/flow#shed", "system.shed"},
    {"Fall back",
     "A call that fails for any reason gets a cached or default response. It "
     "still counts as a failure.",
     "Hystrix, HystrixCommand.getFallback; SRE, ch. 22", "system/flow#fallback",
     "system.degraded"},
    {"The breaker counts a call once",
     "With the retry inside, it learns how a call ended after its last "
     "attempt.",
     "Resilience4j, Decorators", "system/flow#inside", "breaker.opened"},
    {"An order waits in the queue",
     "With shards, a server answers as soon as the queue has the order. A "
     "full queue is an error.",
     "Hohpe and Woolf 2003", "system/orders#place-order", "queue.published"},
    {"A consumer stores it",
     "It writes a row that has its name from the call, so that twice is as "
     "good as once.",
     "Hohpe and Woolf 2003", "system/orders#store", "shard.requested"},
    {"Only then is it acknowledged",
     "What the shard has not confirmed goes back into the queue.", "Amazon SQS",
     "system/orders#stored", "system.stored"},
};

// --- Dials ------------------------------------------------------------------

using Dials = std::vector<DeclaredDial<World>>;

template <class Part, auto Where>
void addDials(Dials& dials, const Names& names, const char* summary = nullptr) {
    for (const std::string_view name : names) {
        const auto& infos = Part::info().dials;
        const std::size_t place = placeOf(infos, name);
        const std::size_t there = place - networkDialCount;
        DialInfo info = infos[place];
        info.name = nameInWhole<Part>(name);
        if (summary) info.summary = summary;
        dials.push_back({info,
                         [there](const World& world) {
                             return Part::dial(world.*Where, there);
                         },
                         [there](World& world, DialValue value) {
                             Part::setDial(*Turn(world, world.*Where), there,
                                           value);
                         }});
    }
}

using Dial = DialOf<&World::settings>;

void addDialsBehind(Dials& all) {
    all.push_back(Dial("shards", &Settings::shards, {1, mostShards},
                       "On how many shards orders are stored, by way of a "
                       "queue. With none the servers store nothing.")
                      .inHead());
    all.push_back(
        Dial("consumers", &Settings::consumers, {1, mostConsumers},
             "How many consumers take orders from the queue and store them."));
    addDials<queue::Topic, &World::orders>(
        all, {"service"},
        "How long a consumer works on an order before it stores it.");
    addDials<queue::Topic, &World::orders>(
        all, {"limit"}, "How many orders can wait in the queue.");
    addDials<queue::Topic, &World::orders>(all, {"visibility", "receives"});
    addDials<shard::Topic, &World::data>(all, {"replicas", "detection"});
}

Dials dials() {
    Dials all{
        Dial("order", &Settings::order, "retry-outside retry-inside",
             "Whether the breaker is asked before each attempt, or once for a "
             "call with all its attempts."),
        Dial("breaker", &Settings::guarded, "off on",
             "Whether there is a breaker at all."),
        Dial("refused", &Settings::retriesRefused, "given-up retried",
             "What a client does with an attempt that the breaker refused."),
        Dial("propagation", &Settings::propagation, "off on",
             "Whether the servers learn that a client has given up, and drop "
             "its request."),
        Dial("shed", &Settings::shed, "none queue deadline priority",
             "Whom the servers turn away when too many wait: whoever comes "
             "last, whoever would give up before its turn, or first those that "
             "matter less."),
        Dial("important", &Settings::important, anyShare,
             "How many of the calls matter most."),
        Dial("fallback", &Settings::fallback, "off stale default",
             "What a failed call returns instead of an error: a cached "
             "response or a default one."),
    };
    addDials<retry::Topic, &World::clients>(
        all, {"clients", "arrivals", "timeout", "deadline", "attempts",
              "backoff", "base", "factor", "cap", "jitter", "budget", "burst",
              "throttle", "token-ratio"});
    addDials<breaker::Topic, &World::guard>(
        all, {"trip", "failure-rate", "slow-call", "slow-rate", "minimum-calls",
              "wait", "probes", "automatic-half-open", "threads"});
    addDials<balance::Topic, &World::pool>(
        all, {"policy", "choices", "service", "workers", "queue", "errors",
              "max-fails", "fail-timeout", "health-check", "fall", "rise",
              "slow-start"});
    addDialsBehind(all);
    return all;
}

// --- Flaws ------------------------------------------------------------------

std::vector<FlawSpec> flaws() {
    std::vector<FlawSpec> all;
    const auto add = [&](const std::vector<FlawSpec>& there,
                         const Names& names) {
        for (const std::string_view name : names)
            all.push_back(there[placeOf(there, name)]);
    };
    add(retry::Topic::info().flaws, {"all-errors", "no-jitter"});
    add(breaker::Topic::info().flaws, {"forgets-opening", "open-door"});
    add(queue::Topic::info().flaws, {"acknowledges-first"});
    add(shard::Topic::info().flaws, {"early-answer"});
    return all;
}

template <class Part, class PartWorld>
void shareFlaws(const World& world, PartWorld& part) {
    const auto& there = Part::info().flaws;
    const auto& here = Topic::info().flaws;
    for (std::size_t i = 0; i < here.size(); ++i) {
        const std::size_t place = placeOf(there, here[i].name);
        if (place == there.size()) continue;
        part.flaws.set(static_cast<int>(place),
                       world.flaws.has(static_cast<int>(i)));
    }
}

// The flaws that are on, and who is up and how slow, as the parts have it.
void share(World& world) {
    shareFlaws<retry::Topic>(world, world.clients);
    shareFlaws<breaker::Topic>(world, world.guard);
    for (std::uint16_t i = 0; i < world.pool.cluster.size(); ++i) {
        world.pool.cluster.machine({i}).up = world.cluster.machine({i}).up;
        world.pool.cluster.machine({i}).slow = world.cluster.machine({i}).slow;
    }
    if (!world.hasShards()) return;
    shareFlaws<queue::Topic>(world, world.orders);
    shareFlaws<shard::Topic>(world, world.data);
    shareMachines(world);
    world.orders.queue.vanished = 0;
}

// --- The start --------------------------------------------------------------

// Each part draws its own lots, so that turning a dial of one leaves those of
// the others as they are.
template <class PartWorld>
void setUp(World& world, PartWorld& part) {
    part.setup = world.setup;
    part.cluster.random = Random(world.cluster.random.next());
    part.cluster.machines = world.cluster.machines;
}

void startClients(World& world) {
    const Turn turn(world, world.clients);
    world.clients.health = retry::Health::elsewhere;
    retry::startAllowance(world.clients);
    retry::startArrivals(world.clients);
}

std::vector<const char*> notes() {
    return {
        "The dials, actions and facts of the clients, of the breaker and of "
        "the balancer are those of the topics retry, breaker and balance. "
        "refused counts attempts, or calls if the breaker is asked once for "
        "each call.",
        "The fallback answers every call that fails: after its last attempt or "
        "its deadline, or at once if an attempt is refused, is shed or finds "
        "no server. Such calls count as degraded, never as goodput or "
        "available. The cache for fallback stale is assumed to be full.",
        "With shards 3 the system is a shop. Each request that a server has "
        "done puts an order into a queue. The consumers W1 to W4 store it on "
        "one of the shards D1, D2 and D3, whose followers are D1b, D1c and so "
        "on, and whose router is R. The rules are those of the topics queue "
        "and shard. Any of these servers can crash or be slow; the queue "
        "itself cannot.",
        "night begins at 22:00. At 23:00 a server hangs, at 00:00 an order is "
        "poisoned, at 01:00 the primary of a shard crashes, from 02:00 to "
        "03:00 three times as many call, and at 04:00 a consumer crashes. At "
        "06:00 it is over.",
    };
}

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{"system", "A whole system", "Practices",
                    "Clients that retry, a breaker, a balancer, servers, "
                    "a queue and shards, all working together.",
                    "state"};
    about.usualServers = 3;
    about.mostServers = 20;
    about.network = false;
    about.flaws = flaws();
    about.facts = factsOfParts();
    about.protocol = protocol;
    for (const auto& kinds :
         {eventsIn(events), eventsIn(retry::events), eventsIn(breaker::events),
          eventsIn(balance::events), eventsIn(queue::events),
          eventsIn(shard::events), eventsIn(shard::replicaEvents)}) {
        about.eventKinds.insert(about.eventKinds.end(), kinds.begin(),
                                kinds.end());
    }
    about.givens = balance::Topic::info().givens;
    about.corrections = {{"0.4.0", "fallback",
                          "the fallback answers every failed call and does "
                          "not count as goodput"}};
    about.notes = notes();
    return {about, verbs(), dials(), facts(), claims(), gauges()};
}

void Topic::prepare(Scenario& scenario, std::vector<Fault>& faults) {
    Scenario sizes = scenario;
    std::erase_if(sizes.dials, [](const Setting& dial) {
        return dial.name != "shards" && dial.name != "replicas";
    });
    const World world = simulate::withDialsOf<Topic>(sizes);
    if (!world.hasShards()) return;
    scenario.spares = namesBehind(world);
    for (const std::string& name : scenario.spares) {
        if (placeOf(scenario.servers, name) < scenario.servers.size()) {
            faults.push_back({scenario.serversPlace,
                              "'" + name +
                                  "' is the name of a shard, its router or a "
                                  "consumer; give the server another"});
        }
        for (const Given& given : scenario.givens) {
            if (given.server != name) continue;
            faults.push_back(
                {given.place,
                 name +
                     " takes no given; only the servers of the balancer do"});
        }
    }
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    setUp(world, world.clients);
    setUp(world, world.guard);
    setUp(world, world.pool);
    if (world.hasShards()) {
        setUp(world, world.orders);
        setUp(world, world.data);
        startOrders(world);
    }
    share(world);
    // One breaker before all servers: it does not see which one is picked.
    breaker::fitGuards(world.guard);
    startClients(world);
    balance::Topic::start(*Turn(world, world.pool), faults);
}

void Topic::apply(World& world, const Action& action, const Playing& playing) {
    share(world);
    DeclaredTopic::apply(world, action, playing);
}

// There may be more consumers now for what waits.
void Topic::adjusted(World& world, const Playing& playing) {
    if (!world.hasShards()) return;
    share(world);
    queue::hand(*Turn(world, world.orders), playing);
}

// What is open at the server fails there, and its clients hear of it.
void Topic::crash(World& world, ServerId server, const Playing& playing) {
    share(world);
    if (!world.isBehindBalancer(server)) {
        crashBehind(world, server, playing);
        return;
    }
    std::vector<balance::Slot> lost;
    for (balance::Slot slot = 0; slot < world.journeys.size(); ++slot) {
        const bool there = world.journeys[slot].request != 0 &&
                           world.pool.requests[slot].server == server;
        if (there) lost.push_back(slot);
    }
    balance::Topic::crash(*Turn(world, world.pool), server, playing);
    for (const balance::Slot slot : lost)
        bringBack(world, slot, false, playing);
}

void Topic::restart(World& world, ServerId server, const Playing& playing) {
    share(world);
    if (!world.isBehindBalancer(server)) {
        restartBehind(world, server, playing);
        return;
    }
    balance::Topic::restart(*Turn(world, world.pool), server, playing);
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>());
}

}  // namespace lockstep::system
