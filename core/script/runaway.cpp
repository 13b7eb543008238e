// SPDX-License-Identifier: GPL-3.0-or-later
#include "script/runaway.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "kernel/short_text.h"
#include "script/expression.h"
#include "script/text.h"

namespace lockstep::script {
namespace {

constexpr double maxExcess = 20'000;
constexpr double stepsPerArrivalOrEnd = 1000;

// 0 in a topic without that fact.
double countIn(const Timeline& run, const char* fact) {
    const FactList found = readFacts(run, Glob(fact));
    if (found.empty()) return 0;
    return static_cast<double>(wholeNumber(found.front().second).value_or(0));
}

// Links can be busy without any request, as with heartbeats.
double stepsPerSecond(const Timeline& run, double openRequests) {
    constexpr double base = 2000;
    constexpr double perOpenRequest = 100;
    constexpr double perLink = 1000;
    const auto servers = static_cast<double>(run.world().serverCount());
    const double links = run.topic().info().network ? servers * servers : 0;
    return base + perOpenRequest * openRequests + perLink * links;
}

}  // namespace

bool RunawayGuard::checkSample(const Timeline& run) {
    const Sample now{
        run.step(), run.time(), countIn(run, "overall.requests"),
        countIn(run, "overall.open") + countIn(run, "overall.queued")};
    const Sample before = std::exchange(previous_, now);
    const double rate = stepsPerSecond(run, std::max(before.open, now.open));
    if (before.step > 0) {
        const std::chrono::duration<double> elapsed = now.time - before.time;
        const double arrived = now.arrived - before.arrived;
        const double ended = std::max(before.open + arrived - now.open, 0.0);
        excess_ += sampleEvery - rate * elapsed.count() -
                   stepsPerArrivalOrEnd * (arrived + ended);
    }
    if (excess_ <= 0) {
        excess_ = 0;
        withinBudget_ = now;
    }
    // A second's work may all come at one instant.
    return excess_ > maxExcess + rate;
}

std::string RunawayGuard::error(const Timeline& run) const {
    return text::message(
        "the run took {steps} steps in the {span} up to {time}, which is far "
        "more than its requests explain; limit retries, redeliveries or "
        "fan-out, or make them take longer",
        {{"time", toShortText(run.time())},
         {"steps", text::grouped(run.step() - withinBudget_.step)},
         {"span", toShortText(run.time() - withinBudget_.time)}});
}

std::string runGuarded(Timeline& run, Time until) {
    RunawayGuard guard;
    while (run.stepClock(until))
        if (guard.isExceeded(run)) return guard.error(run);
    run.wait(until);
    return {};
}

}  // namespace lockstep::script
