// SPDX-License-Identifier: GPL-3.0-or-later
// The state machine: three states, the one that it is in, the way just taken, and how long it still
// waits. Each breaker is a token, which moves from state to state.
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include "breaker/events.h"
#include "figures/breaker/scene.h"
#include "figures/kit/graph.h"
#include "figures/kit/state_machine.h"
#include "kernel/label.h"

namespace lockstep::figures::breaker {
namespace {

constexpr Size minMachine{372, 140};
constexpr Size preferredMachine{540, 165};

// With several breakers, each is a token below its state. A few carry their names.
struct TokenGrid {
    explicit TokenGrid(const Scene& scene) : named(scene.after.guards.size() <= 8) {}

    double depth(std::size_t tokens) const {
        const std::size_t rows = (tokens + columns - 1) / columns;
        return rows == 0 ? 0 : 5 + pitch * static_cast<double>(rows);
    }

    bool named;
    double pitch = named ? 18 : 7;
    std::size_t columns = named ? 8 : 20;
};

const char* idOf(State place) {
    return place == State::halfOpen ? "half-open" : isOpenLike(place) ? "open" : "closed";
}

// Where the three stand. Forced open is where open is, disabled where closed is: they let pass
// what those do, and only the user ends them.
class Machine {
public:
    Machine(const Scene& scene, const Rect& area) : scene_(scene), grid_(scene) {
        const double depth = scene.many() ? grid_.depth(scene.after.guards.size()) : 0;
        area_ = around(area.center(),
                       {std::min(area.width, 620.0), std::min(area.height, 300 + depth)});
        slack_ = std::clamp(
            std::min(area.width - minMachine.width, area.height - minMachine.height - depth) / 80,
            0.0, 1.0);
        capsule_ = {spaced(124, 136), spaced(44, 52)};
        const double top = area_.y + spaced(18, 30) + capsule_.height / 2;
        const double inset = spaced(scene.many() ? 8 : 2, 24) + capsule_.width / 2;
        closed_ = {area_.x + inset, top};
        open_ = {area_.right() - inset, top};
        half_ = {area_.center().x, area_.bottom() - depth - capsule_.height / 2 - 4};
    }

    void draw(Figure& figure) const {
        addWays(figure);
        for (const State place : places)
            addState(figure, place);
        addTokens(figure);
    }

    // Without `showsRun`, it is the textbook diagram, in which no state is the current one.
    StateMachine summary(bool showsRun) const {
        StateMachine machine;
        for (const State place : places) {
            const State shown = showsRun ? shownAt(place) : place;
            const Phrase detail =
                scene_.many() ? text::count(countIn(place), "breaker") : wordsOf(shown);
            machine.states.push_back({{"state", idOf(place)},
                                      core::stateText(shown),
                                      detail,
                                      inkOf(place),
                                      showsRun && countIn(place) > 0});
        }
        const auto indexOf = [](State place) {
            return static_cast<std::size_t>(std::find(places.begin(), places.end(), place) -
                                            places.begin());
        };
        for (const Way& way : ways())
            machine.transitions.push_back({{"way", idOf(way.from), idOf(way.to)},
                                           indexOf(way.from),
                                           indexOf(way.to),
                                           way.words});
        return machine;
    }

private:
    static constexpr std::array places{State::closed, State::open, State::halfOpen};

    double spaced(double tight, double roomy) const { return std::lerp(tight, roomy, slack_); }

    Point placeOf(State state) const {
        if (state == State::halfOpen) return half_;
        return isOpenLike(state) ? open_ : closed_;
    }

    // --- Ways ---------------------------------------------------------------

    struct Way {
        State from;
        State to;
        Point start, control1, control2, end;
        Point label;
        Anchor anchor;
        std::string words;
    };

    // The transition that this step took, if it took one.
    std::optional<std::pair<State, State>> taken() const {
        if (!scene_.moment.before || scene_.was() == scene_.breaker().state) return std::nullopt;
        return std::pair{scene_.was(), scene_.breaker().state};
    }

    // A call after the wait that ended in the same step: it was the probe, and has judged.
    bool wentThroughHalfOpen() const {
        if (!scene_.moment.before) return false;
        return scene_.was() == State::open && scene_.breaker().state != State::halfOpen &&
               hasEvent(*scene_.moment.events, core::events.halfOpened);
    }

    bool wasTaken(const Way& way) const {
        const State now = scene_.breaker().state;
        if (wentThroughHalfOpen())
            return way.to == State::halfOpen || (way.from == State::halfOpen && way.to == now);
        const auto taken = this->taken();
        return taken && placeOf(taken->first) == placeOf(way.from) &&
               placeOf(taken->second) == placeOf(way.to);
    }

