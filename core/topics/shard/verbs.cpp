// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/message.h"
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
    if (size == 0) return "the key is empty; enter a key such as foo";
    if (size <= longestText) return {};
    return text::message("the key has {size} bytes; the limit is {max}",
                         {{"size", size}, {"max", longestText}});
}

std::string badRow(const World& world, const KeyValue& wish) {
    std::string why = badKey(world, wish.key);
    if (!why.empty()) return why;
    const std::string_view value = world.setup->symbols.text(wish.value);
    if (value.empty()) return "the value is empty; enter a value such as 1";
    if (value == "none")
        return "the value none is reserved for missing rows; use another value";
    if (value.size() <= longestText) return {};
    return text::message("the value has {size} bytes; the limit is {max}",
                         {{"size", value.size()}, {"max", longestText}});
}

std::string isDown(const World& world, ServerId server) {
    return world.up(server)
               ? ""
               : text::message("{server} is down",
                               {{"server", world.setup->label(server)}});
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
        return "the first key comes after the second; swap them";
    }
    return routerIsDown(world);
}

std::string refusalToPair(const World& world, const Action& action) {
    const KeyValue first = keyValueOf(world, symbolOf(action.n));
    const KeyValue second = keyValueOf(world, symbolOf(action.m));
    std::string why = badRow(world, first);
    if (why.empty()) why = badRow(world, second);
    if (!why.empty()) return why;
    if (first.key == second.key)
        return "the two keys are the same; use two different keys";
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
        return "a burst must have 1 to 1000 requests";
    }
    return refusalToAsk<Kind::get>(world, action);
}

