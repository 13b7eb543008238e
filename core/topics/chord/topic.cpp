// SPDX-License-Identifier: GPL-3.0-or-later
#include "chord/topic.h"

#include "catalog/catalog.h"
#include "chord/observer.h"
#include "chord/peer.h"
#include "explorer/explorer.h"

namespace lockstep::chord {
namespace {

// Whether the latest lookup is still in flight or waiting for a retry.
bool isLookupAlive(const World& world) {
    bool isAlive = false;
    const auto inspect = [&](const Message& message) {
        if (message.purpose <= Purpose::put &&
            message.number == world.lookup.number)
            isAlive = true;
    };
    for (const auto& packet : world.cluster.packets)
        inspect(packet.body);
    for (const Node& node : world.nodes) {
        for (const Call& call : node.calls)
            inspect(call.message);
    }
    return isAlive;
}

// No node can tell that the ring has split, so the narrator says it.
void reportRings(const World& world, const Playing& playing, auto step) {
    if (!playing.events) return step();
    const std::size_t before = ringCount(world);
    step();
    const std::size_t count = ringCount(world);
    if (count > before) {
        say(playing, events.split,
            "The nodes have split into {count} separate rings. Stabilization "
            "cannot merge rings that do not know each other, but {node} can "
            "join again.",
            count, *findRings(world).back().begin());
    } else if (count == 1 && before > 1) {
        say(playing, events.merged,
            "Only one ring remains. Stabilization can now link the other "
            "nodes into it.");
    }
}

struct Topic : DeclaredTopic<Topic, World> {
    static constexpr bool allStateIsDurable [[maybe_unused]] = true;

    static Declaration<World> declare();

    static void prepare(Scenario& scenario, std::vector<Fault>& errors) {
        const Id size =
            simulate::withDialsOf<Topic>(scenario).settings.ringSize;
        for (const Setting& setting : scenario.dials) {
            if (setting.name != "ring-size" || std::has_single_bit(size))
                continue;
            return errors.push_back(
                {setting.valuePlace,
                 "ring-size must be a power of two, such as " +
                     std::to_string(std::bit_ceil(size))});
        }
        nameNodes(scenario, size);
    }
    static void start(World& world, std::vector<Fault>& errors) {
        buildRing(world, info().givens, errors);
    }
    static void receive(World& world, const Packet<Message>& packet,
                        const Playing& playing) {
        // This stands for the transport's acknowledgment.
        std::vector<Call>& calls = world.at(packet.from).calls;
        const auto call =
            std::find_if(calls.begin(), calls.end(), [&](const Call& one) {
                return one.to == packet.to && one.message == packet.body;
            });
        Peer peer(world, packet.to, playing);
        if (call != calls.end()) {
            calls.erase(call);
        } else if (packet.body.kind <= Message::Kind::found &&
                   world.cluster.up(packet.from)) {
            // Otherwise the copies of a query would multiply at every hop.
            return peer.discard(packet.from, packet.body);
        }
        reportRings(world, playing,
                    [&] { peer.receive(packet.from, packet.body); });
    }
    static void apply(World& world, const Action& action,
                      const Playing& playing) {
        reportRings(world, playing,
                    [&] { DeclaredTopic::apply(world, action, playing); });
    }
    static void crash(World& world, ServerId node) {
        world.at(node).calls.clear();
        world.at(node).maintenance.stop();
        world.observed.crashed.insert(node);
        if (world.lookup.status == Lookup::Status::running &&
            !isLookupAlive(world))
            world.lookup.status = Lookup::Status::failed;
        world.lookup.sawCorrectRing = false;
    }
    static void restart(World& world, ServerId node,
                        const Playing& /*playing*/) {
        scheduleMaintenance(world, node);
        world.observed.hasFalseAlarms = true;
        world.lookup.sawCorrectRing = false;
    }
    static void adjusted(World& world, const Playing& /*playing*/) {
        for (Node& node : world.nodes) {
            if (node.successors.size() > world.successorLimit())
                node.successors.resize(world.successorLimit());
        }
        world.observed.stabilized.clear();
    }
    static void visitTimers(const World& world, auto visit) {
        for (const ServerId id : world.cluster.servers()) {
            const Node& node = world.at(id);
            for (const Call& call : node.calls)
                visit(call.timeout,
                      topicAction(ChordVerb::timeout, id, call.to));
            if (node.maintenance.running)
                visit(node.maintenance, topicAction(ChordVerb::maintain, id));
        }
    }
};

Declaration<World> Topic::declare() {
    using Dial = DialOf<&World::settings>;
    return {
        about(),
        verbs(),
        {Dial("ring-size", &Settings::ringSize, {4, 1 << 20},
              "The number of IDs, 2^m. Each node has m fingers.")
             .inHead(),
         Dial("successors", &Settings::successors, {1, 8},
              "The length r of each successor list.")
             .inHead(),
         Dial("routing", &Settings::routing, "fingers inclusive successors",
              "Whether a query goes to the farthest finger before the key, the "
              "farthest up to and including the key, or always the successor."),
         Dial("stabilize-every", &Settings::stabilizeEvery, {50'000, dialHour},
              "How often each node stabilizes, checks its predecessor and "
              "refreshes one finger.")
             .orUnset("never")
             .then(scheduleAllMaintenance),
         Dial("call-timeout", &Settings::timeout, {1000, dialHour},
              "How long a node waits before it assumes that another has "
              "failed.")},
        facts(),
        invariants(),
        {{"keys", "Keys stored", "keys",
          [](const World& world, ServerId node) -> std::optional<double> {
              return static_cast<double>(world.at(node).keys.size());
          }}}};
}

}  // namespace

void addTo(Catalog& catalog) {
    const std::string joining =
        "servers n21 n26 n32\ngiven n26 joined=no\ngiven n32 keys=24,30\n";
    const char* const joinBudgets = "lookup=0,crash=0,timeout=0,stabilize=5";
    const char* const joinStart = "The search starts as n26 is about to join.";
    const char* const stableStart =
        "The search uses a stable ring of four nodes.";
    const explorer::Habits habits{
        4,
        {{"lookup", 1},
         {"join", 1},
         {"stabilize", 1},
         {"crash", 1},
         {"timeout", 1},
         {"restart", 0}},
        {{"one-successor", "stabilize=0", "servers n2 n3 n34 n56\n", "",
          "The search uses a ring in which n56 has no finger to n3."},
         {"no-wraparound", "crash=0", "servers 4\n", "", stableStart},
         {"overshoot", "crash=0", "servers 4\n", "", stableStart},
         {"no-notify", joinBudgets, joining, "", joinStart},
         {"unmoved-keys", joinBudgets, joining, "", joinStart}}};
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>(habits));
}

}  // namespace lockstep::chord
