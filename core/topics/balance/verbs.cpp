// SPDX-License-Identifier: GPL-3.0-or-later
// What the user does with requests and servers, and what comes by itself.
#include "balance/claims.h"
#include "balance/events.h"
#include "balance/health.h"
#include "balance/serve.h"
#include "balance/topic.h"
#include "base/message.h"
#include "requests/arrivals.h"

namespace lockstep::balance {
namespace {

// --- Requests ---------------------------------------------------------------

// A request that names no client is of any. The lot is drawn whether or not
// the policy asks, so that what comes later is the same.
Symbol drawClient(World& world, const Playing& playing) {
    if (playing.exploring) return Symbol::none;
    const auto lot = world.traffic.below(world.settings.clients);
    if (!asksWho(world.settings.policy)) return Symbol::none;
    return world.setup->symbols.intern("c" + std::to_string(lot + 1));
}

// Of a large burst the first few are told one by one, and the last, which is
// how it ends.
void burst(World& world, const Action& action, const Playing& playing) {
    const std::uint32_t count = action.n;
    const Playing quiet{nullptr, playing.exploring, playing.cause};
    for (std::uint32_t i = 0; i < count; ++i) {
        const bool isLast = i + 1 == count;
        if (isLast && i > mostTold) {
            say(playing, events.burstSent,
                "The burst continues with {more} more.", i - mostTold);
        }
        arriveRequest(world, drawClient(world, playing), 0,
                      i < mostTold || isLast ? playing : quiet);
    }
}

template <Ending ending>
void end(World& world, const Action& action, const Playing& playing) {
    endRequest(world, requests::slotOf(world.requests, action.n, action.m),
               ending, playing);
}

std::string notOpen(const World& world, const Action& action) {
    if (requests::slotOf(world.requests, action.n, action.m) != noSlot)
        return {};
    return text::message("request {request} is not open",
                         {{"request", action.n}});
}

// --- Servers ----------------------------------------------------------------

void takeOut(World& world, const Action& action, const Playing& playing) {
    world.server(action.a).down = true;
    world.allUsable = {};
    stopWatching(world);
    say(playing, events.takenOut,
        world.up(action.a) && !world.server(action.a).hangs
            ? "{server} is removed from the pool. It gets no new requests, but "
              "any open requests can finish."
            : "{server} is removed from the pool. It is not responding, and "
              "gets no new requests.",
        action.a);
}

void takeIn(World& world, const Action& action, const Playing& playing) {
    Server& server = world.server(action.a);
    server.down = false;
    server.fails = 0;
    server.ejected = false;
    server.checkedDown = false;
    server.failuresInARow = 0;
    stopWatching(world);
    warmUp(world, action.a);
    say(playing, events.takenIn,
        "{server} joins the pool and can receive requests.", action.a);
}

void addServer(World& world, const Action& action, const Playing& playing) {
    world.cluster.machines.emplace_back();
    world.servers.emplace_back();
    if (!world.staleConns.empty()) world.staleConns.push_back(0);
    stopWatching(world);
    warmUp(world, action.a);
    say(playing, events.added,
        "A new server, {server}, joins the pool and can receive requests.",
        action.a);
}

std::string refusalToAdd(const World& world, const Action& action) {
    const ServerId next{static_cast<std::uint16_t>(world.servers.size())};
    if (action.a == next) return {};
    const std::string server = world.setup->label(action.a);
    if (action.a < next) {
        return text::message("{server} already exists", {{"server", server}});
    }
    return text::message(
        "{next} must join before {server}; add servers in order",
        {{"next", world.setup->label(next)}, {"server", server}});
}

// Why a server cannot be what it is already: down, up or hanging.
template <bool Server::*is, bool value>
std::string isSo(const World& world, const Action& action) {
    if (world.server(action.a).*is != value) return {};
    return world.setup->label(action.a) +
           (is == &Server::hangs ? " is already hung"
            : value              ? " is already out of the pool"
                                 : " is already in the pool");
}

template <bool isBackup>
void setBackup(World& world, const Action& action, const Playing& playing) {
    world.server(action.a).backup = isBackup;
    world.allUsable = {};
    stopWatching(world);
    if (isBackup) {
        say(playing, events.madeBackup,
            "{server} becomes a backup server. It gets requests only if no "
            "primary server can take them.",
            action.a);
    } else {
        say(playing, events.madePrimary,
            "{server} becomes a primary server and gets its share of the "
            "requests.",
            action.a);
    }
}

template <bool isBackup>
std::string refusalToSetBackup(const World& world, const Action& action) {
    if (world.server(action.a).backup != isBackup) return {};
    return world.setup->label(action.a) +
           (isBackup ? " is already a backup server"
                     : " is already a primary server");
}

// --- What comes by itself ---------------------------------------------------

// How long the counts of a balancer that hears of them late stand still.
constexpr Duration refreshEvery{1'000'000};

// Clients of a closed loop that are neither thinking nor waiting begin now.
void startClients(World& world) {
    const std::uint32_t clients = world.settings.clients;
    SmallVector<bool, 16> busy(clients + 1, false);
    for (std::size_t i = 0; i < world.requests.size(); ++i) {
        const Request& request = world.requests[i];
        if (request.number != 0 && request.client <= clients) {
            busy[request.client] = true;
        }
    }
    for (std::uint32_t client = 1; client <= clients; ++client) {
        if (busy[client] || world.thinking.find(client)) continue;
        world.thinking.set(client, world.cluster.after({}));
    }
}

constexpr std::uint32_t maxBurst = 100'000;

void askForRequest(Inputs& in) {
    const auto& open = in.world<World>().requests;
    Input& request = in.choice("Request");
    for (std::size_t i = 0; i < open.size(); ++i) {
        if (open[i].number != 0)
            request.values.push_back(std::to_string(open[i].number));
    }
}

const std::vector<VerbArgument> nothing;
const std::vector<VerbArgument> ofNumber{
    {"N", Argument::number, askForRequest}};
const std::vector<VerbArgument> ofServer{{"S", Argument::server}};
const std::vector<VerbArgument> ofWeight{
    {"S", Argument::server},
    {"N", Argument::number, [](Inputs& in) {
         in.number(
             "Weight", 1, heaviest,
             static_cast<double>(in.world<World>().server(in.actor()).weight));
     }}};
const std::vector<VerbArgument> ofSpeed{
    {"S", Argument::server},
    {"N", Argument::number, [](Inputs& in) {
         in.number("Speed", 1, highestSpeed,
                   in.world<World>().server(in.actor()).speed, "×");
     }}};
const std::vector<VerbArgument> ofBurst{
    {"N", Argument::number,
     [](Inputs& in) { in.number("Requests", 1, maxBurst, 10); }}};
const std::vector<VerbArgument> ofClient{
    {"N", Argument::number, [](Inputs& in) { in.id("Client"); }}};

const std::vector<DeclaredVerb<World>> verbsOfRequests{
    {BalanceVerb::request,
     "request",
     {{"KEY", Argument::optionalWord,
       [](Inputs& in) { in.key("Client", "c1").isOptional = true; }}},
     "Send a request",
     "Sends one request. The optional key identifies the client.",
     [](World& world, const Action& action, const Playing& playing) {
         const Symbol key = symbolOf(action.n);
         arriveRequest(world,
                       key == Symbol::none ? drawClient(world, playing) : key,
                       0, playing);
     }},
    {BalanceVerb::finish, "finish", ofNumber, "Finish request…",
     "Completes request N successfully.", end<Ending::finish>, notOpen},
    {BalanceVerb::fail, "fail", ofNumber, "Fail request…",
     "Makes request N fail.", end<Ending::fail>, notOpen},
    {BalanceVerb::abandon, "abandon", ofNumber, "Time out request…",
     "Makes request N time out at its server.", end<Ending::abandon>, notOpen},
    {BalanceVerb::burst, "burst", ofBurst, "Send a burst…",
     "Sends N requests at the same time.", burst,
     [](const World&, const Action& action) -> std::string {
         if (action.n >= 1 && action.n <= maxBurst) return {};
         return "a burst must have from 1 to 100000 requests";
     }},
};

const std::vector<DeclaredVerb<World>> verbsOfServers{
    {BalanceVerb::down, "down", ofServer, "Remove from pool",
     "Stops sending new requests to the server and lets its open requests "
     "finish.",
     takeOut, isSo<&Server::down, true>},
    {BalanceVerb::up, "up", ofServer, "Add to pool",
     "Returns the server to the pool, with slow start if that is enabled.",
     takeIn, isSo<&Server::down, false>},
    {BalanceVerb::weight, "weight", ofWeight, "Set weight…",
     "Sets the server's weight to N.",
     [](World& world, const Action& action, const Playing& playing) {
         Server& server = world.server(action.a);
         server.weight = server.effectiveWeight = action.n;
         stopWatching(world);
         say(playing, events.weighed, "{server} now has weight {weight}.",
             action.a, action.n);
     },
     [](const World&, const Action& action) -> std::string {
         if (action.n >= 1 && action.n <= heaviest) return {};
         return text::message("the weight must be from 1 to {max}",
                              {{"max", heaviest}});
     }},
    {BalanceVerb::speed, "speed", ofSpeed, "Set speed…",
     "Sets the server's speed to N times the default.",
     [](World& world, const Action& action, const Playing& playing) {
         world.server(action.a).speed = action.n;
         say(playing, events.sped,
             "{server} now runs at {speed}× the default speed.", action.a,
             action.n);
     },
     [](const World&, const Action& action) -> std::string {
         if (action.n >= 1 && action.n <= highestSpeed) return {};
         return text::message("the speed must be from 1 to {max}",
                              {{"max", highestSpeed}});
     }},
    {BalanceVerb::hang, "hang", ofServer, "Hang",
     "Makes the server accept requests but never respond, until it crashes and "
     "restarts.",
     [](World& world, const Action& action, const Playing& playing) {
         world.server(action.a).hangs = true;
         say(playing, events.hung,
             world.up(action.a) ? "{server} hangs. It still accepts new "
                                  "requests, but never responds to them."
                                : "{server} is set to hang. It has crashed, so "
                                  "it accepts no requests for now.",
             action.a);
     },
     isSo<&Server::hangs, true>},
};

const std::vector<DeclaredVerb<World>> verbsOfClock{
    {BalanceVerb::arrive, "arrive", nothing, "Send next request now",
     "Sends the next scheduled request immediately.",
     [](World& world, const Action&, const Playing& playing) {
         arriveRequest(world, drawClient(world, playing), 0, playing);
         startArrivals(world);
     },
     [](const World& world, const Action&) -> std::string {
         return world.arrival.running
                    ? ""
                    : "no request is scheduled; set arrivals first";
     }},
    {BalanceVerb::send, "send", ofClient, "Send from client…",
     "Makes closed-loop client N send its next request immediately.",
     [](World& world, const Action& action, const Playing& playing) {
         world.thinking.remove(action.n);
         arriveRequest(
             world, world.setup->symbols.intern("c" + std::to_string(action.n)),
             action.n, playing);
     },
     [](const World& world, const Action& action) -> std::string {
         return world.thinking.find(action.n)
                    ? ""
                    : "that client does not exist or is still waiting for a "
                      "response";
     }},
    {BalanceVerb::check, "check", nothing, "Run health checks now",
     "Sends a health check to every server.",
     [](World& world, const Action&, const Playing& playing) {
         runChecks(world, playing);
         startChecks(world);
     }},
    {BalanceVerb::sweep, "sweep", nothing, "End expired ejections",
     "Restores every server whose ejection has expired.",
     [](World& world, const Action&, const Playing& playing) {
         sweepEjected(world, playing);
         startSweeps(world);
     }},
    {BalanceVerb::refresh, "refresh", nothing, "Refresh stale counts",
     "Updates the load balancer's count of open requests at each server.",
     [](World& world, const Action&, const Playing& playing) {
         refreshCounts(world);
         say(playing, events.refreshed,
             "The load balancer refreshes its counts of open requests.");
     },
     [](const World& world, const Action&) -> std::string {
         return world.has(Flaw::staleCounts)
                    ? ""
                    : "the counts are already up to date";
     }},
};

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    auto all = verbsOfRequests;
    for (const auto& more : {verbsOfServers, verbsOfClock})
        all.insert(all.end(), more.begin(), more.end());
    all.push_back(decideVerb());
    all.push_back(
        DeclaredVerb<World>(
            BalanceVerb::add, "add", ofServer, "Add a server…",
            "Adds a server with weight 1. Its name continues the pattern of "
            "the others, such as d after a, b and c.",
            addServer, refusalToAdd)
            .introducing());
    all.push_back({BalanceVerb::backup, "backup", ofServer, "Use as a backup",
                   "Makes the server a backup, which gets requests only if no "
                   "primary server can take them.",
                   setBackup<true>, refusalToSetBackup<true>});
    all.push_back({BalanceVerb::primary, "primary", ofServer,
                   "Use as a primary",
                   "Makes a backup server a primary server again.",
                   setBackup<false>, refusalToSetBackup<false>});
    return all;
}

// [arrivals]
void startArrivals(World& world) {
    const Settings& settings = world.settings;
    world.arrival.stop();
    if (settings.loop == Loop::closed) {
        startClients(world);
        return;
    }
    while (!world.thinking.empty())
        world.thinking.remove(world.thinking.earliest().number);
    world.arrival =
        requests::arrivalTimer(world.cluster, world.traffic, settings.arrivals);
}
// [arrivals]

void startChecks(World& world) {
    const auto& every = world.settings.checkEvery;
    world.check = every ? world.cluster.after(*every) : Timer{};
}

void startSweeps(World& world) {
    const bool ejects = world.settings.outlierFailures.has_value();
    world.sweep =
        ejects ? world.cluster.after(world.settings.sweepEvery) : Timer{};
}

void refreshCounts(World& world) {
    world.refresh.stop();
    world.staleConns.clear();
    if (!world.has(Flaw::staleCounts)) return;
    for (const Server& server : world.servers)
        world.staleConns.push_back(server.conns);
    world.refresh = world.cluster.after(refreshEvery);
}

}  // namespace lockstep::balance
