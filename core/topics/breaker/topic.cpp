// SPDX-License-Identifier: GPL-3.0-or-later
#include "breaker/topic.h"

#include <algorithm>

#include "breaker/events.h"
#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/adapter.h"
#include "requests/arrivals.h"

namespace lockstep::breaker {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"forgets-opening", "The breaker forgets when it opened",
         "The time is never stored, so the wait is over at once.", true},
        {"open-door", "A half-open breaker lets every call through",
         "All waiting callers hit the dependency at once, when it has only "
         "just recovered.",
         true},
        {"closes-by-itself", "The breaker closes when its wait is over",
         "Nobody has found out whether the dependency works, so as many calls "
         "fail again as it takes to open the breaker.",
         true},
    };
}

std::vector<ProtocolRule> protocol() {
    return {
        {"Ask before each call",
         "A closed breaker lets the call through. An open one refuses it at "
         "once: the caller need not wait, and the dependency can recover.",
         "Nygard, Release It!", "breaker/breaker#let-through",
         "breaker.call_passed"},
        {"Count in a row",
         "A number of failures with no success between them opens the breaker.",
         "gobreaker, Envoy", "breaker/breaker#count-in-a-row",
         "breaker.opened"},
        {"Judge the window",
         "Once there are enough calls, the breaker opens when the rate of "
         "failed or of slow calls reaches its threshold.",
         "Resilience4j, Hystrix", "breaker/breaker#judge-window",
         "breaker.below_minimum"},
        {"Open, and wait",
         "The breaker notes when it opened. Until the wait is over, nothing "
         "passes.",
         "Nygard, Release It!", "breaker/breaker#open", "breaker.call_refused"},
        {"Half-open",
         "The first call at or after the end of the wait finds the breaker "
         "half-open.",
         "Nygard, Release It!", "breaker/breaker#half-open",
         "breaker.half_opened"},
        {"Let a few probes through",
         "Only a few calls pass. All of them at once would be a stampede.",
         "Resilience4j, gobreaker", "breaker/breaker#let-a-probe-through",
         "breaker.probe_passed"},
        {"Draw the wait",
         "Breakers that opened together would probe together. Jitter spreads "
         "them out.",
         "Resilience4j, IntervalFunction", "breaker/breaker#jitter",
         "breaker.opened"},
        {"Judge the probes",
         "The probes close the breaker or open it for another wait. The first "
         "failure decides when failures in a row are counted, and the rate of "
         "enough probes with a window.",
         "Resilience4j, gobreaker", "breaker/breaker#judge-probes",
         "breaker.closed"},
        {"Throttle instead",
         "Refuse calls at random. The fewer were accepted lately, the more are "
         "refused.",
         "Site Reliability Engineering, ch. 21",
         "breaker/throttle#refusal-chance", "breaker.throttled"},
    };
}

// A rule and its number, which the settings keep apart.
DeclaredDial<World> tripDial() {
    return {{"trip",
             DialKind::amount,
             "consecutive 5",
             {1, 1},
             {dialHour, dialHour},
             {"consecutive N", "count-window N", "time-window D"},
             "What opens the breaker: N failures in a row, or a rate among the "
             "last N calls or in the last D of time."},
            [](const World& world) {
                return DialValue{static_cast<std::int64_t>(world.rules.trip),
                                 world.rules.amount};
            },
            [](World& world, DialValue value) {
                world.rules.trip = static_cast<Trip>(value.low);
                world.rules.amount = value.high;
            }};
}

