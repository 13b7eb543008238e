// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the breaker's picture share: the moment, and how an outcome looks.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "breaker/topic.h"
#include "figures/catalog.h"
#include "figures/kit/marks.h"
#include "figures/panel.h"
#include "kernel/moment.h"

namespace lockstep::figures::breaker {

namespace core = lockstep::breaker;

using core::State;

struct Scene {
    const Moment& moment;
    const core::World& before;
    const core::World& after;

    const core::Breaker& breaker() const { return core::shownBreaker(after); }
    bool throttles() const { return after.around.throttle.has_value(); }
    auto throttleCounts() const {
        return after.guards[after.shown].throttle.counts(after.cluster.now, after.around.lately);
    }
    // In parts per million.
    std::uint32_t refusalChance() const {
        return core::refusalChance(throttleCounts(), after.around.throttle.value_or(0));
    }
    bool many() const { return after.guards.size() > 1; }
    // The state before this step of the breaker that is shown.
    State was() const { return before.guards[after.shown].breaker.state; }
    // By which its window goes now.
    core::Rules rules() const { return core::windowRules(breaker(), after.rules); }
    core::Tally tally() const { return core::tallyOf(breaker(), after.rules, after.cluster.now); }
    std::string hostLabel(ServerId host) const {
        const std::string& name = after.setup->name(host);
        return labelOr(*after.setup, name,
                       after.setup->scenario.derivedServers ? "Dependency" : name);
    }
};

// For each host, whether it is up although the last calls to it failed.
std::vector<bool> failingHosts(const Moment& moment);

Panel graphPanel(const Scene& scene);
Panel statesPanel(const Scene& scene);
Panel callsPanel(const Scene& scene);
// With adaptive throttling, this replaces the states.
Panel throttlePanel(const Scene& scene);

// The same in a frame of the figure builder.
Panel graphFramePanel(const Scene& scene, bool isBlank);
Panel statesFramePanel(const Scene& scene, const ViewState& view);
Panel callsFramePanel(const Scene& scene, bool isBlank);
// A row for each recent call, with what the breaker did and its state afterward.
Panel tracePanel(const Scene& scene, const ViewState& view);

// The card that says why the breaker is in its state.
inline constexpr double reasonHeight = 73;
void addReason(Figure& figure, const Scene& scene, const Rect& area);
std::string reasonTitle(const Scene& scene);  // "3 failures in a row"

Ink inkOf(State state);
// Closed and disabled let pass; open and forced open do not.
bool isOpenLike(State state);
// Colors the chart's background by the breaker's state.
ChartSpec withStates(ChartSpec chart);

// How a call went, as a sign in a disc: never told by its colour alone.
enum class Sign : std::uint8_t { waiting, good, bad, slow, refused, starved };
Ink inkOf(Sign sign);
void addSign(Mark& mark, Sign sign, Point at, double radius, bool probe = false);
Sign signOf(const core::Outcome& outcome);
LegendItem signLegend(Sign sign);

// What an event says about the call whose number is its first field.
struct CallStatus {
    const EventKind* kind;
    Sign sign;
    const char* word;
};
// Null if the event is not about a call.
const CallStatus* callStatusIn(const Event& event);

// The call that was made or that ended most recently.
struct LatestCall {
    std::int64_t number = 0;
    ServerId host;
    Sign sign = Sign::waiting;
    const char* outcome = "";
};
std::optional<LatestCall> latestCall(const Moment& moment);

// The switch that gave the breaker its name: its lever lies on the contact, stands up, or hangs
// between.
void addSwitch(Mark& mark, State state, Point at, double width);

Figure legend(Size room);

}  // namespace lockstep::figures::breaker
