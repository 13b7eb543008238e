// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/write.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "kernel/words.h"
#include "ring/events.h"

namespace lockstep::ring {
namespace {

bool listsServer(const std::vector<Symbol>& servers, Symbol name) {
    return std::find(servers.begin(), servers.end(), name) != servers.end();
}

// A server that has left can be named, but it stores nothing.
std::vector<Symbol> readTargets(const World& world, const Action& action,
                                std::string& error) {
    std::vector<Symbol> targets;
    std::optional<Fault> ignored;
    const std::string list(world.setup->symbols.text(symbolOf(action.m)));
    for (const Word& word : splitWords(list, ignored)) {
        const Symbol name = phrase(world, word.text);
        if (memberNamed(world, name) != noServer) {
            if (!listsServer(targets, name)) targets.push_back(name);
        } else if (!word.is("none") && !listsServer(world.departed, name)) {
            error = text::message(
                "there is no server '{name}'; list servers, or write none",
                {{"name", word.text}});
        }
    }
    return targets;
}

std::string refusalToWrite(const World& world, const Action& action) {
    const auto size = world.setup->symbols.text(symbolOf(action.n)).size();
    if (size == 0 || size > longestKey) return "a key needs 1 to 250 bytes";
    std::string error;
    readTargets(world, action, error);
    return error;
}

// [write]
void playWrite(World& world, const Action& action, const Playing& playing) {
    std::string error;
    world.write = {symbolOf(action.n), readTargets(world, action, error)};
    if (!world.write.servers.empty()) {
        say(playing, events.written, "A client stores {key} on {servers}.",
            world.write.key, phrase(world, writeHolders(world)));
    } else if (world.setup->symbols.text(symbolOf(action.m))
                   .starts_with("none")) {
        say(playing, events.written,
            "A client reports an error instead of storing {key}.",
            world.write.key);
    } else {
        say(playing, events.written,
            "A client sends {key} to a server that has left. The write is "
            "lost.",
            world.write.key);
    }
}
// [write]

}  // namespace

DeclaredVerb<World> writeVerb() {
    return DeclaredVerb<World>(
               RingVerb::write, "write",
               {{"KEY", Argument::word}, {"SERVERS", Argument::words}},
               "Write a key to chosen servers…",
               "Stores a key on the given servers, or on none. Lookups of the "
               "key then report whether its owner has this write.",
               playWrite, refusalToWrite)
        .unlisted();
}

bool ownerHasWrite(const World& world) {
    const auto key = world.setup->symbols.text(world.write.key);
    return listsServer(world.write.servers,
                       nameOf(world, ownerOf(*world.placement, key)));
}

// [read]
void reportRead(const World& world, ServerIndex owner, const Playing& playing) {
    if (world.write.key == Symbol::none || world.write.key != world.lookedUp)
        return;
    if (ownerHasWrite(world)) {
        say(playing, events.hit, "Another client finds {key} on {server}.",
            world.lookedUp, nameOf(world, owner));
    } else {
        say(playing, events.missed,
            "Another client does not find {key} on its owner, {server}. It is "
            "stored on {servers}.",
            world.lookedUp, nameOf(world, owner),
            phrase(world, writeHolders(world)));
    }
}
// [read]

std::string writeHolders(const World& world) {
    std::vector<std::string> labels;
    for (const Symbol server : world.write.servers)
        labels.push_back(world.setup->label(world.setup->symbols.text(server)));
    return labels.empty() ? "no server" : text::list(labels);
}

}  // namespace lockstep::ring
