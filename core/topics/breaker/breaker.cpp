// SPDX-License-Identifier: GPL-3.0-or-later
#include "breaker/breaker.h"

#include <algorithm>

#include "breaker/events.h"

namespace lockstep::breaker {

// The first that still counts. An outcome is in a time window of ten seconds
// for ten seconds, the end left out.
std::size_t Window::firstOf(const Rules& rules, Time now) const {
    if (rules.trip == Trip::timeWindow) {
        const Time since = now - Duration(rules.amount);
        const auto first = std::find_if(
            outcomes_.begin(), outcomes_.end(),
            [&](const Outcome& outcome) { return outcome.at > since; });
        return static_cast<std::size_t>(first - outcomes_.begin());
    }
    const auto most = static_cast<std::size_t>(rules.amount);
    return outcomes_.size() > most ? outcomes_.size() - most : 0;
}

void Window::add(const Outcome& outcome, const Rules& rules) {
    outcomes_.push_back(outcome);
    const auto gone = static_cast<std::ptrdiff_t>(firstOf(rules, outcome.at));
    outcomes_.erase(outcomes_.begin(), outcomes_.begin() + gone);
}

Tally Window::tally(const Rules& rules, Time now) const {
    Tally tally;
    visit(rules, now, [&](const Outcome& outcome) { tally.add(outcome); });
    return tally;
}

namespace {

// [jitter]
// Many breakers that opened together would all probe together. So a wait may be
// a little longer or shorter, drawn at random, as Resilience4j's
// IntervalFunction.ofRandomized does.
Duration jitter(const Circumstances& by) {
    const Duration most = by.rules.wait * by.rules.waitJitter / 1'000'000;
    if (most.count() == 0 || by.playing.exploring || !by.random) return {};
    return by.random->within({Duration{}, 2 * most}) - most;
}
// [jitter]

// [open]
// Each opening starts a wait of its own, the one after a failed probe too. (The
// flawed version never stores the time. It stays at zero,
// which for a computer's clock is in 1970.)
void open(Breaker& breaker, const Circumstances& by) {
    enter(breaker, State::open, by);
    breaker.waitShift = jitter(by);
    if (!by.has(Flaw::forgetsOpening)) breaker.openedAt = by.now;
}
// [open]

// [close]
void close(Breaker& breaker, const Circumstances& by) {
    enter(breaker, State::closed, by);
    by.say(events.closedAgain,
           by.rules.trip == Trip::consecutive
               ? "{breaker} closes. Its probes succeeded, so calls pass again, "
                 "and it starts counting anew."
               : "{breaker} closes. Few enough of its probes failed or were "
                 "slow, so calls pass again, and it starts counting anew.",
           by.who);
}
// [close]

// A value in percent, for the telling.
std::uint32_t percent(std::int64_t partsPerMillion) {
    return static_cast<std::uint32_t>(partsPerMillion / 10'000);
}

// The tally is a copy: opening forgets the probes it may be of.
bool opensByRate(Breaker& breaker, Tally tally, const Circumstances& by) {
    const bool failing = tooManyFail(tally, by.rules);
    const bool slow = tooManySlow(tally, by.rules);
    if (!failing && !slow) return false;
    open(breaker, by);
    if (failing) {
        by.say(events.opened,
               "{breaker} opens: {failures} of {calls} calls failed. It opens "
               "when {threshold} % or more fail.",
               by.who, tally.failures, tally.calls,
               percent(by.rules.failureRate));
    } else {
        by.say(events.opened,
               "{breaker} opens: {slow} of {calls} calls were slow. It opens "
               "when {threshold} % or more are slow.",
               by.who, tally.slow, tally.calls, percent(by.rules.slowRate));
    }
    return true;
}

// [count-in-a-row]
// With consecutive N the N-th failure opens. (gobreaker's default opens at more
// than five in a row, which is the sixth.)
void judgeRow(Breaker& breaker, const Circumstances& by) {
    if (breaker.failuresInARow < by.rules.amount) return;
    open(breaker, by);
    by.say(events.opened,
           "{breaker} opens. Failures in a row: {failures}. No call may pass "
           "for {wait}.",
           by.who, breaker.failuresInARow, by.rules.wait + breaker.waitShift);
}
// [count-in-a-row]

// [judge-window]
// Below the minimum of calls a rate says nothing: with a single call, one
// failure would be 100 %. Hystrix calls it the request volume threshold.
void judgeWindow(Breaker& breaker, const Circumstances& by) {
    const Tally tally = tallyOf(breaker, by.rules, by.now);
    const std::uint32_t needed = callsNeeded(by.rules);
    if (tally.calls < needed) {
        if (tally.failures == 0 && tally.slow == 0) return;
        by.say(events.belowMinimum,
               "{breaker} stays closed. It has seen too few calls for a rate, "
               "{calls} of {needed}.",
               by.who, tally.calls, needed);
        return;
    }
    opensByRate(breaker, tally, by);
}
// [judge-window]

// [judge-probes]
// When failures in a row are counted, one failed probe opens the breaker again,
// and it closes when all probes have succeeded (gobreaker; Hystrix, with one
// call). With windows it needs the minimum of calls, or all probes if these are
// fewer. As soon as so many have ended, their rate decides (Resilience4j). The
// outcomes of the others are late ones.
void judgeProbes(Breaker& breaker, bool failed, const Circumstances& by) {
    if (by.rules.trip == Trip::consecutive && failed) {
        open(breaker, by);
        by.say(events.opened,
               "{breaker} opens again: a probe failed. No call may pass for "
               "another {wait}.",
               by.who, by.rules.wait + breaker.waitShift);
        return;
    }
    if (breaker.probes.calls < probesNeeded(by.rules)) return;
    const bool byRate = by.rules.trip != Trip::consecutive;
    if (byRate && opensByRate(breaker, breaker.probes, by)) return;
    close(breaker, by);
}
// [judge-probes]

// [let-a-probe-through]
// The number of probes is for the whole half-open state, not for one moment:
// later calls have to wait until the probes have ended. Otherwise all waiting
// callers would hit the dependency at once.
bool letsProbeThrough(Breaker& breaker, CallNumber call,
                      const Circumstances& by) {
    if (by.has(Flaw::openDoor)) {
        ++breaker.probesLetThrough;
        by.say(events.probePassed, "Call {call} passes, as every call does.",
               call);
        return true;
    }
    if (breaker.probesLetThrough >= by.rules.probes) {
        by.say(events.refused,
               "Call {call} is refused. {breaker} is half-open. It has let all "
               "its probes through: {probes}.",
               call, by.who, by.rules.probes);
        return false;
    }
    ++breaker.probesLetThrough;
    by.say(events.probePassed,
           "Call {call} passes as probe {number} of {probes}.", call,
           breaker.probesLetThrough, by.rules.probes);
    return true;
}
// [let-a-probe-through]

}  // namespace

// [rates]
// A rate at the threshold is already too high, as in Resilience4j and Hystrix.
bool tooManyFail(const Tally& tally, const Rules& rules) {
    return std::int64_t{tally.failures} * 1'000'000 >=
           rules.failureRate * tally.calls;
}
bool tooManySlow(const Tally& tally, const Rules& rules) {
    return std::int64_t{tally.slow} * 1'000'000 >= rules.slowRate * tally.calls;
}
// [rates]

std::uint32_t callsNeeded(const Rules& rules) {
    // A window of ten never holds twenty calls.
    if (rules.trip != Trip::countWindow) return rules.minimumCalls;
    return static_cast<std::uint32_t>(
        std::min<std::int64_t>(rules.minimumCalls, rules.amount));
}

std::uint32_t probesNeeded(const Rules& rules) {
    return rules.trip == Trip::consecutive
               ? rules.probes
               : std::min(rules.minimumCalls, rules.probes);
}

Rules windowRules(const Breaker& breaker, const Rules& rules) {
    Rules now = rules;
    if (rules.trip == Trip::consecutive) return now;
    if (breaker.state == State::halfOpen) {
        now.trip = Trip::countWindow;
        now.amount = rules.probes;
    } else if (breaker.state == State::open &&
               rules.trip == Trip::countWindow) {
        now.amount = std::max<std::int64_t>(rules.amount, rules.probes);
    }
    return now;
}

Tally tallyOf(const Breaker& breaker, const Rules& rules, Time now) {
    return breaker.window.tally(windowRules(breaker, rules), now);
}

// [let-through]
bool letsThrough(Breaker& breaker, CallNumber call, const Circumstances& by) {
    switch (breaker.state) {
        case State::closed:
            by.say(events.callPassed,
                   "Call {call} passes. {breaker} is closed.", call, by.who);
            return true;
        case State::open: {
            // A call at the very end of the wait comes after it. (In
            // Resilience4j and gobreaker it has to come a moment later, which
            // no clock can show.)
            const Time ends = waitEnds(breaker, by.rules);
            if (by.now >= ends) {
                becomeHalfOpen(breaker, by);
                return letsThrough(breaker, call, by);
            }
            by.say(events.refused,
                   "Call {call} is refused. {breaker} is open for another "
                   "{rest}.",
                   call, by.who, ends - by.now);
            return false;
        }
        case State::halfOpen: return letsProbeThrough(breaker, call, by);
        case State::forcedOpen:
            by.say(events.refused,
                   "Call {call} is refused. {breaker} was opened by hand.",
                   call, by.who);
            return false;
        case State::disabled:
            by.say(events.callPassed,
                   "Call {call} passes. {breaker} is disabled.", call, by.who);
            return true;
    }
    return false;
}
// [let-through]

// [record]
void record(Breaker& breaker, const Outcome& outcome, std::uint32_t passedIn,
            const Circumstances& by) {
    const bool late = passedIn != breaker.period;
    const bool ignoresLate = by.rules.lateOutcomes == LateOutcomes::ignored;
    const bool counts =
        breaker.state == State::closed || breaker.state == State::halfOpen;
    if (late && (ignoresLate || !counts)) {
        by.say(events.outcomeIgnored,
               "This outcome does not count. The call passed when the breaker "
               "was in an earlier state.");
        return;
    }
    if (!counts) return;
    breaker.window.add(outcome, windowRules(breaker, by.rules));
    breaker.failuresInARow = outcome.failed ? breaker.failuresInARow + 1 : 0;
    if (breaker.state == State::halfOpen) {
        breaker.probes.add(outcome);
        judgeProbes(breaker, outcome.failed, by);
    } else if (by.rules.trip == Trip::consecutive) {
        judgeRow(breaker, by);
    } else {
        judgeWindow(breaker, by);
    }
}
// [record]

// [half-open]
void becomeHalfOpen(Breaker& breaker, const Circumstances& by) {
    enter(breaker, State::halfOpen, by);
    breaker.halfOpenAt = by.now;
    if (by.has(Flaw::closesByItself)) {
        enter(breaker, State::closed, by);
        by.say(events.closedAgain,
               "{breaker} closes, because its wait is over. That rule is "
               "broken on purpose: nobody has found out whether the dependency "
               "works.",
               by.who);
    } else if (by.now >= waitEnds(breaker, by.rules)) {
        by.say(events.halfOpened,
               "{breaker} is half-open. Its wait of {wait} is over. Probes "
               "allowed: {probes}.",
               by.who, by.rules.wait + breaker.waitShift, by.rules.probes);
    } else {
        by.say(events.halfOpened,
               "{breaker} is made half-open by hand. Probes allowed: {probes}.",
               by.who, by.rules.probes);
    }
}
// [half-open]

// [reopen]
void reopen(Breaker& breaker, const Circumstances& by) {
    open(breaker, by);
    by.say(events.opened,
           "{breaker} opens again: it was half-open for too long. Its probes "
           "did not all end.",
           by.who);
}
// [reopen]

// Every state begins with nothing counted; only the open one keeps showing
// what opened it.
void enter(Breaker& breaker, State state, const Circumstances& by) {
    breaker.state = state;
    breaker.order = by.nextOrder++;
    ++breaker.period;
    breaker.probesLetThrough = 0;
    breaker.probes = {};
    if (state == State::open) return;
    breaker.window.clear();
    breaker.failuresInARow = 0;
}

void forceOpen(Breaker& breaker, const Circumstances& by) {
    enter(breaker, State::forcedOpen, by);
    by.say(events.openedByHand,
           "{breaker} is opened by hand. No call passes until it is reset.",
           by.who);
}

void disable(Breaker& breaker, const Circumstances& by) {
    enter(breaker, State::disabled, by);
    by.say(events.disabledByHand,
           "{breaker} is disabled. Every call passes and none is counted.",
           by.who);
}

void reset(Breaker& breaker, const Circumstances& by) {
    enter(breaker, State::closed, by);
    by.say(events.wasReset,
           "{breaker} is reset. It is closed, and starts counting anew.",
           by.who);
}

}  // namespace lockstep::breaker