std::string refusalToSalt(const World& world, const Action& action) {
    const Symbol key = symbolOf(action.n);
    if (action.m < 1 || action.m > mostCopies) {
        return "the number of salted keys must be 1 to 16";
    }
    if (world.setup->symbols.text(key).size() + 3 > longestText) {
        return "the key is too long to add a suffix such as #16; use a shorter "
               "key";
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
                 : text::message("{server} is not waiting for a reply",
                                 {{"server", world.setup->label(server)}});
}

// A timer of a server that leads its shard, or of one that follows.
template <void (*pass)(Shard&, Outbox&)>
void watch(World& world, const Action& action, const Playing& playing) {
    Outbox out(world, action.a, playing);
    pass(*world.shardOn(action.a), out);
}

template <bool leading>
std::string refusalToWatch(const World& world, const Action& action) {
    const std::string name = world.setup->label(action.a);
    const Shard* shard = world.shardOn(action.a);
    if (!shard)
        return text::message("{server} is not a replica of any shard",
                             {{"server", name}});
    if (world.dials.replicas == 1) {
        return "the shards are not replicated; set replicas to 2 or 3";
    }
    if (!world.up(action.a)) return isDown(world, action.a);
    if (shard->leads() != leading) {
        return leading ? text::message("{server} is not a primary",
                                       {{"server", name}})
                       : text::message("{server} is already the primary",
                                       {{"server", name}});
    }
    const bool alone = leading && shard->followers.empty();
    return alone
               ? text::message("{server} has no followers", {{"server", name}})
               : "";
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

void askForKey(Inputs& in) { in.key("Key", "foo", in.factWords("keys.*")); }

void askForPlace(Inputs& in) {
    const bool hasSlots = in.world<World>().dials.scheme == Scheme::slots;
    in.key(hasSlots ? "Key or slot" : "Key", "foo", in.factWords("keys.*"));
}

using Verb = DeclaredVerb<World>;
const std::vector<VerbArgument> ofKey{{"KEY", Argument::word, askForKey}};
const std::vector<VerbArgument> ofHotKey{
    {"KEY", Argument::word, askForKey},
    {"N", Argument::number,
     [](Inputs& in) { in.number("Reads", 1, largestBurst, 20); }}};
const std::vector<VerbArgument> ofSalt{
    {"KEY", Argument::word, askForKey},
    {"N", Argument::number,
     [](Inputs& in) { in.number("Salted keys", 1, mostCopies, 3); }}};

void askForRangeStart(Inputs& in) {
    Input& key = in.choice("Range that starts at");
    for (const Piece& piece : in.world<World>().router.directory.pieces()) {
        if (!piece.first.key.empty()) key.values.push_back(piece.first.key);
    }
}
const std::vector<VerbArgument> ofRangeStart{
    {"KEY", Argument::word, askForRangeStart}};
const std::vector<VerbArgument> ofRow{
    {"KEY", Argument::word, askForKey},
    {"VALUE", Argument::word, [](Inputs& in) { in.text("Value", "1"); }}};

void askForSecondRow(Inputs& in) {
    in.key("Second key", "bar");
    in.text("Second value", "2").after("=");
}
const std::vector<VerbArgument> ofRows{
    {"KEY=VALUE", Argument::keyValue,
     [](Inputs& in) {
         in.key("First key", "foo");
         in.text("First value", "1").after("=");
     }},
    {"KEY=VALUE", Argument::keyValue, askForSecondRow}};

void askForRangeEnd(Inputs& in) {
    InputValues keys = in.factWords("keys.*");
    keys.insert(keys.begin(), "z");
    in.key("To key", "z", keys);
}
const std::vector<VerbArgument> ofRange{
    {"FROM", Argument::word,
     [](Inputs& in) { in.key("From key", "a", in.factWords("keys.*")); }},
    {"TO", Argument::word, askForRangeEnd}};
const std::vector<VerbArgument> ofPlace{
    {"SLOT", Argument::word, askForPlace},
    {"FROM", Argument::server,
     [](Inputs& in) { in.choice("From shard", in.factWords("shards")); }},
    {"TO", Argument::server,
     [](Inputs& in) { in.choice("To shard", in.factWords("shards")); }}};
const std::vector<VerbArgument> ofClient{{"CLIENT", Argument::server}};
const std::vector<VerbArgument> ofShard{{"SHARD", Argument::server}};
const std::vector<VerbArgument> ofServer{{"SERVER", Argument::server}};
const std::vector<VerbArgument> ofRequest{
    {"REQUEST", Argument::number, [](Inputs& in) { in.id("Request"); }}};

// What clients and the router are asked for.
std::vector<Verb> requests() {
    return {
        {ShardVerb::put, "put", ofRow, "Write a row…",
         "The client writes a row.", ask<Kind::put>, refusalToAsk<Kind::put>},
        {ShardVerb::get, "get", ofKey, "Read a row…", "The client reads a row.",
         ask<Kind::get>, refusalToAsk<Kind::get>},
        {ShardVerb::remove, "delete", ofKey, "Delete a row…",
         "The client deletes a row.", ask<Kind::remove>,
         refusalToAsk<Kind::remove>},
        {ShardVerb::scan, "scan", ofRange, "Scan a range of keys…",
         "The router collects all rows from the first key through the second, "
         "by querying every shard that may have some.",
         [](World& world, const Action& action, const Playing& playing) {
             Outbox out(world, world.router.server, playing);
             beginScan(world.router, symbolOf(action.n), symbolOf(action.m),
                       out);
         },
         refusalToScan},
        {ShardVerb::putBoth, "put-both", ofRows,
         "Write two rows in a transaction…",
         "The router writes both rows or neither, using two-phase commit.",
         [](World& world, const Action& action, const Playing& playing) {
             Outbox out(world, world.router.server, playing);
             beginPair(world.router, world.nextTransaction++,
                       keyValueOf(world, symbolOf(action.n)),
                       keyValueOf(world, symbolOf(action.m)), out);
         },
         refusalToPair},
        {ShardVerb::burst, "burst", ofHotKey, "Send a burst of reads…",
         "The clients take turns sending N reads of the same key, all at once.",
         burst, refusalToBurst},
        {ShardVerb::salt, "salt", ofSalt, "Salt a hot key…",
         "Stores the row under N salted keys: KEY#1, KEY#2, and so on. Each "
         "write updates all of them, and reads rotate among them.",
         [](World& world, const Action& action, const Playing& playing) {
             salt(world, symbolOf(action.n), action.m, playing);
         },
         refusalToSalt},
        {ShardVerb::client, "client", ofClient, "Use this client",
         "Selects the client that sends later put, get, and delete requests.",
         [](World& world, const Action& action, const Playing&) {
             world.asker = action.a;
         },
         [](const World& world, const Action& action) -> std::string {
             if (world.clientOn(action.a)) return {};
             return text::message("{server} is not a client",
                                  {{"server", world.setup->label(action.a)}});
         }},
    };
}

// What an operator does.
std::vector<Verb> operations() {
    return {
        {ShardVerb::move, "move", ofPlace, "Move a slot or range…",
         "Moves a slot, a range of slots (0-4095), or the range or arc that "
         "contains a key to another shard, while still serving requests.",
         [](World& world, const Action& action, const Playing& playing) {
             move(world, world.setup->symbols.text(symbolOf(action.n)),
                  action.a, action.b, playing);
         },
         [](const World& world, const Action& action) {
             return refusalToMove(world,
                                  world.setup->symbols.text(symbolOf(action.n)),
                                  action.a, action.b);
         }},
        Verb(ShardVerb::add, "add", ofShard, "Add a shard…",
             "A new shard joins the cluster and takes over its share of the "
             "keys.",
             operate<add>, refusal<refusalToAdd>)
            .introducing(),
        {ShardVerb::leave, "remove", ofShard, "Remove from the cluster",
         "The shard moves all of its keys to other shards and then leaves the "
         "cluster.",
         operate<remove>, refusal<refusalToRemove>},
        {ShardVerb::split, "split", ofKey, "Split a range at a key…",
         "Splits a key range in two at the given key. Both parts stay on the "
         "same shard.",
         operate<split>, refusal<refusalToSplit>},
        {ShardVerb::merge, "merge", ofRangeStart,
         "Merge with the previous range…",
         "Merges the range that contains the key with the previous range. Both "
         "must be on the same shard.",
         operate<merge>, refusal<refusalToMerge>},
    };
}

// What the clock does.
std::vector<Verb> timeouts() {
    return {
        {ShardVerb::retry, "retry", ofRequest, "Time out a request…",
         "The client stops waiting for a reply and retries the request.",
         [](World& world, const Action& action, const Playing& playing) {
             const ServerId asker = askerOf(world, action.n)->server;
             Outbox out(world, asker, playing);
             retry(*world.clientOn(asker), action.n, out);
         },
         [](const World& world, const Action& action) -> std::string {
             const Client* client = askerOf(world, action.n);
             if (client) {
                 return world.up(client->server)
                            ? ""
                            : "the client that sent this request is down";
             }
             return text::message("request {request} is not pending",
                                  {{"request", action.n}});
         }},
        {ShardVerb::resend, "resend", ofServer, "Time out and resend",
         "A shard or the router resends its unanswered messages. If votes are "
         "missing, the router aborts the transaction.",
         resend, refusalToResend},
        {ShardVerb::beat, "beat", ofServer, "Send a heartbeat",
         "The primary sends a heartbeat to each of its followers.", watch<beat>,
         refusalToWatch<true>},
        {ShardVerb::suspect, "suspect", ofServer, "Suspect the primary",
         "A follower asks the router to make it the primary. A replica that "
         "has been removed asks which server is the primary.",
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
