// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/topic.h"

#include "catalog/catalog.h"
#include "kernel/adapter.h"
#include "ring/change.h"
#include "ring/events.h"
#include "ring/lookup.h"
#include "ring/schemes.h"

namespace lockstep::ring {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"no-virtual-nodes", "Every server has one point",
         "The number of virtual nodes is never used. So shares differ a lot, "
         "and when a server leaves, all its keys go to one neighbour.",
         false},
        {"unsorted", "The points are not sorted",
         "The search expects a sorted list, so it often finds the wrong "
         "server.",
         true},
        {"empty-ring", "Nobody checks for an empty ring",
         "A look-up without servers reads past the end of the list.", true},
    };
}

std::vector<ProtocolRule> protocol() {
    return {
        {"Put servers on the ring",
         "A server has many points, the hashes of its name and a number. The "
         "points are kept in order.",
         "Karger 1997", "ring/hash_ring#virtual-nodes", "ring.server_added"},
        {"Hash the key", "The same hash gives the key its place.",
         "Karger 1997", "ring/hashing#hash-key", "ring.key_hashed"},
        {"Find the next point",
         "The key belongs to the first point at or after it. After the last "
         "point comes the first one again. If points of two servers lie in one "
         "place, it belongs to the server whose name sorts first.",
         "Karger 1997", "ring/hash_ring#find-owner", "ring.searched"},
        {"Name the replicas",
         "Copies go to the next different servers. Further points of the same "
         "server are skipped.",
         "Dynamo §4.3", "ring/hash_ring#replicas", "ring.replicas_found"},
        {"Move only what must",
         "A newcomer takes over the arc before each of its points. All other "
         "keys stay. Only in ketama, with weights, some of them move too.",
         "Karger 1997", "ring/hash_ring#moved-arcs", "ring.keys_moved"},
        {"Bound the load",
         "A key skips servers that already have c times their share.",
         "Mirrokni 2016", "ring/schemes#bounded", "ring.searched"},
        {"Jump",
         "The hash decides at which numbers of buckets a key moves to a new "
         "one.",
         "Lamping 2014", "ring/schemes#jump", "ring.searched"},
        {"Score", "Every server has a score for the key. The highest wins.",
         "Thaler 1998", "ring/schemes#rendezvous", "ring.searched"},
        {"Fill the table",
         "The servers take turns. Each takes the next free entry on its own "
         "list, until none is left.",
         "Maglev §3.4", "ring/schemes#maglev-populate", "ring.searched"},
    };
}

std::vector<DeclaredDial<World>> dials() {
    using Dial = DialOf<&World::dials>;
    return {
        Dial("scheme", &Dials::scheme,
             "ring mod jump rendezvous maglev bounded",
             "The rule that shares out the keys."),
        Dial("vnodes", &Dials::virtualNodes, {1, 10'000},
             "How many points a server has on the ring for each unit of "
             "weight. With md5-ketama and crc32 it always has 160."),
        Dial("hash", &Dials::hash,
             "xxhash64 md5-ketama crc32 java-hashcode number",
             "The hash that places points and keys: xxHash64, libmemcached's "
             "weighted ketama, nginx's hash … consistent, Java's "
             "String.hashCode, which spreads them badly, or simply the number "
             "in the name, so that you can do it in your head."),
        Dial("bound", &Dials::bound, {dialSecond, 10 * dialSecond},
             "With bounded loads: how many times its share a server may hold."),
        Dial("replicas", &Dials::replicas, {1, 100},
             "How many servers hold a key, its owner included."),
        Dial("keys", &Dials::keys,
             "The keys: a number, which names them k1, k2 and so on, or names.")
            .by("100"),
        Dial("table-size", &Dials::tableSize, {3, 1'000'003},
             "How many entries Maglev's table has. It is a prime number.")
            .unless(whyNoTableSize),
    };
}

// In percent of the keys.
std::optional<double> partOfKeys(const World& world, std::uint64_t moved) {
    const double keys = std::max(world.change->keyCount, 1U);
    return 100 * static_cast<double>(moved) / keys;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"spread", "Fullest server / mean", "",
         [](const World& world) -> std::optional<double> {
             return spreadOf(*world.placement);
         }},
        {"deviation", "Standard deviation", "%",
         [](const World& world) -> std::optional<double> {
             return 100 * deviationOf(*world.placement);
         }},
        {"moved", "Keys moved", "%",
         [](const World& world) {
             return partOfKeys(world, world.change->moved.size());
         }},
        {"moved-mod", "Keys that mod N moves", "%",
         [](const World& world) {
             return partOfKeys(world, world.change->movedByMod);
         }},
    };
}

