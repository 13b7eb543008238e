// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the ring's picture share: the moment, and where things are.
#pragma once

#include <string>
#include <vector>

#include "figures/marks.h"
#include "ring/world.h"

namespace lockstep::figures::ring {

namespace protocol = lockstep::ring;

struct Scene {
    const protocol::World& before;
    const protocol::World& after;
    bool isChange = false;  // this step moved keys, or could have
    bool isLookup = false;  // this step looked a key up
    Rect circle = {};       // where the ring stands
    Rect shares = {};       // where the list of servers stands
    Point center = {};
    double radius = 0;  // of the ring's middle line
    Names names = Names({});
    protocol::ServerIndex picked = protocol::noServer;
    bool brief = false;
    bool sharesAbreast = false;  // side by side in one line, as a brief picture has them

    const protocol::Placement& placement() const { return *after.placement; }
    std::size_t size() const { return after.members.size(); }
    std::string name(Symbol symbol) const { return std::string(after.setup->symbols.text(symbol)); }
    std::string name(protocol::ServerIndex server) const {
        return name(protocol::nameOf(after, server));
    }
    // One ink for a server as long as it lives, whoever else comes or goes.
    Ink ink(Symbol server) const;
    Ink ink(protocol::ServerIndex server) const {
        return server == protocol::noServer ? Ink::muted : ink(protocol::nameOf(after, server));
    }

    // The same, but where a server is picked, all others step back.
    Ink shade(protocol::ServerIndex server) const {
        return picked == protocol::noServer || picked == server ? ink(server) : ink(server).soft();
    }

    // Where a key's hash lies, in degrees: on the ring, in Maglev's table, or simply among all
    // hashes.
    double degreesOf(std::uint64_t hash) const;
    Point at(double degrees, double out) const { return onCircle(center, radius + out, degrees); }
};

// Half the width of the band that the arcs make.
inline constexpr double bandHalf = 11;

// A holder's number in a disc of its ink: the owner is 1, its copies 2 and on.
inline constexpr double badgeRadius = 8;
void addBadge(Mark& mark, const std::string& key, Point at, unsigned number, Ink ink);

// A bar of a share of `most`, with a tick at what would be fair; below 0: no tick.
struct Bar {
    double share = 0;
    double most = 1;
    double fair = -1;
    Ink ink;
};
inline constexpr double barHeight = 10;
void addBar(Mark& mark, const Bar& bar, double width, double y);

// A quiet title with a value at its right end.
void addHeading(Figure& figure, const std::string& id, const std::string& text, Point at,
                const std::string& right, double width);

// Whether the way of a look-up finds room in the middle of the ring.
bool isWide(const Scene& scene);

// What the last change takes of the room below the shares.
inline constexpr double movedHeight = 104;
// And what stands there: the last change, or the way of a look-up.
double below(const Scene& scene);

// Where the name of the key that was looked up stands.
Rect lookupPlate(const Scene& scene);

// Whether there is a box for each server in place of the ring: without one, and with few keys.
bool hasBoxes(const Scene& scene);

// Up to so many keys have their names beside them.
inline constexpr std::size_t mostNames = 16;

// The parts of the picture.
void addBoxes(Figure& figure, const Scene& scene);
void addCircle(Figure& figure, const Scene& scene);
// Takes out of a picture whose each stretch and each key is.
void hideOwners(Figure& figure);
void addMiddle(Figure& figure, const Scene& scene);
void addWay(Figure& figure, const Scene& scene);
void addKeys(Figure& figure, const Scene& scene);
void addLookup(Figure& figure, const Scene& scene);
void addShares(Figure& figure, const Scene& scene);
void addMoved(Figure& figure, const Scene& scene);

// "0.25" of something as "25 %", "8.3 %".
std::string percent(double share);
// "1 key", "20 keys", "12,000 keys".
std::string counted(std::uint64_t count, const char* one, const char* many);

// The whole state in words, and one sentence each for a server and the ring.
std::string describe(const protocol::World& world);
std::string describeServer(const protocol::World& world, protocol::ServerIndex server);
// "Ring, 160 points a server", "hash mod 4".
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

}  // namespace lockstep::figures::ring
