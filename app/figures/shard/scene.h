// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the picture of shards have in common: the moment, and where things are.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "figures/packets.h"
#include "shard/world.h"

namespace lockstep::figures::shard {

namespace core = lockstep::shard;

struct Scene : StepOf<core::World> {
    Rect area;
    std::vector<Rect> clients = {};  // boxes, in the clients' order
    Rect router = {};
    std::vector<Rect> shards = {};  // cards of their servers, in the order of World::shards
    std::vector<Rect> groups = {};  // of a shard with replicas: what is around its servers' cards
    double shardTop = 0;            // where the shards begin
    double upperLane = 0;           // of messages between router and clients
    double lowerLane = 0;           // of messages from shard to shard

    // The box of whoever lives there.
    const Rect& box(ServerId id) const;
    bool isShard(ServerId id) const { return after.shardOn(id) != nullptr; }
};

// Shards differ in ink, and their names are always written as well.
Ink inkOf(const core::World& world, ServerId shard);

// The label size if the text fits at that size, and otherwise the small size.
inline double sizeToFit(const std::string& text, double width, Face face = Face::words) {
    return textWidth(text, size::label, Weight::medium, face) <= width ? size::label : size::small;
}

// The parts of the picture.
void addHeads(Figure& figure, const Scene& scene);
void addGroups(Figure& figure, const Scene& scene);
void addCards(Figure& figure, const Scene& scene);
void addPackets(Figure& figure, const Scene& scene);

// A badge and a name for a server's role in its shard.
enum class ReplicaRole { primary, follower, oldPrimary, out, down };
void addRole(Mark& mark, ReplicaRole role, double left, double middle, double width);

// A cell of a card: a row, and whether it is on its way or held.
enum class RowLook { plain, onItsWay, arriving, held };
void addRowShape(Mark& mark, RowLook look, Ink ink, const Rect& rect, const std::string& text);

// What the picture says in words: labels, and sentences for those who do not see it.
using FlyingPacket = Packet<core::Message>;

// "x=1"; "x, deleted".
std::string rowWords(const core::World& world, const core::Row& row);

// "get x", "MOVED S2", "vote: yes".
std::string labelOf(const core::World& world, const core::Message& message);
// "get from C1 to S2: request 3, key x."
MessageWords wordsOf(const core::World& world, const FlyingPacket& packet);

// "get x → S2", "x = 1", "unknown shard S3".
struct Said {
    std::string text;
    Ink ink;
};
Said clientWords(const core::World& world, const core::Client& client);
Said routerWords(const core::World& world);

// What a directory has wrong, if anything: "slot 12182", "who leads S3".
std::optional<std::string> staleEntries(const core::World& world, const core::Directory& directory);

// "slots 0 to 5460", "160 arcs", "keys before i".
std::string ownedWords(const core::World& world, const core::Shard& shard);
// What a shard is about: "slot 5 → S2, 2 rows to go", "leaving", "gone", "down".
Said standingOf(const core::World& world, const core::Shard& shard);

std::string describe(const core::World& world);

}  // namespace lockstep::figures::shard