    std::string whyOpened() const {
        const core::Tally tally = scene_.tally();
        if (scene_.after.rules.trip == core::Trip::consecutive) {
            const std::uint32_t failures = scene_.breaker().failuresInARow;
            return std::to_string(failures) + (failures == 1 ? " failed" : " failed in a row");
        }
        const bool failing = std::int64_t{tally.failures} * 1'000'000 >=
                             scene_.after.rules.failureRate * tally.calls;
        return std::to_string(failing ? tally.failures : tally.slow) + " of " +
               std::to_string(tally.calls) + (failing ? " failed" : " were slow");
    }

    std::string tripWords() const {
        const core::Rules& rules = scene_.after.rules;
        if (rules.trip == core::Trip::consecutive)
            return rules.amount == 1 ? "a call fails"
                                     : std::to_string(rules.amount) + " failures in a row";
        const std::string fail =
            text::decimal(static_cast<double>(rules.failureRate) / 1e4, 1) + '%';
        if (rules.slowRate == 1'000'000) return fail + " of calls fail";
        return fail + " fail, or " + text::decimal(static_cast<double>(rules.slowRate) / 1e4, 1) +
               "% are slow";
    }

    // An open breaker waits, and then for a call.
    std::string waitWords() const {
        const core::Rules& rules = scene_.after.rules;
        return std::string(rules.automaticHalfOpen ? "after " : "first call after ") +
               (rules.waitJitter > 0 ? "about " : "") + shortTime(rules.wait);
    }

    std::string probesWords() const {
        const std::uint32_t needed = core::probesNeeded(scene_.after.rules);
        const bool row = scene_.after.rules.trip == core::Trip::consecutive;
        const bool one = needed == 1;
        const std::string who = one ? theProbe() : std::to_string(needed) + " probes";
        if (row) return who + (one ? " succeeds" : " succeed");
        return one ? who + " succeeds" : "enough probes succeed";
    }

    std::string badProbesWords() const {
        const core::Rules& rules = scene_.after.rules;
        if (rules.trip == core::Trip::consecutive) return "a probe fails";
        return core::probesNeeded(rules) == 1 ? "probe fails" : "probes fail";
    }

    std::string theProbe() const {
        return scene_.after.rules.probes == 1 ? "the probe" : "a probe";
    }

    std::array<Way, 4> ways() const {
        const double dx = capsule_.width / 2;
        const double dy = capsule_.height / 2;
        const Point a = closed_ + Point{dx + 3, -8};
        const Point b = open_ + Point{-dx - 8, -8};
        const double low = dy + tokensDepth(State::open);
        const double lowClosed = dy + tokensDepth(State::closed);
        const Point c = open_ + Point{26, low + 4};
        const Point d = half_ + Point{dx + 8, 4};
        const Point e = half_ + Point{20, -dy - 4};
        const Point f = open_ + Point{-34, low + 7};
        const Point g = half_ + Point{-dx - 3, 4};
        const Point h = closed_ + Point{-26, lowClosed + 7};
        const double bow = spaced(-14, -26);
        const double drop = (half_.y - open_.y) * 0.55;
        return {{
            {State::closed, State::open, a, a + Point{30, bow}, b + Point{-30, bow}, b,
             between(a, b, 0.5) + Point{0, spaced(-17, -26)}, Anchor::middle, tripWords()},
            {State::open,
             State::halfOpen,
             c,
             c + Point{2, drop},
             d + Point{34, 0},
             d,
             {(d.x + open_.x + dx) / 2 + 4, half_.y + 24},
             Anchor::middle,
             waitWords()},
            {State::halfOpen, State::open, e, e + Point{2, -drop * 0.6}, f + Point{-14, drop * 0.5},
             f, e + Point{-8, -8}, Anchor::end, badProbesWords()},
            {State::halfOpen,
             State::closed,
             g,
             g + Point{-34, 0},
             h + Point{-2, drop},
             h,
             {(g.x + closed_.x - dx) / 2 - 4, half_.y + 24},
             Anchor::middle,
             probesWords()},
        }};
    }

    // What a way that was just taken says instead.
    std::string takenWords(const Way& way) const {
        const State now = scene_.breaker().state;
        if (now == State::forcedOpen || now == State::disabled) return "manually";
        if (way.from == State::closed) return whyOpened();
        for (const Event& event : *scene_.moment.events) {
            if (event.kind == &core::events.wasReset) return "manually";
            // Who, and how long it waited; by hand there is no wait to tell of.
            if (event.kind == &core::events.halfOpened && way.to == State::halfOpen &&
                event.fields.size() < 3)
                return "manually";
            // Only who: no probe has decided.
            if (event.kind == &core::events.opened && event.fields.size() == 1)
                return "half-open for too long";
        }
        return way.words;
    }

