// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/move.h"
#include "shard/operate.h"
#include "shard/replicate.h"
#include "shard/request.h"
#include "shard/scan.h"
#include "shard/topic.h"
#include "shard/transaction.h"

namespace lockstep::shard {
namespace {

constexpr std::size_t longestText = 250;
constexpr std::uint32_t largestBurst = 1000;

std::string badKey(const World& world, Symbol key) {
    const std::size_t size = world.setup->symbols.text(key).size();
    if (size == 0) return "a key is empty; write a word";
    if (size <= longestText) return {};
    return "the key has " + std::to_string(size) + " bytes; it may have " +
           std::to_string(longestText);
}

std::string badRow(const World& world, const KeyValue& wish) {
    std::string why = badKey(world, wish.key);
    if (!why.empty()) return why;
    const std::string_view value = world.setup->symbols.text(wish.value);
    if (value.empty()) return "a value is empty; write a word";
    if (value == "none") return "none stands for no row; write another value";
    if (value.size() <= longestText) return {};
    return "the value has " + std::to_string(value.size()) +
           " bytes; it may have " + std::to_string(longestText);
}

std::string isDown(const World& world, ServerId server) {
    return world.up(server) ? "" : world.setup->name(server) + " is down";
}

std::string routerIsDown(const World& world) {
    return world.up(world.router.server) ? "" : "the router is down";
}

template <Kind kind>
void ask(World& world, const Action& action, const Playing& playing) {
    const Symbol value = kind == Kind::put ? symbolOf(action.m) : Symbol::none;
    ask(world, world.asker, kind, symbolOf(action.n), value, playing);
}

template <Kind kind>
std::string refusalToAsk(const World& world, const Action& action) {
    const Symbol key = symbolOf(action.n);
    std::string why = kind == Kind::put
                          ? badRow(world, {key, symbolOf(action.m)})
                          : badKey(world, key);
    return why.empty() ? isDown(world, world.asker) : why;
}

std::string refusalToScan(const World& world, const Action& action) {
    const Symbols& symbols = world.setup->symbols;
    if (symbols.text(symbolOf(action.n)) > symbols.text(symbolOf(action.m))) {
        return "the first key comes after the second";
    }
    return routerIsDown(world);
}

std::string refusalToPair(const World& world, const Action& action) {
    const KeyValue first = keyValueOf(world, symbolOf(action.n));
    const KeyValue second = keyValueOf(world, symbolOf(action.m));
    std::string why = badRow(world, first);
    if (why.empty()) why = badRow(world, second);
    if (!why.empty()) return why;
    if (first.key == second.key) return "the two keys are the same";
    return routerIsDown(world);
}

// The same row again and again, from each client in turn.
void burst(World& world, const Action& action, const Playing& playing) {
    for (std::uint32_t i = 0; i < action.m; ++i) {
        const ServerId from = world.clients[i % world.clients.size()].server;
        if (!world.up(from)) continue;
        ask(world, from, Kind::get, symbolOf(action.n), {}, playing);
    }
}

std::string refusalToBurst(const World& world, const Action& action) {
    if (action.m < 1 || action.m > largestBurst) {
        return "a burst has 1 to 1000 requests";
    }
    return refusalToAsk<Kind::get>(world, action);
}

std::string refusalToSalt(const World& world, const Action& action) {
    const Symbol key = symbolOf(action.n);
    if (action.m < 1 || action.m > mostCopies) {
        return "a row has 1 to 16 copies";
    }
    if (world.setup->symbols.text(key).size() + 3 > longestText) {
        return "the key is too long to be told apart by #16";
    }
    return badKey(world, key);
}

const Client* askerOf(const World& world, RequestId id) {
    for (const Client& client : world.clients) {
        for (const Asked& asked : client.asked) {
            if (asked.id == id) return &client;
        }
    }
    return nullptr;
}

void resendAtRouter(Router& router, Outbox& out) {
    repeatScans(router, out);
    repeatPairs(router, out);
    if (router.waits()) {
        out.startTimer(router.resend);
    } else {
        router.resend.stop();
    }
}

void resend(World& world, const Action& action, const Playing& playing) {
    Outbox out(world, action.a, playing);
    if (Shard* shard = world.shardOn(action.a)) {
        repeatMoves(*shard, out);
        inquire(*shard, out);
        repeatCopies(*shard, out);
        if (shard->waits()) {
            out.startTimer(shard->resend);
        } else {
            shard->resend.stop();
        }
    } else {
        resendAtRouter(world.router, out);
    }
}

std::string refusalToResend(const World& world, const Action& action) {
    const ServerId server = action.a;
    if (!world.up(server)) return isDown(world, server);
    const Shard* shard = world.shardOn(server);
    const bool waits =
        shard ? shard->leads() && shard->waits()
              : server == world.router.server && world.router.waits();
    return waits ? ""
                 : world.setup->name(server) + " is not waiting for anything";
}

// A timer of a server that leads its shard, or of one that follows.
template <void (*pass)(Shard&, Outbox&)>
void watch(World& world, const Action& action, const Playing& playing) {
    Outbox out(world, action.a, playing);
    pass(*world.shardOn(action.a), out);
}

template <bool leading>
std::string refusalToWatch(const World& world, const Action& action) {
    const std::string& name = world.setup->name(action.a);
    const Shard* shard = world.shardOn(action.a);
    if (!shard) return name + " holds no rows";
    if (world.dials.replicas == 1) {
        return "each shard is one server; set replicas to 2 or 3";
    }
    if (!world.up(action.a)) return isDown(world, action.a);
    if (shard->leads() != leading) {
        return leading ? name + " does not lead its shard"
                       : name + " leads its shard";
    }
    const bool alone = leading && shard->followers.empty();
    return alone ? name + " has no followers now" : "";
}

// What an operator does with a shard, or with the range of a key.
template <void (*act)(World&, ServerId, const Playing&)>
void operate(World& world, const Action& action, const Playing& playing) {
    act(world, action.a, playing);
}
template <void (*act)(World&, Symbol, const Playing&)>
void operate(World& world, const Action& action, const Playing& playing) {
    act(world, symbolOf(action.n), playing);
}
template <std::string (*whyNot)(const World&, ServerId)>
std::string refusal(const World& world, const Action& action) {
    return whyNot(world, action.a);
}
template <std::string (*whyNot)(const World&, Symbol)>
std::string refusal(const World& world, const Action& action) {
    return whyNot(world, symbolOf(action.n));
}

using Verb = DeclaredVerb<World>;
const std::vector<VerbArgument> ofKey{{"KEY", Argument::word}};
const std::vector<VerbArgument> ofHotKey{{"KEY", Argument::word},
                                         {"N", Argument::number}};
const std::vector<VerbArgument> ofRow{{"KEY", Argument::word},
                                      {"VALUE", Argument::word}};
const std::vector<VerbArgument> ofRows{{"KEY=VALUE", Argument::keyValue},
                                       {"KEY=VALUE", Argument::keyValue}};
const std::vector<VerbArgument> ofRange{{"FROM", Argument::word},
                                        {"TO", Argument::word}};
const std::vector<VerbArgument> ofPlace{{"SLOT", Argument::word},
                                        {"FROM", Argument::server},
                                        {"TO", Argument::server}};
const std::vector<VerbArgument> ofClient{{"CLIENT", Argument::server}};
const std::vector<VerbArgument> ofShard{{"SHARD", Argument::server}};
const std::vector<VerbArgument> ofServer{{"SERVER", Argument::server}};
const std::vector<VerbArgument> ofRequest{{"REQUEST", Argument::number}};

// What clients and the router are asked for.
std::vector<Verb> requests() {
    return {
        {ShardVerb::put, "put", ofRow, "Write a row …",
         "The client writes a row.", ask<Kind::put>, refusalToAsk<Kind::put>},
        {ShardVerb::get, "get", ofKey, "Read a row …",
         "The client reads a row.", ask<Kind::get>, refusalToAsk<Kind::get>},
        {ShardVerb::remove, "delete", ofKey, "Delete a row …",
         "The client deletes a row.", ask<Kind::remove>,
         refusalToAsk<Kind::remove>},
        {ShardVerb::scan, "scan", ofRange, "Scan a range of keys …",
         "The router collects the rows from one key to another, both included, "
         "from all shards that can have some.",
         [](World& world, const Action& action, const Playing& playing) {
             Outbox out(world, world.router.server, playing);
             beginScan(world.router, symbolOf(action.n), symbolOf(action.m),
                       out);
         },
         refusalToScan},
        {ShardVerb::putBoth, "put-both", ofRows, "Write two rows …",
         "The router writes two rows or neither, by two-phase commit.",
         [](World& world, const Action& action, const Playing& playing) {
             Outbox out(world, world.router.server, playing);
             beginPair(world.router, world.nextTransaction++,
                       keyValueOf(world, symbolOf(action.n)),
                       keyValueOf(world, symbolOf(action.m)), out);
         },
         refusalToPair},
        {ShardVerb::burst, "burst", ofHotKey, "Read a hot row many times …",
         "This many reads of one row at once, from each client in turn.", burst,
         refusalToBurst},
        {ShardVerb::salt, "salt", ofHotKey, "Keep a hot row in copies …",
         "From now on a row is kept this many times, as KEY#1, KEY#2 and so "
         "on. A write changes all copies, and a read takes the next one.",
         [](World& world, const Action& action, const Playing& playing) {
             salt(world, symbolOf(action.n), action.m, playing);
         },
         refusalToSalt},
        {ShardVerb::client, "client", ofClient, "Use this client",
         "From now on this client sends the requests to put, get and delete.",
         [](World& world, const Action& action, const Playing&) {
             world.asker = action.a;
         },
         [](const World& world, const Action& action) -> std::string {
             if (world.clientOn(action.a)) return {};
             return world.setup->name(action.a) + " is not a client";
         }},
    };
}

// What an operator does.
std::vector<Verb> operations() {
    return {
        {ShardVerb::move, "move", ofPlace, "Move a place …",
         "A slot, some slots (0-4095), or the range or arc of a key goes to "
         "another shard, row by row, while it is used.",
         [](World& world, const Action& action, const Playing& playing) {
             move(world, world.setup->symbols.text(symbolOf(action.n)),
                  action.a, action.b, playing);
         },
         [](const World& world, const Action& action) {
             return refusalToMove(world,
                                  world.setup->symbols.text(symbolOf(action.n)),
                                  action.a, action.b);
         }},
        Verb(ShardVerb::add, "add", ofShard, "Add a shard …",
             "A shard joins, and takes over its share.", operate<add>,
             refusal<refusalToAdd>)
            .introducing(),
        {ShardVerb::leave, "remove", ofShard, "Remove it from the cluster",
         "A shard gives away all that it owns, and leaves.", operate<remove>,
         refusal<refusalToRemove>},
        {ShardVerb::split, "split", ofKey, "Split a range at a key …",
         "By range: a new range begins at the key, with the same owner.",
         operate<split>, refusal<refusalToSplit>},
        {ShardVerb::merge, "merge", ofKey,
         "Merge a range with the one before …",
         "By range: the key's range and the one before it, of the same owner, "
         "become one.",
         operate<merge>, refusal<refusalToMerge>},
    };
}

// What the clock does.
std::vector<Verb> timeouts() {
    return {
        {ShardVerb::retry, "retry", ofRequest, "Stop waiting for a request …",
         "A request that is not answered is sent again.",
         [](World& world, const Action& action, const Playing& playing) {
             const ServerId asker = askerOf(world, action.n)->server;
             Outbox out(world, asker, playing);
             retry(*world.clientOn(asker), action.n, out);
         },
         [](const World& world, const Action& action) -> std::string {
             const Client* client = askerOf(world, action.n);
             if (client) {
                 return world.up(client->server) ? "" : "its client is down";
             }
             return "there is no request " + std::to_string(action.n) + " open";
         }},
        {ShardVerb::resend, "resend", ofServer, "Stop waiting for answers",
         "A shard or the router sends again what was not answered. The router "
         "aborts a write if votes are missing.",
         resend, refusalToResend},
        {ShardVerb::beat, "beat", ofServer,
         "Send a sign of life to its followers",
         "A primary tells its followers that it is still there.", watch<beat>,
         refusalToWatch<true>},
        {ShardVerb::suspect, "suspect", ofServer,
         "Stop waiting for its primary",
         "A follower asks the router to let it lead its shard. A server that "
         "is out of the view asks who leads.",
         watch<suspect>, refusalToWatch<false>},
    };
}

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    std::vector<Verb> all = requests();
    for (const auto& more : {operations(), timeouts()})
        all.insert(all.end(), more.begin(), more.end());
    return all;
}

}  // namespace lockstep::shard
