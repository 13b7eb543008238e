// SPDX-License-Identifier: GPL-3.0-or-later
// The space-time diagram of any topic with messages: a line for each server, time running down,
// an arrow for each message from the step that sent it to the step that took it. What happened
// before an event, and what it led to, can be lit (Lamport 1978, "happened before"), and a cut can
// be laid through the run (Chandy and Lamport 1985).
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "drawing/figure.h"
#include "kernel/moment.h"

namespace lockstep::figures {

// A cut through the run: of each server, the last step that lies inside.
using StepCut = std::vector<Step>;

struct SpaceTimeOptions {
    drawing::Size size{480, 640};
    // The last step that is drawn; nothing: the current step.
    std::optional<Step> last = {};
    // The event whose causes and effects are lit.
    std::optional<Step> focus = {};
    std::set<std::string> hiddenServers = {};
    std::set<std::string> hiddenKinds = {};  // of message: "append"
    StepCut cut = {};                        // may be empty
    Step first = 1;                          // earlier steps are left out even if they would fit
};

// How many steps have room in a diagram of this height.
std::size_t spaceTimeRows(drawing::Size size);
double spaceTimeHeight(std::size_t rows);

// Marks are "event/41" for a step, "packet/12" for a message in flight and "message/12" for one
// that has come to its end. Requires a moment with a history.
drawing::Figure spaceTime(const Moment& moment, const SpaceTimeOptions& options);

// The cut that a line drawn across the diagram makes: what lies above it is inside.
StepCut cutAlong(const Moment& moment, const SpaceTimeOptions& options,
                 const std::vector<drawing::Point>& path);
// The cut of the options, or one below all that is shown, moved so that a step is the last one of
// its server inside.
StepCut cutAfter(const Moment& moment, const SpaceTimeOptions& options, Step step);

}  // namespace lockstep::figures
