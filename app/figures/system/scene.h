// SPDX-License-Identifier: GPL-3.0-or-later
// The system as one graph from left to right, in two panels. "requests" has the clients, the retry
// and the breaker in their order, the load balancer and its servers. "orders" has the queue, its
// consumers and the shards.
#pragma once

#include <string>

#include "figures/kit/tokens.h"
#include "figures/panel.h"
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
    bool refused = false;           // by the breaker
    std::vector<bool> picked = {};  // by server

    bool anyPicked() const { return std::find(picked.begin(), picked.end(), true) != picked.end(); }
};

Panel requestsPanel(const Scene& scene);
// Draws the arrows from the servers too, if the requests panel is shown.
Panel ordersPanel(const Scene& scene);
Panel attemptsPanel(const Moment& moment);
void addLoad(Figure& figure, const Scene& scene, const Rect& area);
void addDashboard(Figure& figure, const Scene& scene, const Rect& area);

inline constexpr double columnTitleHeight = 20;
void addColumnTitle(Figure& figure, const char* id, const std::string& title, Point top);

// The height of a node's center in its row, which leaves room for notes below it.
inline constexpr double nodeLift = 18;
inline double centerInRow(double rowHeight, double radius) {
    return std::max(radius + 2, rowHeight / 2 - nodeLift);
}

// An arrow that turns twice, at `turnX`, so that it stays clear of the notes below the nodes.
void addElbow(Figure& figure, ItemId id, const Flight& route, double turnX, Traffic traffic);

// A machine's node, with its label. A crash replaces `state`, and a slowdown adds a note. The notes
// go in `noteSpace` below the node, and so does the state if it does not fit inside.
struct MachineLook {
    Point center;
    double radius = 0;
    Phrase state;
    Ink ink = Ink::follower;
    std::vector<Note> notes = {};
    Size noteSpace = {};
};
Mark& addMachine(Figure& figure, const core::World& world, ServerId id, MachineLook look);

}  // namespace lockstep::figures::system
