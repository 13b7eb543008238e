// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/events.h"
#include "cap/reported.h"
#include "cap/topic.h"
#include "kernel/number.h"

namespace lockstep::cap {
namespace {

std::string_view textOfField(const World& world, std::uint32_t field) {
    return world.setup->symbols.text(symbolOf(field));
}

std::string notClient(const World& world, ServerId id) {
    return world.setup->name(id) + " is a server; a client asks, such as C1";
}

std::string cannotAsk(const World& world, const Action& action) {
    if (world.isServer(action.a)) return notClient(world, action.a);
    const std::string& name = world.setup->name(action.a);
    if (!world.cluster.up(action.a)) return name + " is down";
    if (world.client(action.a).asked == 0) return {};
    return name + " still waits for its last answer";
}

void playWrite(World& world, const Action& action, const Playing& playing) {
    Symbols& symbols = world.setup->symbols;
    const std::string_view pair = textOfField(world, action.n);
    const std::size_t equals = pair.find('=');
    write(world, action.a, symbols.intern(pair.substr(0, equals)),
          symbols.intern(pair.substr(equals + 1)), playing);
}

void playRead(World& world, const Action& action, const Playing& playing) {
    read(world, action.a, symbolOf(action.n), playing);
}

void playHome(World& world, const Action& action, const Playing& playing) {
    world.client(action.a).home = action.b;
    stayBesideServers(world);
    say(playing, events.moved, "{server} is now {client}'s own server.",
        action.b, action.a);
}

std::string cannotMove(const World& world, const Action& action) {
    if (world.isServer(action.a)) return notClient(world, action.a);
    if (world.isServer(action.b)) return {};
    return world.setup->name(action.b) + " is a client, not a server";
}

std::string cannotSync(const World& world, const Action& action) {
    if (!world.isServer(action.a)) {
        return world.setup->name(action.a) + " is a client, and has no copy";
    }
    return world.cluster.up(action.a)
               ? ""
               : world.setup->name(action.a) + " is down";
}

std::string cannotGiveUp(const World& world, const Action& action) {
    if (world.isServer(action.a)) return notClient(world, action.a);
    if (world.client(action.a).asked != 0) return {};
    return world.setup->name(action.a) + " waits for nothing";
}

// --- What happened elsewhere.

std::string cannotReport(const World& world, const Action& action) {
    const std::string_view name = textOfField(world, action.n);
    if (!name.starts_with('C') || !readNumber(name.substr(1))) {
        return "'" + std::string(name) +
               "' is no client; they are called C1, C2 and so on";
    }
    const std::uint32_t last = world.history.lastOf(symbolOf(action.n));
    if (last != 0 && world.history.at(last).isWaiting()) {
        return std::string(name) + " has not heard of its last operation yet";
    }
    std::string why;
    readAsked(world, textOfField(world, action.m), why);
    return why;
}

std::string cannotHear(const World& world, const Action& action) {
    const std::uint32_t last = world.history.lastOf(symbolOf(action.n));
    const bool isOpen = last != 0 && world.history.at(last).isWaiting() &&
                        world.history.at(last).isReported;
    if (!isOpen) {
        return std::string(textOfField(world, action.n)) +
               " has asked for nothing that is still open; write asked first";
    }
    std::string why;
    readHeard(world, world.history.at(last), textOfField(world, action.m), why);
    return why;
}

using Arguments = std::vector<VerbArgument>;
const Arguments ofClient{{"C1", Argument::server}};

std::vector<DeclaredVerb<World>> whatClientsDo() {
    return {
        {CapVerb::write,
         "write",
         {{"C1", Argument::server}, {"KEY=VALUE", Argument::keyValue}},
         "Write …",
         "A client writes a value.",
         playWrite,
         cannotAsk},
        {CapVerb::read,
         "read",
         {{"C1", Argument::server}, {"KEY", Argument::word}},
         "Read …",
         "A client reads a value.",
         playRead,
         cannotAsk},
        {CapVerb::home,
         "home",
         {{"C1", Argument::server}, {"S3", Argument::server}},
         "Go to another server …",
         "Another server becomes the client's own, which it asks with mode "
         "local and whose clock it goes by.",
         playHome,
         cannotMove},
        {CapVerb::timeout, "timeout", ofClient, "Give up waiting",
         "The client waits no longer for its answer.",
         [](World& world, const Action& action, const Playing& playing) {
             giveUp(world, action.a, playing);
         },
         cannotGiveUp},
    };
}

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    std::vector<DeclaredVerb<World>> all = whatClientsDo();
    all.push_back(
        {CapVerb::sync,
         "sync",
         {{"S1", Argument::server}},
         "Send the others all it has",
         "A server sends all others what it has, and they merge it.",
         [](World& world, const Action& action, const Playing& playing) {
             sync(world, action.a, playing);
         },
         cannotSync});
    all.push_back(
        {CapVerb::asked,
         "asked",
         {{"C1", Argument::word}, {"write x=4", Argument::words}},
         "Tell what a client asked …",
         "It happened elsewhere and changes only the history: write x=4, read "
         "x, cas x=1,2 or append x=4.",
         [](World& world, const Action& action, const Playing& playing) {
             reportAsked(world, symbolOf(action.n),
                         textOfField(world, action.m), playing);
         },
         cannotReport});
    all.push_back(
        {CapVerb::heard,
         "heard",
         {{"C1", Argument::word}, {"ok", Argument::words}},
         "Tell what a client heard …",
         "The answer to what was asked elsewhere: ok, what was read, none, "
         "failed (a cas did not match), refused (it was not carried out) or "
         "unknown.",
         [](World& world, const Action& action, const Playing& playing) {
             reportHeard(world, symbolOf(action.n),
                         textOfField(world, action.m), playing);
         },
         cannotHear});
    for (DeclaredVerb<World>& verb : importVerbs())
        all.push_back(std::move(verb));
    return all;
}

}  // namespace lockstep::cap
