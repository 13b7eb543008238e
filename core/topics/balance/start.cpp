// SPDX-License-Identifier: GPL-3.0-or-later
#include "balance/start.h"

#include <algorithm>
#include <charconv>
#include <string>

#include "balance/serve.h"
#include "balance/topic.h"
#include "base/message.h"

namespace lockstep::balance {
namespace {

// These functions return an error message, which is empty on success.
template <class Number>
std::string readInteger(const Setting& option, std::int64_t min,
                        std::int64_t max, Number& result) {
    std::int64_t value = 0;
    const char* end = option.value.data() + option.value.size();
    const auto [stop, error] = std::from_chars(option.value.data(), end, value);
    if (error != std::errc() || stop != end || value < min || value > max) {
        return text::message(
            "{option} must be a whole number from {min} to {max}",
            {{"option", option.name}, {"min", min}, {"max", max}});
    }
    result = static_cast<Number>(value);
    return {};
}

std::string readPoolState(const Settings& settings, Server& server,
                          const std::string& state) {
    const bool failed = state == "failed";
    server.down = state == "down";
    server.checkedDown = state == "checked-down";
    server.ejected = state == "ejected";
    server.ejections = server.backoff = server.ejected ? 1 : 0;
    server.ejectedUntil = server.ejected ? settings.ejectionTime : Time{};
    server.fails = failed ? settings.maxFails : 0;
    server.checked = failed ? 0 : Server().checked;
    const bool isOut = server.down || server.checkedDown || server.ejected;
    if (isOut || failed || state == "up") return {};
    return "state must be up, down, failed, checked-down or ejected";
}

std::string readTurn(World& world, ServerId id, const Setting& option) {
    world.turn = {};
    if (option.value == "next") {
        if (id.index > 0)
            world.turn.last = static_cast<std::uint16_t>(id.index - 1);
        return {};
    }
    world.turn.last = id.index;
    if (readInteger(option, 1, heaviest, world.turn.left).empty()) return {};
    return "turn must be next, or the number of turns that the server has left";
}

std::string readLatency(Cost& cost, const std::string& value) {
    const auto latency = parseDuration(value);
    if (!latency || latency->count() > dialHour)
        return "latency must be a duration of at most an hour, such as 40ms";
    cost.average = cost.recent[0] = latency->count();
    cost.answers = 1;
    return {};
}

std::string readYesOrNo(const Setting& option, bool& value) {
    value = option.value == "yes";
    if (value || option.value == "no") return {};
    return text::message("{option} must be yes or no",
                         {{"option", option.name}});
}

// Nothing for an unknown option.
std::optional<std::string> readOption(World& world, ServerId id,
                                      const Setting& option,
                                      std::uint32_t& active) {
    Server& server = world.server(id);
    const std::string& name = option.name;
    if (name == "speed")
        return readInteger(option, 1, highestSpeed, server.speed);
    if (name == "state")
        return readPoolState(world.settings, server, option.value);
    // A topic that contains a load balancer owns its requests and machines.
    if (world.setup->scenario.topic != Topic::info().id) return std::nullopt;
    Machine& machine = world.cluster.machine(id);
    if (name == "slow") return readInteger(option, 1, 1000, machine.slow);
    if (name == "active")
        return readInteger(option, 0, maxGivenRequests, active);
    if (name == "current")
        return readInteger(option, -maxGivenScore, maxGivenScore,
                           server.currentWeight);
    if (name == "effective")
        return readInteger(option, 0, server.weight, server.effectiveWeight);
    if (name == "turn") {
        std::string error = readTurn(world, id, option);
        world.paused.turn = world.turn;  // the server may be a backup
        return error;
    }
    if (name == "latency") return readLatency(server.cost, option.value);
    if (name == "backup") return readYesOrNo(option, server.backup);
    if (name == "broken-check")
        return readYesOrNo(option, server.hasBrokenCheck);
    if (name != "condition") return std::nullopt;
    server.hangs = option.value == "hangs";
    machine.up = option.value != "crashed";
    return option.value == conditionText(world, id)
               ? ""
               : "condition must be well, hangs or crashed";
}

}  // namespace

std::vector<GivenSpec> givenSpecs() {
    return {
        {"speed=5", "The server's speed, as a multiple of the default."},
        {"state=down",
         "Whether the server starts in the pool (up) or outside it (down, "
         "failed, checked-down or ejected)."},
        {"condition=hangs",
         "The server's actual state: well, hangs or crashed."},
        {"slow=4", "How many times as long the server takes for a request."},
        {"active=3", "The number of requests that are already open there."},
        {"current=-2", "The server's score in smooth weighted round robin."},
        {"effective=1", "The server's weight after recent failures."},
        {"turn=next",
         "The rotation continues at this server. In weighted round robin, a "
         "number says how many turns the server has left."},
        {"latency=40ms",
         "The measured response time, for Peak EWMA and dynamic weights."},
        {"backup=yes",
         "The server gets requests only if no primary server can take them."},
        {"broken-check=yes",
         "The server fails every active health check, but can serve requests."},
    };
}

void applyGivens(World& world, std::vector<Fault>& faults) {
    const Scenario& scenario = world.setup->scenario;
    std::vector<std::uint32_t> active(world.servers.size());
    for (const Given& given : scenario.givens) {
        const ServerId id = *world.setup->find(given.server);
        for (const Setting& option : given.settings) {
            const auto error = readOption(world, id, option, active[id.index]);
            if (!error) {
                faults.push_back(
                    {option.place,
                     text::message("unknown option '{option}' for given; see "
                                   "'lockstep topics {topic}' for the options",
                                   {{"option", option.name},
                                    {"topic", scenario.topic}})});
            } else if (!error->empty()) {
                faults.push_back({option.valuePlace, *error});
            }
        }
    }
    // Service times depend on the other options, so requests come last.
    for (std::uint16_t i = 0; i < active.size(); ++i) {
        for (std::uint32_t n = 0; n < active[i]; ++n)
            placeRequest(world, {i});
    }
}

const char* conditionText(const World& world, ServerId id) {
    if (!world.up(id)) return "crashed";
    return world.server(id).hangs ? "hangs" : "well";
}

}  // namespace lockstep::balance
