// SPDX-License-Identifier: GPL-3.0-or-later
// The small shapes of the picture, and the legend that tells what they mean.
#include <cmath>

#include "figures/breaker/scene.h"
#include "figures/kit/legend.h"

namespace lockstep::figures::breaker {

Ink inkOf(State state) {
    switch (state) {
        case State::closed:
        case State::disabled: return Ink::leader;
        case State::halfOpen: return Ink::candidate;
        case State::open:
        case State::forcedOpen: return Ink::no;
    }
    return Ink::text;
}

bool isOpenLike(State state) { return state == State::open || state == State::forcedOpen; }

Ink inkOf(Sign sign) {
    switch (sign) {
        case Sign::waiting: return Ink::request;
        case Sign::good: return Ink::yes;
        case Sign::bad: return Ink::no;
        case Sign::slow: return Ink::candidate;
        case Sign::refused:
        case Sign::starved: return Ink::down;
    }
    return Ink::text;
}

Sign signOf(const core::Outcome& outcome) {
    if (outcome.failed) return Sign::bad;
    return outcome.slow ? Sign::slow : Sign::good;
}

namespace {

void addGlyph(Mark& mark, Sign sign, Point at, double radius, Ink ink) {
    const auto line = [&](const char* key, Point from, Point to) {
        mark.add(key, segment(at + from * radius, at + to * radius),
                 stroked(ink, std::max(1.4, radius / 6)));
    };
    const Style bold = stroked(ink, std::max(1.6, radius / 5));
    switch (sign) {
        case Sign::good: mark.add("glyph", checkGlyph(at, radius * 0.62), bold); return;
        case Sign::bad: mark.add("glyph", crossGlyph(at, radius * 0.62), bold); return;
        case Sign::slow:
            line("hand", {0, 0}, {0, -0.6});
            line("hand-2", {0, 0}, {0.42, 0.24});
            return;
        case Sign::refused: line("bar", {-0.5, 0}, {0.5, 0}); return;
        case Sign::starved: line("slash", {-0.5, 0.5}, {0.5, -0.5}); return;
        case Sign::waiting:
            for (int i = -1; i <= 1; ++i)
                mark.add("dot" + std::to_string(i + 1),
                         Circle{at + Point{0.42 * radius * i, 0}, radius * 0.14}, filled(ink));
            return;
    }
}

}  // namespace

void addSign(Mark& mark, Sign sign, Point at, double radius, bool probe) {
    const Ink ink = inkOf(sign);
    const bool never = sign == Sign::refused || sign == Sign::starved;
    const Style ground =
        never ? outlined(Ink::ground, ink, 1.3, Dash::dashed) : outlined(ink.soft(), ink, 1.5);
    if (probe) mark.add("probe", hexagon(at, radius + 4.5), stroked(Ink::candidate, 1.6));
    mark.add("disc", Circle{at, radius}, ground);
    // Where a sign would be a speck a full disc tells what failed.
    if (radius < 6) {
        if (sign == Sign::bad) mark.parts.back().style = filled(ink);
        return;
    }
    addGlyph(mark, sign, at, radius, ink);
}

LegendItem signLegend(Sign sign) {
    const char* const names[] = {"in progress", "succeeded", "failed",
                                 "slow",        "rejected",  "no free thread"};
    return {names[static_cast<std::size_t>(sign)],
            [sign](Mark& mark) { addSign(mark, sign, {}, 7); }};
}

void addSwitch(Mark& mark, State state, Point at, double width) {
    const Ink ink = inkOf(state);
    const double half = width / 2;
    const double degrees = isOpenLike(state) ? 38 : state == State::halfOpen ? 17 : 0;
    const double angle = degrees * 3.14159265358979 / 180;
    const Point pivot = at + Point{-half, 0};
    const Point tip = pivot + Point{std::cos(angle), -std::sin(angle)} * (width - 2);
    const Dash dash = state == State::halfOpen ? Dash::dashed : Dash::solid;
    mark.add("lever", segment(pivot, tip), stroked(ink, 3.5, dash));
    mark.add("pivot", Circle{pivot, 4.5}, outlined(Ink::ground, ink, 2));
    mark.add("contact", Circle{at + Point{half, 0}, 4.5}, outlined(Ink::ground, ink, 2));
}

namespace {

std::function<void(Mark&)> sign(Sign sign, bool probe = false) {
    return [=](Mark& mark) { addSign(mark, sign, {}, 12, probe); };
}

std::function<void(Mark&)> lever(State state) {
    return [=](Mark& mark) { addSwitch(mark, state, {0, 6}, 50); };
}

void addThreadBox(Mark& mark) {
    mark.add("busy", Box{{-26, -11, 22, 22}, 5}, outlined(Ink::request.soft(), Ink::request, 1.6));
    mark.add("free", Box{{4, -11, 22, 22}, 5}, outlined(Ink::ground, Ink::line, 1.4, Dash::dashed));
}

void addToken(Mark& mark) {
    const Ink inks[] = {Ink::leader, Ink::no, Ink::candidate};
    for (int i = 0; i < 3; ++i)
        mark.add("token" + std::to_string(i), Circle{{-14.0 + 14 * i, 0}, 5},
                 outlined(inks[i], Ink::ground, 1));
}

}  // namespace

Figure legend(Size room) {
    return legendOf(
        "circuit breakers",
        {{"",
          {
              {"Closed", "calls pass, and failures are counted", lever(State::closed)},
              {"Open", "calls are rejected until the wait is over", lever(State::open)},
              {"Half-open", "a few probes test for recovery", lever(State::halfOpen)},
              {"Breaker", "the dot marks its current state", addToken},
              {"Wait", "when it ends, the next call is a probe", timerIcon(Ink::no)},
              {"Succeeded", "a timely response with no error", sign(Sign::good)},
              {"Failed", "an error, a timeout, or an overloaded host", sign(Sign::bad)},
              {"Slow", "succeeded, but took too long", sign(Sign::slow)},
              {"Rejected", "the breaker did not let it through", sign(Sign::refused)},
              {"No thread", "all of the caller's threads are busy", sign(Sign::starved)},
              {"Pending", "waiting for a response", sign(Sign::waiting)},
              {"Probe", "a test call in the half-open state", sign(Sign::good, true)},
              {"Threads", "busy (solid) or free (dashed)", addThreadBox},
          }}},
        room, {.mostColumns = 2});
}

}  // namespace lockstep::figures::breaker
