// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/collisions.h"
#include "ring/lookup.h"
#include "ring/positions.h"
#include "ring/topic.h"

namespace lockstep::ring {
namespace {

// A star shows facts of keys, and the table, while there are not too many;
// asked for by name they are always there.
constexpr std::size_t fewKeys = 1000;
constexpr std::size_t fewCopies = 200;
constexpr std::size_t smallTable = 1009;

Value named(const World& world, ServerIndex server) {
    if (server == noServer) return {};
    return world.setup->symbols.text(nameOf(world, server));
}

Value listOf(const World& world, const std::vector<ServerIndex>& servers) {
    ListValue list;
    for (const ServerIndex server : servers)
        list.add(named(world, server).text());
    return list.value();
}

Value isHandBuilt(const World& world) {
    for (const Member& member : world.members)
        if (!member.layout.isComplete) return "no";
    return world.members.empty() ? "no" : "yes";
}

Value membersOf(const World& world) {
    ListValue list;
    for (const Member& member : world.members)
        list.add(world.setup->symbols.text(member.name));
    return list.value();
}

// How unequal the shares are; nothing without servers or keys.
template <double (*measure)(const Placement&)>
Value unequal(const World& world) {
    const Placement& placement = *world.placement;
    const bool none = world.members.empty() || placement.keys->size() == 0;
    return none ? Value() : Value(fractionText(measure(placement)));
}

// The stops of the last look-up: "hash point.a owner.a copy.b".
Value traceOf(const World& world) {
    ListValue list;
    for (const Stop& stop : stopsSoFar(world)) {
        const std::string name = named(world, stop.server).text();
        switch (stop.kind) {
            case StopKind::hash: list.add("hash"); break;
            case StopKind::bucket: list.add("bucket." + name); break;
            case StopKind::landing: list.add("found." + name); break;
            case StopKind::full: list.add("full." + name); break;
            case StopKind::owner: list.add("owner." + name); break;
            case StopKind::passed: list.add("passed." + name); break;
            case StopKind::replica: list.add("copy." + name); break;
        }
    }
    return list.value();
}

// The part of the keys that a change moved.
Value partOf(const World& world, std::uint64_t moved) {
    const std::uint32_t all = world.change->keyCount;
    return fractionText(static_cast<double>(moved) / (all == 0 ? 1.0 : all));
}

Value movedByMod(const World& world) {
    const Change& change = *world.change;
    const bool members =
        change.kind == ChangeKind::added || change.kind == ChangeKind::removed;
    return members ? partOf(world, change.movedByMod) : Value();
}

// Visits the whole world, unless a star asks and it would be too much.
template <bool (*isSmall)(const World&)>
void whole(const World& world, const Glob& glob,
           FunctionRef<void(const FactNames&, const World&)> visit) {
    if (glob.exact() || isSmall(world)) visit({}, world);
}

bool movedFew(const World& world) {
    return world.change->moved.size() <= fewKeys;
}
bool hasDatabase(const World& world) { return world.dials.hasDatabase; }
bool hasSmallTable(const World& world) {
    return world.placement->table.size() <= smallTable;
}

// The key that is asked for, placed or not, or all that are placed.
template <std::size_t few>
void eachKey(const World& world, const Glob& glob,
             FunctionRef<void(const FactNames&, const std::string&)> visit) {
    if (const std::string asked(glob.exactPart(1)); !asked.empty()) {
        visit({quotedPart(asked)}, asked);
        return;
    }
    const KeyNames& names = world.placement->keys->names;
    if (glob.exactPart(0).empty() && names.size() > few) return;
    for (KeyIndex i = 0; i < names.size(); ++i) {
        const std::string key = names.name(i);
        visit({quotedPart(key)}, key);
    }
}

Value ownerOfKey(const World& world, const std::string& key) {
    const Placement& placement = *world.placement;
    const auto placed = placement.keys->names.find(key);
    return named(world,
                 placed ? placement.owners[*placed] : ownerOf(placement, key));
}

// What a server has. One that has left has nothing.
struct Holding {
    Value keys, share, arc, weight, points, capacity, lookups, collisions;
};

template <auto Fact>
Value held(const World&, const Holding& server) {
    return server.*Fact;
}

void eachServer(const World& world, const Glob& glob,
                FunctionRef<void(const FactNames&, const Holding&)> visit) {
    const Placement& placement = *world.placement;
    const std::size_t servers = world.members.size();
    const bool rings = usesRing(placement.plan.scheme);
    std::vector<double> arcs;
    std::vector<std::uint64_t> points(servers);
    if (rings && glob.couldMean("arc.SERVER")) {
        arcs = placement.ring.arcs(servers);
    }
    if (rings && glob.couldMean("points.SERVER")) {
        for (const Point& point : placement.ring.points())
            ++points[point.server];
    }
    std::vector<std::uint64_t> collisions(servers);
    if (rings && glob.couldMean("collisions.SERVER")) {
        collisions = collisionsOf(placement);
    }
    const auto asked = glob.exactPart(1);
    const auto visitNamed = [&](Symbol name, auto holding) {
        const auto text = world.setup->symbols.text(name);
        if (!asked.empty() && asked != text) return;
        visit({quotedPart(text)}, holding());
    };
    const std::size_t keys = placement.keys->size();
    for (ServerIndex i = 0; i < servers; ++i) {
        const Member& member = world.members[i];
        visitNamed(member.name, [&] {
            Holding holding;
            holding.keys = placement.loads[i];
            if (keys != 0) {
                holding.share = fractionText(placement.loads[i] /
                                             static_cast<double>(keys));
            }
            if (!arcs.empty()) holding.arc = fractionText(arcs[i]);
            holding.weight = member.weight;
            if (rings) holding.points = points[i];
            if (rings) holding.collisions = collisions[i];
            if (!placement.capacities.empty()) {
                holding.capacity = placement.capacities[i];
            }
            holding.lookups = member.lookups;
            return holding;
        });
    }
    for (const Symbol name : world.departed)
        visitNamed(name, [] { return Holding(); });
}

// For facts that wildcards do not match.
void askedName(const World& world, const Glob& glob,
               FunctionRef<void(const FactNames&, const std::string&)> visit) {
    if (glob.exact()) eachKey<0>(world, glob, visit);
}

Value keyPosition(const World& world, const std::string& key) {
    const Placement& placement = *world.placement;
    if (!usesRing(placement.plan.scheme)) return {};
    return positionText(positionOfKey(placement, key), placement.plan.points);
}

Value serverPositions(const World& world, const std::string& name) {
    const Placement& placement = *world.placement;
    ListValue list;
    for (const Position position :
         positionsOf(placement.ring, memberNamed(world, phrase(world, name))))
        list.add(positionText(position, placement.plan.points));
    return list.value();
}

using enum FactKind;

void addPositionFacts(FactTable<World>& facts) {
    facts.addOf(askedName,
                {{"position.KEY", FactKind::text, "",
                  "The position of KEY on the ring.", keyPosition},
                 {"positions.SERVER", list, "",
                  "The positions of SERVER's points.", serverPositions}});
}

void addCacheFacts(FactTable<World>& facts) {
    facts.addOf(whole<hasDatabase>,
                {{"uncached", number, "",
                  "Number of keys that their owners have not cached yet.",
                  [](const World&, const World& world) -> Value {
                      return std::uint64_t{world.caches.uncached.size()};
                  }},
                 {"misses", number, "",
                  "Number of cache misses in the latest lookup or read-all.",
                  [](const World&, const World& world) -> Value {
                      return std::uint64_t{world.caches.missed.size()};
                  }}});
}

void addFactsOfServers(FactTable<World>& facts) {
    facts.addOf(
        eachServer,
        {
            {"keys.SERVER", number, "", "Number of keys on SERVER.",
             held<&Holding::keys>},
            {"share.SERVER", share, "", "SERVER's share of the keys.",
             held<&Holding::share>},
            {"arc.SERVER", share, "", "SERVER's share of the ring.",
             held<&Holding::arc>},
            {"weight.SERVER", number, "", "SERVER's weight.",
             held<&Holding::weight>},
            {"points.SERVER", number, "",
             "Number of points that SERVER has on the ring.",
             held<&Holding::points>},
            {"capacity.SERVER", number, "",
             FactMeaning("Maximum number of keys on SERVER",
                         " (bounded loads only)."),
             held<&Holding::capacity>},
            {"lookups.SERVER", number, "",
             "Number of lookups that SERVER has answered.",
             held<&Holding::lookups>},
            {"collisions.SERVER", number, "",
             "Number of SERVER's points that collide with another server's.",
             held<&Holding::collisions>},
        });
    addPositionFacts(facts);
    addCacheFacts(facts);
}

}  // namespace

FactTable<World> facts() {
    FactTable<World> facts({
        {"servers", list, "SERVER", "The servers in the cluster.", membersOf},
        {"hand-built", word, "yes no",
         "Whether every server's points were all placed by hand.", isHandBuilt},
        {"moved", number, "", "Number of keys moved by the last change.",
         [](const World& world) -> Value {
             return std::uint64_t{world.change->moved.size()};
         }},
        {"moved.fraction", share, "",
         "Fraction of the keys moved by the last change.",
         [](const World& world) {
             return partOf(world, world.change->moved.size());
         }},
        {"moved.mod", share, "",
         "Fraction of the keys that mod-N hashing would have moved.",
         movedByMod},
        {"spread", ratio, "", "Maximum keys per server, divided by the mean.",
         unequal<spreadOf>},
        {"deviation", ratio, "",
         "Standard deviation of keys per server, divided by the mean.",
         unequal<deviationOf>},
        {"lookups", number, "", "Number of lookups.", field<&World::lookups>},
        {"trace", list, "",
         "The steps so far for the last key looked up, with the current "
         "servers.",
         traceOf},
    });
    facts.addOf(
        whole<hasSmallTable>,
        {{"table", list, "SERVER", "The entries of Maglev's lookup table.",
          [](const World&, const World& world) {
              return listOf(world, world.placement->table);
          }}});
    facts.addOf(eachKey<fewKeys>, {{"owner.KEY", server, "",
                                    "The server that owns KEY.", ownerOfKey}});
    facts.addOf(eachKey<fewCopies>,
                {{"owners.KEY", list, "SERVER",
                  FactMeaning("The servers that store a replica of KEY",
                              ", starting with its owner."),
                  [](const World& world, const std::string& key) {
                      return listOf(world, holdersOf(world, key));
                  }}});
    addFactsOfServers(facts);
    facts.addOf(
        whole<movedFew>,
        {{"moved.keys", list, "", "The keys moved by the last change.",
          [](const World&, const World& world) {
              ListValue keys;
              for (const auto& moved : world.change->moved)
                  keys.add(world.placement->keys->names.name(moved.key));
              return keys.value();
          }}});
    return facts;
}

}  // namespace lockstep::ring
