// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the sharding diagram share. The clients and the router are at the top, with a
// card between them that explains the latest decision. Each shard is a node above a table of its
// key range and its rows.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "figures/kit/graph.h"
#include "figures/kit/node_graph.h"
#include "figures/panel.h"
#include "shard/world.h"

namespace lockstep::figures::shard {

namespace core = lockstep::shard;

// Which operation the decision card explains.
struct Focus {
    enum class Operation : std::uint8_t { request, scan, transaction };

    Operation operation = Operation::request;
    ServerId decider;  // a client for a request, and otherwise the router
};
Focus focusOf(const Moment& moment);

// The replicas of one shard within one partition group.
struct ShardTable {
    Rect rect;
    std::vector<const core::Shard*> replicas;
};

struct Scene : StepOf<core::World> {
    NodeGraph graph;  // the clients, the router and then the shards
    Focus focus;
    Rect decision = {};
    std::vector<ShardTable> tables = {};

    // In the graph; past its end for a server that is not part of the cluster yet.
    std::size_t indexOf(ServerId id) const;
    // The space for a node's notes.
    double widthOf(ServerId id) const { return graph.nodes[indexOf(id)].extent.width; }
    bool isShard(ServerId id) const { return after.shardOn(id) != nullptr; }
    bool isCutOff(ServerId id) const {
        return graph.isSeparated(indexOf(id), after.clients.size());
    }
    bool hasReplicas() const { return after.dials.replicas > 1; }
    // The place and size of any node, without its name.
    GraphNode nodeOf(ServerId id) const;
    // Where messages to and from the other row of nodes touch a node.
    Point portOf(ServerId id) const;
    // Where messages within the node's own row start and end.
    Point laneOf(ServerId id) const;
};

Size minimumSize(const core::World& world);
void layOutScene(Scene& scene);

inline constexpr double decisionGap = 10;
inline constexpr double tableGap = 8;
// The height of the line below a replica that names its role.
inline constexpr double roleHeight = 20;

std::vector<Rect> columnsOf(const Rect& area, std::size_t count, double gap);

// Shards differ in ink, and their names are always written as well.
Ink inkOf(const core::World& world, ServerId shard);

// The first text that fits at the small size, or else the last, shortened.
std::string fittedText(const std::vector<std::string>& texts, double width,
                       Weight weight = Weight::medium);

// The parts of the diagram.
void addDecision(Figure& figure, const Scene& scene);
void addHeads(Figure& figure, const Scene& scene);
void addShards(Figure& figure, const Scene& scene);
// All of the above, with the links and messages.
void addCluster(Figure& figure, const Moment& moment, const Rect& area);
// A panel of its own: the requests that each shard has received, in the tables' columns.
void addLoad(Figure& figure, const core::World& world, const Rect& area);

// Adapts the panels to the figure builder.
void makeFrame(Diagram& diagram, const Moment& moment, const ViewState& view);
void styleMessage(const AnyWorld& any, const MessageView& view, GraphMessage& message);

// A name that is too wide takes two lines, in place of the node's state, or else is shortened.
Mark& addNamedNode(Figure& figure, const Scene& scene, ServerId id, GraphNode node,
                   Phrase description);
// Marks a node that a partition separates from the router.
void addCutOff(Figure& figure, const Scene& scene, ServerId id, Point center);
void addPrimaryBadge(Mark& mark, Point center);

enum class RowLook { plain, moving, arriving, locked, pending };
// `note` is written on the right if the look has no word of its own, and if it fits.
void addRowShape(Mark& mark, RowLook look, Ink ink, const Rect& rect, const Phrase& text,
                 const Phrase& note = {});

// The diagram's text.
using FlyingPacket = Packet<core::Message>;

std::string symbolText(const core::World& world, Symbol symbol);
// "x=1" or "x deleted".
std::string rowWords(const core::World& world, const core::Row& row);
// "get x", "MOVED S2", "vote yes".
std::string labelOf(const core::World& world, const core::Message& message);
// "get from C1 to S2: request 3, key x."
MessageWords wordsOf(const core::World& world, const FlyingPacket& packet);

struct Status {
    std::vector<std::string>
        texts;  // the same in fewer and fewer words; none if there is no status
    Ink ink = Ink::muted;
    std::string_view fact = {};
};
Status clientStatus(const core::World& world, const core::Client& client);
Status shardStatus(const core::World& world, const core::Shard& shard);

// What a directory has wrong, if anything: "slot 12182", "the primary of S3".
std::optional<std::string> staleEntries(const core::World& world, const core::Directory& directory);

// "5461–10922".
std::string slotRange(const core::Span& span);
// "i ≤ key < r", with `key` in the middle.
std::string keyRange(const Setup& setup, const core::Span& span, const std::string& key);
// A position on the hash ring, from 0 to 1.
double ringFraction(const core::Place& place);
// The N of a modulo area that holds exactly the numbers with one remainder mod N.
std::optional<std::uint64_t> modulusOf(const core::Area& area);
// "slots 0–5460", "33% of the ring", "key < i": in full and, if that differs, summarized.
std::vector<std::string> ownedWords(const core::World& world, const core::Shard& shard);

Phrase describe(const core::World& world);

}  // namespace lockstep::figures::shard
