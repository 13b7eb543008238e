// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/state_machine.h"

#include <algorithm>
#include <cmath>

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

constexpr double transitionLine = 13;
constexpr double transitionBow = 15;
constexpr double entryArrowLength = 20;

// Positions are relative to the left end of the row of states.
class StateRow {
public:
    using Transition = StateMachine::Transition;

    StateRow(const StateMachine& machine, double width) : machine_(machine) {
        const auto count = static_cast<double>(machine.states.size());
        const double row = width - entryArrowLength;
        capsule_ = {std::clamp(0.62 * row / count, 94.0, 124.0), 42};
        pitch_ = (row - capsule_.width) / std::max(1.0, count - 1);
    }

    // From the middle of the row to the end of the labels above or below it.
    double depth(bool above) const {
        return capsule_.height / 2 + depthUnder(machine_.states.size() + 1, above);
    }

    void draw(Figure& figure, Point origin, bool isBlank) const {
        Mark& entry = addMark(figure, "initial-state", Role::decoration, Layer::links, origin);
        const Point dot{3, 0};
        const Point tip{entryArrowLength - 6, 0};
        entry.add("dot", Circle{dot, 3}, filled(Ink::text));
        addTransitionArrow(entry, {dot, dot, dot, tip}, Ink::text, false);
        for (const Transition& one : machine_.transitions)
            addTransition(addMark(figure, one.id, Role::link, Layer::links, origin), one, isBlank);
        for (std::size_t i = 0; i < machine_.states.size(); ++i) {
            StateMachine::State state = machine_.states[i];
            if (isBlank) state = {state.id, state.name, {}, state.ink};
            Mark& mark =
                addMark(figure, state.id, Role::node, Layer::nodes, origin + Point{centerOf(i), 0},
                        state.name + (state.detail.empty() ? "" : ": ") + state.detail + '.');
            if (textWidth(state.detail.text, size::small, Weight::medium) > capsule_.width - 8)
                state.detail =
                    elided(state.detail.text, capsule_.width - 8, size::small, Weight::medium);
            addStateCapsule(mark, state, capsule_, false);
        }
    }

private:
    static bool isAbove(const Transition& one) { return one.to >= one.from; }
    // Arrows of a higher level clear those of lower levels, and their labels.
    static std::size_t levelOf(const Transition& one) {
        return one.from == one.to ? 2 : std::max(one.from, one.to) - std::min(one.from, one.to);
    }
    double centerOf(std::size_t state) const {
        return entryArrowLength + capsule_.width / 2 + pitch_ * static_cast<double>(state);
    }
    double labelWidth(const Transition& one) const {
        const bool isOuterLoop =
            one.from == one.to && (one.from == 0 || one.from + 1 == machine_.states.size());
        return isOuterLoop ? capsule_.width : pitch_ * static_cast<double>(levelOf(one)) - 40;
    }
    std::vector<std::string> linesOf(const Transition& one) const {
        return wrapped(one.label, labelWidth(one), size::small, Weight::regular, 5);
    }
    double labelHeight(const Transition& one) const {
        return std::max(20.0, transitionLine * static_cast<double>(linesOf(one).size()));
    }
    double bowOf(const Transition& one) const {
        return std::max(one.from == one.to ? 2 * transitionBow : transitionBow,
                        depthUnder(levelOf(one), isAbove(one)) + (isAbove(one) ? 0 : 10));
    }
    double depthUnder(std::size_t level, bool above) const {
        double deepest = 0;
        for (const Transition& one : machine_.transitions)
            if (isAbove(one) == above && levelOf(one) < level)
                deepest = std::max(deepest, bowOf(one) + 3 + labelHeight(one));
        return deepest;
    }

