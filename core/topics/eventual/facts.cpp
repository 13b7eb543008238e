// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "base/text.h"
#include "eventual/edit.h"
#include "eventual/spread.h"
#include "eventual/text.h"
#include "eventual/topic.h"

namespace lockstep::eventual {
namespace {

std::string textOf(const World& world, Symbol word) {
    return std::string(world.setup->symbols.text(word));
}

std::string elementsOf(const World& world, const State& state) {
    std::vector<std::string> words;
    for (const Item* item : state.items.byId()) {
        if (!item->removed) words.push_back(textOf(world, item->word));
    }
    std::sort(words.begin(), words.end());
    words.erase(std::unique(words.begin(), words.end()), words.end());
    return text::join(words, " ");
}

std::string wordsOf(const World& world, const State& state) {
    std::vector<std::string> words;
    for (const Item* item : inOrder(state)) {
        if (!item->removed) words.push_back(textOf(world, item->word));
    }
    return text::join(words, " ");
}

std::string partOf(const World& world, const Count& count) {
    const std::string name = world.setup->name(count.server);
    if (world.settings.type == Type::counter) {
        return name + ':' + std::to_string(count.plus);
    }
    return name + ":+" + std::to_string(count.plus) + '-' +
           std::to_string(count.minus);
}

// Servers that are asked for: one by its name, or all.
void eachAskedServer(const World& world, const Glob& glob,
                     FunctionRef<void(const FactNames&, const ServerId&)> see) {
    const std::string asked(glob.exactPart(0));
    const auto one = asked.empty() ? std::nullopt : world.setup->find(asked);
    if (one) {
        see({quotedPart(asked)}, *one);
        return;
    }
    if (!asked.empty()) return;
    eachServer(world, [&](ServerId id) {
        see({quotedPart(world.setup->name(id))}, id);
    });
}

Value valueAt(const World& world, const ServerId& server) {
    const std::string value = valueOf(world, world.stateOf(server));
    return value.empty() ? Value() : Value(value);
}

Value partsAt(const World& world, const ServerId& server) {
    const std::string parts = partsOf(world, world.stateOf(server));
    return parts.empty() ? Value() : Value(parts);
}

// Charts of each server are readable for so many.
constexpr std::size_t mostCharted = 12;

std::optional<double> counted(const World& world, ServerId server) {
    if (!world.isCounter() || world.cluster.size() > mostCharted) return {};
    return static_cast<double>(totalOf(world.stateOf(server)));
}

}  // namespace

std::string nameOf(const World& world, UpdateId update) {
    return world.setup->name(update.server) + '-' +
           std::to_string(update.number);
}

Symbol lostWriteOf(const World& world, ServerId server) {
    const Write& own = world.at(server).own.latest;
    if (own.id.number == 0 || own.id == world.stateOf(server).write.id)
        return Symbol::none;
    // Newest first: a write can be overwritten only after it was made.
    for (std::size_t i = world.replacements.size(); i-- > 0;) {
        if (world.replacements[i].replaced == own.id) return Symbol::none;
        if (world.replacements[i].write == own.id) break;
    }
    const bool isSameValue = own.value == world.stateOf(server).write.value;
    return isSameValue ? Symbol::none : own.value;
}

std::string valueOf(const World& world, const State& state) {
    switch (world.settings.type) {
        case Type::counter:
        case Type::pnCounter: return std::to_string(totalOf(state));
        case Type::reg: return textOf(world, state.write.value);
        case Type::set: return elementsOf(world, state);
        case Type::list: return wordsOf(world, state);
    }
    return {};
}

std::string partsOf(const World& world, const State& state) {
    std::vector<std::string> parts;
    for (const Count& count : state.counts)
        parts.push_back(partOf(world, count));
    if (state.write.id.number > 0) {
        parts.push_back(textOf(world, state.write.value) + ':' +
                        std::to_string(state.write.stamp) + '.' +
                        world.setup->name(state.write.id.server));
    }
    for (const Item* item : inOrder(state)) {
        const std::string removed = item->removed ? "-" : "";
        parts.push_back(removed + textOf(world, item->word) + ':' +
                        nameOf(world, item->id));
    }
    return text::join(parts, " ");
}

FactTable<World> facts() {
    using enum FactKind;
    FactTable<World> facts({
        {"converged", word, "yes no",
         "Whether all replicas have the same state.",
         [](const World& world) -> Value {
             return isConverged(world) ? "yes" : "no";
         }},
        {"sent", number, "",
         "The number of messages that the replicas have sent.",
         field<&World::sent>},
        {"rounds", number, "",
         FactMeaning("The number of gossip rounds so far",
                     ", or with flooding, the most hops that an update has "
                     "taken to reach a new replica."),
         field<&World::rounds>},
        {"reached", number, "",
         "The number of replicas that have the latest update.",
         field<&World::reached>},
    });
    facts.addOf(
        eachAskedServer,
        {{"SERVER.value", list, "",
          FactMeaning("The value that a read at SERVER returns",
                      ": a number, a register's value, the items of a set in "
                      "alphabetical order, or the words of a list."),
          valueAt},
         {"SERVER.state", list, "",
          FactMeaning("SERVER's internal CRDT state",
                      ": each replica's count, a write and its timestamp, or "
                      "each item and its tag. A minus sign marks a tombstone."),
          partsAt},
         {"SERVER.seen", number, "",
          "The number of updates that SERVER has seen.",
          [](auto& world, auto& server) -> Value {
              return world.stateOf(server).seen.size();
          }},
         {"SERVER.clock", time, "", "The time on SERVER's wall clock.",
          [](auto& world, auto& server) -> Value {
              return clockOf(world, server);
          }}});
    return facts;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"reached", "Replicas with the latest update", "replicas",
         gauge<&World::reached>},
        {"sent", "Messages sent", "messages", gauge<&World::sent>},
        {"rounds", "Rounds", "rounds", gauge<&World::rounds>},
        {"value", "Value at each replica", "", counted},
    };
}

}  // namespace lockstep::eventual
