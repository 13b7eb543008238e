// SPDX-License-Identifier: GPL-3.0-or-later
#include "chord/observer.h"
#include "chord/topic.h"

namespace lockstep::chord {
namespace {

using enum FactKind;

Value nameOf(const World& world, std::optional<ServerId> node) {
    return node ? Value(world.setup->name(*node)) : Value();
}

Value namesIn(const World& world, const auto& nodes) {
    ListValue names;
    for (const auto& node : nodes)
        names.add(nameOf(world, node).text());
    return names.value();
}

struct Finger {
    ServerId node;
    std::uint32_t index;
};

void eachFinger(const World& world, const Glob& glob,
                FunctionRef<void(const FactNames&, const Finger&)> visit) {
    if (glob.isOverview()) return;  // SERVER.fingers says the same
    for (const ServerId node : world.cluster.servers()) {
        const std::string name = quotedPart(world.setup->name(node));
        for (std::uint32_t i = 0; i < world.idBits(); ++i)
            visit({name, std::to_string(i + 1)}, {node, i});
    }
}

std::vector<DeclaredFact<World, ServerId>> nodeFacts() {
    return {
        {"SERVER.status", word, "outside joining member down",
         "SERVER's membership in the ring.",
         [](const World& world, const ServerId& node) -> Value {
             if (!world.cluster.up(node)) return "down";
             if (world.at(node).hasJoined()) return "member";
             return world.at(node).contact ? "joining" : "outside";
         }},
        {"SERVER.successor", server, "", "SERVER's successor.",
         [](const World& world, const ServerId& node) {
             return nameOf(world, world.at(node).fingers[0]);
         }},
        {"SERVER.predecessor", server, "", "SERVER's predecessor.",
         [](const World& world, const ServerId& node) {
             return nameOf(world, world.at(node).predecessor);
         }},
        {"SERVER.successors", list, "SERVER", "SERVER's successor list.",
         [](const World& world, const ServerId& node) {
             return namesIn(world, world.at(node).successors);
         }},
        {"SERVER.fingers",
         list,
         "SERVER",
         {"SERVER's finger table", ", in order, with none for an empty entry."},
         [](const World& world, const ServerId& node) {
             return namesIn(world, world.at(node).fingers);
         }},
        {"SERVER.keys", list, "NUMBER", "The keys that SERVER stores.",
         [](const World& world, const ServerId& node) {
             ListValue keys;
             for (const Id key : world.at(node).keys)
                 keys.add(std::to_string(key));
             return keys.value();
         }}};
}

Value outsiders(const World& world) {
    int count = 0;
    for (const Node& node : world.nodes)
        count += node.hasJoined() ? 0 : 1;
    return count;
}

Value staleFingers(const World& world) {
    int count = 0;
    for (const ServerId node : world.cluster.servers()) {
        for (std::uint32_t i = 0; i < world.idBits() && world.isMember(node);
             ++i)
            count += isFingerCorrect(world, node, i) ? 0 : 1;
    }
    return count;
}

std::vector<DeclaredFact<World>> ringFacts() {
    return {
        {"lookup", word, "running done failed",
         "The status of the latest lookup. A join clears a finished lookup.",
         [](const World& world) -> Value {
             constexpr const char* names[] = {"none", "running", "done",
                                              "failed"};
             return names[static_cast<std::size_t>(world.lookup.status)];
         }},
        {"key", number, "", "The key of the latest lookup.",
         [](const World& world) {
             return world.lookup.number == 0 ? Value()
                                             : Value(world.lookup.key);
         }},
        {"route",
         list,
         "SERVER",
         {"The route of the latest lookup",
          ", from the first node to the owner."},
         [](const World& world) { return namesIn(world, world.lookup.route); }},
        {"hops",
         number,
         "",
         {"The number of hops",
          " on that route, including the one to the owner."},
         [](const World& world) {
             const auto& route = world.lookup.route;
             return route.empty() ? Value() : Value(route.size() - 1);
         }},
        {"owner", server, "", "The node that answered the latest lookup.",
         [](const World& world) { return nameOf(world, world.lookup.owner); }},
        {"correct-owner", server, "",
         "The node that should have answered the latest lookup.",
         [](const World& world) {
             return nameOf(world, world.lookup.correctOwner);
         }},
        {"found", word, "yes no",
         "Whether the node that answered stores the key.",
         [](const World& world) -> Value {
             if (!world.lookup.owner) return {};
             return world.lookup.isKeyStored ? "yes" : "no";
         }},
        {"stable", word, "yes no",
         "Whether every successor and predecessor is correct.",
         [](const World& world) {
             return Value(isStable(world) ? "yes" : "no");
         }},
        {"rings", number, "",
         "The number of separate rings that the nodes form.",
         [](const World& world) { return Value(ringCount(world)); }},
        {"outside", number, "", "The number of nodes that have not joined yet.",
         outsiders},
        {"stale-fingers", number, "",
         "The number of finger entries that are wrong or empty.",
         staleFingers}};
}

Value hopAt(const World& world, const std::size_t& hop) {
    const auto& route = world.lookup.route;
    return hop < route.size() ? nameOf(world, route[hop]) : Value();
}

}  // namespace

FactTable<World> facts() {
    FactTable<World> table(ringFacts());
    table.addOfServers(nodeFacts());
    table.addOf<Finger>(
        eachFinger,
        {{"SERVER.finger.N",
          server,
          "",
          {"SERVER's finger N", ", counting from 1."},
          [](const World& world, const Finger& finger) {
              return nameOf(world, world.at(finger.node).fingers[finger.index]);
          }},
         {"SERVER.start.N", number, "",
          "The ID at which SERVER's finger N starts.",
          [](const World& world, const Finger& finger) -> Value {
              return world.fingerStart(finger.node, finger.index);
          }}});
    table.addOf<std::size_t>(
        [](const World& world, const Glob& glob, auto visit) {
            for (std::size_t i = 1;
                 i <= world.nodes.size() && !glob.isOverview(); ++i)
                visit({std::to_string(i)}, i);
        },
        {{"hop.N", server, "",
          "The node that the latest lookup reached on hop N.", hopAt}});
    return table;
}

}  // namespace lockstep::chord
