// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the ring's picture share: the moment, and where things are.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "figures/chart.h"
#include "figures/kit/card.h"
#include "figures/kit/count.h"
#include "figures/panel.h"
#include "ring/world.h"

namespace lockstep::figures::ring {

namespace protocol = lockstep::ring;

struct Scene {
    const protocol::World& before;
    const protocol::World& after;
    bool isChange = false;  // this step moved keys, or could have
    bool isLookup = false;  // this step looked a key up
    Names names = Names({});
    protocol::ServerIndex picked = protocol::noServer;
    bool isSetUp = false;
    // In a frame, the keys and arcs that have moved since the previous frame.
    std::shared_ptr<const protocol::Change> moves = {};
    // Set by the ring panel when it is drawn.
    Rect circle = {};
    Point center = {};
    double radius = 0;  // of the ring's middle line

    const protocol::Placement& placement() const { return *after.placement; }
    std::size_t size() const { return after.members.size(); }
    std::string name(Symbol symbol) const { return std::string(after.setup->symbols.text(symbol)); }
    std::string name(protocol::ServerIndex server) const {
        return name(protocol::nameOf(after, server));
    }
    // For text that is shown. Item ids and hashes use the name.
    std::string label(std::string_view key) const { return after.setup->label(key); }
    std::string label(Symbol symbol) const { return label(name(symbol)); }
    std::string label(protocol::ServerIndex server) const { return label(name(server)); }
    // One ink for a server as long as it lives, whoever else comes or goes.
    Ink ink(Symbol server) const;
    Ink ink(protocol::ServerIndex server) const {
        return server == protocol::noServer ? Ink::muted : ink(protocol::nameOf(after, server));
    }

    // The same, but where a server is picked, all others step back.
    Ink shade(protocol::ServerIndex server) const {
        return picked == protocol::noServer || picked == server ? ink(server) : ink(server).soft();
    }

    // Where a key lies: on the ring, in Maglev's table, or among all hashes.
    double degreesOfKey(protocol::KeyIndex key) const;
    double degreesOfKey(std::string_view key) const;
    double degreesInTable(std::uint64_t hash) const;
    Point at(double degrees, double out) const { return onCircle(center, radius + out, degrees); }
};

// Half the width of the band that the arcs make.
inline constexpr double bandHalf = 11;

// A holder's number in a disc of its ink: the owner is 1, its copies 2 and on.
inline constexpr double badgeRadius = 8;
void addBadge(Mark& mark, const std::string& key, Point at, unsigned number, Ink ink);

// The width of the longest server name in bold.
double widestName(const Scene& scene, double fontSize);

// Names outside the ring begin this far from its middle line.
inline constexpr double outsideGap = bandHalf + 10;

// Where the name of the key that was looked up stands.
Rect lookupPlate(const Scene& scene);

// Whether there is a box for each server in place of the ring: without one, and with few keys.
bool hasBoxes(const Scene& scene);

// More keys than this are drawn as a histogram.
inline constexpr std::size_t mostDots = 240;

// Up to so many keys have their names beside them.
inline constexpr std::size_t mostNames = 16;

// With up to this many points, each has a round head outside the band.
inline constexpr std::size_t mostHeads = 48;
inline constexpr double headDistance = bandHalf + 4;
inline constexpr double keyRow = 22;  // inward from the ring's middle line

// A ring with numbered positions whose size or points the user chose.
bool isLaidOutByHand(const protocol::Placement& placement);
// Whether each point shows its server's name and its position, as on small rings.
bool labelsPoints(const Scene& scene);
void addPointLabels(Figure& figure, const Scene& scene);
// The bounds of all text that has been drawn so far.
std::vector<Rect> textBounds(const Figure& figure, double margin);

Scene sceneOf(const Moment& moment, const ViewState& view);
Panel ringPanel(const Scene& scene, const Moment& moment, Controls* controls);

// The parts of the picture.
void addBoxes(Figure& figure, const Scene& scene);
void addCircle(Figure& figure, const Scene& scene);
void addMiddle(Figure& figure, const Scene& scene);
void addKeys(Figure& figure, const Scene& scene);
void addLookup(Figure& figure, const Scene& scene);
// Marks where hash values wrap around. Call it last, because it avoids the other labels.
void addZero(Figure& figure, const Scene& scene);
// The steps of the lookup as lines of text.
void addRoute(Figure& figure, const Scene& scene, const Rect& area);
std::vector<ChartSpec> charts();
Panel sharesPanel(const Scene& scene);
// The route of a lookup, or else what the last change moved.
Panel detailsPanel(const Scene& scene);

// With few points, arcs and keys lose their colors while a question is open, and each point shows
// its server's name instead. Students can then work out the owners.
bool hidesOwners(const Scene& scene);

// "1 key", "20 keys", "12,000 keys".
std::string counted(std::uint64_t count, const char* noun, const char* plural = "");
// The number of arcs that the last change moved. An arc across the top of the ring counts once.
std::size_t movedArcCount(const protocol::World& world);

// The whole state in words, and one sentence each for a server and a key.
Phrase describe(const protocol::World& world);
std::string describeServer(const protocol::World& world, protocol::ServerIndex server);
Phrase describeKey(const Scene& scene, const std::string& key, protocol::ServerIndex owner);
// "Ring" and "160 points, xxHash64"; "mod N" and "hash mod 4".
std::string schemeTitle(const protocol::World& world);
std::string schemeRule(const protocol::World& world);

// Pieces of a ring: who holds which stretch, and how a stretch is drawn.
// A stretch of the circle that is one server's, in degrees clockwise from the top.
struct Sector {
    double from = 0;
    double to = 0;
    lockstep::ring::ServerIndex server = 0;
    std::uint32_t number = 0;  // of the point that ends it; else of the stretch itself
};

// The stretches of a ring or of Maglev's table, one beside the other, neighbours of one server as
// one. More than `most` are drawn as `most` equal stretches, each for whoever has most of it.
// Empty for schemes without stretches.
std::vector<Sector> sectorsOf(const lockstep::ring::Placement& placement, std::size_t most);

inline double degreesOf(lockstep::ring::Position place) {
    return static_cast<double>(place) / 18446744073709551616.0 * 360.0;
}

// A stretch of a band around a centre, as an outline to be filled; of `pieces` curves along either
// side, if given, so that any two such outlines can slide into each other.
Path bandPiece(Point center, double inner, double outer, double from, double to, int pieces = 0);

// A key's label, with its position if that was typed: "alice (12)".
std::string keyCaption(const Scene& scene, const std::string& key);

}  // namespace lockstep::figures::ring
