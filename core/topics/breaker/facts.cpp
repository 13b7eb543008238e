// SPDX-License-Identifier: GPL-3.0-or-later
#include "breaker/calls.h"
#include "breaker/checkouts.h"
#include "breaker/start.h"
#include "breaker/topic.h"
#include "requests/fraction.h"
#include "requests/overall_facts.h"

namespace lockstep::breaker {
namespace {

// --- Of a breaker -----------------------------------------------------------

Tally tallyIn(const World& world, const Guard& guard) {
    return tallyOf(guard.breaker, world.rules, world.cluster.now);
}

Value stateOf(const World&, const Guard& guard) {
    return stateText(guard.breaker.state);
}

// In a row, or in the window, as the breaker counts them.
Value failuresOf(const World& world, const Guard& guard) {
    return world.rules.trip == Trip::consecutive
               ? guard.breaker.failuresInARow
               : tallyIn(world, guard).failures;
}

template <auto Part>
Value rateOf(const World& world, const Guard& guard) {
    const Tally tally = tallyIn(world, guard);
    return requests::fraction(tally.*Part, tally.calls);
}

Value windowOf(const World& world, const Guard& guard) {
    ListValue list;
    guard.breaker.window.visit(
        windowRules(guard.breaker, world.rules), world.cluster.now,
        [&](const Outcome& outcome) { list.add(outcomeText(outcome)); });
    return list.value();
}

Value probesOf(const World&, const Guard& guard) {
    return guard.breaker.probesLetThrough;
}

bool waits(const Breaker& breaker) {
    return breaker.state == State::open && breaker.openedAt != never;
}
Value openedAt(const World&, const Guard& guard) {
    return waits(guard.breaker) ? Value(guard.breaker.openedAt) : Value();
}
Value openUntil(const World& world, const Guard& guard) {
    return waits(guard.breaker) ? Value(waitEnds(guard.breaker, world.rules))
                                : Value();
}

// In parts per million; nothing without throttling.
std::optional<std::uint32_t> refusalChanceOf(const World& world,
                                             const Guard& guard) {
    const Surroundings& around = world.around;
    if (!around.throttle) return std::nullopt;
    const auto counts = guard.throttle.counts(world.cluster.now, around.lately);
    return refusalChance(counts, *around.throttle);
}
Value refusalOf(const World& world, const Guard& guard) {
    const auto chance = refusalChanceOf(world, guard);
    return chance ? requests::fraction(*chance, 1'000'000) : Value();
}

void askedLast(const World& world, const Glob&,
               FunctionRef<void(const FactNames&, const Guard&)> visit) {
    visit({}, world.guards[world.shown]);
}
void eachBreaker(const World& world, const Glob&,
                 FunctionRef<void(const FactNames&, const Guard&)> visit) {
    for (std::size_t i = 0; i < world.guards.size(); ++i)
        visit({quotedPart(nameOf(world, i))}, world.guards[i]);
}

// --- Of all -----------------------------------------------------------------

void eachHost(const World& world, const Glob&,
              FunctionRef<void(const FactNames&, const ServerId&)> visit) {
    for (std::uint16_t i = 0; i < world.cluster.size(); ++i)
        visit({quotedPart(world.setup->name({i}))}, {i});
}

// The same without a breaker is known only where threads are limited, and only
// calls use them.
bool tracksBare(const World& world) {
    return world.around.threads && !world.around.checkouts;
}
void whereThreadsAreLimited(
    const World& world, const Glob&,
    FunctionRef<void(const FactNames&, const Bare&)> visit) {
    if (tracksBare(world)) visit({}, world.bare);
}

Value callsUnderWay(const World& world) {
    ListValue list;
    for (const Call& call : world.calls)
        list.add(std::to_string(call.number));
    return list.value();
}

Value lastOf(const World& world) {
    switch (world.last) {
        case Last::none: return {};
        case Last::passed: return "passed";
        case Last::rejected: return "rejected";
        case Last::starved: return "starved";
    }
    return {};
}

Value openingsOf(const World& world) {
    std::uint32_t all = 0;
    for (const Guard& guard : world.guards)
        all += guard.ghosts.openings;
    return all;
}

Value dependencyOf(const World& world) {
    const std::size_t all = world.cluster.size();
    std::size_t up = 0;
    for (std::uint16_t i = 0; i < all; ++i)
        up += isUp(world, {i}) ? 1 : 0;
    return up == all ? "up" : up == 0 ? "down" : "partly";
}

// Who asked and has an answer: from the dependency, or from the caller's
// store.
std::uint32_t answered(const World& world) {
    return world.ended - world.failed - world.badRequests + world.fallbacks;
}

std::uint32_t unanswered(const World& world) {
    const auto underWay = static_cast<std::uint32_t>(world.calls.size());
    return world.asked - underWay - answered(world);
}

constexpr const char* states = "closed open half-open forced-open disabled";
constexpr const char* outcomes = "succeed fail slow slow-fail";

using enum FactKind;

const std::vector<DeclaredFact<World>> factsOfAll{
    {"passed", number, "", "The number of calls let through.",
     field<&World::passed>},
    {"rejected", number, "", "The number of rejected calls.",
     field<&World::rejected>},
    {"starved", number, "", "The number of calls that had no free thread.",
     field<&World::starved>},
    {"last", word, "passed rejected starved",
     "The outcome of the most recent call.", lastOf},
    {"calls", list, "NUMBER", "The calls in progress.", callsUnderWay},
    {"failed", number, "",
     "The number of calls that were let through and failed.",
     field<&World::failed>},
    {"bad-requests", number, "", "The number of calls that got a client error.",
     field<&World::badRequests>},
    {"openings", number, "", "The number of times a breaker has opened.",
     openingsOf},
    {"dependency", word, "up down partly", "The status of the dependency.",
     dependencyOf},
    {"answered", number, "",
     FactMeaning("The number of calls that returned a result",
                 ", including fallbacks."),
     [](const World& world) -> Value { return answered(world); }},
    {"unanswered", number, "",
     "The number of calls that returned an error to the user.",
     [](const World& world) -> Value { return unanswered(world); }},
    {"fallbacks", number, "", "The number of fallback responses.",
     field<&World::fallbacks>},
    {"age", time, "", "The age of the last successful response.",
     [](const World& world) {
         return world.answeredAt ? Value(world.cluster.now - *world.answeredAt)
                                 : Value();
     }},
};

// Without a name they are of the breaker asked last, with one of it.
const std::vector<DeclaredFact<World, Guard>> factsOfAskedLast{
    {"state", word, states,
     FactMeaning("The breaker's state",
                 ". With several breakers, this is the one that handled the "
                 "most recent call."),
     stateOf},
    {"failures", number, "", "The breaker's failure count.", failuresOf},
    {"rate", share, "", "The failure rate in the window.",
     rateOf<&Tally::failures>},
    {"slow-rate", share, "", "The slow call rate in the window.",
     rateOf<&Tally::slow>},
    {"window", list, outcomes, "The results in the window, oldest first.",
     windowOf},
    {"probes", number, "", "The number of probes let through.", probesOf},
    {"opened", time, "", "The time when the breaker opened.", openedAt},
    {"until", time, "", "The end of the breaker's wait.", openUntil},
    {"refusal", share, "", "The throttle's rejection probability.", refusalOf},
};

const std::vector<DeclaredFact<World, Guard>> factsByName{
    {"state.BREAKER", word, states, "The state of the breaker for BREAKER.",
     stateOf},
    {"failures.BREAKER", number, "",
     "The failure count of the breaker for BREAKER.", failuresOf},
    {"rate.BREAKER", share, "", "The failure rate of the breaker for BREAKER.",
     rateOf<&Tally::failures>},
    {"slow-rate.BREAKER", share, "",
     "The slow call rate of the breaker for BREAKER.", rateOf<&Tally::slow>},
    {"window.BREAKER", list, outcomes,
     "The results in the window of the breaker for BREAKER.", windowOf},
    {"probes.BREAKER", number, "",
     "The number of probes that breaker BREAKER has let through.", probesOf},
    {"opened.BREAKER", time, "", "The time when breaker BREAKER opened.",
     openedAt},
    {"until.BREAKER", time, "", "The end of the wait for breaker BREAKER.",
     openUntil},
    {"refusal.BREAKER", share, "",
     "The rejection probability of throttle BREAKER.", refusalOf},
};

const std::vector<DeclaredFact<World, Bare>> factsOfBare{
    {"threads-without", number, "",
     "The number of threads that would be busy without a breaker.",
     [](const World& world, const Bare&) -> Value {
         return threadsWithoutBreaker(world);
     }},
    {"starved-without", number, "",
     "The number of calls that would have had no free thread without a "
     "breaker.",
     [](const World&, const Bare& bare) -> Value { return bare.starved; }},
};

// --- Charts -----------------------------------------------------------------

double percentOf(std::int64_t rate) {
    return static_cast<double>(rate) / 10'000.0;
}

template <auto Part>
std::optional<double> percentInWindow(const World& world) {
    const Tally tally = tallyIn(world, world.guards[world.shown]);
    return tally.calls == 0 ? 0 : 100.0 * (tally.*Part) / tally.calls;
}

using Number = std::optional<double>;

const std::vector<DeclaredGauge<World>> charts{
    {"failure-rate", "Failure rate", "%", percentInWindow<&Tally::failures>},
    // By failures in a row it is all of the calls that count.
    {"threshold", "Failure threshold", "%",
     [](const World& world) -> Number {
         return world.rules.trip == Trip::consecutive
                    ? 100
                    : percentOf(world.rules.failureRate);
     }},
    {"threads", "Busy threads", "calls",
     [](const World& world) -> Number {
         return world.calls.size() + world.checkouts.running.size();
     }},
    {"passed", "Calls passed", "calls", gauge<&World::passed>},
    {"rejected", "Calls rejected", "calls", gauge<&World::rejected>},
    {"starved", "Calls without a thread", "calls", gauge<&World::starved>},
    {"state", "State", "state",
     [](const World& world) -> Number {
         return static_cast<double>(shownBreaker(world).state);
     }},
    {"slow-rate", "Slow call rate", "%", percentInWindow<&Tally::slow>},
    {"slow-threshold", "Slow call threshold", "%",
     [](const World& world) -> Number {
         if (world.rules.trip == Trip::consecutive) return {};
         return percentOf(world.rules.slowRate);
     }},
    {"thread-limit", "Thread pool size", "calls",
     [](const World& world) -> Number {
         const Surroundings& around = world.around;
         if (!around.threads) return {};
         return *around.threads * around.callers;
     }},
    {"answered", "Results, including fallbacks", "calls",
     [](const World& world) -> Number { return answered(world); }},
    {"unanswered", "Errors", "calls",
     [](const World& world) -> Number { return unanswered(world); }},
    {"refusal", "Rejection probability", "%",
     [](const World& world) -> Number {
         const auto chance = refusalChanceOf(world, world.guards[world.shown]);
         if (!chance) return {};
         return percentOf(*chance);
     }},
    {"threads-without", "Without the breaker", "calls",
     [](const World& world) -> Number {
         if (!tracksBare(world)) return {};
         return threadsWithoutBreaker(world);
     }},
};

requests::Overall overallOf(const World& world) {
    return {world.latencyLog, world.asked, world.calls.size(),
            unanswered(world) + world.fallbacks};
}

}  // namespace

FactTable<World> facts() {
    FactTable<World> facts(factsOfAll);
    facts.addOf(askedLast, factsOfAskedLast);
    facts.addOf(eachBreaker, factsByName);
    facts.addOf(
        eachHost,
        {{"dependency.HOST", word, "up down", "The status of host HOST.",
          [](const World& world, const ServerId& host) -> Value {
              return isUp(world, host) ? "up" : "down";
          }}});
    facts.addOf(whereThreadsAreLimited, factsOfBare);
    requests::addOverallFacts<overallOf>(facts);
    addCheckoutFacts(facts);
    return facts;
}

std::vector<DeclaredGauge<World>> gauges() { return charts; }

}  // namespace lockstep::breaker
