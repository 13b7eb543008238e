// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "requests/fraction.h"
#include "requests/number.h"
#include "retry/dependency.h"
#include "retry/topic.h"

namespace lockstep::retry {
namespace {

Value delaysOf(const World& world) {
    ListValue list;
    for (const Duration delay : world.delays)
        list.add(toMilliseconds(delay));
    return list.value();
}

Value healthOf(const World& world) {
    switch (world.health) {
        case Health::byHand: return "by-hand";
        case Health::up: return "up";
        case Health::down: return "down";
        case Health::hangs: return "hangs";
        case Health::elsewhere: return "elsewhere";
    }
    return {};
}

// Tokens are kept in millionths.
Value tokens(std::int64_t millionths) {
    return requests::fraction(static_cast<std::uint64_t>(millionths),
                              1'000'000);
}

// The call that is asked for, or all so far.
void eachCall(const World& world, const Glob& glob,
              FunctionRef<void(const FactNames&, const CallNumber&)> visit) {
    if (const auto call = requests::numberIn(glob.exactPart(1))) {
        visit({std::to_string(*call)}, *call);
        return;
    }
    const AnyWorld* earlier = glob.earlier();
    for (std::size_t at = 0; at < world.effects.size(); ++at) {
        if (earlier) {
            at = std::max(at,
                          ChunkedList<Effects>::firstDifference(
                              earlier->as<World>().effects, world.effects, at));
            if (at == world.effects.size()) break;
        }
        visit({std::to_string(at + 1)}, static_cast<CallNumber>(at + 1));
    }
}

Value effectsOf(const World& world, const CallNumber& call) {
    if (call == 0 || call > world.effects.size()) return {};
    return std::uint32_t{world.effects[call - 1].count};
}

template <auto Rate>
std::optional<double> rate(const World& world) {
    return (world.rates.*Rate).at(world.cluster.now);
}

}  // namespace

FactTable<World> facts() {
    using enum FactKind;
    FactTable<World> facts({
        {"delays", list, "NUMBER",
         "The waits of the call that began last, in ms.", delaysOf},
        {"attempts", number, "", "All attempts so far.", field<&World::tried>},
        {"calls", number, "", "All calls so far.", field<&World::made>},
        {"goodput", number, "", "Calls that succeeded.",
         field<&World::succeeded>},
        {"amplification", ratio, "", "Attempts per call.",
         [](const World& world) {
             return requests::fraction(world.tried, world.made);
         }},
        {"gaveup", number, "", "Calls that were given up.",
         field<&World::gaveUp>},
        {"retries", number, "",
         "Attempts after the first, including those that a client is still "
         "waiting to make.",
         [](const World& world) -> Value { return world.ghosts.retries; }},
        {"wasted", number, "",
         "Attempts served although their caller had given up.",
         field<&World::wasted>},
        {"open", list, "NUMBER", "Calls under way.",
         [](const World& world) { return requests::numbersOf(world.calls); }},
        {"queue", number, "", "Attempts that are waiting at the dependency.",
         field<&World::waiting>},
        {"peak", number, "",
         "The most attempts that were made at the same moment.",
         field<&World::peak>},
        {"tokens", number, "", "The tokens that the throttle has left.",
         [](const World& world) {
             return world.settings.throttle ? tokens(world.allowance.throttle)
                                            : Value();
         }},
        {"budget-left", number, "", "The retries that the budget has left.",
         [](const World& world) {
             return world.settings.budget ? tokens(world.allowance.budget)
                                          : Value();
         }},
        {"load", number, "", "Attempts in the last second.",
         [](const World& world) -> Value {
             return world.rates.attempts.at(world.cluster.now);
         }},
        {"effects", number, "", "How often calls were carried out.",
         field<&World::done>},
        {"duplicates", number, "",
         "How often a call was carried out once more.",
         field<&World::doneAgain>},
        {"dependency", word, "by-hand up down hangs elsewhere",
         "Whether the dependency works.", healthOf},
    });
    facts.addOf(eachCall,
                {{"effects.CALL", number, "",
                  "How often call CALL was carried out.", effectsOf}});
    return facts;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"calls", "Calls", "calls", gauge<&World::made>},
        {"attempts", "Attempts", "attempts", gauge<&World::tried>},
        {"goodput", "Calls that succeeded", "calls", gauge<&World::succeeded>},
        {"retries", "Retries", "attempts",
         [](const World& world) -> std::optional<double> {
             return world.ghosts.retries;
         }},
        {"gaveup", "Calls given up", "calls", gauge<&World::gaveUp>},
        {"wasted", "Served in vain", "attempts", gauge<&World::wasted>},
        {"queue", "Attempts waiting", "attempts", gauge<&World::waiting>},
        {"calls-rate", "Calls", "a second", rate<&Rates::calls>},
        {"load", "Attempts (offered load)", "a second", rate<&Rates::attempts>},
        {"goodput-rate", "Goodput", "a second", rate<&Rates::goodput>},
        {"retries-rate", "Retries", "a second", rate<&Rates::retries>},
        {"amplification", "Attempts per call", "times",
         [](const World& world) -> std::optional<double> {
             const double calls = std::max(world.made, CallNumber{1});
             return static_cast<double>(world.tried) / calls;
         }},
        {"effects", "Calls carried out", "times", gauge<&World::done>},
        {"health", "Dependency", "state",
         [](const World& world) -> std::optional<double> {
             return static_cast<double>(seenHealth(world));
         }},
    };
}

}  // namespace lockstep::retry
