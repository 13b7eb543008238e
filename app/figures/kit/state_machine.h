// SPDX-License-Identifier: GPL-3.0-or-later
// State machines: states as capsules, and transitions as labeled arrows.
#pragma once

#include <array>

#include "figures/kit/marks.h"
#include "figures/panel.h"

namespace lockstep::figures {

struct StateMachine {
    struct State {
        ItemId id;
        std::string name;
        Phrase detail = {};  // below the name: "calls pass", "S1, S3"
        Ink ink = Ink::follower;
        bool isActive = false;  // filled, with a thick outline
    };
    struct Transition {
        ItemId id;
        std::size_t from = 0;  // indexes of states, which are equal for a loop
        std::size_t to = 0;
        std::string label = {};
    };

    std::vector<State> states = {};  // from left to right; the first is the initial state
    std::vector<Transition> transitions = {};
};

// Draws the states in a row. Loops and transitions to the right go above it, and the others below.
// A blank frame has no active state or details, and an empty box for each transition's label.
Panel stateMachinePanel(std::string name, StateMachine machine, const ViewState& view,
                        PanelKind kind = PanelKind::extra);

// The pieces, for a machine with its own arrangement. A curve is a cubic Bézier curve.
using TransitionCurve = std::array<Point, 4>;
void addTransitionArrow(Mark& mark, const TransitionCurve& curve, Ink ink, bool isTaken);
void addStateCapsule(Mark& mark, const StateMachine::State& state, Size capsule, bool isDimmed);

}  // namespace lockstep::figures
