// SPDX-License-Identifier: GPL-3.0-or-later
// With heartbeats, a graph shows what really happens, and a card for each detector shows what the
// monitor sees. With SWIM, the servers form a ring, each with what it believes about the others.
// The two generals problem and leases each have a graph with a card of state for every node.
#pragma once

#include <fmt/format.h>

#include <vector>

#include "detector/topic.h"
#include "figures/chart.h"
#include "figures/kit/card.h"
#include "figures/kit/graph.h"
#include "figures/kit/node_graph.h"
#include "figures/panel.h"

namespace lockstep::figures::detector {

namespace core = lockstep::detector;
using core::World;
using Step = StepOf<World>;

// The panels.
void addHeartbeatGraph(Figure& figure, const Moment& moment, const Rect& area);
void addMonitorCard(Figure& figure, const Step& step, const Rect& area, core::Detector detector,
                    bool isBlank);
void addSwimRing(Figure& figure, const Moment& moment, const Rect& area);
void addGeneralsLadder(Figure& figure, const Moment& moment, const Rect& area);
double generalsHeight(const World& world);
void addLeaseGraph(Figure& figure, const Moment& moment, const Rect& room);
// The mean detection time and the false alarms of the detectors that the figure shows.
void addScore(Figure& figure, const World& world, const Rect& area);

// Adapts the panels to the figure builder.
void makeFrame(Diagram& diagram, const Moment& moment, const ViewState& view);

// One row for each monitored server. In areas of the same height, the graph's servers line up with
// their lanes in the monitor's card.
struct Rows {
    static constexpr double titleHeight = 24;
    static constexpr double ruleHeight = 26;
    static constexpr double axisHeight = 26;
    static constexpr double fixedHeight = titleHeight + ruleHeight + axisHeight;

    Rows(const World& world, const Rect& area);
    double middleOf(ServerId id) const {
        return card.y + ruleHeight + pitch * (static_cast<double>(id.index) - 0.5);
    }
    void addTitle(Mark& mark, const std::string& title) const;

    double pitch;
    Rect card;  // everything below the title
};

ItemId monitorCardId(core::Detector detector);

// A node that shows whether the server is running, paused or crashed. `role` replaces "running".
void addServer(Figure& figure, const Step& step, ServerId id, Point center, double radius,
               const char* role = nullptr);
void addPauseSign(Mark& mark, Point at);
Path heartShape(Point center, double radius);

// A card with a title and a few lines of text. The title and lines are also its description.
Mark& addTextCard(Figure& figure, ItemId id, const Rect& rect, const Phrase& title,
                  const std::vector<Note>& lines);
// A server's label, shortened to fit in a line of such a card.
std::string shortLabel(const Step& step, ServerId id);

// The MessageStyle of all protocols.
void styleMessage(const AnyWorld& any, const MessageView& view, GraphMessage& message);

// Phi of a server through a part of the run: it climbs with the silence, and a heartbeat brings it
// down.
struct PhiPoint {
    lockstep::Time time{};
    double phi = 0;
};
std::vector<PhiPoint> phiCurve(const World& world, ServerId server, lockstep::Time from);
// So far back the curves go.
lockstep::Duration curveSpan(const World& world);
lockstep::Time curveStart(const World& world);

// The one that is set, or the shorter one of the flaw.
lockstep::Duration timeoutInForce(const World& world);

std::vector<ChartSpec> charts();

}  // namespace lockstep::figures::detector
