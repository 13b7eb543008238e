// SPDX-License-Identifier: GPL-3.0-or-later
// The state machine: three states, the one that it is in, the way just taken, and how long it still
// waits. Each breaker is a token, which moves from state to state.
#include <algorithm>
#include <array>
#include <optional>

#include "breaker/events.h"
#include "figures/breaker/scene.h"

namespace lockstep::figures::breaker {
namespace {

constexpr std::size_t mostNamed = 8;

// Where the three stand. Forced open is where open is, disabled where closed is: they let pass
// what those do, and only the user ends them.
class Machine {
public:
    Machine(Figure& figure, const Scene& scene) : figure_(figure), scene_(scene) {
        const Rect& area = scene.states;
        const double height = std::min(area.height, 300.0);
        const double top =
            area.y + (area.height - height) / 2 + (scene.brief ? 18 : 30) + capsule_.height / 2;
        const double inset = scene.brief ? 2 : std::min(24.0, (area.width - 400) / 4);
        closed_ = {area.x + inset + capsule_.width / 2, top};
        open_ = {area.right() - inset - capsule_.width / 2, top};
        half_ = {area.center().x, area.y + (area.height + height) / 2 - capsule_.height / 2 - 4};
        if (scene.many())
            half_.y -= 4 + tokenGap() * static_cast<double>(1 + (scene.after.guards.size() - 1) /
                                                                    tokensInRow());
    }

    void draw() {
        addWays();
        addState(State::closed);
        addState(State::open);
        addState(State::halfOpen);
        addTokens();
    }

private:
    Point placeOf(State state) const {
        if (state == State::halfOpen) return half_;
        return isOpenLike(state) ? open_ : closed_;
    }

    // --- Ways ---------------------------------------------------------------

    struct Way {
        const char* id;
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
        const auto& events = *scene_.moment.events;
        return scene_.was() == State::open && scene_.breaker().state != State::halfOpen &&
               std::any_of(events.begin(), events.end(), [](const Event& event) {
                   return event.kind == &core::events.halfOpened;
               });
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
        if (scene_.after.rules.trip == core::Trip::consecutive)
            return std::to_string(scene_.breaker().failuresInARow) + " failed in a row";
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
        const std::string fail = percentOf(rules.failureRate, 1'000'000);
        if (rules.slowRate == 1'000'000) return fail + " of calls fail";
        return fail + " fail, or " + percentOf(rules.slowRate, 1'000'000) + " are slow";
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
        return who + (one ? " goes well" : " go well");
    }

