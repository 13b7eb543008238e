// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/operate.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "shard/events.h"
#include "shard/hash_slot.h"
#include "shard/move.h"
#include "shard/start.h"

namespace lockstep::shard {
namespace {

std::optional<std::uint32_t> slotNumber(std::string_view text) {
    std::uint32_t number = 0;
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, number);
    const bool whole = error == std::errc() && stop == end;
    if (!whole || number >= slotCount) return std::nullopt;
    return number;
}

Span slots(std::uint32_t first, std::uint32_t last) {
    return slotSpan(first, std::uint64_t{last} + 1);
}

// The server that an operator speaks to when he names a shard.
ServerId serverOf(const World& world, ServerId shard) {
    return primaryOf(world, shard)->server;
}

// The other shards begin to move at once, by what the operator tells them.
void begin(World& world, const std::vector<Transfer>& moves,
           const Playing& playing) {
    for (const Transfer& one : moves) {
        const ServerId server = serverOf(world, one.source);
        Outbox out(world, server, playing);
        beginMove(*world.shardOn(server), one.target, one.area,
                  world.nextMove++, out);
    }
}

// Of "12182" and "0-4095".
std::optional<Area> slotsNamed(std::string_view word) {
    const std::size_t dash = std::min(word.find('-'), word.size());
    const auto first = slotNumber(word.substr(0, dash));
    if (first && dash == word.size()) return Area({slots(*first, *first)});
    const auto last = slotNumber(word.substr(std::min(dash + 1, word.size())));
    if (!first || !last || *first > *last) return std::nullopt;
    return Area({slots(*first, *last)});
}

bool anythingMoves(const World& world) {
    const auto primaries = primariesOf(world);
    return std::any_of(
        primaries.begin(), primaries.end(),
        [](const Shard* shard) { return !shard->outgoing.empty(); });
}

// Why it cannot act now; empty if it can.
std::string notUp(const World& world, ServerId shard) {
    const Shard& primary = *primaryOf(world, shard);
    const std::string& name = world.setup->name(primary.server);
    if (!world.up(primary.server)) return name + " is down";
    return primary.leads() ? "" : "no server leads the shard now";
}

std::string notThere(const World& world, ServerId server) {
    const std::string& name = world.setup->name(server);
    const Shard* shard = primaryOf(world, server);
    const Shard* other = world.shardOn(server);
    if (!shard && other) {
        return "unknown shard '" + name + "'; it is a server of shard " +
               world.setup->name(other->id);
    }
    if (!shard) return "unknown shard '" + name + "'; it is not a shard";
    if (shard->gone) return "unknown shard '" + name + "'; it has left";
    return {};
}

// The shards that are there to stay.
std::vector<Member> membersOf(const World& world) {
    std::vector<Member> members;
    for (const Shard* shard : primariesOf(world)) {
        if (shard->gone || shard->leaving) continue;
        members.push_back({shard->id, world.setup->name(shard->id)});
    }
    return members;
}

// Whether a word of `move` is written as slots are, but there are none such.
bool namesNoSlots(std::string_view word) {
    const bool isMeantAsSlots =
        word.find_first_not_of("0123456789-") == std::string_view::npos &&
        word.find_first_of("0123456789") != std::string_view::npos &&
        std::count(word.begin(), word.end(), '-') <= 1;
    return isMeantAsSlots && !slotsNamed(word);
}

// The area that a word of `move` names: slots, or the piece that a key is in.
Area areaNamed(const World& world, std::string_view word, ServerId owner) {
    const Scheme scheme = world.dials.scheme;
    if (scheme == Scheme::slots) {
        if (const auto area = slotsNamed(word)) return *area;
        const std::uint32_t slot = slotOf(word);
        return Area({slots(slot, slot)});
    }
    const Directory& directory = primaryOf(world, owner)->directory;
    return Area({directory.spanAt(placeOf(scheme, word))});
}

// Why the range of a key cannot be parted or joined; empty if its shard can do
// such a thing now.
std::string noRange(const World& world, Symbol key, const char* changed) {
    if (world.dials.scheme != Scheme::range) {
        return std::string("only ranges are ") + changed +
               "; this directory is not by range";
    }
    const Shard* shard = ownerOf(world, world.placeOf(key));
    return shard ? notUp(world, shard->id) : "no shard owns it now";
}

}  // namespace

void move(World& world, std::string_view word, ServerId source, ServerId target,
          const Playing& playing) {
    begin(world, {{source, target, areaNamed(world, word, source)}}, playing);
}

// [add-shard]
void add(World& world, ServerId newcomer, const Playing& playing) {
    const std::size_t replicas = world.dials.replicas;
    world.cluster.machines.resize(world.cluster.size() + replicas);
    Directory directory = ownersOf(world);
    if (replicas > 1) {
        const View view = firstView(world, newcomer, newcomer.index + 1U);
        directory.learn(view);
        world.router.directory.learn(view);
    }
    addServers(world, newcomer, directory);
    const auto moves =
        movesToJoin(world.dials.scheme, directory, membersOf(world), newcomer);
    Outbox out(world, newcomer, playing);
    if (moves.empty()) {
        out.say(events.shardAdded,
                "{shard} joins and owns nothing yet. You have to say which "
                "ranges move to it.",
                newcomer);
    } else {
        out.say(events.shardAdded,
                "{shard} joins. It gets its share from {count} of the others.",
                newcomer, moves.size());
    }
    begin(world, moves, playing);
}
// [add-shard]

