// SPDX-License-Identifier: GPL-3.0-or-later
// The system in one picture: clients, retry and breaker in their order, balancer, servers, and
// below them the queue and the shards. A call that is open is a token, and goes from place to
// place.
#pragma once

#include <string>

#include "figures/marks.h"
#include "system/topic.h"

namespace lockstep::figures::system {

namespace core = lockstep::system;
namespace balance = lockstep::balance;
namespace breaker = lockstep::breaker;
namespace retry = lockstep::retry;

// The moment to draw, and what its step did.
struct Scene {
    const Moment& moment;
    const core::World& before;
    const core::World& world;
    bool refused = false;
    std::vector<bool> picked = {};  // by server

    bool retryFirst() const { return !world.settings.guarded || world.outside(); }
    bool anyPicked() const { return std::find(picked.begin(), picked.end(), true) != picked.end(); }
};

// The panels, in the order in which they are drawn. An arrow from one panel to the next is drawn by
// the later one, if both are shown.
void addCaller(Figure& figure, const Scene& scene, const Rect& area);
void addBackend(Figure& figure, const Scene& scene, const Rect& area);
void addOrders(Figure& figure, const Scene& scene, const Rect& area);
void addLoad(Figure& figure, const Scene& scene, const Rect& area);
void addDashboard(Figure& figure, const Scene& scene, const Rect& area);

// The open calls, as tokens.
void addRequests(Figure& figure, const Scene& scene, const std::vector<Rect>& servers);
void addWaiting(Figure& figure, const Scene& scene, const Rect& retryBox);

// Muted text in the middle of an empty area, if it fits.
void addQuiet(Mark& mark, const std::string& text, const Rect& area, std::string_view reveals = {});
// An arrow. It is highlighted if this step used it, and ends in a cross if it is blocked.
Mark& addWay(Figure& figure, std::string_view name, Point from, Point to, bool lit,
             bool blocked = false);

// More than seven servers take two columns.
inline std::size_t serverColumns(std::size_t servers) { return servers > 7 ? 2 : 1; }
inline std::size_t serverRows(std::size_t servers) {
    return (servers + serverColumns(servers) - 1) / serverColumns(servers);
}

// In a gate's box, what is said at its head.
inline constexpr double gateWords = 96;
// In a server's box, above and below the tokens.
inline constexpr double serverHead = 25;
inline constexpr double serverFoot = 20;

inline constexpr double tokenRadius = 9;
inline constexpr double tokenStep = 26;

}  // namespace lockstep::figures::system
