// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "figures/ring/scene.h"
#include "ring/placement.h"

namespace lockstep::figures::ring {
namespace {

using protocol::HashKind;
using protocol::Scheme;

const char* hashName(HashKind hash) {
    switch (hash) {
        case HashKind::xxhash64: return "xxHash64";
        case HashKind::md5Ketama: return "MD5 (ketama)";
        case HashKind::crc32: return "CRC-32 (nginx)";
        case HashKind::javaHashcode: return "Java hashCode";
        case HashKind::number: return "hash given in name";
    }
    return "";
}

}  // namespace

double widestName(const Scene& scene, double fontSize) {
    double widest = 0;
    for (const auto& member : scene.after.members)
        widest = std::max(widest, textWidth(scene.label(member.name), fontSize, Weight::bold));
    return widest;
}

std::string counted(std::uint64_t count, const char* noun, const char* plural) {
    return text::grouped(count) + ' ' + text::noun(count, noun, plural);
}

std::size_t movedArcCount(const protocol::World& world) {
    const auto& arcs = world.change->arcs;
    const bool wraps = arcs.size() > 1 && arcs.front().from == 0 && arcs.back().to == UINT64_MAX &&
                       arcs.front().was == arcs.back().was && arcs.front().now == arcs.back().now;
    return arcs.size() - (wraps ? 1 : 0);
}

std::string schemeTitle(const protocol::World& world) {
    switch (world.dials.scheme) {
        case Scheme::ring: return "Ring";
        case Scheme::mod: return "mod N";
        case Scheme::jump: return "Jump hash";
        case Scheme::rendezvous: return "Rendezvous";
        case Scheme::maglev: return "Maglev";
        case Scheme::bounded: return "Bounded loads";
    }
    return "";
}

std::string schemeRule(const protocol::World& world) {
    const std::string servers = std::to_string(world.members.size());
    switch (world.dials.scheme) {
        case Scheme::ring:
        case Scheme::bounded: {
            const auto& placement = *world.placement;
            const std::string points = counted(placement.ring.size(), "point");
            if (world.dials.scheme == Scheme::ring && isLaidOutByHand(placement))
                return "positions 0 to " + text::grouped(world.dials.ringSize - 1);
            if (world.dials.scheme == Scheme::ring)
                return points + ", " + hashName(world.dials.hash);
            return points + ", bound " +
                   text::decimal(static_cast<double>(world.dials.bound) / 1e6);
        }
        case Scheme::mod: return "hash mod " + servers;
        case Scheme::jump: return counted(world.members.size(), "bucket");
        case Scheme::rendezvous: return "highest of " + counted(world.members.size(), "score");
        case Scheme::maglev: return "table of " + text::grouped(world.dials.tableSize) + " entries";
    }
    return "";
}

std::string describeServer(const protocol::World& world, protocol::ServerIndex server) {
    const auto& placement = *world.placement;
    const auto& member = world.members[server];
    const double all = std::max(1.0, static_cast<double>(placement.keys->size()));
    const double share = placement.loads[server] / all;
    std::string text = world.setup->label(world.setup->symbols.text(member.name));
    text += " holds " + counted(placement.loads[server], "key") + " (" + text::percent(share) + ')';
    if (member.weight != 1) text += ", weight " + text::grouped(member.weight);
    if (!placement.capacities.empty())
        text += ", capacity " + text::grouped(placement.capacities[server]);
    if (member.lookups != 0) text += ", " + counted(member.lookups, "lookup") + " answered";
    return text + '.';
}

Phrase describeKey(const Scene& scene, const std::string& key, protocol::ServerIndex owner) {
    if (owner == protocol::noServer) return scene.label(key) + " has no owner.";
    return revealing("owner.KEY", scene.label(key) + " belongs to " + scene.label(owner) + '.',
                     "Key " + scene.label(key) + '.');
}

Phrase describe(const protocol::World& world) {
    Phrase text = schemeTitle(world) + ": " + revealing("points.SERVER", schemeRule(world) + ", ") +
                  counted(world.placement->keys->size(), "key") + " on " +
                  counted(world.members.size(), "server") + '.';
    const std::size_t shown = std::min<std::size_t>(world.members.size(), 12);
    for (std::size_t i = 0; i < shown; ++i)
        text += ' ' + describeServer(world, static_cast<protocol::ServerIndex>(i));
    if (world.change->kind != protocol::ChangeKind::none)
        text += revealing(
            "moved", " The last change moved " + counted(world.change->moved.size(), "key") + '.');
    return text;
}

}  // namespace lockstep::figures::ring