    void addTransition(Mark& mark, const Transition& one, bool isBlank) const {
        const double side = isAbove(one) ? -1 : 1;
        const bool isLoop = one.from == one.to;
        const bool isShort = levelOf(one) == 1;
        const double inset = -side * (isLoop ? -8 : isShort ? capsule_.width / 2 - 20 : -14);
        const double edge = side * capsule_.height / 2;
        const double apex = edge + side * bowOf(one);
        const Point from{centerOf(one.from) + inset, edge};
        const Point to{centerOf(one.to) - inset - (isShort ? -side * 4 : 0), edge + side * 5};
        if (isShort || isLoop) {
            const double y = (8 * apex - from.y - to.y) / 6;
            const double lean = isLoop ? -20 : (to.x - from.x) / 5;
            addTransitionArrow(mark, {from, {from.x + lean, y}, {to.x - lean, y}, to}, Ink::text,
                               false);
        } else {
            // A single curve would cut through the labels that it passes.
            const Point turn{-side * 30, 0};
            const Point first{from.x, apex};
            const Point second{to.x, apex};
            mark.add("detour",
                     Path{}
                         .moveTo(from)
                         .curveTo(between(from, first, 0.8), first, first + turn)
                         .lineTo(second - turn),
                     stroked(Ink::text, 1.3));
            addTransitionArrow(mark, {second - turn, second, between(to, second, 0.8), to},
                               Ink::text, false);
        }
        const Point middle{(centerOf(one.from) + centerOf(one.to)) / 2,
                           apex + side * (3 + labelHeight(one) / 2)};
        if (isBlank)
            return addBlank(mark, "blank",
                            around(middle, {std::min(labelWidth(one), 170.0), labelHeight(one)}));
        mark.description = "From " + machine_.states[one.from].name + " to " +
                           machine_.states[one.to].name + ": " + one.label + '.';
        const std::vector<std::string> lines = linesOf(one);
        Point at = middle - Point{0, transitionLine * (static_cast<double>(lines.size()) - 1) / 2};
        for (std::size_t i = 0; i < lines.size(); ++i, at.y += transitionLine)
            mark.label("label" + std::to_string(i), lines[i], at, size::small, Weight::regular,
                       Ink::text);
    }

    const StateMachine& machine_;
    Size capsule_;
    double pitch_ = 0;
};

}  // namespace

Panel stateMachinePanel(std::string name, StateMachine machine, const ViewState& view,
                        PanelKind kind) {
    const auto count = static_cast<double>(machine.states.size());
    const auto placement = [&](double minPitch, double preferredPitch) {
        const StateRow row(machine, minPitch * count);
        const double height = row.depth(true) + row.depth(false) + 4;
        return Placement{
            Dock::center, {minPitch * count, height}, {preferredPitch * count, height}};
    };
    std::vector<Placement> placements{placement(160, 175), placement(113, 150)};
    return {
        std::move(name), std::move(placements),
        [machine = std::move(machine), isBlank = view.isBlank](Figure& figure, const Rect& area) {
            const StateRow row(machine, area.width - 2);
            row.draw(figure, {area.x, area.center().y + (row.depth(true) - row.depth(false)) / 2},
                     isBlank);
        },
        kind};
}

void addTransitionArrow(Mark& mark, const TransitionCurve& curve, Ink ink, bool isTaken) {
    mark.add("line", Path{}.moveTo(curve[0]).curveTo(curve[1], curve[2], curve[3]),
             stroked(ink, isTaken ? 3 : 1.3));
    mark.add("head", arrowHead(curve[3], curve[3] - curve[2], isTaken ? 14 : 10, isTaken ? 12 : 8),
             filled(ink));
}

void addStateCapsule(Mark& mark, const StateMachine::State& state, Size capsule, bool isDimmed) {
    const Ink textInk = isDimmed ? Ink::muted : Ink::text;
    mark.add("body", Box{around({}, capsule), capsule.height / 2},
             state.isActive ? outlined(state.ink.soft(), state.ink, 3)
                            : outlined(Ink::ground, isDimmed ? Ink::line : state.ink, 1.8));
    mark.write("name", state.name, {0, state.detail.empty() ? baselineAt(0, size::heading) : -3},
               size::heading, Weight::bold, textInk, Anchor::middle);
    if (state.detail.empty()) return;
    mark.write("words", state.detail, {0, capsule.height / 4 + 2}, size::small, Weight::medium,
               textInk, Anchor::middle);
}

}  // namespace lockstep::figures