using Dial = DialOf<&World::rules>;
using AroundDial = DialOf<&World::around>;
constexpr DialBounds anyTime{0, dialHour};
constexpr DialBounds someTime{1, dialHour};
constexpr DialShares onePercentOrMore{{10'000, anyShare.most}};

const std::vector<DeclaredDial<World>> dials{
    tripDial(),
    Dial("failure-rate", &Rules::failureRate, onePercentOrMore,
         "The rate of failures in the window that opens it."),
    Dial("slow-call", &Rules::slowCall, anyTime,
         "A call that takes longer is a slow one."),
    Dial("slow-rate", &Rules::slowRate, onePercentOrMore,
         "The rate of slow calls in the window that opens it."),
    Dial("minimum-calls", &Rules::minimumCalls, {1, 1000},
         "How many calls the window must hold before its rates count. A "
         "half-open breaker needs only all its probes, if these are fewer."),
    Dial("wait", &Rules::wait, anyTime,
         "How long an open breaker lets nothing through."),
    Dial("wait-jitter", &Rules::waitJitter, anyShare,
         "How much longer or shorter a wait may be, as a part of its length. "
         "It is drawn at random at each opening."),
    Dial("probes", &Rules::probes, {1, 1000},
         "How many calls a half-open breaker lets through to find out."),
    Dial("automatic-half-open", &Rules::automaticHalfOpen, "off on",
         "Whether it becomes half-open when the wait ends, or with the first "
         "call after that."),
    Dial("half-open-wait", &Rules::halfOpenWait, someTime,
         "How long it stays half-open at most. Then it opens again."),
    Dial("late-outcomes", &Rules::lateOutcomes, "ignored counted",
         "Whether the outcome of a call that passed in an earlier state is "
         "ignored (gobreaker) or counted like any other (Resilience4j)."),
    AroundDial("callers", &Surroundings::callers, {1, 200},
               "How many callers there are, each with a breaker of its own.")
        .inHead()
        .then(fitGuards),
    AroundDial("scope", &Surroundings::scope, "service host",
               "Whether a breaker counts the calls to the whole service or to "
               "one of its hosts.")
        .inHead()
        .then(fitGuards),
    AroundDial("arrivals", &Surroundings::arrivals, {1, 10'000 * dialSecond},
               "How many calls come by themselves in a second, on average.")
        .then(startArrivals),
    AroundDial("threads", &Surroundings::threads, {1, 10'000},
               "How many calls the caller can have under way at once."),
    AroundDial("timeout", &Surroundings::timeout, someTime,
               "How long the caller waits for a call before it gives up."),
    AroundDial(
        "service", &Surroundings::service, anyTime,
        "How long the dependency takes. With none, calls only end by hand."),
    AroundDial("errors", &Surroundings::errors, anyShare,
               "How many of the calls that end by themselves fail."),
    AroundDial(
        "capacity", &Surroundings::capacity, {1, 10'000},
        "How many calls a host can work on at a time. Any more fail at once."),
    AroundDial("fallback", &Surroundings::fallback, "off on",
               "Whether the caller uses the last good answer when a call "
               "brings none."),
    AroundDial("throttle", &Surroundings::throttle,
               {dialSecond, 100 * dialSecond},
               "Adaptive throttling instead of the breaker. K is how many "
               "requests it sends for each one that is accepted."),
    AroundDial("lately", &Surroundings::lately, {dialSecond, dialHour},
               "How far back adaptive throttling looks.")
        .by("2 min"),
};

// --- Claims -----------------------------------------------------------------

// A breaker and what was noted of it, before the step and after it.
struct Change {
    const World& before;
    const World& after;
    const Guard& was;
    const Guard& is;

    // How a probe ended is of this step only.
    bool probeEnded() const {
        return is.ghosts.probeEnded && after.ended != before.ended;
    }
};

template <void (*check)(const Change&, const Breach&)>
void ofEachBreaker(const World& before, const World& after,
                   const Breach& broken) {
    for (std::size_t i = 0; i < after.guards.size(); ++i)
        check({before, after, before.guards[i], after.guards[i]}, broken);
}

// It goes by the opening that was seen, not by the breaker's own note of it.
void openRefuses(const Change& change, const Breach& broken) {
    const bool open = change.was.breaker.state == State::open;
    const bool another = change.is.ghosts.passed > change.was.ghosts.passed;
    const Ghosts& ghosts = change.was.ghosts;
    const Time ends =
        ghosts.openedAt + change.before.rules.wait + ghosts.waitShift;
    if (!open || !another || change.after.cluster.now >= ends) return;
    broken(
        "A call reaches the dependency {early} before the wait of the open "
        "breaker is over.",
        ends - change.after.cluster.now);
}

void fewProbes(const Change& change, const Breach& broken) {
    const std::uint32_t passed = change.is.ghosts.passedHalfOpen;
    const bool more = passed > change.was.ghosts.passedHalfOpen;
    if (!more || passed <= change.after.rules.probes) return;
    broken("{passed} calls passed a half-open breaker that allows {probes}.",
           passed, change.after.rules.probes);
}

void freshWait(const Change& change, const Breach& broken) {
    const bool opens = change.is.ghosts.openings > change.was.ghosts.openings;
    const Breaker& breaker = change.is.breaker;
    if (!opens || breaker.state != State::open) return;
    if (breaker.openedAt == change.after.cluster.now) return;
    broken(
        "The breaker opens, and does not note when. So its wait is over at "
        "once.");
}

void failedProbeReopens(const Change& change, const Breach& broken) {
    const bool failed = change.probeEnded() && change.is.ghosts.probeFailed;
    if (!failed || change.is.breaker.state == State::open) return;
    broken("A probe failed, and the breaker did not open again.");
}

// A reset is one change of state, and not by way of half-open.
void onlyProbesClose(const Change& change, const Breach& broken) {
    const Breaker& was = change.was.breaker;
    const Breaker& is = change.is.breaker;
    const bool closes = was.state == State::open && is.state == State::closed;
    const bool wasHalfOpen = is.period > was.period + 1;
    if (!closes || !wasHalfOpen || change.probeEnded()) return;
    broken("The breaker closed, and no probe had been let through.");
}

// With windows the rates of those that have ended decide, once they are enough.
void probesDecide(const Change& change, const Breach& broken) {
    const Rules& rules = change.after.rules;
    const Tally& probes = change.is.ghosts.probes;
    const bool enough =
        change.probeEnded() && probes.calls >= probesNeeded(rules);
    if (!enough) return;
    const bool bad = tooManyFail(probes, rules) || tooManySlow(probes, rules);
    const State right = bad ? State::open : State::closed;
    if (change.is.breaker.state == right) return;
    broken(
        "Of {calls} probes {failures} failed and {slow} were slow, and the "
        "breaker is {state}.",
        probes.calls, probes.failures, probes.slow,
        stateText(change.is.breaker.state));
}

void callsEndOnce(const World&, const World& world, const Breach& broken) {
    const auto underWay = static_cast<std::uint32_t>(world.calls.size());
    const bool asked =
        world.asked == world.passed + world.rejected + world.starved;
    if (asked && world.passed == world.ended + underWay) return;
    broken(
        "Of {passed} calls that passed, {ended} have ended and {open} are "
        "under way.",
        world.passed, world.ended, underWay);
}

// Claims about breakers are not made where another rule is in their place.
const char* byThrottle(const World&, const World& world) {
    return world.around.throttle ? "adaptive throttling refuses calls here"
                                 : nullptr;
}

const char* byWindow(const World& before, const World& world) {
    return world.rules.trip == Trip::consecutive
               ? byThrottle(before, world)
               : "a window of calls opens this breaker";
}

const char* byFailuresInARow(const World& before, const World& world) {
    return world.rules.trip == Trip::consecutive
               ? "failures in a row open this breaker"
               : byThrottle(before, world);
}

constexpr const char* nygard = "Nygard, Release It!, ch. 5";

const std::vector<DeclaredClaim<World>> claims{
    {"open-refuses", "Open lets nothing through",
     "While the breaker is open and its wait is not over, no call reaches the "
     "dependency.",
     nygard, ofEachBreaker<openRefuses>, byThrottle},
    {"few-probes", "Only a few probes",
     "A half-open breaker lets at most the allowed probes through.", nygard,
     ofEachBreaker<fewProbes>, byThrottle},
    {"fresh-wait", "Every opening waits",
     "Each opening starts a wait of its own, the one after a failed probe too.",
     nygard, ofEachBreaker<freshWait>, byThrottle},
    {"failed-probe-reopens", "A failed probe reopens",
     "When failures in a row are counted, one failed probe opens the breaker "
     "again.",
     "Hystrix, gobreaker", ofEachBreaker<failedProbeReopens>, byWindow},
    {"probes-decide", "The probes decide",
     "With windows, the rates of the probes close the breaker or open it "
     "again. They count once the minimum of calls has ended, or all probes.",
     "Resilience4j", ofEachBreaker<probesDecide>, byFailuresInARow},
    {"only-probes-close", "Only probes close it",
     "When its wait is over, a breaker closes only after a probe has "
     "succeeded.",
     nygard, ofEachBreaker<onlyProbesClose>, byThrottle},
    {"every-call-ends-once", "Each call ends once",
     "A call is either refused, under way or ended.", "counting", callsEndOnce},
};

const std::vector<Correction> corrections{
    {"0.3.0", "probes",
     "with windows a half-open breaker decides once the minimum of calls has "
     "ended"},
};

std::vector<const char*> notes() {
    return {
        "The servers of the head are the hosts that are called. Without any "
        "there is one, named dependency. A call that names no host goes to the "
        "next host in turn. If there are several callers, each of them makes "
        "one call.",
        "A breaker is named after what it counts: a host (a), a caller (C3), a "
        "caller's calls to a host (C3-a) or all calls (service). An action "
        "that names no breaker is for all of them. A fact that names none is "
        "about the one that was asked last.",
    };
}

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{"breaker", "Circuit breaker", "Fault tolerance",
                    "A breaker stops calling a dependency that fails, and "
                    "tries again later.",
                    "state"};
    about.usualServers = 1;
    about.mostServers = 100;
    about.network = false;
    about.machines = false;
    about.flaws = flaws();
    about.protocol = protocol();
    about.eventKinds = eventsIn(events);
    about.corrections = corrections;
    about.notes = notes();
    return {about, verbs(), dials, facts(), claims, gauges()};
}

// One host is usual, and it needs no name from the head.
void Topic::prepare(Scenario& scenario, std::vector<Fault>&) {
    if (!scenario.servers.empty()) return;
    scenario.derivedServers = true;
    scenario.servers = {{"dependency", 1}};
}

void Topic::apply(World& world, const Action& action, const Playing& playing) {
    for (Guard& guard : world.guards)
        guard.ghosts.probeEnded = guard.ghosts.probeFailed = false;
    DeclaredTopic::apply(world, action, playing);
}

void startArrivals(World& world) {
    world.arrival = requests::arrivalTimer(world.cluster, world.cluster.random,
                                           world.around.arrivals);
}

Action Topic::endOf(const World& world, const Call& call) {
    switch (call.ends) {
        case Call::End::fail:
            return topicAction(BreakerVerb::fail,
                               fieldOf(world.setup->symbols.intern(
                                   std::to_string(call.number))));
        case Call::End::abandon:
            return topicAction(BreakerVerb::abandon, call.number);
        case Call::End::byHand:
        case Call::End::finish: break;
    }
    return topicAction(BreakerVerb::finish, call.number);
}

Timer Topic::stateEnds(const World& world, std::size_t guard) {
    const Breaker& breaker = world.guards[guard].breaker;
    const Rules& rules = world.rules;
    const bool endsByItself =
        rules.automaticHalfOpen || world.flaws.has(Flaw::closesByItself);
    if (breaker.state == State::open && endsByItself) {
        return {true, breaker.openedAt,
                std::max(world.cluster.now, waitEnds(breaker, rules)),
                breaker.order};
    }
    if (breaker.state == State::halfOpen && rules.halfOpenWait) {
        return {true, breaker.halfOpenAt,
                breaker.halfOpenAt + *rules.halfOpenWait, breaker.order};
    }
    return {};
}

Action Topic::stateEnd(const World& world, std::size_t guard) {
    const bool open = world.guards[guard].breaker.state == State::open;
    const BreakerVerb verb = open ? BreakerVerb::halfOpen : BreakerVerb::reopen;
    if (world.guards.size() == 1) return topicAction(verb);
    return topicAction(
        verb, fieldOf(world.setup->symbols.intern(nameOf(world, guard))));
}

void addTo(Catalog& catalog) {
    // Exploring, no time passes: what a wait does is seen by half-open.
    catalog.add(
        std::make_unique<TopicOf<Topic>>(),
        explorer::of<Topic>({1, {{"fail", 6}, {"call", 2}, {"half-open", 1}}}));
}

}  // namespace lockstep::breaker