    std::string badProbesWords() const {
        const core::Rules& rules = scene_.after.rules;
        if (rules.trip == core::Trip::consecutive) return "a probe fails";
        return core::probesNeeded(rules) == 1 ? theProbe() + " goes badly" : "probes go badly";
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
        const double bow = scene_.brief ? -14 : -26;
        const double drop = (half_.y - open_.y) * 0.55;
        return {{
            {"way/closed/open", State::closed, State::open, a, a + Point{30, bow},
             b + Point{-30, bow}, b, between(a, b, 0.5) + Point{0, scene_.brief ? bow - 3 : bow},
             Anchor::middle, tripWords()},
            {"way/open/half-open",
             State::open,
             State::halfOpen,
             c,
             c + Point{2, drop},
             d + Point{34, 0},
             d,
             {(d.x + open_.x + dx) / 2 + 4, half_.y + 24},
             Anchor::middle,
             waitWords()},
            {"way/half-open/open", State::halfOpen, State::open, e, e + Point{2, -drop * 0.6},
             f + Point{-14, drop * 0.5}, f, e + Point{-8, -8}, Anchor::end, badProbesWords()},
            {"way/half-open/closed",
             State::halfOpen,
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
        if (now == State::forcedOpen || now == State::disabled) return "by hand";
        if (way.from == State::closed) return whyOpened();
        for (const Event& event : *scene_.moment.events) {
            if (event.kind == &core::events.wasReset) return "by hand";
            // Who, and how long it waited; by hand there is no wait to tell of.
            if (event.kind == &core::events.halfOpened && way.to == State::halfOpen &&
                event.fields.size() < 3)
                return "by hand";
            // Only who: no probe has decided.
            if (event.kind == &core::events.opened && event.fields.size() == 1)
                return "half-open for too long";
        }
        return way.words;
    }

    void addWays() {
        const auto now = taken();
        bool shown = false;
        for (const Way& way : ways()) {
            const bool lit = wasTaken(way);
            shown = shown || lit;
            addWay(way, lit);
        }
        // Only the user closes an open breaker.
        if (!now || shown || placeOf(now->first) == placeOf(now->second)) return;
        const double dx = capsule_.width / 2;
        const bool down = placeOf(now->first) == closed_;
        const Point from = open_ + Point{-dx - 3, 12};
        const Point to = (down ? half_ : closed_) + Point{dx + 8, 12};
        addWay({"way/by-hand", now->first, now->second, from, between(from, to, 0.3),
                between(from, to, 0.7), to, between(from, to, 0.5) + Point{0, 15}, Anchor::middle,
                "by hand"},
               true);
    }

    void addWay(const Way& way, bool lit) {
        std::string text = lit ? takenWords(way) : way.words;
        // What ends the wait is a lecture's question, so the wall tells it only when it happens.
        if (scene_.brief && !lit && way.to == State::halfOpen) text = "try again";
        Mark& mark = addMark(figure_, way.id, Role::link, Layer::links, {0, 0}, text);
        mark.lit = lit;
        const Ink ink = lit ? inkOf(way.to) : Ink::muted;
        mark.add("line", Path{}.moveTo(way.start).curveTo(way.control1, way.control2, way.end),
                 stroked(ink, lit ? 3 : 1.3));
        mark.add("head", arrowHead(way.end, way.end - way.control2, lit ? 14 : 10, lit ? 12 : 8),
                 filled(ink));
        mark.write("words", text, way.label, scene_.brief ? size::small : size::label,
                   lit ? Weight::bold : Weight::regular, lit ? Ink::text : Ink::muted, way.anchor);
    }

    // --- States -------------------------------------------------------------

    // The room that many tokens take below their capsule.
    double tokensDepth(State state) const {
        if (!scene_.many() || countIn(state) == 0) return 0;
        return 5 + tokenGap() * static_cast<double>(1 + (countIn(state) - 1) / tokensInRow());
    }

    std::size_t countIn(State state) const {
        return static_cast<std::size_t>(std::count_if(
            scene_.after.guards.begin(), scene_.after.guards.end(), [&](const core::Guard& guard) {
                return placeOf(guard.breaker.state) == placeOf(state);
            }));
    }

    // What a closed breaker has counted, where no window shows it.
    std::string countWords() const {
        const core::Tally tally = scene_.tally();
        const bool inARow = scene_.after.rules.trip == core::Trip::consecutive;
        if ((inARow ? scene_.breaker().failuresInARow : tally.failures) == 0) return "calls pass";
        if (inARow) return whyOpened();
        return std::to_string(tally.failures) + " of " + std::to_string(tally.calls) + " failed";
    }

    std::string wordsOf(State state) const {
        if (scene_.many())
            return std::to_string(countIn(state)) + " of " +
                   std::to_string(scene_.after.guards.size()) + " breakers";
        const core::Breaker& breaker = scene_.breaker();
        const bool now = breaker.state == state;
        switch (state) {
            case State::closed: return scene_.brief && now ? countWords() : "calls pass";
            case State::halfOpen:
                return std::to_string(now ? breaker.probesLetThrough : scene_.after.rules.probes) +
                       (now ? " of " + std::to_string(scene_.after.rules.probes) + " probes out"
                        : scene_.after.rules.probes == 1 ? " probe"
                                                         : " probes");
            case State::open:
                if (!now) return "calls refused";
                if (breaker.openedAt == core::never) return "for no time at all";
                if (scene_.after.cluster.now >= core::waitEnds(breaker, scene_.after.rules))
                    return "wait is over";
                return "until " + shortTime(core::waitEnds(breaker, scene_.after.rules));
            case State::forcedOpen: return "until it is reset";
            case State::disabled: return "counts nothing";
        }
        return {};
    }

    void addState(State place) {
        const State state = scene_.breaker().state;
        const bool now = !scene_.many() && placeOf(state) == placeOf(place);
        const State shown = now ? state : place;
        const std::string name = core::stateText(shown);
        const bool lit = scene_.many() ? countIn(place) > 0 : now;
        Mark& mark = addMark(figure_, std::string("state/") + core::stateText(place), Role::node,
                             Layer::nodes, placeOf(place),
                             name + (now ? ", the state it is in: " : ": ") + wordsOf(shown));
        mark.lit = taken() && placeOf(taken()->second) == placeOf(place);
        const Ink ink = inkOf(place);
        mark.add("body", Box{around({}, capsule_), capsule_.height / 2},
                 lit ? outlined(ink.soft(), ink, 3) : outlined(Ink::ground, Ink::line, 1.8));
        mark.write("name", name, {0, -3}, size::heading, Weight::bold, lit ? Ink::text : Ink::muted,
                   Anchor::middle);
        mark.write("words", wordsOf(shown), {0, scene_.brief ? 13.0 : 15.0}, size::small,
                   Weight::medium, lit ? Ink::text : Ink::muted, Anchor::middle);
        if (now && state == State::open && scene_.breaker().openedAt != core::never) addWait(mark);
    }

    // A clock that runs out as the wait does.
    void addWait(Mark& mark) const {
        const core::Breaker& breaker = scene_.breaker();
        const Point at{capsule_.width / 2 + (scene_.brief ? -19 : 18), 0};
        const double radius = scene_.brief ? 8 : 11;
        mark.add("wait-ground", Circle{at, radius}, outlined(Ink::ground, Ink::line, 3));
        mark.add("wait", Arc{at, radius, 0, 360}, stroked(Ink::no, 3)).countdown =
            Countdown{breaker.openedAt.count(),
                      std::max(breaker.openedAt.count() + 1,
                               core::waitEnds(breaker, scene_.after.rules).count())};
    }

    // --- Tokens -------------------------------------------------------------

    // A few carry their names, many are specks.
    bool named() const { return scene_.after.guards.size() <= mostNamed; }
    double tokenGap() const { return named() ? 18 : 7; }
    std::size_t tokensInRow() const { return named() ? mostNamed : 20; }
    double tokenRadius() const { return !scene_.many() ? 5 : named() ? 8 : 3; }

    // One stands at the left of its capsule; many in rows below it.
    Point tokenPlace(State state, std::size_t rank) const {
        if (!scene_.many())
            return placeOf(state) + Point{-capsule_.width / 2 + (scene_.brief ? 12 : 17), 0};
        const auto column = static_cast<double>(rank % tokensInRow());
        const auto row = static_cast<double>(rank / tokensInRow());
        const double middle = static_cast<double>(tokensInRow() - 1) / 2;
        return placeOf(state) + Point{tokenGap() * (column - middle),
                                      capsule_.height / 2 + 5 + tokenRadius() + tokenGap() * row};
    }

    void addTokens() {
        std::array<std::size_t, 3> ranks{};
        for (std::size_t i = 0; i < scene_.after.guards.size(); ++i) {
            const State state = scene_.after.guards[i].breaker.state;
            const std::size_t index = state == State::halfOpen ? 2 : isOpenLike(state) ? 1 : 0;
            const std::string name = core::nameOf(scene_.after, i);
            Mark& mark = addMark(figure_, "breaker/" + name, Role::entry, Layer::packets,
                                 tokenPlace(state, ranks[index]++),
                                 "The breaker of " + name + " is " + core::stateText(state) + ".");
            mark.lit = scene_.before.guards[i].breaker.state != state;
            const bool asked = scene_.many() && i == scene_.after.shown;
            const Ink ink = inkOf(state);
            const bool hasName = scene_.many() && named();
            mark.add("token", Circle{{}, tokenRadius()},
                     outlined(hasName ? ink.soft() : ink,
                              asked     ? Ink::text
                              : hasName ? ink
                                        : Ink::ground,
                              asked || hasName ? 1.6 : 1));
            if (hasName)
                mark.label("name", elided(name, 15, size::small), {0, 0}, size::small,
                           Weight::semibold, Ink::text);
        }
    }

    Figure& figure_;
    const Scene& scene_;
    Size capsule_ = scene_.brief ? Size{124, 44} : Size{136, 52};
    Point closed_;
    Point open_;
    Point half_;
};

}  // namespace

void addStates(Figure& figure, const Scene& scene) { Machine(figure, scene).draw(); }

}  // namespace lockstep::figures::breaker