    void addWays(Figure& figure) const {
        const auto now = taken();
        bool shown = false;
        for (const Way& way : ways()) {
            const bool lit = wasTaken(way);
            shown = shown || lit;
            addWay(figure, {"way", idOf(way.from), idOf(way.to)}, way, lit);
        }
        // Only the user or a flaw closes an open breaker.
        if (!now || shown || placeOf(now->first) == placeOf(now->second)) return;
        const double dx = capsule_.width / 2;
        const bool down = placeOf(now->first) == closed_;
        const Point from = open_ + Point{-dx - 3, 12};
        const Point to = (down ? half_ : closed_) + Point{dx + 8, 12};
        const bool skipsProbe = hasEvent(*scene_.moment.events, core::events.closedAgain);
        addWay(figure, {"way", "by-hand"},
               {now->first, now->second, from, between(from, to, 0.3), between(from, to, 0.7), to,
                between(from, to, 0.5) + Point{0, 15}, Anchor::middle,
                skipsProbe ? "no probe" : "manually"},
               true);
    }

    void addWay(Figure& figure, const ItemId& id, const Way& way, bool lit) const {
        const std::string text = lit ? takenWords(way) : way.words;
        const std::string route =
            std::string("From ") + core::stateText(way.from) + " to " + core::stateText(way.to);
        Mark& mark = addMark(figure, id, Role::link, Layer::links, {0, 0},
                             route + revealing("dial.trip", ": " + text) + '.');
        mark.lit = lit;
        const Ink ink = lit ? inkOf(way.to) : Ink::muted;
        addTransitionArrow(mark, {way.start, way.control1, way.control2, way.end}, ink, lit);
        const double fontSize = spaced(size::small, size::label);
        const Weight weight = lit ? Weight::bold : Weight::regular;
        const double half = textWidth(text, fontSize, weight) / 2;
        const Point at{std::clamp(way.label.x, area_.x + half, area_.right() - half), way.label.y};
        mark.write("words", text, at, fontSize, weight, lit ? Ink::text : Ink::muted, way.anchor)
            .reveals = "dial.trip";
    }

    // --- States -------------------------------------------------------------

    // The room that many tokens take below their capsule.
    double tokensDepth(State state) const {
        return scene_.many() ? grid_.depth(countIn(state)) : 0;
    }

    std::size_t countIn(State state) const {
        return static_cast<std::size_t>(std::count_if(
            scene_.after.guards.begin(), scene_.after.guards.end(), [&](const core::Guard& guard) {
                return placeOf(guard.breaker.state) == placeOf(state);
            }));
    }

    // What a closed breaker has counted so far.
    Phrase countWords() const {
        const core::Tally tally = scene_.tally();
        const bool inARow = scene_.after.rules.trip == core::Trip::consecutive;
        if ((inARow ? scene_.breaker().failuresInARow : tally.failures) == 0) return "calls pass";
        if (inARow) return revealing("failures", whyOpened(), "calls pass");
        return revealing(
            "failures",
            std::to_string(tally.failures) + " of " + std::to_string(tally.calls) + " failed",
            "calls pass");
    }

    Phrase wordsOf(State state) const {
        if (scene_.many())
            return revealing("state.BREAKER",
                             std::to_string(countIn(state)) + " of " +
                                 text::count(scene_.after.guards.size(), "breaker"));
        const core::Breaker& breaker = scene_.breaker();
        const bool now = breaker.state == state;
        switch (state) {
            case State::closed: return now ? countWords() : "calls pass";
            case State::halfOpen: {
                const std::string probes = text::count(scene_.after.rules.probes, "probe");
                if (!now) return probes;
                return revealing(
                    "probes", std::to_string(breaker.probesLetThrough) + " of " + probes + " sent");
            }
            case State::open:
                if (!now) return "calls rejected";
                if (breaker.openedAt == core::never) return "no wait recorded";
                if (scene_.after.cluster.now >= core::waitEnds(breaker, scene_.after.rules))
                    return revealing("until", "wait is over");
                return "rejecting";
            case State::forcedOpen: return "until it is reset";
            case State::disabled: return "all calls pass";
        }
        return {};
    }

    // A place is named "disabled" or "forced open" if that is true of every breaker.
    State shownAt(State place) const {
        const State state = scene_.breaker().state;
        const auto& guards = scene_.after.guards;
        const bool isUniform = std::all_of(guards.begin(), guards.end(), [&](const auto& guard) {
            return guard.breaker.state == state;
        });
        return isUniform && placeOf(state) == placeOf(place) ? state : place;
    }