std::vector<const char*> notes() {
    return {
        "With crc32 a server has 160 points for each unit of weight, whatever "
        "vnodes says. With md5-ketama it has 160 on average, shared out by "
        "weight and rounded down to a multiple of four. So each change moves "
        "points of all servers, unless all weights are the same. mod and jump "
        "ignore weights.",
        "With the hash number a ring has 100 places, and a key is at the "
        "number "
        "in its name: k40 at 40 %. The points of server s17 are at 17, 34, 51 "
        "and so on. A name without a number has its xxHash64.",
        "trace first stops at the key's hash. Each advance, by hand or after "
        "20 ms on the clock, goes to the next stop. A change of the servers "
        "ends it. The fact trace has the stops so far: hash found.a passed.a "
        "owner.a copy.b, with jump bucket.b, with bounded loads full.a.",
        "owner.KEY and owners.KEY also work for keys that are not placed. *.* "
        "leaves out the owners of more than 1,000 keys; owner.* has them all.",
    };
}

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{"ring", "Consistent hashing", "Data storage",
                    "Keys are shared out among servers in such a way that few "
                    "move when a server comes or goes.",
                    "change"};
    about.usualServers = 3;
    about.mostServers = static_cast<int>(mostServers);
    about.network = false;
    about.machines = false;
    about.flaws = flaws();
    about.protocol = protocol();
    about.eventKinds = eventsIn(events);
    about.notes = notes();
    about.corrections = {{"0.3.0", "java-hashcode",
                          "a place with points of several servers belongs to "
                          "the one whose name sorts first"}};
    return {about, verbs(), dials(), facts(), claims(), gauges()};
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    const Scenario& scenario = world.setup->scenario;
    for (const ScenarioServer& server : scenario.servers) {
        world.members.push_back({world.setup->symbols.intern(server.name),
                                 static_cast<std::uint32_t>(server.weight)});
    }
    for (const Given& given : scenario.givens) {
        faults.push_back({given.place,
                          "ring takes no given; servers have weights instead: "
                          "servers a:5 b:1"});
    }
    if (world.dials.keys == Symbol::none) {
        world.dials.keys = world.setup->symbols.intern("100");
    }
    Place place = scenario.serversPlace;
    std::string why;
    const auto& dials = declared().dials;
    for (std::size_t i = 0; i < dials.size() && why.empty(); ++i) {
        for (const Setting& setting : scenario.dials) {
            if (setting.name != dials[i].info().name) continue;
            place = setting.valuePlace;
            why = dialRefusal(world, i, dials[i].valueIn(world));
        }
    }
    if (why.empty()) {
        const auto keys =
            KeyNames::read(world.setup->symbols.text(world.dials.keys), why);
        why = tooMuch(planOf(world), serversOf(world), keys->size());
    }
    if (!why.empty()) faults.push_back({place, why});
    if (faults.empty()) placeKeys(world);
}

std::string Topic::dialRefusal(const World& world, std::size_t index,
                               DialValue value) {
    std::string why = DeclaredTopic::dialRefusal(world, index, value);
    if (!why.empty()) return why;
    World turned = world;
    setDial(turned, index, value);
    const auto keys =
        KeyNames::read(world.setup->symbols.text(turned.dials.keys), why);
    // At the start the dials are looked at together, when all are set.
    const bool starts = world.placement.value == nullptr;
    if (!keys || starts) return why;
    return tooMuch(planOf(turned), serversOf(world), keys->size());
}

void Topic::adjusted(World& world, const Playing& playing) {
    dropTrace(world, playing);
    ring::adjusted(world, playing);
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>());
}

}  // namespace lockstep::ring
