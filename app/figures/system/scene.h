// SPDX-License-Identifier: GPL-3.0-or-later
// The system in one picture: clients, retry and breaker in their order, balancer, servers, and
// below them the queue and the shards. A call that is open is a token, and goes from place to
// place.
#pragma once

#include <map>
#include <string>

#include "figures/board.h"
#include "system/topic.h"

namespace lockstep::figures::system {

namespace core = lockstep::system;
namespace balance = lockstep::balance;
namespace breaker = lockstep::breaker;
namespace retry = lockstep::retry;

// Where everything stands, in pixels of the board.
struct Plan {
    Rect clients;
    Rect outer;  // the gate that a call meets first
    Rect inner;
    Rect balancer;
    std::vector<Rect> servers;
    Rect behind;  // the queue, its consumers and the shards
    Rect load;
};

// What the picture is drawn from. `refused` and `sent` say what this step did.
struct Scene {
    const Moment& moment;
    const core::World& before;
    const core::World& world;
    Plan plan = {};
    bool refused = false;
    std::vector<bool> picked = {};  // by server

    bool retryFirst() const { return !world.settings.guarded || world.outside(); }
    const Rect& retryBox() const { return retryFirst() ? plan.outer : plan.inner; }
    const Rect& breakerBox() const { return retryFirst() ? plan.inner : plan.outer; }
};

Plan planOf(const core::World& world, const Rect& area);
// For a wall: balancer and servers in a second row, and no bars.
Plan briefPlanOf(const core::World& world, const Rect& area);

// A box with words: the clients, the gates.
Mark boxMark(const std::string& id, const Rect& rect, const std::string& title, Ink ink,
             bool strong);
// What a place is for, in its middle, while nothing is there.
void addQuiet(Mark& mark, const std::string& text, const Rect& area);
// An arrow from one to the next; lit where this step went along.
void addWay(Figure& figure, const std::string& id, Point from, Point to, bool lit, bool shut);

void addClients(Figure& figure, const Scene& scene);
void addRetry(Figure& figure, const Scene& scene);
void addBreaker(Figure& figure, const Scene& scene);
void addBalancer(Figure& figure, const Scene& scene);
void addServers(Figure& figure, const Scene& scene);
void addTokens(Figure& figure, const Scene& scene);
void addLoad(Figure& figure, const Scene& scene);
// Of a system with shards.
void addOrders(Figure& figure, const Scene& scene);
void addDashboard(Figure& figure, const Scene& scene);

// In a gate's box, what is said at its head.
inline constexpr double gateWords = 96;
// In a server's box, above and below the tokens.
inline constexpr double serverHead = 25;
inline constexpr double serverFoot = 20;

inline constexpr double tokenRadius = 9;
inline constexpr double tokenStep = 26;

}  // namespace lockstep::figures::system
