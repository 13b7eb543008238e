// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the load balancer's diagram share: the step, its events, and the layout.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "balance/world.h"
#include "figures/kit/graph.h"
#include "figures/panel.h"

namespace lockstep::figures::balance {

namespace core = lockstep::balance;

struct Pick {
    std::uint32_t request = 0;
    ServerId server;
    std::string client;
};

// How and when a request left a server.
enum class Fate : std::uint8_t { done, failed, dropped, rejected, wentOn };
struct Gone {
    std::uint32_t request = 0;
    ServerId server;  // unset for a rejected request
    Fate fate = Fate::done;
    drawing::Time when = 0;
};

// A smaller tile has no room for a name.
inline constexpr double leastTile = 38;
// To the right of the cells.
inline constexpr double rowNameWidth = 44;

// A few servers each get a row, with a node and a tray of requests. Many become a grid of tiles.
struct Scene : StepOf<core::World> {
    explicit Scene(const Moment& moment);

    drawing::Time time = 0;
    drawing::Time travel = 0;  // how long a request is drawn on a link; it takes no simulated time
    std::vector<Pick> picks;   // of this step
    std::vector<Gone> gone;
    bool panics = false;
    bool isOverridden = false;  // a script decided this step instead of the algorithm

    GraphNode clients;
    GraphNode balancer;
    Rect servers;          // the rows or the tiles
    double rowHeight = 0;  // 0 if the servers are tiles
    double serverRadius = 0;
    double tile = 0;  // a tile's height and width, including the gap to the next
    double tileWide = 0;
    std::size_t across = 1;  // tiles in a row

    std::size_t size() const { return after.servers.size(); }
    bool isPicked(ServerId id) const;
    // What the policy saw of a server in this step's last pick; null if it did not look.
    const core::Score* score(ServerId id) const;
    // Whether the load balancer considers the server.
    bool usable(const core::World& world, ServerId id) const;
    bool works(ServerId id) const { return after.up(id) && !after.server(id).hangs; }
    bool hasRows() const { return rowHeight > 0; }
    bool hasCells() const { return !hasRows() && tile < leastTile; }
    // A server has the same ink in the strips and the charts.
    static Ink ink(ServerId id) { return Ink::series(id.index); }

    Rect tileOf(ServerId id) const;
    Point centerOf(ServerId id) const;
    // From the load balancer's rim to the server's.
    Flight routeTo(ServerId id) const;
    // The horizontal space between the load balancer and the servers.
    double linkWidth() const { return servers.x - balancer.center.x - balancer.radius; }
};

// The point of a route that runs from left to right at this x.
Point pointAtX(const Flight& route, double x);

// The card above the load balancer, with the policy's rule and the inputs of its pick.
Size decisionCardSize(const Scene& scene, Size available);
void addDecisionCard(Figure& figure, const Scene& scene, Point corner, Size available);

void addClientsAndBalancer(Figure& figure, const Scene& scene);
void addServerRows(Figure& figure, const Scene& scene);
// The open requests of each server, in that server's rectangle.
void addOpenRequests(Figure& figure, const Scene& scene, const std::vector<Rect>& trays);
// Requests and responses on the links.
void addTraffic(Figure& figure, const Scene& scene);

void placeField(Scene& scene);
void addField(Figure& figure, const Scene& scene);
void addSpread(Figure& figure, const Scene& scene, const Rect& area);

Panel picksPanel(const Scene& scene);
Panel totalsPanel(const Scene& scene);
// How the ring or Maglev's table led to the server; empty for the other policies.
std::optional<Panel> lookupPanel(const Scene& scene);

// In a frame of the figure builder, more servers than this become a histogram.
inline constexpr std::size_t maxFrameServers = 12;
std::vector<double> measureFrame(const Moment& moment);
std::vector<Panel> framePanels(const Moment& moment, const ViewState& view);
Panel pickTablePanel(const Moment& moment, const ViewState& view);

bool hasWeights(const core::World& world);
bool countsConnections(core::Policy policy);
std::string signedText(std::int64_t value);
std::string policyName(core::Policy policy);
// How a server really differs from the others, such as "slow ×4"; empty if it does not.
Phrase conditionOf(const core::World& world, ServerId id);
// Why the load balancer skips a server; empty if it considers the server healthy.
std::string exclusionOf(const core::World& world, ServerId id);
Phrase describe(const core::World& world, ServerId id);

}  // namespace lockstep::figures::balance
