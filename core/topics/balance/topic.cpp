// SPDX-License-Identifier: GPL-3.0-or-later
#include "balance/topic.h"

#include "balance/claims.h"
#include "balance/events.h"
#include "balance/health.h"
#include "balance/serve.h"
#include "catalog/catalog.h"
#include "kernel/adapter.h"
#include "requests/number.h"
#include "ring/schemes.h"

namespace lockstep::balance {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"own-weight", "The winner pays its own weight only",
         "Smooth weighted round robin subtracts the winner's weight instead of "
         "the total, and the shares come out wrong.",
         true},
        {"stale-counts", "The balancer counts open requests too late",
         "For a whole second all requests go to the server that was the least "
         "busy: they come as a herd.",
         true},
        {"empty-list", "The balancer picks from an empty list",
         "When the last server leaves, the balancer crashes.", true},
    };
}

const std::vector<ProtocolRule> protocol{
    {"Take a request",
     "The policy picks among the servers that are healthy, and the request "
     "goes there.",
     "nginx, Envoy", "balance/serve#take-request", "balance.picked"},
    {"Next server",
     "A request that fails at one server is tried at another, if next-server "
     "is on. Each server is tried once.",
     "nginx", "balance/serve#next-server", "balance.next_server"},
    {"Round robin", "The servers take turns.", "nginx",
     "balance/rotating#round-robin", "balance.picked"},
    {"Smooth weighted round robin",
     "All current weights grow. The highest wins, and pays the total.", "nginx",
     "balance/rotating#smooth-weighted-round-robin", "balance.picked"},
    {"Dynamic weights",
     "The same, but a server's last three answers decide its weight.",
     "Rose 2023", "balance/rotating#dynamic-weights", "balance.picked"},
    {"Least connections", "The server with the fewest open requests wins.",
     "nginx, haproxy", "balance/least_busy#least-connections",
     "balance.picked"},
    {"Two choices", "Draw two servers at random and take the less busy one.",
     "Mitzenmacher 2001", "balance/least_busy#two-choices", "balance.picked"},
    {"Peak EWMA",
     "Draw two servers at random and take the cheaper one. The cost is the "
     "average latency times the open requests.",
     "Finagle", "balance/least_busy#ewma", "balance.picked"},
    {"Ring hash", "The first server after the client's hash on a ring.",
     "Karger 1997", "balance/hashing#ring-hash", "balance.picked"},
    {"Bounded loads", "The same, but servers that are full are skipped.",
     "Mirrokni 2016", "balance/hashing#bounded-hash", "balance.picked"},
    {"Maglev", "The server that has the table's entry for the client's hash.",
     "Eisenbud 2016", "balance/hashing#maglev", "balance.picked"},
    {"Failures take a server out",
     "After max-fails failures a server gets nothing for the fail-timeout, and "
     "is then tried again.",
     "nginx", "balance/health#max-fails", "balance.disabled"},
    {"Checks",
     "The balancer asks each server how it is, and believes several equal "
     "answers in a row.",
     "haproxy", "balance/health#checks", "balance.found_down"},
    {"Ejection",
     "Several failures in a row eject a server, for longer each time. Only a "
     "part of all servers may be ejected at once.",
     "Envoy", "balance/health#outlier", "balance.ejected"},
    {"Slow start",
     "A server that is new, or back again, counts for a tenth of its weight at "
     "first, and for more as time goes by.",
     "Envoy", "balance/health#slow-start", "balance.up"},
    {"Panic", "When too few servers are healthy, all of them are used.",
     "Envoy", "balance/health#panic", "balance.picked"},
    {"Queue",
     "A request waits if no worker is free, and is dropped if the queue is "
     "full.",
     "queueing", "balance/serve#drop", "balance.dropped"},
};

// Servers are named after the dials of the head are read.
template <void (*start)(World&)>
void startAgain(World& world) {
    if (!world.servers.empty()) start(world);
}

constexpr DialBounds millisecondOrMore{1000, dialHour};

using Dial = DialOf<&World::settings>;