    void addState(Figure& figure, State place) const {
        const State state = scene_.breaker().state;
        const bool now = !scene_.many() && placeOf(state) == placeOf(place);
        const State shown = shownAt(place);
        const std::string name = core::stateText(shown);
        const bool lit = scene_.many() ? countIn(place) > 0 : now;
        Mark& mark =
            addMark(figure, {"state", idOf(place)}, Role::node, Layer::nodes, placeOf(place),
                    name + (now ? " (the current state): " : ": ") + wordsOf(shown));
        mark.reveals = "state";
        mark.lit = taken() && placeOf(taken()->second) == placeOf(place);
        addStateCapsule(mark, {mark.id, name, wordsOf(shown), inkOf(place), lit}, capsule_, !lit);
        if (now && state == State::open && scene_.breaker().openedAt != core::never) addWait(mark);
    }

    // A clock that runs out as the wait does.
    void addWait(Mark& mark) const {
        const core::Breaker& breaker = scene_.breaker();
        const Point at{capsule_.width / 2 - 18, 0};
        const drawing::Time opened = breaker.openedAt.count();
        const drawing::Time end = core::waitEnds(breaker, scene_.after.rules).count();
        addTimerRing(mark, "wait", at, spaced(8, 9), {opened, std::max(opened + 1, end)}, Ink::no);
    }

    // --- Tokens -------------------------------------------------------------

    double tokenRadius() const { return !scene_.many() ? 5 : grid_.named ? 8 : 3; }

    // One stands at the left of its capsule; many in rows below it.
    Point tokenPlace(State state, std::size_t rank) const {
        if (!scene_.many()) return placeOf(state) + Point{-capsule_.width / 2 + spaced(10, 15), 0};
        const auto column = static_cast<double>(rank % grid_.columns);
        const auto row = static_cast<double>(rank / grid_.columns);
        const double middle = static_cast<double>(grid_.columns - 1) / 2;
        return placeOf(state) + Point{grid_.pitch * (column - middle),
                                      capsule_.height / 2 + 5 + tokenRadius() + grid_.pitch * row};
    }

    void addTokens(Figure& figure) const {
        std::array<std::size_t, 3> ranks{};
        for (std::size_t i = 0; i < scene_.after.guards.size(); ++i) {
            const State state = scene_.after.guards[i].breaker.state;
            const std::size_t index = state == State::halfOpen ? 2 : isOpenLike(state) ? 1 : 0;
            const std::string name = core::nameOf(scene_.after, i);
            const std::string label = labelNames(name, *scene_.after.setup);
            Mark& mark =
                addMark(figure, {"breaker", name}, Role::entry, Layer::packets,
                        tokenPlace(state, ranks[index]++),
                        "The breaker for " + label + " is " + core::stateText(state) + ".");
            mark.lit = scene_.before.guards[i].breaker.state != state;
            const bool asked = scene_.many() && i == scene_.after.shown;
            const Ink ink = inkOf(state);
            const bool hasName = scene_.many() && grid_.named;
            mark.add("token", Circle{{}, tokenRadius()},
                     outlined(hasName ? ink.soft() : ink,
                              asked     ? Ink::text
                              : hasName ? ink
                                        : Ink::ground,
                              asked || hasName ? 1.6 : 1));
            if (hasName && textWidth(label, size::small) <= grid_.pitch)
                mark.label("name", label, {0, 0}, size::small, Weight::semibold, Ink::text);
        }
    }

    const Scene& scene_;
    TokenGrid grid_;
    Rect area_;
    double slack_ = 0;  // from 0 at the minimum size to 1 with plenty of room
    Size capsule_;
    Point closed_;
    Point open_;
    Point half_;
};

}  // namespace

Panel statesPanel(const Scene& scene) {
    const double depth = scene.many() ? TokenGrid(scene).depth(scene.after.guards.size()) : 0;
    // One row of tokens fits between the upper and the lower states.
    const double height = minMachine.height + depth + std::max(0.0, depth - 24);
    return {"states",
            {{Dock::bottom, {minMachine.width, height}, preferredMachine},
             {Dock::right, {minMachine.width, height}}},
            [scene](Figure& figure, const Rect& area) { Machine(scene, area).draw(figure); },
            PanelKind::optional};
}

Panel statesFramePanel(const Scene& scene, const ViewState& view) {
    const bool hasStarted = scene.moment.step > 0 || !scene.after.setup->scenario.givens.empty();
    const Machine machine(scene, around({}, preferredMachine));
    return stateMachinePanel("states", machine.summary(hasStarted && !view.isBlank), view,
                             PanelKind::optional);
}

}  // namespace lockstep::figures::breaker
