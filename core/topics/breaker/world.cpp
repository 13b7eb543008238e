// SPDX-License-Identifier: GPL-3.0-or-later
#include "breaker/world.h"

#include <algorithm>

namespace lockstep::breaker {
namespace {

std::size_t guardsOfCaller(const World& world) {
    return world.around.scope == Scope::host ? hostCount(world) : 1;
}

}  // namespace

DialInfo tripSetting() {
    constexpr std::int64_t maxAmount = Duration(std::chrono::hours(1)).count();
    return {"trip",
            DialKind::amount,
            "consecutive 5",
            {1, 1},
            {maxAmount, maxAmount},
            {"consecutive N", "count-window N", "time-window D"},
            "The trip rule: open after N consecutive failures, or based on "
            "the failure rate over the last N calls or the last duration D."};
}

const char* stateText(State state) {
    switch (state) {
        case State::closed: return "closed";
        case State::open: return "open";
        case State::halfOpen: return "half-open";
        case State::forcedOpen: return "forced-open";
        case State::disabled: return "disabled";
    }
    return "";
}

// A world that stands in another topic's has one host, and no machine for it.
std::size_t hostCount(const World& world) {
    return std::max<std::size_t>(1, world.cluster.machines.size());
}

bool isUp(const World& world, ServerId host) {
    return world.cluster.machines.empty() || world.cluster.up(host);
}

std::size_t guardOf(const World& world, std::uint32_t caller, ServerId host) {
    const std::size_t first = caller * guardsOfCaller(world);
    return world.around.scope == Scope::host ? first + host.index : first;
}

void fitGuards(World& world) {
    world.guards.resize(world.around.callers * guardsOfCaller(world));
}

std::string nameOf(const World& world, std::size_t guard) {
    const bool byHost = world.around.scope == Scope::host;
    const auto host = static_cast<std::uint16_t>(guard % hostCount(world));
    const std::string hostName =
        byHost || hostCount(world) == 1
            ? world.setup->name({byHost ? host : std::uint16_t{0}})
            : std::string("service");
    if (world.around.callers == 1) return hostName;
    const std::string caller =
        "C" + std::to_string(guard / guardsOfCaller(world) + 1);
    return byHost ? caller + '-' + hostName : caller;
}

std::size_t callsAt(const World& world, ServerId host) {
    return static_cast<std::size_t>(
        std::count_if(world.calls.begin(), world.calls.end(),
                      [&](const Call& call) { return call.host == host; }));
}

std::size_t callsOf(const World& world, std::uint32_t caller) {
    return static_cast<std::size_t>(
        std::count_if(world.calls.begin(), world.calls.end(),
                      [&](const Call& call) { return call.caller == caller; }));
}

std::size_t busyThreads(const World& world, std::uint32_t caller) {
    return callsOf(world, caller) +
           (caller == 0 ? world.checkouts.running.size() : 0);
}

bool hasFreeThread(const World& world, std::uint32_t caller) {
    const auto& threads = world.around.threads;
    return !threads || busyThreads(world, caller) < *threads;
}

}  // namespace lockstep::breaker