const std::vector<DeclaredDial<World>> dials{
    Dial("policy", &Settings::policy,
         "random round-robin weighted-round-robin smooth-weighted-round-robin "
         "dynamic-weighted-round-robin least-connections "
         "weighted-least-connections two-choices ewma source-hash ring-hash "
         "bounded-hash maglev",
         "How the balancer picks a server for a request."),
    Dial("choices", &Settings::choices, {1, 100},
         "How many servers two-choices and ewma draw at random."),
    Dial("decay", &Settings::decay, millisecondOrMore,
         "How soon ewma forgets how long a server took."),
    Dial("vnodes", &Settings::virtualNodes, {1, 10'000},
         "How many places a server has on the ring of ring-hash and "
         "bounded-hash, for each unit of its weight."),
    Dial("bound", &Settings::bound, {dialSecond, 10 * dialSecond},
         "With bounded-hash: how many times its share of the open requests a "
         "server may have."),
    Dial("table-size", &Settings::tableSize, {3, 1'000'003},
         "How many entries maglev's table has. It is a prime number.")
        .unless(ring::whyNoTableSize),
    Dial("max-fails", &Settings::maxFails, {0, 1000},
         "How many failures take a server out for the fail-timeout. With 0 "
         "none do."),
    Dial("fail-timeout", &Settings::failTimeout, {0, dialHour},
         "How long a server that failed gets no requests, in whole seconds as "
         "in nginx."),
    Dial("next-server", &Settings::nextServer, "off on",
         "Whether a request that fails or times out at one server is tried at "
         "another. In nginx it is."),
    Dial("next-tries", &Settings::tries, {1, 1000},
         "With next-server: at how many servers a request is tried at most. "
         "With none, once at each."),
    Dial("health-check", &Settings::checkEvery, millisecondOrMore,
         "How often the balancer asks each server how it is.")
        .then(startAgain<startChecks>),
    Dial("fall", &Settings::fall, {1, 100},
         "How many bad answers in a row take a server out."),
    Dial("rise", &Settings::rise, {1, 100},
         "How many good answers in a row bring it back."),
    Dial("outlier", &Settings::outlierFailures, {1, 1000},
         "How many failures in a row eject a server. In Envoy it is 5.")
        .then(startAgain<startSweeps>),
    Dial("ejection-time", &Settings::ejectionTime, {0, dialHour},
         "How long the first ejection lasts. The second lasts twice as long, "
         "and so on."),
    Dial("ejection-most", &Settings::ejectionMost, anyShare,
         "How many of the servers may be ejected at once. 10 % of nine servers "
         "is none."),
    Dial("always-one", &Settings::alwaysOne, "off on",
         "Whether one server may always be ejected, however few there are."),
    Dial("sweep", &Settings::sweepEvery, millisecondOrMore,
         "How often the balancer looks for ejections that are over.")
        .then(startAgain<startSweeps>),
    Dial("panic", &Settings::panic, DialShares{1, anyShare.most},
         "If fewer servers than this are healthy, all are used. In Envoy it is "
         "50 %."),
    Dial("slow-start", &Settings::slowStart, millisecondOrMore,
         "How long a server that is new, or back again, takes to get from a "
         "tenth of its weight to all of it. Policies that pick by the client "
         "ignore this."),
    Dial("loop", &Settings::loop, "open closed",
         "Open: requests come whatever happens. Closed: each client waits for "
         "its answer first.")
        .then(startAgain<startArrivals>),
    Dial("arrivals", &Settings::arrivals, {1, 1'000'000 * dialSecond},
         "How many requests come in a second, on average. With none they only "
         "come by hand.")
        .then(startAgain<startArrivals>),
    Dial("clients", &Settings::clients, {1, 10'000},
         "How many clients there are.")
        .then(startAgain<startArrivals>),
    Dial(
        "think", &Settings::think, {0, dialHour},
        "How long a client of a closed loop waits before it asks again. With 0 "
        "ms, it still waits 1 ms after an instant response."),
    Dial("service", &Settings::service, {0, dialHour},
         "How long a server takes for a request. With none, requests stay open "
         "until you finish them."),
    Dial("service-distribution", &Settings::distribution, "uniform exponential",
         "How service times vary: evenly over their range, or exponentially "
         "around its middle, with many short ones and a few very long ones."),
    Dial("errors", &Settings::errors, anyShare,
         "How many of the requests that end by themselves fail."),
    Dial("timeout", &Settings::timeout, {1, dialHour},
         "How long a request may take at a server. After that it has failed "
         "there."),
    Dial("workers", &Settings::workers, {1, 100'000},
         "How many requests a server serves at a time, if it has service times "
         "or a limited queue."),
    Dial("queue", &Settings::queue, {0, 1'000'000},
         "How many requests can wait at a server. Any more are dropped."),
};

// given a speed=5 state=down
void readGiven(World& world, const Given& given, std::vector<Fault>& faults) {
    Server& server = world.server(*world.setup->find(given.server));
    for (const Setting& setting : given.settings) {
        if (setting.name == "speed") {
            server.speed = requests::numberIn(setting.value).value_or(0);
            if (server.speed >= 1 && server.speed <= highestSpeed) continue;
            faults.push_back(
                {setting.valuePlace, "speed is a whole number from 1 to " +
                                         std::to_string(highestSpeed)});
        } else if (setting.name == "state") {
            server.down = setting.value == "down";
            if (server.down || setting.value == "up") continue;
            faults.push_back({setting.valuePlace, "state is up or down"});
        } else {
            faults.push_back(
                {setting.place, "given has no '" + setting.name +
                                    "'; it takes speed= and state="});
        }
    }
}

// What a dial of the head cannot be, beside what the table of dials says.
void checkDials(const World& world, std::vector<Fault>& faults) {
    for (const Setting& setting : world.setup->scenario.dials) {
        for (const auto& dial : Topic::declared().dials) {
            if (setting.name != dial.info().name) continue;
            const std::string why = dial.refusal(dial.valueIn(world));
            if (!why.empty()) faults.push_back({setting.valuePlace, why});
        }
    }
}

std::vector<GivenSpec> givens() {
    return {
        {"speed=5", "How many times as fast as usual it works."},
        {"state=down", "Whether it is up, or taken out."},
    };
}

std::vector<const char*> notes() {
    return {
        "crash makes a server refuse connections, and nobody tells the "
        "balancer; down takes a server off the balancer's list.",
        "Even with next-server on, a request that a full queue drops is not "
        "tried elsewhere: the server has answered, as with the status 503 in "
        "nginx.",
        "In Envoy a server that answers an active check is no longer ejected; "
        "here it stays out until its time is over.",
        "When requests come and how heavy they are does not depend on the "
        "policy: the same head with another policy meets the same requests.",
        "The policies that hash use xxHash64, as the topic ring does: with "
        "ring-hash or maglev a KEY goes to the server that owns it there.",
    };
}

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{"balance", "Load balancing", "Load balancing",
                    "A balancer picks a server for each request.", "policy"};
    about.usualServers = 3;
    about.mostServers = 1000;
    about.network = false;
    about.flaws = flaws();
    about.protocol = protocol;
    about.eventKinds = eventsIn(events);
    about.givens = givens();
    about.notes = notes();
    about.corrections = {{"0.4.0", "closed",
                          "a client with no think time waits 1 ms after an "
                          "instant response"}};
    return {about, verbs(), dials, facts(), claims(), gauges()};
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    const Scenario& scenario = world.setup->scenario;
    for (const ScenarioServer& named : scenario.servers) {
        if (named.weight < 1 || named.weight > heaviest) {
            faults.push_back(
                {scenario.serversPlace,
                 "a weight is from 1 to " + std::to_string(heaviest)});
        }
        Server server;
        server.weight = named.weight;
        server.effectiveWeight = named.weight;
        world.servers.push_back(server);
    }
    for (const Given& given : scenario.givens)
        readGiven(world, given, faults);
    checkDials(world, faults);
    world.ghosts.watching = !world.settings.slowStart;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        if (!healthy(world, {i})) world.ghosts.watching = false;
    }
    if (!faults.empty()) return;
    // What the policies draw changes nothing of what comes.
    world.traffic = Random(world.cluster.random.state() ^ 0x7472616666696373);
    startArrivals(world);
    startChecks(world);
    startSweeps(world);
    refreshCounts(world);
}

void Topic::setDial(World& world, std::size_t index, DialValue value) {
    DeclaredTopic::setDial(world, index, value);
    stopWatching(world);
}

void Topic::apply(World& world, const Action& action, const Playing& playing) {
    // The flaw may have been switched since.
    if (world.has(Flaw::staleCounts) != !world.staleConns.empty())
        refreshCounts(world);
    DeclaredTopic::apply(world, action, playing);
}

// A server that crashes refuses connections: what is open there fails. The
// balancer is not told; it sees failures.
void Topic::crash(World& world, ServerId server, const Playing& playing) {
    const Playing quiet{nullptr, playing.exploring, playing.cause};
    const std::uint32_t count = world.server(server).conns;
    std::uint32_t ended = 0;
    for (Slot slot = 0; slot < world.requests.size(); ++slot) {
        const Request& request = world.requests[slot];
        if (request.number == 0 || request.server != server) continue;
        endRequest(world, slot, Ending::fail,
                   ended++ < mostTold ? playing : quiet);
    }
    // Last, for it is what there is to say of the whole.
    if (count == 0) return;
    const Sentence lost(
        "The open requests at {server} fail. Their number: {count}.");
    const Sentence mayGoOn(
        "The open requests at {server} fail. They may go on to other servers: "
        "{count}.");
    say(playing, events.failedToo, world.settings.nextServer ? mayGoOn : lost,
        server, count);
}

void Topic::restart(World& world, ServerId server, const Playing&) {
    world.server(server).hangs = false;
}

Action Topic::endOf(const World& world, Slot slot) {
    const Request& request = world.requests[slot];
    const BalanceVerb verb =
        request.ends == Request::End::fail      ? BalanceVerb::fail
        : request.ends == Request::End::abandon ? BalanceVerb::abandon
                                                : BalanceVerb::finish;
    return topicAction(verb, request.number, slot);
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>());
}

}  // namespace lockstep::balance
