// SPDX-License-Identifier: GPL-3.0-or-later
// What the user does with calls, breakers and the dependency, and what the
// clock does.
#include <algorithm>

#include "breaker/calls.h"
#include "breaker/events.h"
#include "breaker/topic.h"
#include "requests/arrivals.h"
#include "requests/number.h"

namespace lockstep::breaker {
namespace {

// The word after the verb; empty without one.
std::string wordOf(const World& world, const Action& action) {
    return std::string(world.setup->symbols.text(symbolOf(action.n)));
}

// --- Calls ------------------------------------------------------------------

std::string noHost(const World& world, const Action& action) {
    const std::string name = wordOf(world, action);
    if (name.empty() || world.setup->find(name)) return {};
    std::string why = "the dependency has no host " + name + "; there is";
    for (const auto& host : world.setup->scenario.servers)
        why += ' ' + host.name;
    return why;
}

std::string noCall(const World& world, CallNumber number) {
    const bool any =
        std::any_of(world.calls.begin(), world.calls.end(),
                    [&](const Call& call) { return call.number == number; });
    if (any) return {};
    return "there is no call " + std::to_string(number) + " under way";
}
std::string noSuchCall(const World& world, const Action& action) {
    return noCall(world, action.n);
}

// Each caller calls once, the host that is named or the next in turn.
template <class Call>
void eachCalls(World& world, const Action& action, Call call) {
    const auto named = world.setup->find(wordOf(world, action));
    for (std::uint32_t i = 0; i < world.around.callers; ++i)
        call(i, named ? *named : nextHost(world));
}

template <bool fails, bool slow>
void callsThatEnd(World& world, const Action& action, const Playing& playing) {
    eachCalls(world, action, [&](std::uint32_t caller, ServerId host) {
        callAtOnce(world, caller, host, fails, slow, playing);
    });
}

// --- Breakers ---------------------------------------------------------------

// The breaker that is named, or all; of these those in a state, if one is
// asked for.
template <State... in>
std::vector<std::size_t> meantGuards(const World& world, const Action& action) {
    const std::string name = wordOf(world, action);
    std::vector<std::size_t> meant;
    for (std::size_t i = 0; i < world.guards.size(); ++i) {
        const State state = world.guards[i].breaker.state;
        const bool isIn = sizeof...(in) == 0 || ((state == in) || ...);
        if (isIn && (name.empty() || nameOf(world, i) == name))
            meant.push_back(i);
    }
    return meant;
}

template <void (*turn)(Breaker&, const Circumstances&), State... in>
void turnBreakers(World& world, const Action& action, const Playing& playing) {
    for (const std::size_t guard : meantGuards<in...>(world, action)) {
        change(world, guard, playing,
               [](Breaker& breaker, const Circumstances& by) {
                   turn(breaker, by);
               });
    }
}

template <State... in>
std::string noBreaker(const World& world, const Action& action) {
    if (!meantGuards<in...>(world, action).empty()) return {};
    if (meantGuards(world, action).empty())
        return "there is no breaker " + wordOf(world, action);
    return (std::string("the breaker is not ") + ... + stateText(in));
}

// --- The dependency ---------------------------------------------------------

// The host that is named, or all: those that are not so already.
template <bool up>
std::vector<ServerId> meantHosts(const World& world, const Action& action) {
    const auto named = world.setup->find(wordOf(world, action));
    std::vector<ServerId> meant;
    for (std::uint16_t i = 0; i < world.cluster.size(); ++i) {
        const bool isMeant = !named || *named == ServerId{i};
        if (isMeant && isUp(world, {i}) != up) meant.push_back({i});
    }
    return meant;
}

template <bool up>
void turnHosts(World& world, const Action& action, const Playing& playing) {
    const bool one = world.cluster.size() == 1;
    for (const ServerId host : meantHosts<up>(world, action)) {
        world.cluster.machine(host).up = up;
        if (up && one) {
            say(playing, events.cameUp, "The dependency is up again.");
        } else if (up) {
            say(playing, events.cameUp, "The host {host} is up again.", host);
        } else if (one) {
            say(playing, events.wentDown,
                "The dependency goes down. A call that reaches it fails at "
                "once.");
        } else {
            say(playing, events.wentDown,
                "The host {host} goes down. A call that reaches it fails at "
                "once.",
                host);
        }
    }
}

template <bool up>
std::string isSo(const World& world, const Action& action) {
    if (const auto why = noHost(world, action); !why.empty()) return why;
    if (!meantHosts<up>(world, action).empty()) return {};
    const std::string name = wordOf(world, action);
    const bool isOne = !name.empty() && world.cluster.size() > 1;
    return (isOne ? "the host " + name : "the dependency") +
           (up ? " is up" : " is down");
}

const std::vector<VerbArgument> ofHost{{"HOST", Argument::optionalWord}};
const std::vector<VerbArgument> ofBreaker{{"BREAKER", Argument::optionalWord}};
const std::vector<VerbArgument> ofCall{{"N", Argument::number}};

const std::vector<DeclaredVerb<World>> verbsOfCalls{
    {BreakerVerb::succeed, "succeed", ofHost, "Call succeeds",
     "A call is made and succeeds at once.", callsThatEnd<false, false>,
     noHost},
    {BreakerVerb::fail,
     "fail",
     {{"HOST|N", Argument::optionalWord}},
     "Call fails",
     "A call is made and fails at once, or call N, which is under way, fails.",
     [](World& world, const Action& action, const Playing& playing) {
         const auto number = requests::numberIn(wordOf(world, action));
         if (number) {
             finish(world, *number, true, false, playing);
         } else {
             callsThatEnd<true, false>(world, action, playing);
         }
     },
     [](const World& world, const Action& action) {
         const auto number = requests::numberIn(wordOf(world, action));
         return number ? noCall(world, *number) : noHost(world, action);
     }},
    {BreakerVerb::slow, "slow", ofHost, "Call is slow",
     "A call is made and succeeds, but takes too long.",
     callsThatEnd<false, true>, noHost},
    {BreakerVerb::call, "call", ofHost, "Start a call",
     "A call is made and stays under way until it is finished.",
     [](World& world, const Action& action, const Playing& playing) {
         eachCalls(world, action, [&](std::uint32_t caller, ServerId host) {
             startCall(world, caller, host, playing);
         });
     },
     noHost},
    {BreakerVerb::finish, "finish", ofCall, "Finish call …",
     "Call N succeeds now.",
     [](World& world, const Action& action, const Playing& playing) {
         finish(world, action.n, false, false, playing);
     },
     noSuchCall},
    {BreakerVerb::abandon, "abandon", ofCall, "Give up call …",
     "The caller gives up call N, as when it times out.",
     [](World& world, const Action& action, const Playing& playing) {
         finish(world, action.n, true, true, playing);
     },
     noSuchCall},
    {BreakerVerb::arrive,
     "arrive",
     {},
     "Next arrival now",
     "The next of the calls that come by themselves comes now.",
     [](World& world, const Action&, const Playing& playing) {
         const std::uint32_t callers = world.around.callers;
         const auto caller =
             callers > 1 ? world.cluster.random.below(callers) : 0;
         startCall(world, static_cast<std::uint32_t>(caller), nextHost(world),
                   playing);
         startArrivals(world);
     },
     [](const World& world, const Action&) -> std::string {
         return world.around.arrivals ? "" : "the arrivals dial is none";
     }},
};

const std::vector<DeclaredVerb<World>> verbsOfOthers{
    {BreakerVerb::open, "open", ofBreaker, "Open by hand",
     "The breaker lets nothing through until it is reset.",
     turnBreakers<forceOpen>, noBreaker<>},
    {BreakerVerb::reset, "reset", ofBreaker, "Reset",
     "The breaker closes and starts counting anew.", turnBreakers<reset>,
     noBreaker<>},
    {BreakerVerb::disable, "disable", ofBreaker, "Disable",
     "The breaker lets everything through and counts nothing.",
     turnBreakers<disable>, noBreaker<>},
    {BreakerVerb::halfOpen, "half-open", ofBreaker, "End the wait now",
     "The open breaker becomes half-open before its time.",
     turnBreakers<becomeHalfOpen, State::open>, noBreaker<State::open>},
    {BreakerVerb::reopen, "reopen", ofBreaker, "End half-open now",
     "The half-open breaker opens again, though its probes have not ended.",
     turnBreakers<reopen, State::halfOpen>, noBreaker<State::halfOpen>},
    {BreakerVerb::down, "down", ofHost, "Dependency down",
     "The dependency goes down: each call that reaches it fails.",
     turnHosts<false>, isSo<false>},
    {BreakerVerb::up, "up", ofHost, "Dependency up",
     "The dependency works again.", turnHosts<true>, isSo<true>},
};

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    auto all = verbsOfCalls;
    all.insert(all.end(), verbsOfOthers.begin(), verbsOfOthers.end());
    return all;
}

}  // namespace lockstep::breaker