// [remove-shard]
// A shard that leaves keeps serving until it has given everything away.
void remove(World& world, ServerId leaver, const Playing& playing) {
    const std::vector<Member> members = membersOf(world);
    Shard& primary = *primaryOf(world, leaver);
    primary.leaving = true;
    const auto moves =
        movesToLeave(world.dials.scheme, ownersOf(world), members, leaver);
    Outbox out(world, primary.server, playing);
    out.say(events.shardLeaving,
            "{shard} is told to leave. It hands over all that it owns to "
            "{count} of the others, and keeps serving until that is done.",
            leaver, moves.size());
    begin(world, moves, playing);
    if (!moves.empty()) return;
    primary.gone = true;
    out.say(events.shardGone, "{shard} owned nothing, and leaves at once.",
            leaver);
}
// [remove-shard]

// [split]
// Nothing moves, and nobody needs to know. But now each half can be handed over
// by itself. That is the only way to divide a range that is too busy for one
// shard.
void split(World& world, Symbol key, const Playing& playing) {
    const Place at = world.placeOf(key);
    const ServerId owner = ownerOf(world, at)->id;
    primaryOf(world, owner)->directory.split(at);
    world.router.directory.split(at);
    Outbox out(world, serverOf(world, owner), playing);
    out.say(events.rangeSplit,
            "{shard} splits a range at {key}. It owns both halves, and now "
            "either can move.",
            owner, key);
}
// [split]

// [merge]
void merge(World& world, Symbol key, const Playing& playing) {
    const Place at = world.placeOf(key);
    const ServerId owner = ownerOf(world, at)->id;
    Directory& directory = primaryOf(world, owner)->directory;
    directory.merge(at);
    world.router.directory.write(directory.spanAt(at), owner,
                                 directory.at(at).epoch);
    Outbox out(world, serverOf(world, owner), playing);
    out.say(events.rangeMerged,
            "{shard} merges the range of {key} with the one before it.", owner,
            key);
}
// [merge]

std::string refusalToMove(const World& world, std::string_view word,
                          ServerId source, ServerId target) {
    for (const ServerId server : {source, target}) {
        std::string why = notThere(world, server);
        if (!why.empty()) return why;
    }
    const std::string& name = world.setup->name(source);
    const Shard& shard = *primaryOf(world, source);
    if (source == target) return name + " has it already";
    std::string down = notUp(world, source);
    if (!down.empty()) return down;
    if (primaryOf(world, target)->leaving) {
        return world.setup->name(target) + " is leaving";
    }
    if (world.dials.scheme == Scheme::slots && namesNoSlots(word)) {
        return "there are slots 0 to 16383; write move 12182, move 0-4095 or "
               "move KEY";
    }
    const Area area = areaNamed(world, word, source);
    for (const Span& span : area.spans()) {
        Place at = span.first;
        while (at < span.end) {
            const ServerId owner = shard.directory.at(at).owner;
            if (owner != source) {
                return name + " does not own " +
                       placeText(world.dials.scheme, at) +
                       "; as far as it knows, " + world.setup->name(owner) +
                       " does";
            }
            at = shard.directory.spanAt(at).end;
        }
    }
    for (const Outgoing& moving : shard.outgoing) {
        if (moving.target == target) {
            return name + " is handing over to " + world.setup->name(target) +
                   " already; wait until that is done";
        }
        if (overlap(moving.area, area)) return "it is moving already";
    }
    return {};
}

std::string refusalToAdd(const World& world, ServerId newcomer) {
    const std::string& name = world.setup->name(newcomer);
    if (primaryOf(world, newcomer)) return name + " is a shard already";
    const bool other = newcomer.index < world.cluster.size();
    if (other) return name + " is not a shard";
    const ServerId next{static_cast<std::uint16_t>(world.cluster.size())};
    if (newcomer != next) {
        return "the next shard to join is " + world.setup->name(next);
    }
    const std::size_t replicas = world.dials.replicas;
    if (replicas > 1 && world.shards.size() + replicas > mostServers) {
        return "there are " + std::to_string(world.shards.size()) +
               " servers with rows, and " + std::to_string(mostServers) +
               " is the most";
    }
    if (anythingMoves(world)) return "wait until nothing moves";
    for (const Shard* shard : primariesOf(world)) {
        std::string down = shard->gone ? "" : notUp(world, shard->id);
        if (!down.empty()) return down;
    }
    return {};
}

std::string refusalToRemove(const World& world, ServerId leaver) {
    std::string why = notThere(world, leaver);
    if (!why.empty()) return why;
    const std::string& name = world.setup->name(leaver);
    if (primaryOf(world, leaver)->leaving) return name + " is leaving already";
    why = notUp(world, leaver);
    if (!why.empty()) return why;
    if (membersOf(world).size() < 2) return name + " is the last shard";
    return anythingMoves(world) ? "wait until nothing moves" : "";
}

std::string refusalToSplit(const World& world, Symbol key) {
    std::string why = noRange(world, key, "split");
    if (!why.empty()) return why;
    const Place at = world.placeOf(key);
    const Shard& shard = *ownerOf(world, at);
    if (shard.directory.at(at).first == at) {
        return "a range begins there already";
    }
    return shard.outgoingAt(at) ? "that range is moving" : "";
}

std::string refusalToMerge(const World& world, Symbol key) {
    std::string why = noRange(world, key, "merged");
    if (!why.empty()) return why;
    const Place at = world.placeOf(key);
    const Shard& shard = *ownerOf(world, at);
    const Piece* piece = &shard.directory.at(at);
    if (piece == &shard.directory.pieces().front()) {
        return "there is no range before this one";
    }
    const Piece& before = *(piece - 1);
    if (before.owner != shard.id) {
        return "the range before it is " + world.setup->name(before.owner) +
               "'s; move one of them first";
    }
    const bool moving = shard.outgoingAt(at) || shard.outgoingAt(before.first);
    return moving ? "one of the two is moving" : "";
}

}  // namespace lockstep::shard
